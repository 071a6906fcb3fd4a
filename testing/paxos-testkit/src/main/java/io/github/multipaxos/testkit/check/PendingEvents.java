package io.github.multipaxos.testkit.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the invocations and returns of the operations that the search has not linearized yet, in
 * order of time. A linked list, so that an operation is removed and restored in constant time.
 */
final class PendingEvents {

  /** An invocation, or the return of operation {@code id}. */
  static final class CallEvent {
    final int id;
    final long nanos;

    /**
     * The return of the operation invoked here; null if this event is a return, or if the operation
     * never returned.
     */
    final @Nullable CallEvent returning;

    final boolean isReturn;
    @Nullable CallEvent before;
    @Nullable CallEvent after;

    private CallEvent(int id, long nanos, @Nullable CallEvent returning, boolean isReturn) {
      this.id = id;
      this.nanos = nanos;
      this.returning = returning;
      this.isReturn = isReturn;
    }
  }

  private final CallEvent head = new CallEvent(-1, Long.MIN_VALUE, null, false);

  /** Adds the operations. The id of an operation is its index in the list. */
  PendingEvents(List<? extends Operation<?, ?>> operations) {
    List<CallEvent> events = new ArrayList<>();
    for (int id = 0; id < operations.size(); id++) {
      Operation<?, ?> operation = operations.get(id);
      CallEvent returning = null;
      if (operation.isKnown()) {
        returning = new CallEvent(id, operation.returnedNanos(), null, true);
        events.add(returning);
      }
      events.add(new CallEvent(id, operation.invokedNanos(), returning, false));
    }
    // invocations sort before returns at the same time: such operations count as simultaneous
    events.sort(
        Comparator.comparingLong((CallEvent event) -> event.nanos)
            .thenComparing(event -> event.isReturn));
    CallEvent last = head;
    for (CallEvent event : events) {
      last.after = event;
      event.before = last;
      last = event;
    }
  }

  @Nullable CallEvent first() {
    return head.after;
  }

  /** Removes an operation, given its invocation. */
  void remove(CallEvent invocation) {
    unlink(invocation);
    if (invocation.returning != null) {
      unlink(invocation.returning);
    }
  }

  /** Restores the operation that was removed most recently. */
  void restore(CallEvent invocation) {
    if (invocation.returning != null) {
      link(invocation.returning);
    }
    link(invocation);
  }

  private static void unlink(CallEvent event) {
    if (event.before != null) {
      event.before.after = event.after;
    }
    if (event.after != null) {
      event.after.before = event.before;
    }
  }

  private static void link(CallEvent event) {
    if (event.before != null) {
      event.before.after = event;
    }
    if (event.after != null) {
      event.after.before = event;
    }
  }
}
