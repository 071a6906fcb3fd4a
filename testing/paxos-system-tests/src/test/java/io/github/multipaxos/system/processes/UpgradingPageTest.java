package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies the diffs of upgrading.md. {@link DocumentedProceduresIT} deploys the results. */
class UpgradingPageTest {

  @Test
  void changesTheTutorialsBankIntoOneThatCompiles(@TempDir Path directory) throws IOException {
    BankReleases.compile(directory, BankReleases.changes().size());

    assertThat(directory.resolve("Bank$Withdraw.class")).exists();
    assertThat(directory.resolve("Bank$Fee.class")).exists();
  }

  @Test
  @Tag("full")
  void chargesTheFeeOnlyAfterATestClusterUpgrades(@TempDir Path directory) throws Exception {
    String snippet =
        Section.blocks("use/testing-your-application.md", "java").stream()
            .filter(it -> it.contains("upgrade()"))
            .findFirst()
            .orElseThrow();
    String test =
        """
        import static org.junit.jupiter.api.Assertions.*;
        import io.github.multipaxos.replica.TestCluster;
        class FeeTest { static void run() { %s } }
        """
            .formatted(snippet);
    BankReleases.compile(directory, BankReleases.changes().size(), test);

    try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      var run = loader.loadClass("FeeTest").getDeclaredMethod("run");
      run.setAccessible(true);
      run.invoke(null);
    }
  }
}
