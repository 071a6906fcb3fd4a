package io.github.multipaxos.rocksdb;

import io.github.multipaxos.testkit.disk.DiskStateCheck;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@NeedsRocksDb
@Timeout(600)
class PowerCutTest {

  private static Command command(RandomSource random) {
    String key = "key " + random.between(1, 5);
    return switch ((int) random.between(1, 4)) {
      case 1 -> new Command.Put(key, new byte[(int) random.between(0, 100)]);
      case 2 -> new Command.Delete(key);
      default -> new Command.Add("n", random.between(1, 9));
    };
  }

  @Test
  void everyCommandTakesEffectOnce() {
    Map<RocksMachine, RocksStore> stores = new HashMap<>();
    DiskStateCheck.Factory<RocksMachine> machines =
        directory -> {
          RocksStore store =
              new RocksStore(directory, it -> it.setLevel0FileNumCompactionTrigger(2));
          RocksMachine machine = new RocksMachine(store);
          stores.put(machine, store);
          return machine;
        };

    DiskStateCheck.of(machines, stores::get)
        .commands(Command.CODEC, PowerCutTest::command)
        .digest(machine -> List.of(machine.count("n"), machine.digest()))
        .run();
  }
}
