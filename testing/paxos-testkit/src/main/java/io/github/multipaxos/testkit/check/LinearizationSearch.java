package io.github.multipaxos.testkit.check;

import io.github.multipaxos.testkit.check.PendingEvents.CallEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of operations that explains one part of a history.
 *
 * <p>The search walks through the events in order of time. At an invocation it appends that
 * operation to the order, if the model allows it and if the same set of operations has not led to
 * the same state before. It then starts again with the first remaining event. At a return it has
 * tried every operation that may precede that return: it removes the last operation from the order,
 * and continues after its invocation.
 */
final class LinearizationSearch<S, I, O> {

  private record SearchStep<S>(CallEvent invocation, S stateBefore) {}

  private record Seen<S>(LinearizedSet.Key linearized, S state) {}

  /** The approximate size of a memo entry without its key and its state. */
  private static final int ENTRY_BYTES = 120;

  private final Model<S, I, O> model;
  private final Object part;
  private final List<Operation<I, O>> operations;
  private final BudgetTracker tracker;
  private final PendingEvents events;
  private final LinearizedSet linearized;
  private final Deque<SearchStep<S>> order = new ArrayDeque<>();
  private final Set<Seen<S>> memo = new HashSet<>();
  private S state;
  private int knownLeft;
  private long farthestNanos = Long.MIN_VALUE;
  private Verdict.@Nullable Illegal<I, O> farthest;

  LinearizationSearch(
      Model<S, I, O> model, Object part, List<Operation<I, O>> operations, BudgetTracker tracker) {
    this.model = model;
    this.part = part;
    this.operations = new ArrayList<>(operations);
    // ids in order of return, operations that never return last: see LinearizedSet
    this.operations.sort(Comparator.comparingLong(Operation::returnedNanos));
    this.tracker = tracker;
    this.events = new PendingEvents(this.operations);
    this.knownLeft = (int) operations.stream().filter(Operation::isKnown).count();
    this.linearized = new LinearizedSet(knownLeft, operations.size() - knownLeft);
    this.state = model.initial();
  }

  Verdict<I, O> run() {
    CallEvent event = events.first();
    while (knownLeft > 0 && event != null) {
      if (event.isReturn) {
        noteStuckAt(event);
        event = backtrack();
      } else if (!tracker.allowStep()) {
        return new Verdict.Inconclusive<>(
            part, String.valueOf(tracker.exceeded()), tracker.steps());
      } else {
        event = linearize(event) ? events.first() : event.after;
      }
    }
    return knownLeft == 0 || farthest == null ? new Verdict.Legal<>(tracker.steps()) : farthest;
  }

  /**
   * Appends an operation to the order. Returns false if the model does not allow it, or if the
   * result is known to lead to no solution.
   */
  private boolean linearize(CallEvent invocation) {
    Operation<I, O> operation = operations.get(invocation.id);
    S after = model.after(state, operation.input(), operation.output());
    if (after == null || (!operation.isKnown() && after.equals(state))) {
      return false; // optional, and without effect on the other operations
    }
    linearized.add(invocation.id);
    if (!remember(after)) {
      linearized.remove(invocation.id);
      return false;
    }
    order.push(new SearchStep<>(invocation, state));
    state = after;
    knownLeft -= operation.isKnown() ? 1 : 0;
    events.remove(invocation);
    return true;
  }

  private boolean remember(S after) {
    LinearizedSet.Key key = linearized.key();
    boolean isNew = memo.add(new Seen<>(key, after));
    if (isNew) {
      tracker.addMemory(ENTRY_BYTES + key.bytes() + model.stateBytes(after));
    }
    return isNew;
  }

  /**
   * Removes the last operation from the order, and returns the event to continue with; null if the
   * order is empty.
   */
  private @Nullable CallEvent backtrack() {
    if (order.isEmpty()) {
      return null;
    }
    SearchStep<S> step = order.pop();
    linearized.remove(step.invocation().id);
    state = step.stateBefore();
    knownLeft += operations.get(step.invocation().id).isKnown() ? 1 : 0;
    events.restore(step.invocation());
    return step.invocation().after;
  }

  /**
   * Records the return at which the current order ends. Every order tried so far ends at this
   * return or at an earlier one. The order that gets furthest explains the most, and is reported.
   */
  private void noteStuckAt(CallEvent returning) {
    if (farthest != null && returning.nanos <= farthestNanos) {
      return;
    }
    farthestNanos = returning.nanos;
    List<Operation<I, O>> prefix = new ArrayList<>();
    order
        .descendingIterator()
        .forEachRemaining(step -> prefix.add(operations.get(step.invocation().id)));
    farthest = new Verdict.Illegal<>(part, prefix, state, operations.get(returning.id));
  }
}
