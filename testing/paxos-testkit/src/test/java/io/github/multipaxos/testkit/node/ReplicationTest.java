package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One state machine, on several nodes. */
class ReplicationTest {

  private static final Duration HALF = Duration.ofMillis(500);

  @Test
  void completesAProposalWithTheResultOfTheNodeThatWasAsked() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      Map<String, CompletableFuture<String>> asked = new TreeMap<>();

      for (int i = 0; i < 20; i++) {
        for (TestMember<Journal> testMember : cluster.testMembers()) {
          String command = testMember.id() + "-" + i;
          asked.put(command, testMember.propose(command));
        }
      }

      asked.values().forEach(OperationResult::of);
      List<String> commands = Journals.stabilize(cluster);
      asked.forEach(
          (command, future) -> {
            String node = command.substring(0, 1);
            int position = commands.indexOf(command) + 1;
            assertThat(OperationResult.of(future))
                .isEqualTo(new OperationResult.Done(node + ":" + position));
          });
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void worksInAClusterOfAnySize(int size) {
    try (Cluster<Journal> cluster = VIRTUAL.steady(size).startLed()) {
      List<String> written = new ArrayList<>();

      for (TestMember<Journal> testMember : cluster.testMembers()) {
        written.add(testMember.write());
        for (TestMember<Journal> reader : cluster.testMembers()) {
          assertThat(OperationResult.of(reader.read(Journal::commands)))
              .isEqualTo(new OperationResult.Done(List.copyOf(written)));
        }
      }

      assertThat(Journals.stabilize(cluster)).startsWith(written.toArray(String[]::new));
    }
  }

  @Test
  void appliesWhatSeveralNodesProposeAtOnceInOneOrderAndAtTheSameMoments() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      List<CompletableFuture<String>> asked = new ArrayList<>();

      for (int i = 0; i < 1000; i++) {
        for (TestMember<Journal> testMember : cluster.testMembers()) {
          asked.add(testMember.propose(testMember.id() + "-" + i));
        }
      }

      assertThat(asked)
          .allSatisfy(future -> assertThat(OperationResult.of(future).isDone()).isTrue());
      assertThat(Journals.stabilize(cluster)).hasSizeGreaterThanOrEqualTo(3000);
      assertThat(cluster.testMember(1).machine().entries())
          .isSortedAccordingTo(
              (one, next) ->
                  one.at().slot() <= next.at().slot()
                          && one.at().timeMillis() <= next.at().timeMillis()
                      ? -1
                      : 1);
    }
  }

  @Test
  void goesOnInAClusterOfFourThatHasLostOneButNotInOneThatHasLostTwo() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(4).startLed()) {
      cluster.testMember(4).close();

      String written = cluster.testMember(3).write();
      cluster.isolate(cluster.testMember(3).id());
      CompletableFuture<String> tooFew =
          cluster.testMember(Cluster.LEADER).propose("too few", HALF);

      assertThat(OperationResult.of(tooFew)).isEqualTo(OperationResult.UNKNOWN_AT_DEADLINE);
      assertThat(cluster.testMember(1).machine().commands())
          .contains(written)
          .doesNotContain("too few");
    }
  }
}
