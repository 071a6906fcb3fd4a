package io.github.multipaxos.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.state.hash.StateHashes;
import io.github.multipaxos.node.state.names.StateNames;
import io.github.multipaxos.node.state.names.TypeGaps;
import io.github.multipaxos.node.state.names.TypeGaps.Gap;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.wrapper.Sampler;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A component of Kotlin whose {@code StoredName} an earlier release of the library did not see. */
class AliasesTest {

  private static final Set<String> UNSEEN = job("required Job java:String task");
  private static final Set<String> SEEN =
      Set.of(
          "root Job",
          "record Job",
          "optional Job java:String task",
          "optional Job java:String job",
          "alias-of-required Job task job");

  private static final class Idle implements StateMachine<String, Long> {
    @Override
    public Long apply(String command, Moment at) {
      return 0L;
    }

    @Override
    public Snapshot snapshot() {
      return Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static Set<String> job(String component) {
    return Set.of("root Job", "record Job", component);
  }

  private static List<String> gaps(Set<String> writer, Set<String> reader) {
    return TypeGaps.between(new TypeGraph(writer), new TypeGraph(reader)).stream()
        .map(Gap::what)
        .toList();
  }

  @Test
  void readsBothNamesAndWritesTheStoredOne() {
    Set<String> beforeRenaming = job("required Job java:String job");

    assertThat(gaps(UNSEEN, SEEN)).isEmpty();
    assertThat(gaps(beforeRenaming, SEEN)).isEmpty();
    assertThat(gaps(SEEN, beforeRenaming)).isEmpty();
    assertThat(gaps(SEEN, UNSEEN)).contains("the component Job.job");
    assertThat(gaps(Set.of("root Job", "record Job"), SEEN))
        .containsExactly("Job without the component Job.job");
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void comparesNoDigestsOfTheTwoNames(int level) {
    assertThat(HashPart.differing(hash(UNSEEN, level, 1), hash(SEEN, level, 2))).isEmpty();
    assertThat(HashPart.differing(hash(SEEN, level, 1), hash(SEEN, level, 2))).isNotEmpty();
    assertThat(StateNames.haveOneDigest(names(UNSEEN), names(SEEN))).isFalse();
  }

  private static Set<String> names(Set<String> state) {
    return StateNames.of(List.of(state), Optional.of(0));
  }

  private static StateHash hash(Set<String> state, int level, long digest) {
    StateHashes hashes = new StateHashes(new Idle(), Set.of());
    hashes.onState(names(state));
    hashes.use(new Versions(level, 1));
    return hashes.of(64, 0, 0, new Sampler.Digest(Sampler.PRESENT, digest, StateMachine.NO_DIGEST));
  }
}
