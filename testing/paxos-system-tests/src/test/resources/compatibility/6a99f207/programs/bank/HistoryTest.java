import io.github.multipaxos.replica.ReplayOptions;
import io.github.multipaxos.replica.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HistoryTest {
  @Test
  void showsEachChangeOfTheAccount() {
    var options = ReplayOptions.defaults().follow(Bank.State::balances, "ann");
    try (var cluster = TestCluster.from(Path.of("copy/bank"), Bank::new, options)) {
      for (var change : cluster.replay().changes()) System.out.println(change);
    }
  }
}
