import static org.junit.jupiter.api.Assertions.*;

import io.github.multipaxos.replica.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class BankTest {
  @Test
  void keepsTheMoneyWhenAReplicaFails() {
    try (var cluster = TestCluster.start(Bank::new)) {
      var bank = cluster.replica(2).client();
      bank.call(new Bank.Deposit("ann", 50)).join();
      cluster.kill(1);
      var transfer = new Bank.Transfer("ann", "bob", 30);
      assertEquals(20, bank.call(transfer).join());
      cluster.restart(1);

      var refusal = assertThrows(Exception.class, bank.call(transfer)::join);
      assertEquals("insufficient funds", refusal.getCause().getMessage());
      assertEquals(30, cluster.replica(1).client().call(new Bank.Balance("bob")).join());

      bank.call(new Bank.Transfer("ann", "bob", 20)).join();
      assertEquals(List.of("ann"), bank.call(new Bank.EmptyAccounts("")).join());
      assertEquals(List.of(), bank.call(new Bank.EmptyAccounts("ann")).join());
    }
  }
}
