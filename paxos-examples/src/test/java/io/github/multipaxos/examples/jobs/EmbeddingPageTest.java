package io.github.multipaxos.examples.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that the table of errors on the page "Embedding a node" is complete. */
class EmbeddingPageTest {

  private static final Path PAGE = Path.of("..", "docs", "use", "embedding.md");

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
        .map(line -> line.split("\\|", -1)[2])
        .collect(Collectors.joining());
  }
}
