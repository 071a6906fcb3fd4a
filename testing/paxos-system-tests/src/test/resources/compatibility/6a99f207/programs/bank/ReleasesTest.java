import io.github.multipaxos.replica.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReleasesTest {
  static final Path RELEASES = Path.of("src/test/releases");

  @Test
  void savesThisRelease() {
    try (var cluster = TestCluster.start(Bank::new)) {
      var bank = cluster.replica(1).client();
      bank.call(new Bank.Deposit("ann", 50)).join();
      bank.call(new Bank.Transfer("ann", "bob", 30)).join();
      bank.call(new Bank.Close("bob")).join();
      cluster.saveRelease(RELEASES.resolve("1.0"));
    }
  }
}
