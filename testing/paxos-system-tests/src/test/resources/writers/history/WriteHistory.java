import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.wrapper.Adapters;
import java.nio.file.*;
import java.util.Map;

/**
 * Wrote the sample 414d053a/histories/tables.zip, with kv-server.jar of that commit as its class
 * path. No test compiles or runs it. Argument: an empty directory.
 */
public class WriteHistory {
  public static void main(String[] args) throws Exception {
    var history = new TableHistory();
    var served = (ServiceMachine<Long, Map<String, TableHistory.Row>, ?>) Adapters.around(history);
    for (int round = 1; round <= 4; round++) {
      Files.write(Path.of(args[0], round + ".txt"), history.run(round, served));
      try (var out = Files.newOutputStream(Path.of(args[0], round + ".snapshot"))) {
        served.snapshot().writeTo(out);
      }
    }
  }
}
