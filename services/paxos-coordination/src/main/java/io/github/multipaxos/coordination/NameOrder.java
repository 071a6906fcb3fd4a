package io.github.multipaxos.coordination;

import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.SessionStatus;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Sends the acquisitions of one name and session in the order of the calls, because a session does
 * not order its commands. Used in serial tasks.
 *
 * <p>An acquisition that waits may travel with an earlier release: if it overtakes that, the
 * release grants it. One that does not wait is held back, or it would find the lock taken by its
 * own client.
 */
final class NameOrder {

  private final Calls calls;
  private final ClientSession<?, ?> session;
  private final Runnable onIdle;
  private final Set<Acquisition> unsent = new LinkedHashSet<>();
  private boolean isAcquiring;
  private int releasing;
  private long sentNanos;
  private long lastNanos;

  /** How long an answer takes: the better of two, because an election delays only one. */
  private long usualNanos;

  NameOrder(Calls calls, ClientSession<?, ?> session, Runnable onIdle) {
    this.calls = calls;
    this.session = session;
    this.onIdle = onIdle;
  }

  void add(Acquisition acquisition) {
    unsent.add(acquisition);
    sendNext();
  }

  void removeUnsent(Acquisition acquisition) {
    unsent.remove(acquisition);
    sendNext();
  }

  void onAnswered() {
    long took = isAcquiring ? calls.nanos() - sentNanos : 0;
    usualNanos = Math.min(took, lastNanos);
    lastNanos = took;
    isAcquiring = false;
    sendNext();
  }

  void onReleasing() {
    releasing++;
  }

  void onReleased() {
    releasing--;
    sendNext();
  }

  /** Sends nothing in jeopardy, so that a caller who gives up meanwhile leaves nothing behind. */
  void sendNext() {
    if (unsent.isEmpty()) {
      if (!isAcquiring && releasing == 0) {
        onIdle.run();
      }
    } else if (!isAcquiring && session.status() == SessionStatus.SAFE) {
      Acquisition next = unsent.iterator().next();
      // One whose caller will be gone by the answer is left to its timer, or all would be late.
      while (unsent.size() > 1 && next.givesUpWithin(usualNanos + usualNanos / 2)) {
        unsent.remove(next);
        next = unsent.iterator().next();
      }
      if (next.waits() || releasing == 0) {
        unsent.remove(next);
        isAcquiring = true;
        sentNanos = calls.nanos();
        next.send();
      }
    }
  }
}
