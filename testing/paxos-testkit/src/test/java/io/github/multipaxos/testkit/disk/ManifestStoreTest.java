package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.Codec;
import org.junit.jupiter.api.Test;

class ManifestStoreTest {

  @Test
  void survivesPowerCuts() {
    DiskStateCheck.of(directory -> new ManifestStore(directory))
        .commands(Codec.longs(), random -> random.between(-40, 100))
        .digest(ManifestStore::counters)
        .seed(42)
        .run();
  }
}
