import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import java.util.Map;

class Training {
  public static void main(String[] args) throws Exception {
    var settings = Settings.of(Map.of("id", 1, "members", "1=127.0.0.1:17001", "data", args[0],
        "serve.listen", "127.0.0.1:0", "status.listen", "127.0.0.1:0"));
    for (int start = 0; start < 2; start++) { // The second start restores the snapshot.
      try (var bank = Replica.start(new Bank(), settings)) {
        bank.whenReady().get();
        bank.client().call(new Bank.Deposit("ann", 1)).get();
        bank.node().snapshot().get();
      }
    }
  }
}
