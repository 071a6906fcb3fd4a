import static org.junit.jupiter.api.Assertions.*;

import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReleaseTest {
  @Test
  void continuesFromProduction() {
    try (var cluster = TestCluster.from(Path.of("copy/bank"), Bank::new)) {
      var replay = cluster.replay();
      System.out.println(replay);
      assertEquals(Replay.Hash.MATCHES, replay.hash(), replay::toString);

      long before = replay.state().balances().getOrDefault("ann", 0L);
      assertEquals(before + 5, cluster.replica(1).client().call(new Bank.Deposit("ann", 5)).join());
    }
  }
}
