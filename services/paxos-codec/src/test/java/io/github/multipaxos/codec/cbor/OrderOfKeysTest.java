package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.node.state.names.TypeGaps;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.StoredRows;
import io.github.multipaxos.wrapper.CodecNames;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rule BD10. */
class OrderOfKeysTest {
  enum Rank {
    HIGH,
    LOW
  }

  enum Swapped {
    LOW,
    HIGH
  }

  enum Longer {
    TOP,
    HIGH,
    MIDDLE,
    @StoredName("LOW")
    BOTTOM
  }

  record Key<T>(T rank, long id) {}

  record Turned(long id, Rank rank) {}

  record Wider(@DefaultValue("0") int tenant, Longer rank, long id) {}

  @StoredName("State")
  record First(Table<Key<Rank>, Rank> jobs, Deadlines<Rank> due) {}

  @StoredName("State")
  record Constants(Table<Key<Swapped>, Rank> jobs, Deadlines<Swapped> due) {}

  @StoredName("State")
  record Components(Table<Turned, Rank> jobs, Deadlines<Rank> due) {}

  @StoredName("State")
  record Safe(Table<Wider, Swapped> jobs, Deadlines<Longer> due, Table<Swapped, Long> added) {}

  private static Set<String> names(Class<?> state) {
    // The names depend on no rows, so any object will do as an empty table.
    Object none =
        Proxy.newProxyInstance(
            StoredRows.class.getClassLoader(),
            new Class<?>[] {StoredRows.class},
            (proxy, method, arguments) -> Map.of());
    return TypeNames.of(
        StateExaminer.schemaOf(state, List.of(), format -> (StoredRows) none).type().stored(),
        TypeNames.Subject.TABLES);
  }

  private static List<TypeGaps.Gap> gaps(Set<String> writer, Set<String> reader) {
    return TypeGaps.between(new TypeGraph(writer), new TypeGraph(reader));
  }

  @Test
  void anotherOrderOfConstantsOrComponentsIsMisread() {
    assertThat(gaps(names(First.class), names(Constants.class)))
        .allMatch(it -> it.kind() == TypeGaps.Kind.MISREAD)
        .satisfiesExactly(
            it -> assertThat(it.what()).contains("due in the order [LOW, HIGH]"),
            it -> assertThat(it.what()).contains("jobs.rank in the order [LOW, HIGH]"));
    assertThat(gaps(names(First.class), names(Components.class)))
        .satisfiesExactly(it -> assertThat(it.repair()).contains("keep the order [rank, id]"));
  }

  @Test
  void insertionsRenamesValuesAndNewTablesAreFree() {
    assertThat(gaps(names(First.class), names(Safe.class))).isEmpty();
  }

  @Test
  void aLibraryThatStatesNoOrderHasNoGapAndTheSameVersion() {
    Set<String> earlier = new HashSet<>(names(First.class));
    assertThat(earlier.removeIf(it -> it.startsWith(TypeGraph.ORDER))).isTrue();

    assertThat(gaps(earlier, names(Constants.class))).isEmpty();
    assertThat(gaps(names(Constants.class), earlier)).isEmpty();
    assertThat(CodecNames.versionOf(earlier)).isEqualTo(CodecNames.versionOf(names(First.class)));
  }
}
