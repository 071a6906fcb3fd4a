package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * A snapshot takes twenty seconds to fetch. Meanwhile its receiver or its senders are restarted
 * every few seconds, and each node takes a new snapshot every second.
 */
class InterruptedTransferTest {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int SNAPSHOT_BYTES = 200_000;
  private static final int LAGGARD = 3;

  private static final PaxosConfig CONFIG =
      PaxosConfig.builder()
          .tick(Duration.ofMillis(50))
          .batchBytes(1000)
          .transferBytesPerSecond(SNAPSHOT_BYTES / 20)
          .build();

  private final DrivenCluster<Long, Long> cluster = Echo.cluster(3, CONFIG, Counter::new);
  private long commands;
  private long missedThrough;

  /** Counts commands. Its snapshots are large. */
  private static final class Counter implements StateMachine<Long, Long> {
    private long count;

    @Override
    public Long apply(Long command, Moment at) {
      return ++count;
    }

    @Override
    public Snapshot snapshot() {
      long captured = count;
      return out -> {
        new DataOutputStream(out).writeLong(captured);
        out.write(new byte[SNAPSHOT_BYTES]);
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = new DataInputStream(in).readLong();
      in.readAllBytes();
    }
  }

  /** Lets seconds pass, in each of which the other nodes propose something and take a snapshot. */
  private void work(int seconds, int... others) {
    for (int second = 0; second < seconds; second++) {
      for (int node : others) {
        cluster.node(node).propose(++commands, SECOND);
        cluster.node(node).snapshot();
      }
      cluster.advance(SECOND);
    }
  }

  /** Removes what node 3 lacks from the logs of the others. */
  private void leaveBehind() {
    cluster.advance(Duration.ofSeconds(5));
    cluster.kill(LAGGARD);
    work(10, 1, 2);
    missedThrough = cluster.node(1).details().appliedSlot();
    cluster.start(LAGGARD);
  }

  private boolean hasCaughtUp() {
    return cluster.node(LAGGARD).details().appliedSlot() >= missedThrough;
  }

  @Test
  void endsAlthoughTheReceiverIsRestartedMoreOftenThanATransferTakes() {
    leaveBehind();
    int restarts = 0;

    work(5, 1, 2);
    for (; restarts < 20 && !hasCaughtUp(); restarts++) {
      cluster.kill(LAGGARD);
      work(2, 1, 2);
      cluster.start(LAGGARD);
      work(5, 1, 2);
    }

    assertThat(restarts).isBetween(3, 7);
  }

  @Test
  void endsAlthoughTheSendersAreRestartedMoreOftenThanATransferTakes() {
    leaveBehind();
    int restarts = 0;

    work(6, 1, 2);
    for (; restarts < 20 && !hasCaughtUp(); restarts++) {
      int restarted = restarts % 2 + 1;
      cluster.kill(restarted);
      work(3, 3 - restarted);
      cluster.start(restarted);
      work(6, 1, 2);
    }

    assertThat(restarts).isBetween(2, 8);
  }
}
