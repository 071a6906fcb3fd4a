import static org.junit.jupiter.api.Assertions.*;
import io.github.multipaxos.replica.TestCluster;
import java.nio.file.*;
import org.junit.jupiter.api.Test;

/** Tests the bank with the changes of the pages on releases, upgrades and imports. */
class UpgradeTest {
  static final Path RELEASES = Path.of("releases"); // The tutorial's ReleasesTest has saved 1.0.

  @Test
  void mayFollowEachRelease() { TestCluster.checkReleases(RELEASES, Bank::new); }

  @Test
  void chargesAFeeAfterTheUpgrade() {
    try (var cluster = TestCluster.start(Bank::new, 1)) {
      var bank = cluster.replica(1).client();
      bank.call(new Bank.Deposit("ann", 50)).join();
      assertEquals(40, bank.call(new Bank.Transfer("ann", "bob", 10)).join());

      cluster.upgrade();

      assertEquals(29, bank.call(new Bank.Transfer("ann", "bob", 10)).join());
    }
  }

  @Test
  void importsAFile() throws Exception {
    Path file = Files.writeString(Path.of("accounts.csv"), "account,balance\nann,1250\nbob,7\n");
    try (var cluster = TestCluster.start(Bank::new)) {
      assertEquals(2, Importer.run(cluster.replica(1), file));
      assertEquals(1250, cluster.replica(1).client().call(new Bank.Balance("ann")).join());
    }
  }
}
