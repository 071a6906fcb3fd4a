package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.replica.simulation.shop.Meter;
import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Requests.Order;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Update;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Invariant V1. The first member that makes a call passes it to the model, so the model has the
 * order of the log. An answer must be the model's outcome of a call that was first made between the
 * request and the answer, which also shows the order in real time.
 */
final class Answers {

  /** The place of a call in the log. */
  record Position(long slot, int call) {
    boolean isAfter(Position other) {
      return slot > other.slot || (slot == other.slot && call > other.call);
    }
  }

  /** A command that was sent, and how many calls of it the model had then. */
  record Sent(Order order, int earlierCalls) {}

  private record Call(long slot, boolean isCommand, Consumer<Model> effect) {}

  /** What has become of all requests with one command. */
  private static final class Fate {
    final List<Object> outcomes = new ArrayList<>();
    int mayRun;
    long slot;
    long sentNanos;
  }

  /** The numbers of slots with a call, and of commands. */
  static final class Totals {
    long slots;
    long sent;
    long answered;
    long rejected;
  }

  private final Totals totals = new Totals();
  private final Story story;
  private final List<Call> calls = new ArrayList<>();
  private final Map<Long, Fate> fates = new HashMap<>();
  private final Set<String> notesUnderWay = new TreeSet<>();
  private Model model = new Model();
  private Position last = new Position(0, 0);
  private long acknowledgedSlot;
  private int erasures;
  private long erasedNanos = Long.MIN_VALUE;
  private long caughtUpNanos = Long.MIN_VALUE;
  private final LongSupplier nanos;

  Answers(Story story, LongSupplier nanos) {
    this.nanos = nanos;
    this.story = story;
  }

  Totals totals() {
    return totals;
  }

  Model model() {
    return model;
  }

  /** Returns how many commands some member has applied in later slots than this one. */
  long commandsAfter(long slot) {
    return calls.reversed().stream()
        .takeWhile(it -> it.slot > slot)
        .filter(Call::isCommand)
        .count();
  }

  /** Returns the slot that a linearizable read must see if it begins now. */
  long acknowledgedSlot() {
    return acknowledgedSlot;
  }

