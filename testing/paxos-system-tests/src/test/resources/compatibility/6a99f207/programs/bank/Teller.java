import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.text.Settings;
import java.nio.file.Path;

class Teller {
  public static void main(String[] args) throws Exception {
    var settings = Settings.read(Path.of(args[0]), "");
    try (var bank = RemoteClient.builder(new Bank().service()).settings(settings).start()) {
      bank.call(new Bank.Deposit("ann", 50)).get();
      bank.call(new Bank.Transfer("ann", "bob", 30)).get();
      System.out.println("bob has " + bank.call(new Bank.Balance("bob")).get());
    }
  }
}
