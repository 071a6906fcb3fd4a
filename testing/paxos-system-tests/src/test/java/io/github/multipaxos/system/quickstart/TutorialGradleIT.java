package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial with its {@code build.gradle}. It needs access to Maven Central. */
@Tag("full")
@Timeout(900)
@DisabledOnOs(OS.WINDOWS)
class TutorialGradleIT {

  private static final String PAGE = "docs/use/tutorial.md";

  @Test
  void testsBuildsAndRunsTheBank(@TempDir Path directory) throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(it -> Files.isExecutable(Path.of(it, "gradle"))),
        "there is no gradle in the PATH");
    try (TutorialProject bank = new TutorialProject(directory, PAGE)) {
      bank.installLibrary();
      bank.save("build.gradle", QuickStart.block(PAGE, "groovy"));

      assertThat(bank.runFromPage("gradle test"))
          .contains("BankTest > keepsTheMoneyWhenAReplicaFails() PASSED");

      bank.runFromPage("gradle installDist");
      bank.serveTheTeller("build/install/bank/lib/*");
    }
  }
}
