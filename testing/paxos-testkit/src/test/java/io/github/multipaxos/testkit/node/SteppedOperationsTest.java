package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Backup;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leadership transfers and backups need no thread and no timer but those of a simulator. */
class SteppedOperationsTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** Shorter than the two election timeouts after which a leader gives a transfer up. */
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private DrivenCluster<Long, Long> cluster;
  private int leader;
  private int follower;

  @BeforeEach
  void elect() {
    PaxosConfig config =
        PaxosConfig.builder().tick(Duration.ofMillis(50)).operationTimeout(TIMEOUT).build();
    cluster = Echo.cluster(3, config, Sum::new);
    cluster.advance(Duration.ofSeconds(5));
    leader = cluster.leader();
    follower = leader % 3 + 1;
  }

  private CompletableFuture<Void> transfer() {
    return cluster.node(leader).transferLeadership(NodeId.of(follower));
  }

  private static String rejectionOf(CompletableFuture<?> future) {
    assertThat(future).isCompletedExceptionally();
    Throwable failure = future.handle((result, e) -> e).join();
    return ((RejectedException) (failure instanceof CompletionException e ? e.getCause() : failure))
        .code();
  }

  @Test
  void showsTheProgressOfANewLeaderInTheTickOfItsElection() {
    CompletableFuture<Void> transfer = transfer();
    while (cluster.leader() != follower && !transfer.isDone()) {
      cluster.advance(Duration.ofMillis(50));
    }

    assertThat(cluster.node(follower).details().supported()).containsKey(NodeId.of(follower));
  }

  @Test
  void completesATransferWhenTheTargetLeads() {
    CompletableFuture<Void> transfer = transfer();
    cluster.advance(TIMEOUT);

    assertThat(transfer).isCompleted();
    assertThat(cluster.leader()).isEqualTo(follower);
    assertThat(rejectionOf(transfer())).isEqualTo(ErrorCodes.NOT_LEADING);
  }

  @Test
  void failsATransferByTheClockOfTheNode() {
    cluster.kill(follower);

    CompletableFuture<Void> transfer = transfer();
    cluster.advance(TIMEOUT);
    assertThat(transfer).isNotDone();
    cluster.advance(Duration.ofMillis(50));

    assertThat(rejectionOf(transfer)).isEqualTo(ErrorCodes.DEADLINE);
    assertThat(transfer.handle((nothing, e) -> e).join()).isInstanceOf(CompletionException.class);
  }

  @Test
  void failsATransferInTimeWhileTheNodeTakesNoSteps() {
    CompletableFuture<Void> transfer = transfer();

    cluster.process(leader).pause();
    cluster.advance(SECOND);
    cluster.process(leader).stepped().failOverdue();

    assertThat(rejectionOf(transfer)).isEqualTo(ErrorCodes.DEADLINE);
  }

  @Test
  void failsWhatIsPendingWhenTheNodeStops() {
    CompletableFuture<Void> transfer = transfer();
    CompletableFuture<Long> snapshot = cluster.node(leader).snapshot();
    CompletableFuture<InputStream> backup = cluster.node(leader).backup();

    cluster.kill(leader);

    assertThat(rejectionOf(transfer)).isEqualTo(ErrorCodes.STOPPED);
    assertThat(rejectionOf(snapshot)).isEqualTo(ErrorCodes.STOPPED);
    assertThat(rejectionOf(backup)).isEqualTo(ErrorCodes.STOPPED);
  }

  @Test
  void backsUpWhatWasAcknowledgedOnANodeThatHasNotAppliedIt(@TempDir Path directory)
      throws IOException {
    cluster.process(follower).holdStateMachine(true);
    CompletableFuture<Long> acknowledged = cluster.node(leader).propose(42L, SECOND);
    cluster.advance(SECOND);
    assertThat(acknowledged).isCompleted();

    CompletableFuture<InputStream> backup = cluster.node(follower).backup();
    cluster.process(follower).holdStateMachine(false);
    cluster.advance(TIMEOUT);

    assertThat(backup).isCompleted();
    try (InputStream in = backup.join()) {
      Backup saved = Backup.save(in, directory.resolve("backup"));
      assertThat(saved.node()).isEqualTo(NodeId.of(follower));
      assertThat(saved.slot()).isEqualTo(cluster.node(leader).details().appliedSlot());
      assertThat(saved.taken()).isEqualTo(Instant.ofEpochMilli(Driver.BEGIN_MILLIS + 6_000));
    }
  }
}
