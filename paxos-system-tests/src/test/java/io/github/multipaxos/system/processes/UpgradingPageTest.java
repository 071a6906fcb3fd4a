package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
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
}
