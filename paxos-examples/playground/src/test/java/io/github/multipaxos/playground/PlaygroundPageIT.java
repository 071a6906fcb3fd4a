package io.github.multipaxos.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens the page in Chromium, without a server. Skipped on machines that do not have it. */
@Tag("full")
class PlaygroundPageIT {

  private static final Path PAGE =
      Path.of(System.getProperty("playground.page", "target/playground"), "index.html");

  @TempDir private Path directory;

  private static Optional<Path> chromium() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> Path.of(folder, "chromium"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private String open(String hash) throws IOException, InterruptedException {
    return open(PAGE, hash);
  }

  /** Returns the document after its scripts have run. */
  private String open(Path page, String hash) throws IOException, InterruptedException {
    Optional<Path> browser = chromium();
    assumeTrue(browser.isPresent(), "there is no chromium in the PATH");
    Path document = directory.resolve("document.html");
    List<String> command =
        new ArrayList<>(
            List.of(
                browser.get().toString(),
                "--headless",
                "--disable-gpu",
                "--hide-scrollbars", // as on phones
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-quic",
                "--disable-sync",
                "--no-first-run",
                "--user-data-dir=" + directory.resolve("profile"),
                "--window-size=1400,900",
                "--allow-file-access-from-files", // a page reads the result in its frame
                "--dump-dom",
                page.toAbsolutePath().toUri() + hash));
    if (System.getProperty("user.name").equals("root")) {
      command.add(1, "--no-sandbox"); // Chromium refuses to run as root with its sandbox
    }
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(document.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("chromium has ended").isTrue();
    } finally {
      process.destroyForcibly().waitFor();
    }
    return Files.readString(document);
  }

  /**
   * Runs {@code page-checks.js} in a copy of the page, on the screen of a phone and of a laptop. A
   * frame has the exact size; a window cannot be that narrow.
   */
  @ParameterizedTest
  @CsvSource({"390, 750", "1366, 768"})
  void respondsToItsControls(int width, int height) throws Exception {
    try (Stream<Path> files = Files.list(PAGE.resolveSibling("."))) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    Files.copy(Path.of("src/test/web/page-checks.js"), directory.resolve("page-checks.js"));
    Path page = directory.resolve("index.html");
    String script = "<script src=\"page-checks.js\"></script>";
    Files.writeString(page, Files.readString(page).replace("</body>", script + "</body>"));
    String frame =
        """
        <iframe src="index.html" width="%s" height="%s"
          onload="document.body.textContent = this.contentDocument.body.textContent"></iframe>
        """
            .formatted(width, height);

    assertThat(open(Files.writeString(directory.resolve("frame.html"), frame), ""))
        .contains("All checks passed.");
  }

  @Test
  void runsTheScenarioOfALink() throws Exception {
    String document = open("#run=cluster+nodes=1,2,3+leader=1;propose+1+x=red;stabilize+ticks=1");

    assertThat(document)
        .contains("step 3 of 3")
        .contains("title=\"x=red\"><span class=\"red\">x=red</span><b class=\"chosen\">")
        .containsPattern("applied by.*1 2 3.*1 2 3");
  }

  @Test
  void namesTheInvariantThatABrokenRuleViolates() throws Exception {
    String document =
        open(
            "#run=cluster+nodes=1,2,3,4+leader=1+broken=majority;cut+1,2+3,4;propose+1+x=red;"
                + "stabilize;elect+3");

    assertThat(document)
        .contains(
            "Agreement is violated: in slot 2, node 1 has applied [<span class=\"red\">x=red</span>]"
                + " and node 3 applies [noop].");
  }
}
