package io.github.multipaxos.replica.check;

import static io.github.multipaxos.testkit.replay.SavedDetails.ALL_REQUESTS;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborView;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.testkit.replay.AnswerTypes;
import io.github.multipaxos.testkit.replay.SavedDetails;
import io.github.multipaxos.testkit.replay.SavedDetails.Event;
import io.github.multipaxos.testkit.replay.SavedDetails.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares what clients get with a saved release: the results, the codes of refusals and the
 * events. Each request is compared by itself, so no change of another one hides anything (rule
 * RL7).
 */
final class AnswerCheck {

  private final SavedDetails saved;
  private final Map<String, Set<String>> ownResults;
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
    this.ownResults = ownResults;
    this.events = Pair.of(saved.eventNames(), ownEvents);
  }

  private Optional<Pair> resultOf(String request) {
    return results.computeIfAbsent(
        request,
        it ->
            namesIn(saved.resultNames(), it)
                .flatMap(one -> namesIn(ownResults, it).map(own -> Pair.of(one, own))));
  }

  private static Optional<Set<String>> namesIn(Map<String, Set<String>> names, String request) {
    return Optional.ofNullable(names.getOrDefault(request, names.get(ALL_REQUESTS)));
  }

  /** Checks the types of the results of the requests that both releases have. */
  void checkResultTypes(Predicate<String> isInBoth) throws Objection {
    Set<String> requests = new TreeSet<>(saved.resultNames().keySet());
    requests.addAll(ownResults.keySet());
    for (String request : requests) {
      if (request.equals(ALL_REQUESTS)) {
        check(resultOf(request), "the results", "keep the type of the results");
      } else if (isInBoth.test(request)) {
        check(
            resultOf(request),
            "the result of " + request,
            "keep " + request + " as it was, and add a request with the new result");
      }
    }
  }

  /** An application that has published nothing has the default type, and may choose another. */
  void checkEventType() throws Objection {
    boolean isDefault = saved.eventNames().equals(CborCodec.of(String.class).names());
    if (!isDefault || saved.slots().stream().anyMatch(it -> !it.events().isEmpty())) {
      check(Optional.of(events), "the events", "keep the type of the events");
    }
  }

  private void check(Optional<Pair> pair, String subject, String otherwise) throws Objection {
    AnswerTypes.Mistake mistake = pair.flatMap(it -> it.types.mistake(unfilled)).orElse(null);
    if (mistake != null) {
      throw Objection.of(
          "a client and a member of different releases would disagree on %s: this release cannot read %s"
              .formatted(subject, mistake.what()),
          mistake.repair().map(it -> it + ". Or else ").orElse("") + otherwise,
          null);
    }
    pair.flatMap(it -> it.types.newForClients())
        .ifPresent(
            it ->
                doubts.add(
                    "in %s, an earlier client %s; deploy the clients before the members"
                        .formatted(subject, it)));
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
