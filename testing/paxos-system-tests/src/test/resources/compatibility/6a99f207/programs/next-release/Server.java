import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.replica.FurtherGroup;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import java.nio.file.Path;

class Server {
  public static void main(String[] args) throws Exception {
    var settings = Settings.read(Path.of(args[0]), "");
    var service = FurtherGroup.of("coordination", (name, group) -> Coordination.start(group));
    try (var bank = Replica.builder(new Bank()).settings(settings).group(service).start();
        var locks = service.get()) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        locks.close(); // releases the locks of this process
        bank.close();
      }));
      bank.awaitStop().ifPresent(failure -> { throw new IllegalStateException(failure); });
    }
  }
}
