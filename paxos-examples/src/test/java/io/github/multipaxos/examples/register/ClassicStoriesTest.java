package io.github.multipaxos.examples.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ClassicStoriesTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private static PrintStream print(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  private static String text(ByteArrayOutputStream bytes) {
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private int run(String... options) throws Exception {
    return ClassicStories.run(List.of(options), print(out), print(err));
  }

  @Test
  void allStoriesPass() throws Exception {
    int exitCode = run();

    assertThat(text(out))
        .contains("1. Two proposers, one key")
        .containsPattern("node . returns: the olive tax.* = 3 drachmas")
        .containsPattern("node . returns: the new road.* = south")
        .doesNotContain("= 5 drachmas\n", "= north\n")
        .containsPattern("node . returns: the bath costs = 1 obol")
        .contains("5. A minority cannot decide")
        .endsWith("All 5 stories passed.\n");
    assertThat(text(err)).isEmpty();
    assertThat(exitCode).isZero();
  }

  /** A story that expects the second value to replace the first, which must fail. */
  private record FailingStory() implements Story {
    @Override
    public String title() {
      return "The last one wins";
    }

    @Override
    public void play(StoryCluster cluster, StoryPrinter printer) throws InterruptedException {
      StoryNode node = cluster.nodes().get(0);
      node.decide("colour", "red");
      printer.expect(node, "colour", node.decide("colour", "blue"), "blue");
    }
  }

  @Test
  void reportsTheFailedCheck() throws Exception {
    int exitCode =
        ClassicStories.play(List.of(new FailingStory(), new CompetingProposers()), print(out));

    assertThat(text(out))
        .contains("1. The last one wins")
        .endsWith("\nFAILED: node 1 returned colour = red, expected blue\n")
        .doesNotContain("2. ");
    assertThat(exitCode).isEqualTo(1);
  }

  @Test
  void printsHelp() throws Exception {
    assertThat(run("--help")).isZero();

    assertThat(text(out)).startsWith("Runs the classic examples").contains("usage: java");
  }

  @Test
  void rejectsUnknownOptions() throws Exception {
    assertThat(run("--fast")).isEqualTo(2);

    assertThat(text(out)).isEmpty();
    assertThat(text(err)).isEqualTo("classic-stories: unknown option: --fast; see --help\n");
  }
}