  /** Returns the notes whose deletion has been acknowledged. */
  Set<String> deletedNotes() {
    return model.deletedNotes().entrySet().stream()
        .filter(it -> it.getValue() <= acknowledgedSlot)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the notes of commands without an answer, whose retries may write them to a log again.
   */
  Set<String> notesUnderWay() {
    return notesUnderWay;
  }

  /** Returns the outcomes of those commands that have run with their keys. */
  Map<Callers.KeyedOrder, Object> outcomesOf(List<Callers.KeyedOrder> orders) {
    Map<Callers.KeyedOrder, Object> outcomes = new LinkedHashMap<>();
    orders.forEach(
        it ->
            model.outcomeOf(it.key(), it.order()).ifPresent(outcome -> outcomes.put(it, outcome)));
    return outcomes;
  }

  /**
   * Notes an erasure, which drops stored results. Its request may be chosen after its call fails.
   */
  void onErasure(CompletableFuture<?> erasure) {
    erasures++;
    var _ =
        erasure.whenComplete(
            (answer, failure) -> {
              erasures--;
              erasedNanos =
                  Math.max(
                      erasedNanos,
                      nanos.getAsLong() + (failure == null ? 0 : 150 * Cluster.SECOND));
            });
  }

  /** Notes that a running member restores a snapshot, which lacks the results of its proposals. */
  void onCatchUp() {
    caughtUpNanos = nanos.getAsLong();
  }

  /** Forgets the calls that a restored backup lacks. */
  void rollBackTo(long slot) {
    calls.removeIf(it -> it.slot > slot);
    model = new Model();
    calls.forEach(it -> it.effect.accept(model));
    acknowledgedSlot = slot;
    last = new Position(slot, Integer.MAX_VALUE);
  }

  private boolean isNew(Position position) {
    boolean isNew = position.isAfter(last);
    totals.slots += position.slot > last.slot ? 1 : 0;
    last = isNew ? position : last;
    return isNew;
  }

  /** Notes a command that a member applies. */
  void onCommand(Position position, Object command, SessionId session, Moment at) {
    if (!(Keyed.inner(command) instanceof Order order) || !isNew(position)) {
      return;
    }
    Function<Model, Object> call =
        command instanceof Keyed keyed
            ? it -> it.apply(keyed.key(), keyed.retentionMillis(), order, session, at)
            : it -> it.apply(order, session, at);
    calls.add(new Call(at.slot(), true, it -> Objects.requireNonNull(call.apply(it))));
    Fate fate = fates.get(order.id());
    fate.outcomes.add(call.apply(model));
    fate.slot = at.slot();
    checkCount(order, fate);
  }

  /** Notes a timer that a member fires. */
  void onTimer(Position position, Meter.Timer kind, Object key, Moment at) {
    if (isNew(position)) {
      calls.add(new Call(at.slot(), false, it -> it.fire(kind, key, at)));
      if (!model.fire(kind, key, at)) {
        story.violate(
            "V1", "the timer " + kind + " of " + key + " has fired, but is not due at " + at);
      }
    }
  }

  private void checkCount(Order order, Fate fate) {
    if (fate.outcomes.size() > fate.mayRun) {
      story.violate("V1", order + " has run more often than it was sent and not rejected");
    }
  }

  Sent onSent(Order order) {
    Fate fate = fates.computeIfAbsent(order.id(), any -> new Fate());
    fate.sentNanos =
        fate.outcomes.isEmpty() && fate.mayRun == 0 ? nanos.getAsLong() : fate.sentNanos;
    totals.sent++;
    fate.mayRun++;
    if (order instanceof Requests.Register it) {
      notesUnderWay.add(it.note());
    }
    return new Sent(order, fate.outcomes.size());
  }

  /** Returns the result, or a {@link Model.Failure} with the code of the exception. */
  static Object outcomeOf(Object result, Throwable failure) {
    Throwable cause = causeOf(failure);
    if (cause == null) {
      return result;
    }
    return new Model.Failure(
        cause instanceof PaxosException coded ? coded.code() : cause.toString());
  }

  static Throwable causeOf(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  /** Returns whether a command has ended in a way that says what the state machine has done. */
  static boolean isAnswer(Throwable failure) {
    Throwable cause = causeOf(failure);
    return cause instanceof OutcomeUnknownException unknown
        ? Set.of("APPLY_FAILED", "RESULT_LOST", "KEY_USED").contains(unknown.code())
        : !(cause instanceof RejectedException);
  }

  void onAnswer(Sent sent, Object result, Throwable failure) {
    Fate fate = fates.get(sent.order.id());
    Object outcome = outcomeOf(result, failure);
    if (causeOf(failure) instanceof RejectedException) {
      totals.rejected++;
      fate.mayRun--;
      checkCount(sent.order, fate);
    }
    if (!isAnswer(failure)) {
      return;
    }
    if (sent.order instanceof Requests.Register it) {
      notesUnderWay.remove(it.note());
    }
    totals.answered++;
    List<Object> possible = fate.outcomes.subList(sent.earlierCalls, fate.outcomes.size());
    if (fate.mayRun == 1) {
      acknowledgedSlot = Math.max(acknowledgedSlot, fate.slot);
    }
    boolean isLost = outcome.equals(new Model.Failure("RESULT_LOST"));
    String what = sent.order + " got " + outcome + ", and the model has " + possible;
    if (possible.contains(outcome)) {
      return;
    }
    boolean hasRun = possible.stream().anyMatch(it -> !it.equals(Model.OTHER_COMMAND));
    boolean mayBeLost = erasures > 0 || Math.max(erasedNanos, caughtUpNanos) >= fate.sentNanos;
    if (!isLost || !mayBeLost || !hasRun) {
      story.violate("V1", what);
    }
  }

  /** Returns what a remote client of a correct release reads for a result or an event. */
  private static Object asClientsRead(Object value) {
    if (value instanceof Requests.Retyped.Terms it) {
      return recode(it, Requests.Retyped.Terms.class, Requests.Terms.class);
    }
    return value instanceof Requests.Retyped.Changed it
        ? recode(it, Requests.Retyped.Changed.class, Requests.Changed.class)
        : value;
  }

  private static <T> Object recode(T value, Class<T> written, Class<?> read) {
    return CborCodec.of(read).decode(ByteBuffer.wrap(CborCodec.of(written).encode(value)));
  }

  /** Checks the answer to a query, which must have seen a slot. */
  void onAnswer(Object query, Answer<?> answer, long leastSlot) {
    Object expected = model.answer(query, answer.slot());
    if (answer.slot() < leastSlot) {
      story.violate(
          "V1", query + " got " + answer + " after slot " + leastSlot + " was acknowledged");
    } else if (!expected.equals(asClientsRead(answer.value()))) {
      story.violate("V1", query + " got " + answer + ", and the model has " + expected);
    }
    acknowledgedSlot = Math.max(acknowledgedSlot, Math.min(answer.slot(), last.slot));
  }

  /** Checks what a watch gets after the slot that it had reached. */
  void onUpdate(long afterSlot, Update<?> update) {
    Map<Long, ?> got =
        update instanceof Update.Events<?> events
            ? Map.of(update.slot(), events.events().stream().map(Answers::asClientsRead).toList())
            : Map.of();
    var expected = model.events().subMap(afterSlot, false, update.slot(), true);
    if (!expected.equals(got)) {
      story.violate(
          "V1",
          "after slot " + afterSlot + " a watch got " + update + ", and the model has " + expected);
    }
  }
}
