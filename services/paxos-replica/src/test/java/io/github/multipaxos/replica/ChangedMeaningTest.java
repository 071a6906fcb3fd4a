package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.DefaultValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release that would read the stored bytes as other values stops, and can be rolled back. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ChangedMeaningTest {

  /** Adds each command to the one collection of its state. */
  abstract static class Adding<S, C> extends RecordMachine<S, C, Boolean> {
    private final Function<S, Collection<C>> all;

    Adding(S initial, Function<S, Collection<C>> all) {
      super(initial);
      this.all = all;
    }

    @Override
    public Boolean apply(C command, Moment at) {
      all.apply(state()).add(command);
      return true;
    }
  }

  static class Low extends Adding<Low.State, Low.Open> {
    record State(List<Open> all) {}

    record Open(@DefaultValue("100") long limit) {}

    Low() {
      super(new State(List.of()), State::all);
    }
  }

  static class High extends Adding<High.State, High.Open> {
    record State(List<Open> all) {}

    record Open(@DefaultValue("5000") long limit) {}

    High() {
      super(new State(List.of()), State::all);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anotherDefaultValueStopsTheMemberThatReplaysItsLog(int size) {
    try (var cluster = new Replicas(size, id -> new Low())) {
      cluster.propose(new Low.Open(100));
      cluster.stop(size);
      cluster.deploy(id -> new High());

      cluster.start(size);
      var read = cluster.<High.State>replica(size).read(High.State::all);

      cluster.restUntil(() -> !cluster.failures().isEmpty());
      assertThat(cluster.failures().get(0)).contains("Open.limit with another @DefaultValue");
      assertThatThrownBy(read::join);
      cluster.stop(size);
      cluster.deploy(id -> new Low());
      cluster.start(size);
      cluster.elect(1);
      assertThat(cluster.<Low.State>replica(size).read(Low.State::all).join())
          .containsExactly(new Low.Open(100));
    }
  }

  static class Cart extends Adding<Cart.State, String> {
    record State(List<String> all) {}

    Cart() {
      super(new State(List.of()), State::all);
    }
  }

  static class Distinct extends Adding<Distinct.State, String> {
    record State(Set<String> all) {}

    Distinct() {
      super(new State(Set.of()), State::all);
    }
  }

  static class Shouting extends Adding<Shouting.State, String> {
    record State(List<String> all) {
      State {
        all.replaceAll(it -> it.toUpperCase(Locale.ROOT));
      }
    }

    Shouting() {
      super(new State(new ArrayList<>()), State::all);
    }
  }

  private static Replicas stoppedAfterASnapshotOfACart() {
    var cluster = new Replicas(1, id -> new Cart());
    cluster.propose("tea");
    cluster.node(1).snapshot().join();
    cluster.stop(1);
    return cluster;
  }

  @Test
  void aSetDoesNotRestoreAList() {
    try (var cluster = stoppedAfterASnapshotOfACart()) {
      cluster.deploy(id -> new Distinct());

      assertThatThrownBy(() -> cluster.start(1))
          .hasStackTraceContaining("would misread State.all as a Set where it was a List");
    }
  }

  @Test
  void aRestoreChecksTheDigestOfTheSnapshotUnlessItsVersionIsRaised() {
    try (var cluster = stoppedAfterASnapshotOfACart()) {
      cluster.deploy(id -> new Shouting());
      assertThatThrownBy(() -> cluster.start(1))
          .hasStackTraceContaining("the restored state has another digest");

      cluster.deploy(
          id ->
              new Shouting() {
                @Override
                public int digestVersion() {
                  return 1;
                }
              });
      cluster.start(1);
      cluster.elect(1);

      assertThat(cluster.<Shouting.State>replica(1).read(Shouting.State::all).join())
          .containsExactly("TEA");
    }
  }
}
