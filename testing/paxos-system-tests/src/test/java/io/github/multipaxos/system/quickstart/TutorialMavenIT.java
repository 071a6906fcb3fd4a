package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.processes.BankReleases;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial with its {@code pom.xml}. It needs access to Maven Central. */
@Tag("full")
@Timeout(900)
@DisabledOnOs(OS.WINDOWS)
class TutorialMavenIT {

  private static final String PAGE = "docs/use/tutorial.md";

  @Test
  void testsBuildsAndRunsTheBank(@TempDir Path directory) throws Exception {
    try (TutorialProject bank = new TutorialProject(directory, PAGE)) {
      bank.installLibrary();
      bank.save("pom.xml", QuickStart.block(PAGE, "xml"));

      assertThat(bank.runFromPage("mvn test"))
          .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0", "BankTest");

      bank.runFromPage("mvn package dependency:copy-dependencies");
      bank.serveTheTeller("target/classes:target/dependency/*");

      List<String> sources = QuickStart.blocks(PAGE, "java");
      List<String> diffs = QuickStart.blocks(PAGE, "diff");
      bank.save("src/test/java/ReleasesTest.java", sources.get(4));
      bank.run("mvn test");
      assertThat(bank.file("src/test/releases/1.0")).isNotEmptyFile();
      bank.save(
          "src/test/java/ReleasesTest.java", BankReleases.patch(sources.get(4), diffs.get(0)));
      bank.save("src/main/java/Bank.java", BankReleases.patch(sources.get(0), diffs.get(1)));
      assertThat(bank.runFailing("mvn test")).contains("let newestCommandVersion() return 2");
    }
  }
}
