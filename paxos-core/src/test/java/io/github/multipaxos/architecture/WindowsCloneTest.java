package io.github.multipaxos.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks git what a clone would contain with the defaults of Git for Windows. */
class WindowsCloneTest {

  /** Leaves 100 of the 260 characters that Windows allows for the directory of the clone. */
  private static final int LONGEST_PATH = 160;

  private static final Pattern FORBIDDEN_NAME =
      Pattern.compile("(?i)[<>:\"|?*\\\\]|[. ](/|$)|(^|/)(con|prn|aux|nul|com\\d|lpt\\d)([./]|$)");

  @ParameterizedTest
  @ValueSource(strings = {"mvnw", ".ci/run", "docs/contribute/scenarios.md"})
  void scriptsAndPagesKeepTheirLineEnds(String file) throws Exception {
    assertThat(git("cat-file", "--filters", ":" + file)).contains("\n").doesNotContain("\r");
  }

  @Test
  void theBatchFileHasTheLineEndsOfWindows() throws Exception {
    assertThat(git("cat-file", "--filters", ":mvnw.cmd"))
        .contains("\r\n")
        .doesNotContainPattern("(?<!\r)\n");
  }

  @Test
  void windowsCanCreateEveryFile() throws Exception {
    List<String> paths = List.of(git("ls-files", "-z").split("\0", -1));

    assertThat(paths).filteredOn(FORBIDDEN_NAME.asPredicate()).isEmpty();
    assertThat(paths).filteredOn(it -> it.length() > LONGEST_PATH).isEmpty();
    assertThat(paths.stream().distinct().map(it -> it.toLowerCase(Locale.ROOT)))
        .doesNotHaveDuplicates();
  }

  private static String git(String... arguments) throws IOException, InterruptedException {
    assumeTrue(Files.exists(Path.of("../.git")), "the sources are not a clone");
    List<String> command = new ArrayList<>(List.of("git", "-C", "..", "-c", "core.autocrlf=true"));
    command.addAll(List.of(arguments));
    Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.waitFor()).as(output).isZero();
    return output;
  }
}
