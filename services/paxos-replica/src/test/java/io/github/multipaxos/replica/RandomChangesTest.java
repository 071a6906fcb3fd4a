package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.types.Generics;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes records, keys, indexes and enums at random (rule RL1). Either the release is refused, or
 * it reads every stored value with its old meaning and in its old order.
 */
public class RandomChangesTest {

  private static final int SEEDS =
      Integer.getInteger("changes.seeds", Boolean.getBoolean("tests.full") ? 1000 : 40);

  /** A machine with one table and one index, whose command fills the table from a seed. */
  public abstract static class Filled<S> extends TableMachine<S, Long, Boolean> {
    private final Function<S, Table<Object, Object>> rows;
    private final Index<Object, Object> index;

    // The rows are created by reflection, and a machine declares its indexes in its constructor.
    @SuppressWarnings({"unchecked", "this-escape"})
    protected Filled(Function<S, Table<?, ?>> rows, Index<?, ?> index) {
      this.rows = it -> (Table<Object, Object>) rows.apply(it);
      this.index = (Index<Object, Object>) index;
      declareIndex(this.rows, this.index);
    }

    @Override
    public Boolean apply(Long seed, Moment at) {
      Random random = new Random(seed);
      Type[] types = argumentsOf(state().getClass().getRecordComponents()[0].getGenericType());
      for (int i = 0; i < 30; i++) {
        rows.apply(state()).put(valueOf(types[0], random), valueOf(types[1], random));
      }
      return true;
    }

    /** Returns the rows in the order of the table, and in that of the index. */
    @SuppressWarnings("unchecked") // The state is that of another instance of this class.
    Object meaningOf(Object state) {
      Table<Object, Object> table = rows.apply((S) state);
      return Meaning.of(List.of(table, new ArrayList<>(table.by(index).values())));
    }
  }

  private static Type[] argumentsOf(Type type) {
    return ((ParameterizedType) type).getActualTypeArguments();
  }

  /** Few values occur, so that they often equal a default, or each other in one component. */
  private static Object valueOf(Type type, Random random) {
    Class<?> raw = Generics.erased(type);
    if (raw == Integer.class || raw == Long.class || raw == String.class) {
      int number = List.of(-1, 0, 1, 2, 10, 100).get(random.nextInt(6));
      return raw == String.class
          ? "" + number
          : raw == Long.class ? (Object) (long) number : number;
    } else if (raw.isEnum()) {
      return raw.getEnumConstants()[random.nextInt(raw.getEnumConstants().length)];
    } else if (raw.isRecord()) {
      var types = Stream.of(raw.getRecordComponents()).map(RecordComponent::getGenericType);
      try {
        return raw.getConstructors()[0].newInstance(types.map(it -> valueOf(it, random)).toArray());
      } catch (ReflectiveOperationException e) {
        throw new LinkageError(raw.getName(), e);
      }
    }
    Type[] arguments = argumentsOf(type);
    int size = random.nextInt(5);
    if (raw == Optional.class) {
      return size == 0 ? Optional.empty() : Optional.of(valueOf(arguments[0], random));
    } else if (raw == Map.class) {
      Map<Object, Object> map = new HashMap<>();
      while (size-- > 0) {
        map.put(valueOf(arguments[0], random), valueOf(arguments[1], random));
      }
      return map;
    }
    Collection<Object> elements =
        raw == List.class
            ? new ArrayList<>()
            : raw == Set.class ? new HashSet<>() : new TreeSet<>();
    while (size-- > 0) {
      elements.add(valueOf(arguments[0], random));
    }
    return elements;
  }

  @Test
  @Tag("full")
  void aChangeIsRefusedOrKeepsEveryMeaningAndOrder(@TempDir Path directory) throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      RandomTypes types = new RandomTypes(seed);
      sources.put("Old" + seed, types.source());
      types.change();
      sources.put("New" + seed, types.source());
    }
    int accepted = 0;
    try (var releases = new CompiledReleases(directory, sources)) {
      for (int seed = 0; seed < SEEDS; seed++) {
        String change =
            "seed %d:%n%s%s".formatted(seed, sources.get("Old" + seed), sources.get("New" + seed));
        accepted += isAccepted(releases, seed, change) ? 1 : 0;
      }
    }
    assertThat(accepted).as("accepted changes").isBetween(SEEDS / 5, SEEDS * 4 / 5);
  }

  private static boolean isAccepted(CompiledReleases releases, long seed, String change) {
    try (var cluster = new DrivenReplicas(1, () -> releases.machine("Old" + seed))) {
      cluster.propose(1, seed);
      Object before = meaning(cluster, releases.machine("Old" + seed));
      cluster.node(1).snapshot().join();

      String refusal = releases.deploy(cluster, "New" + seed, List.of(1));

      if (refusal == null) {
        Meaning.assertKept(before, meaning(cluster, releases.machine("New" + seed)), change);
      } else { // A hash would name neither the type nor the remedy.
        assertThat(refusal).as("%s", change).doesNotContain("another digest", "another state");
      }
      return refusal == null;
    }
  }

  private static Object meaning(DrivenReplicas cluster, ReplicaMachine<?, ?, ?> release) {
    return cluster.replica(1).read(((Filled<?>) release)::meaningOf).join();
  }
}
