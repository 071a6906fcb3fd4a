package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the wall clocks of the voters, and timestamps the batches that this node proposes as
 * leader (rules T1 and T2).
 *
 * <p>The latest reading of each peer's clock is stored as an offset from this node's monotonic
 * clock. The estimate of the peer's clock therefore keeps advancing between readings, and is
 * unaffected by changes to this node's wall clock. Message latency can make the estimate lag the
 * peer's actual clock, but cannot put it ahead.
 */
public final class VoterClocks {

  /**
   * The clock skew that is tolerated without a warning, in milliseconds. It is far larger than both
   * normal message latency and the error of synchronised clocks.
   */
  static final long TOLERATED_MILLIS = 5_000;

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final Clock clock;
  private final SortedMap<NodeId, Long> aheadOfMonotonic = new TreeMap<>();
  private final SortedSet<NodeId> reported = new TreeSet<>();
  private long stampedMillis;

  public VoterClocks(ProtocolConfig config, Outbox outbox, Clock clock) {
    this.config = config;
    this.outbox = outbox;
    this.clock = clock;
  }

  /**
   * Records a reading of a peer's wall clock. Readings arrive in the promises and heartbeat
   * acknowledgements for this node's current ballot.
   */
  public void onReading(NodeId from, long wallMillis) {
    if (!from.equals(config.self()) && config.membership().voters().contains(from)) {
      aheadOfMonotonic.put(from, wallMillis - clock.monotonicMillis());
    }
  }

  /**
   * Returns the latest time that the wall clocks of a prepare quorum have all reached (rule T1).
   */
  public long quorumMillis() {
    long[] readings = new long[config.membership().quorums().votes()]; // 1970 if unknown
    int count = 0;
    for (var entry : aheadOfMonotonic.entrySet()) {
      count = add(clock.monotonicMillis() + entry.getValue(), entry.getKey(), readings, count);
    }
    add(clock.wallMillis(), config.self(), readings, count);
    Arrays.sort(readings);
    return readings[readings.length - config.membership().quorums().prepare()];
  }

  /**
   * Appends a node's clock reading to {@code readings} once per unit of its voting weight, and
   * returns the new number of readings.
   */
  private int add(long millis, NodeId node, long[] readings, int count) {
    int end = count + config.membership().settings(node).weight();
    Arrays.fill(readings, count, end, millis);
    return end;
  }

  /**
   * Called when this node becomes the leader. The elapsed time of its first batch counts from now.
   */
  public void lead() {
    stampedMillis = slowMillis();
  }

  /**
   * Creates a batch stamped with {@link #quorumMillis} and the time elapsed since the previous
   * batch (rules T1 and T2). The caller must propose every batch, in the order of creation, so that
   * the elapsed times add up correctly.
   */
  public CommandBatch batch(List<Command> commands) {
    long now = slowMillis();
    long elapsedMillis = now - stampedMillis;
    stampedMillis = now;
    return new CommandBatch(quorumMillis(), elapsedMillis, commands);
  }

  /**
   * Returns 99% of the monotonic clock's reading, in milliseconds. Batch timestamps use this slowed
   * clock to measure elapsed time, so that correct wall clocks gradually catch up if the timestamps
   * have run ahead of real time (rule T2).
   */
  private long slowMillis() {
    return clock.monotonicMillis() - clock.monotonicMillis() / 100;
  }

  /**
   * Reports the voters whose wall clocks differ too much from {@link #quorumMillis} (rule T3). A
   * voter is reported once each time its clock goes out of tolerance.
   */
  public void compare() {
    long quorumMillis = quorumMillis();
    SortedMap<NodeId, Long> aheadOfQuorum = new TreeMap<>();
    aheadOfQuorum.put(config.self(), clock.wallMillis() - quorumMillis);
    aheadOfMonotonic.forEach(
        (node, ahead) -> aheadOfQuorum.put(node, clock.monotonicMillis() + ahead - quorumMillis));
    SortedSet<NodeId> agreeing = new TreeSet<>(aheadOfQuorum.keySet());
    agreeing.removeIf(node -> !isTolerated(aheadOfQuorum.getOrDefault(node, 0L)));
    boolean hasQuorum = config.membership().isPrepareQuorum(agreeing);
    aheadOfQuorum.forEach((node, aheadMillis) -> compare(node, aheadMillis, hasQuorum));
  }

  private static boolean isTolerated(long aheadMillis) {
    return Math.abs(aheadMillis) <= TOLERATED_MILLIS;
  }

  private void compare(NodeId node, long aheadMillis, boolean hasQuorum) {
    if (isTolerated(aheadMillis)) {
      reported.remove(node);
    } else if (reported.add(node)) {
      outbox.notice(new MachineNotice.ClockDiffers(node, aheadMillis, hasQuorum));
    }
  }
}
