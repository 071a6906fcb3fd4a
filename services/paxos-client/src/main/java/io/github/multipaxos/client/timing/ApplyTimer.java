package io.github.multipaxos.client.timing;

import static io.github.multipaxos.client.timing.RequestType.NO_CODE;

import io.github.multipaxos.wrapper.CommandTimer;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Divides the time of the thread that applies among the requests. The node says when a request
 * ends, and the state machine says what it was. One reading of the clock ends a command and begins
 * the next. Used by one thread at a time.
 */
public final class ApplyTimer implements CommandTimer {

  /** The type of what never reaches the application, such as the renewal of a session. */
  public static final String SESSIONS = "paxos:sessions";

  private final RequestTimes times;
  private @Nullable RequestType sessions;
  private boolean isInSlot;
  private long slot;
  private long beganNanos;
  private @Nullable RequestType type;
  private RequestOutcome outcome = RequestOutcome.SUCCESS;
  private String code = NO_CODE;

  ApplyTimer(RequestTimes times) {
    this.times = times;
  }

  /** Begins or continues a slot. The commands of other slots, as in a replay, are not counted. */
  @Override
  public void enterSlot(long slot, long nowNanos) {
    this.isInSlot = times.isAttached();
    this.slot = slot;
    this.beganNanos = nowNanos;
  }

  @Override
  public void leaveSlot() {
    isInSlot = false;
    type = null;
  }

  /** Says what the present command was, once it has run for the last time. */
  public void onCommand(RequestType type, RequestOutcome outcome, String code) {
    if (isInSlot) {
      this.type = type;
      onOutcome(outcome, code);
    }
  }

  /** Says how the present read has ended. */
  public void onOutcome(RequestOutcome outcome, String code) {
    this.outcome = outcome;
    this.code = code;
  }

  /** Ends a call that has run before the present command, such as that of a timer. */
  public void endCall(RequestType of, RequestOutcome outcome, String code) {
    if (isInSlot) {
      end(of, outcome, code, UNKNOWN, UNKNOWN);
    }
  }

  /**
   * Ends a command.
   *
   * @param takenNanos when this member has taken it; {@link RequestType#UNKNOWN} if another has
   */
  @Override
  public void endCommand(long takenNanos) {
    RequestType of = type;
    if (of != null) {
      type = null;
      end(of, outcome, code, takenNanos, UNKNOWN);
    } else if (isInSlot) {
      if (sessions == null) {
        sessions = times.applied(SESSIONS);
      }
      end(sessions, RequestOutcome.SUCCESS, NO_CODE, UNKNOWN, UNKNOWN);
    }
  }

  /** Begins the application's part of a read. A read without one, such as a trial, is left out. */
  public void beginRead(RequestType type) {
    if (times.isAttached()) {
      this.type = type;
      this.beganNanos = times.nanos();
      onOutcome(RequestOutcome.SUCCESS, NO_CODE);
    }
  }

  /** Ends a read of the state after a slot. */
  @Override
  public void endRead(long slot, long takenNanos, long deadlineNanos) {
    RequestType of = type;
    if (of != null) {
      this.type = null;
      this.slot = slot;
      end(of, outcome, code, takenNanos, deadlineNanos);
    }
  }

  private void end(
      RequestType of, RequestOutcome outcome, String code, long takenNanos, long deadlineNanos) {
    long now = times.nanos();
    long waiting = takenNanos == UNKNOWN ? UNKNOWN : beganNanos - takenNanos;
    long running = now - beganNanos;
    boolean isLate = deadlineNanos != UNKNOWN && now - deadlineNanos > 0;
    beganNanos = now;
    of.add(outcome, code, waiting, running, now);
    times.logIfSlow(of, outcome, slot, waiting, running, isLate, now);
  }

  @Override
  public void attach(String cluster, LongSupplier clock, Duration slowThreshold) {
    times.attach(cluster, clock, slowThreshold);
  }
}
