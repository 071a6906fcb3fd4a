import io.github.multipaxos.replica.ReplayOptions;
import io.github.multipaxos.replica.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class IncidentTest {
  @Test
  void showsTheAccountBeforeTheTransfer() {
    var options = ReplayOptions.defaults().stopBefore(4711);
    try (var cluster = TestCluster.from(Path.of("copy/bank"), Bank::new, options)) {
      System.out.println("ann had " + cluster.replay().state().balances().get("ann"));
      long left = cluster.replica(1).client().call(new Bank.Transfer("ann", "bob", 50)).join();
      System.out.println("ann has " + left);
    }
  }
}
