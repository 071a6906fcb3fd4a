package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule TB13. */
class MachineFieldsTest {

  record State(Table<Long, String> orders, Tokens ids) {}

  record Total(long sum) {}

  static class Orders extends TableMachine<State, String, Long> {
    @Override
    public Long apply(String article, Moment at) {
      return 0L;
    }
  }

  static class Counting extends Orders {
    long lastId;
  }

  static class Hoarding extends Counting {
    final long[] array = {0};
    final List<String> list = new ArrayList<>(List.of("first"));
    final Object map = new HashMap<String, String>();
    final LongAdder adder = new LongAdder();
    final Tokens tokens = new Tokens();
    final Map<String, List<AtomicLong>> nested = Map.of("a", List.of(new AtomicLong()));
  }

  static class Harmless extends Orders {
    static final Index<String, String> NAME = Index.of("name", String.class, it -> it);
    static final int[] FEES = {1, 2};
    static final Set<TimeUnit> UNITS = EnumSet.of(TimeUnit.DAYS);
    static long starts;
    transient long calls;
    final transient List<String> log = new ArrayList<>();
    final long limit = 5;
    final List<String> names = List.of("ann");
    final Map<String, Set<Integer>> nested = Map.of("a", Set.of(1, 2, 3));
    final List<String> none = Collections.emptyList();
    final Set<TimeUnit> units = Collections.unmodifiableSet(EnumSet.of(TimeUnit.DAYS));
    final Map<Long, String> orders = state().orders();
    final Set<Long> keys = state().orders().tailMap(5L).keySet();
    final Object articles = state().orders().values();
    final Tokens ids = state().ids();
    final Object byName;

    Harmless() {
      declareIndex(State::orders, NAME);
      byName = state().orders().by(NAME);
    }
  }

  static class Sum extends RecordMachine<Total, Long, Long> {
    long count;

    Sum() {
      super(new Total(0));
    }

    @Override
    public Long apply(Long amount, Moment at) {
      return amount;
    }
  }

  private static <S, C, R> void serve(ReplicaMachine<S, C, R> machine) {
    assertThat(new ServedMachine<>(machine, MachineTypes.of(machine)).machine()).isSameAs(machine);
  }

  @Test
  void namesEachFieldThatCanHoldStateAndBothWaysOut() {
    assertThatThrownBy(() -> serve(new Hoarding()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("Counting.lastId", "the record of the state", "transient")
        .satisfies(
            refusal ->
                assertThat(
                        Pattern.compile("Hoarding\\.(\\w+)")
                            .matcher(refusal.toString())
                            .results()
                            .map(it -> it.group(1)))
                    .containsExactlyInAnyOrder(
                        "array", "list", "map", "adder", "tokens", "nested"));
  }

  @Test
  void acceptsConstantsPartsOfTheStateAndTransientFields() {
    serve(new Harmless());
  }

  @Test
  void acceptsAVariableThatALocalClassHasCaptured() {
    List<String> seen = new ArrayList<>();

    serve(
        new Orders() {
          @Override
          public Long apply(String article, Moment at) {
            seen.add(article);
            return (long) seen.size();
          }
        });
  }

  @Test
  void refusesTheFieldOfARecordMachineUnlessThatRestoresItself() {
    assertThatThrownBy(() -> serve(new Sum())).hasMessageContaining("Sum.count");

    serve(
        new Sum() {
          @Override
          public void restore(InputStream in) throws IOException {
            super.restore(in);
            count = state().sum();
          }
        });
  }

  @Test
  void refusesAStartBeforeItWritesAndLeavesAClientAlone(@TempDir Path data) {
    assertThatThrownBy(() -> Replica.start(new Counting(), 1, "1=127.0.0.1:1", data))
        .hasMessageContaining("Counting.lastId");
    assertThatThrownBy(() -> TestCluster.start(Counting::new))
        .hasMessageContaining("Counting.lastId");

    assertThat(data).isEmptyDirectory();
    assertThat(new Counting().service()).isNotNull();
  }
}
