package io.github.multipaxos.replica.check;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.cbor.CborView;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.testkit.replay.AnswerTypes;
import io.github.multipaxos.testkit.replay.SavedDetails;
import io.github.multipaxos.testkit.replay.SavedDetails.Event;
import io.github.multipaxos.testkit.replay.SavedDetails.Outcome;
import io.github.multipaxos.wrapper.AnswerSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares what clients get with a saved release: the results, the codes of refusals and the
 * events. Each request is compared by itself, so no change of another one hides anything (rule
 * RL7).
 */
final class AnswerCheck {

  private final SavedDetails saved;
  private final AnswerSchema savedAnswers;
  private final AnswerSchema ownAnswers;
  private final Map<String, Optional<Pair>> results = new HashMap<>();
  private final Pair events;
  private final Set<String> unfilled;
  private final List<String> doubts = new ArrayList<>();

  /** One type in both releases. */
  private record Pair(AnswerTypes types, CborView savedView, CborView ownView) {

    static Pair of(Set<String> saved, Set<String> own) {
      return new Pair(new AnswerTypes(saved, own), CborView.of(saved), CborView.of(own));
    }

    boolean areEqual(Bytes saved, Bytes own) {
      if (saved.size() == 0 || own.size() == 0) { // A value was too large to keep.
        return true;
      } else if (saved.equals(own) || saved.size() == 1 || own.size() == 1) {
        return saved.equals(own); // Only a null has a single byte.
      }
      return types.areEqual(savedView.read(saved.buffer()), ownView.read(own.buffer()));
    }
  }

  AnswerCheck(
      SavedDetails saved,
      Map<String, Set<String>> ownResults,
      Set<String> ownEvents,
      Set<String> unfilled) {
    this.unfilled = unfilled;
    this.saved = saved;
    // An application that has published nothing has the default type, and may choose another.
    boolean hasEvents =
        !saved.eventNames().equals(CborCodec.of(String.class).names())
            || saved.slots().stream().anyMatch(it -> !it.events().isEmpty());
    this.savedAnswers =
        new AnswerSchema(saved.resultNames(), hasEvents ? saved.eventNames() : Set.of());
    this.ownAnswers = new AnswerSchema(ownResults, ownEvents);
    this.events = Pair.of(saved.eventNames(), ownEvents);
  }

  private Optional<Pair> resultOf(String request) {
    return results.computeIfAbsent(
        request,
        it ->
            savedAnswers.resultOf(it).isEmpty() || ownAnswers.resultOf(it).isEmpty()
                ? Optional.empty()
                : Optional.of(Pair.of(savedAnswers.resultOf(it), ownAnswers.resultOf(it))));
  }

  /** Checks the types of the events, and of the results of the requests that both releases have. */
  void checkTypes(Predicate<String> isInBoth) throws Objection {
    for (AnswerSchema.Change change : savedAnswers.changesIn(ownAnswers, isInBoth)) {
      AnswerTypes.Mistake mistake = AnswerTypes.mistake(change, unfilled).orElse(null);
      if (mistake != null) {
        throw Objection.of(mistake.problem(), mistake.remedy(), null);
      }
      new AnswerTypes(change.earlier(), change.later())
          .newForClients()
          .ifPresent(
              it ->
                  doubts.add(
                      "in %s, an earlier client %s; deploy the clients before the members"
                          .formatted(change.subject(), it)));
    }
  }

  /** Returns the changes of types that are safe only once all clients have them. */
  List<String> doubts() {
    return doubts;
  }

  /** Returns the saved outcomes of the commands in a slot. */
  List<Outcome> outcomesOf(long slot) {
    return saved.slots().get(Math.toIntExact(slot - 1)).outcomes();
  }

  /** Whether a repeated command still finds its first result is up to the library. */
  boolean isSame(Outcome before, TracedRelease.Applied now) {
    Outcome own = now.outcome();
    if (Stream.of(before, own).anyMatch(it -> it.code().equals(ApplyFailure.LOST))) {
      return true;
    } else if (before.code().equals(ErrorCodes.APPLY_FAILED) && !own.code().isEmpty()) {
      return true; // A refusal in place of an exception needs no command version (rule TB6).
    }
    return before.code().equals(own.code())
        && resultOf(now.request())
            .map(it -> it.areEqual(before.result(), own.result()))
            .orElse(true);
  }

  /** Returns the first saved event of a slot that the code lacks. It may publish further ones. */
  Optional<Event> missingEvent(long slot, List<Event> own) {
    Iterator<Event> rest = own.iterator();
    for (Event before : saved.slots().get(Math.toIntExact(slot - 1)).events()) {
      boolean isFound = false;
      while (!isFound && rest.hasNext()) {
        Event next = rest.next();
        isFound = next.key().equals(before.key()) && events.areEqual(before.value(), next.value());
      }
      if (!isFound) {
        return Optional.of(before);
      }
    }
    return Optional.empty();
  }
}
