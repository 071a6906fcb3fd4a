package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeWarning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One host is left of two replicas and a witness. Host 2 is a canary. */
class RecoveredPairTest {

  @TempDir private Path root;

  private VirtualHosts hosts;

  @BeforeEach
  void found() throws IOException {
    hosts = new VirtualHosts(root, 2, 3);
    hosts.canary = 2;
    hosts.found("main").start(3, "main");
    hosts.change(1, to -> to.addWitness(3, hosts.address(3)));
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private long totalRecoveredFrom(int id) throws IOException {
    hosts.crash(id);
    hosts.close();
    Operator.paxos(
        hosts,
        0,
        "recover /host-%1$d --all --in-place --host %1$d --accept-data-loss --cluster shop-2"
            .formatted(id));
    hosts = new VirtualHosts(root, 0);
    hosts.start(id, "main", "cluster=shop-2", "members=" + id + "=" + hosts.address(id));
    return hosts.plus(id, "main", 0);
  }

  @Test
  void aWitnessKeepsTheLastCommand() throws IOException {
    hosts.stop(2);
    hosts.driver.advance(Duration.ofSeconds(10));
    hosts.plus(1, "main", 5);

    assertThat(totalRecoveredFrom(3)).isEqualTo(5);
  }

  @Test
  void aReplicaServesAlthoughItsStateWasDisputed() throws IOException {
    hosts.plus(1, "main", Total.DOUBLED);
    hosts.until(
        () ->
            hosts.node(1, "main").details().warnings().stream()
                .anyMatch(it -> it.code().equals(NodeWarning.STATE_DISPUTED)));
    hosts.driver.advance(Duration.ofSeconds(5));

    assertThat(totalRecoveredFrom(1)).isEqualTo(Total.DOUBLED);
  }
}
