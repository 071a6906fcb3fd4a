import static org.junit.jupiter.api.Assertions.*;

import io.github.multipaxos.replica.TestCluster;
import org.junit.jupiter.api.Test;

class BankTest {
  @Test
  void keepsTheMoneyWhenAReplicaFails() {
    try (var cluster = TestCluster.start(Bank::new)) {
      cluster.propose(new Bank.Deposit("ann", 50)).join();
      cluster.kill(1);
      var transfer = new Bank.Transfer("ann", "bob", 30);
      assertEquals(20, cluster.propose(transfer).join());
      cluster.restart(1);

      var refusal = assertThrows(Exception.class, cluster.propose(transfer)::join);
      assertEquals("insufficient funds", refusal.getCause().getMessage());
      assertEquals(30, cluster.replica(1).read(state -> state.balances().get("bob")).join());
    }
  }
}
