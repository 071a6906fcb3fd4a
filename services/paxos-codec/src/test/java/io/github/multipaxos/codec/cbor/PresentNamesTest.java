package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.node.state.names.StateNames;
import io.github.multipaxos.node.state.names.TypeGraph;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The names in Java are shown to people, and decide nothing. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class PresentNamesTest {

  interface Before {
    record Job(String customer) {}

    @StoredName("FailedBefore")
    record Failed() implements Event {}
  }

  interface After {
    record Job(@StoredName("customer") String tenant) {}

    @StoredName("FailedAfter")
    record Failed() implements Event {}
  }

  sealed interface Event permits Before.Failed, After.Failed, Done {}

  @StoredName("Finished")
  record Done() implements Event {}

  record Both(Before.Job a, After.Job b, Event c) {}

  private static Set<String> factsOf(Class<?> state) {
    return TypeNames.of(TypeResolver.state(state, new Converter<?>[0]), TypeNames.Subject.STATE);
  }

  @Test
  void aRenamingKeepsTheNamesOfAReleaseAndOnlyItsSnapshotsShowIt() {
    List<Set<String>> parts = List.of(factsOf(After.Job.class));
    Set<String> release = StateNames.of(parts, Optional.of(1));
    Set<String> written = StateNames.withPresentNames(release, parts);

    assertThat(release)
        .isEqualTo(StateNames.of(List.of(factsOf(Before.Job.class)), Optional.of(1)))
        .isEqualTo(StateNames.withoutPresentNames(written));
    assertThat(written).contains("0 meaning-name Job#2 tenant customer");
  }

  @Test
  void typesThatShareANameAreNotConfused() {
    assertThat(new TypeGraph(factsOf(Both.class)).presentNames())
        .isEqualTo(
            Map.of("Job#2", Map.of("customer", "tenant"), "Event", Map.of("Finished", "Done")));
  }
}
