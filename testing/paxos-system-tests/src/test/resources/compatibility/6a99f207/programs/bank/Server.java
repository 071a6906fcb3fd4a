import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import java.nio.file.Path;

class Server {
  public static void main(String[] args) throws Exception {
    var settings = Settings.read(Path.of(args[0]), "");
    try (var bank = Replica.start(new Bank(), settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(bank::close)); // hands over the leadership
      bank.awaitStop().ifPresent(failure -> { throw new IllegalStateException(failure); });
    }
  }
}
