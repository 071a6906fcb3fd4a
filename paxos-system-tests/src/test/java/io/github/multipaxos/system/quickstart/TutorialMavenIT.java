package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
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
    }
  }
}
