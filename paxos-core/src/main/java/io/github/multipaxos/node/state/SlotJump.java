package io.github.multipaxos.node.state;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.protocol.slots.RecoveredState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;

/**
 * The slots that a new cluster leaves out, because the old cluster whose data it continues may have
 * used them. Session ids and fencing tokens are derived from slots. The jump is a snapshot that has
 * the state of one slot under the number of a much later one. {@code paxos restore} writes it from
 * the backup. After {@code paxos recover} and {@code migrate} only the application can apply the
 * log, so the first member writes it before it campaigns (rule L20).
 *
 * <p>The slots continue at the current time, in microseconds since 1970. No cluster sustains a
 * million slots per second, so that is above every slot of the old cluster, however long it went
 * on, and of any cluster that was made from the same data earlier. If the time does not exceed the
 * last slot of the data, then the clock is wrong now or was wrong at an earlier jump. In that case
 * {@link #SLOTS_TO_SKIP} are left out.
 *
 * <p>In addition, the slots continue {@link #AHEAD_OF_TOKENS} above that time. {@link
 * io.github.multipaxos.Tokens} recognizes such a slot, and continues from it. The tokens of the old
 * cluster have followed its clock, which may be ahead of that of this machine.
 *
 * @param from the last slot of the log
 * @param to the slot of the snapshot
 */
public record SlotJump(long from, long to) {

  /** Leaves out no slot. */
  public static final SlotJump NONE = new SlotJump(0, 0);

  /** More slots than an old cluster can have used beyond the data that is left of it. */
  private static final long SLOTS_TO_SKIP = 1L << 40;

  /** Almost 18 years, in microseconds. */
  private static final long AHEAD_OF_TOKENS = 1L << 49;

  /** The lowest slot that tokens continue from. {@code Tokens} has the same number. */
  private static final long FIRST_FOR_TOKENS = 1L << 51;

  /** Returns the jump of a cluster that continues after {@code slot} at the time {@code now}. */
  public static SlotJump after(long slot, Instant now) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
    long present = Math.max(micros + AHEAD_OF_TOKENS, FIRST_FOR_TOKENS);
    return new SlotJump(slot, present > slot ? present : Math.addExact(slot, SLOTS_TO_SKIP));
  }

  /**
   * Returns the jump that a starting node has yet to make. Only the first member of a new cluster
   * that continues old data has a directory whose id is that of its cluster.
   *
   * @param restored the hashes of the snapshot with which the node starts
   */
  public static SlotJump dueAtStart(
      Identity self, RecoveredState log, PrefixHashes restored, Instant now) {
    ClusterConfiguration members = log.configuration().orElse(ClusterConfiguration.UNKNOWN);
    boolean hasYetToLead =
        members.clusterId() == self.incarnation()
            && members.members().keySet().equals(Set.of(self.node()))
            && log.promised().equals(Ballot.lowestOf(members.epoch()))
            && log.chosenThrough() == log.settledThrough();
    // The stop sign of a restored cluster follows its snapshot.
    boolean hasJumped = restored.endsWithJump() && log.chosenThrough() <= restored.newest() + 1;
    return hasYetToLead && !hasJumped ? after(log.chosenThrough(), now) : NONE;
  }
}
