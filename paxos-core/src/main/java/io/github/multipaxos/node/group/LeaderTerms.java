package io.github.multipaxos.node.group;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Notice;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Publishes the term in which this node leads. A term begins when the leader's barrier is applied,
 * and the slot of that barrier is its token: a later leader's barrier comes after every chosen slot
 * (rule P8). A dispute interrupts the term (rule BD8).
 */
public final class LeaderTerms {

  /** The token of a node that does not lead. */
  public static final long NONE = 0;

  private final LongSupplier appliedThrough;
  private final BooleanSupplier isDisputed;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private Ballot ballot = Ballot.NONE;
  private long barrierSlot = NONE;
  private boolean isClosed;
  private volatile long token = NONE;

  LeaderTerms(LongSupplier appliedThrough, BooleanSupplier isDisputed) {
    this.isDisputed = isDisputed;
    this.appliedThrough = appliedThrough;
  }

  /** Called by the protocol thread. */
  void afterStep(ProtocolCore core, Effects effects) {
    if (!effects.notices().isEmpty()) {
      for (Notice notice : effects.notices()) {
        if (notice instanceof Notice.Leads leads) {
          ballot = leads.ballot();
          barrierSlot = leads.barrierSlot();
        }
      }
    }
    boolean isLeading =
        core.role() == Role.LEADER
            && core.servingLeader().equals(ballot)
            && appliedThrough.getAsLong() >= barrierSlot
            && (token == barrierSlot || core.hasChosenBarrier())
            && !isDisputed.getAsBoolean(); // last, to cover the slots before the barrier
    long now = isLeading ? barrierSlot : NONE;
    if (now != token) {
      publish(now);
    }
  }

  /** Ends the term, and lets no other begin. Called by any thread. */
  synchronized void close() {
    publish(NONE);
    isClosed = true;
  }

  private synchronized void publish(long now) {
    if (!isClosed) {
      token = now;
      listeners.forEach(Runnable::run);
    }
  }

  /** Returns the token of the present term, or {@link #NONE}. Called by any thread. */
  public long token() {
    return token;
  }

  /** Adds a listener that is called after each change of the token, and must not block. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }
}
