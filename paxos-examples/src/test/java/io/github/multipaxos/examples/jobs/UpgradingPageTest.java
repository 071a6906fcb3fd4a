package io.github.multipaxos.examples.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.examples.jobs.JobCommand.Submit;
import io.github.multipaxos.examples.jobs.next.JobNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Does what the page "Upgrading" says, with two releases of one state machine. */
class UpgradingPageTest {

  private static final Path PAGE = Path.of("..", "docs", "operate", "upgrading.md");
  private static final Path SECOND =
      Path.of("src/test/java/io/github/multipaxos/examples/jobs/next");
  private static final Pattern CODE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  private static String withoutIndent(String text) {
    return text.lines().map(String::strip).collect(Collectors.joining("\n"));
  }

  @Test
  void showsCodeThatIsCompiled() throws IOException {
    String sources;
    try (Stream<Path> files = Files.list(SECOND)) {
      StringBuilder all = new StringBuilder();
      for (Path file : files.toList()) {
        all.append(withoutIndent(Files.readString(file))).append('\n');
      }
      sources = all.toString();
    }

    List<String> examples =
        CODE.matcher(Files.readString(PAGE))
            .results()
            .map((MatchResult it) -> it.group(1))
            .toList();

    assertThat(examples).isNotEmpty();
    assertThat(examples)
        .allSatisfy(example -> assertThat(sources).contains(withoutIndent(example).strip()));
  }

  @Test
  void addsACommandAFieldAndADigestWhileTheClusterServes() throws IOException {
    try (QueueCluster cluster = new QueueCluster()) {
      cluster.found(3);
      @SuppressWarnings("unchecked") // the founders run the first release
      var first = (PaxosNode<JobCommand, Boolean>) cluster.node(1);
      assertThat(first.propose(new Submit("report", 5)).join()).isTrue();
      assertThat(first.propose(new Submit("backup", 1)).join()).isTrue();

      cluster.stop(3);
      assertThat(new JobNode(cluster, 3).prioritize("report", 6)).isTrue();
      cluster.stop(2);
      JobNode second = new JobNode(cluster, 2);
      assertThat(second.prioritize("report", 7)).isTrue();
      cluster.node(2).snapshot().join();

      cluster.stop(3); // the way back is open while node 1 runs the first release
      PaxosNode<JobCommand, Boolean> back = cluster.start(3, new JobQueue(), JobQueue.COMMANDS);
      assertThat(back.propose(new Submit("cleanup", 2)).join()).isTrue();
      assertThat(back.commandVersion()).isEqualTo(1);

      cluster.stop(3);
      JobNode third = new JobNode(cluster, 3);
      cluster.stop(1);
      JobNode last = new JobNode(cluster, 1);
      Awaitility.await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> cluster.node(1).commandVersion() == 2);
      assertThat(last.prioritize("report", 9)).isTrue();
      assertThat(last.cancel("backup")).isTrue();

      for (JobNode node : List.of(last, second, third)) {
        assertThat(node.jobs()).isEqualTo(Map.of("report", 9, "cleanup", 2));
        assertThat(node.cancelled()).isEqualTo(1);
      }
      cluster.stop(2);
      assertThatThrownBy(() -> cluster.start(2, new JobQueue(), JobQueue.COMMANDS))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("supports command version 1")
          .hasMessageContaining("upgraded to version 2");
    }
  }
}
