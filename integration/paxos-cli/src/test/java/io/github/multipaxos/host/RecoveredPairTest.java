package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeWarning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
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

  private void recover(int id) throws IOException {
    hosts.crash(id);
    hosts.close();
    Operator.paxos(
        hosts,
        0,
        "recover /host-%1$d --all --in-place --host %1$d --accept-data-loss --cluster shop-2"
            .formatted(id));
    hosts = new VirtualHosts(root, 0);
  }

  private void start(int id, String... more) throws IOException {
    Stream<String> own = Stream.of("cluster=shop-2", "members=" + id + "=" + hosts.address(id));
    hosts.start(id, "main", Stream.concat(own, Stream.of(more)).toArray(String[]::new));
  }

  private long totalRecoveredFrom(int id) throws IOException {
    recover(id);
    start(id);
    return hosts.plus(id, "main", 0);
  }

  private String failureOf(int id) {
    hosts.until(() -> hosts.node(id, "main").details().failure().isPresent());
    return hosts.node(id, "main").details().failure().orElseThrow();
  }

  @Test
  void aCommandThatStopsTheSurvivorCanBeSkipped() throws IOException {
    hosts.plus(1, "main", 5);
    var _ = hosts.node(2, "main").propose(Total.THROW);
    failureOf(1);
    recover(1);
    start(1);

    start(1, failureOf(1).replaceAll("(?s).*?(skip-commands=\\S+).*", "$1"));

    assertThat(hosts.plus(1, "main", 0)).isEqualTo(5);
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
