package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a host tells its port about the main group, on which the warning about a lack depends. */
class MainExpectedTest {

  @Test
  void holdsFromTheStartOfThatGroupToItsEndAndWhileTheHostCloses(@TempDir Path root)
      throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.start(1, "");
      BooleanSupplier isExpected = hosts.platformAt(hosts.address(1)).isMainExpected;
      assertThat(isExpected.getAsBoolean()).isFalse();

      PaxosNode<Long, Long> main = hosts.add(1, "main");
      assertThat(isExpected.getAsBoolean()).isTrue();

      main.close();
      assertThat(isExpected.getAsBoolean()).isFalse();

      hosts.stop(1);
      assertThat(isExpected.getAsBoolean()).isTrue();
    }
  }
}
