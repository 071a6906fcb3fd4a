package io.github.multipaxos.examples.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the page "Embedding a node" shows the commands of this package word for word, and
 * that its table of errors is complete.
 */
class EmbeddingPageTest {

  private static final Path PAGE = Path.of("..", "docs", "use", "embedding.md");
  private static final Path COMMANDS =
      Path.of("src/main/java/io/github/multipaxos/examples/jobs/JobCommand.java");

  @Test
  void showsCodeThatIsCompiled() throws IOException {
    String source = Files.readString(COMMANDS);

    assertThat(Files.readString(PAGE)).contains(source.substring(source.indexOf("/**")));
  }

  @Test
  void explainsEveryReasonOfAnException() throws IOException {
    for (RejectionReason reason : RejectionReason.values()) {
      assertThat(reasons("Rejected")).contains("`" + reason + "`");
    }
    for (UnknownOutcomeReason reason : UnknownOutcomeReason.values()) {
      assertThat(reasons("OutcomeUnknown")).contains("`" + reason + "`");
    }
  }

  /** Returns the column of codes, for one exception. */
  private static String reasons(String exception) throws IOException {
    return Files.readAllLines(PAGE).stream()
        .filter(line -> line.startsWith("| `" + exception + "` "))
        .map(line -> line.split("\\|")[2])
        .collect(Collectors.joining());
  }
}
