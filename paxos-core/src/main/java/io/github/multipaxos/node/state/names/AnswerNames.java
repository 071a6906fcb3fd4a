package io.github.multipaxos.node.state.names;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.names.TypeGaps.Gap;
import io.github.multipaxos.wrapper.AnswerSchema;
import io.github.multipaxos.wrapper.Wrapper;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Turns the {@link AnswerSchema} of a release into the one set that a member announces, and checks
 * a release against those of the members (rule RL2). Each distinct type has a number:
 *
 * <pre>
 * type NUMBER NAME    result NUMBER REQUEST    events NUMBER -
 * </pre>
 */
public final class AnswerNames {

  /** The name under which a value that is no record is stored. */
  private static final String BARE = "Value";

  private AnswerNames() {}

  /** What a release answers, and to which requests. */
  private record Release(AnswerSchema answers, Set<String> requests) {
    Release(Set<String> answers, Set<String> commands) {
      this(parse(answers), new TypeGraph(commands).rootNames());
    }

    /** Returns why a client of this release would get wrong values from a later one. */
    Optional<String> misreading(Release later) {
      return answers
          .changesIn(later.answers, it -> requests.contains(it) && later.requests.contains(it))
          .stream()
          .flatMap(
              change ->
                  TypeGaps.ofAnswer(new TypeGraph(change.earlier()), new TypeGraph(change.later()))
                      .stream()
                      .filter(Gap::isMistake)
                      .map(gap -> Mistake.of(change, gap)))
          .findFirst()
          .map(it -> it.problem + ": " + it.remedy);
    }
  }

  /** The words for a gap in an answer, which a member and the check in a build share. */
  public record Mistake(String problem, String remedy) {

    /** Describes a gap from the earlier to the later names of an answer. */
    public static Mistake of(AnswerSchema.Change change, Gap gap) {
      String problem =
          "a client and a member of different releases would disagree on %s: this release cannot read "
              .formatted(change.subject());
      String value = TypeGraph.use(BARE, "value");
      boolean wasBare = isBare(change.earlier());
      if (wasBare != isBare(change.later()) && gap.kind() == TypeGaps.Kind.UNREADABLE) {
        return new Mistake(problem + "it, because it has another type", change.otherwise());
      } else if (wasBare && gap.what().contains(value)) {
        return new Mistake(problem + gap.what().replace(value, "its value"), change.otherwise());
      }
      String repair = gap.repairOfAnswer();
      return new Mistake(problem + gap.what(), repair + ". Or else " + change.otherwise());
    }

    private static boolean isBare(Set<String> names) {
      return new TypeGraph(names).rootNames().equals(Set.of(BARE));
    }
  }

  /** Returns the names of the results and events of a state machine with sessions. */
  public static Set<String> of(StateMachine<?, ?> machine) {
    AnswerSchema answers = Wrapper.of(machine).map(Wrapper::answers).orElse(AnswerSchema.NONE);
    Set<String> names = new TreeSet<>();
    Map<Set<String>, Integer> numbers = new HashMap<>();
    BiConsumer<String, Set<String>> add =
        (fact, type) -> {
          if (!type.isEmpty()) {
            numbers.putIfAbsent(type, numbers.size());
            names.add(fact.replaceFirst(" ", " " + numbers.get(type) + " "));
          }
        };
    new TreeMap<>(answers.results()).forEach((it, type) -> add.accept("result " + it, type));
    add.accept("events -", answers.events());
    numbers.forEach((type, number) -> type.forEach(it -> names.add("type " + number + " " + it)));
    return Collections.unmodifiableSet(names);
  }

  private static AnswerSchema parse(Set<String> names) {
    Map<String, Set<String>> types = new HashMap<>();
    Map<String, Set<String>> results = new HashMap<>();
    Set<String> events = Set.of();
    for (String name : names) {
      String[] words = name.split(" ", 3);
      Set<String> type = types.computeIfAbsent(words[1], it -> new TreeSet<>());
      switch (words[0]) {
        case "type" -> type.add(words[2]);
        case "result" -> results.put(words[2], type);
        case "events" -> events = type;
        default -> {} // a fact of a later release
      }
    }
    return new AnswerSchema(results, events);
  }

  /** Returns why a node must not announce a release with these names of results and events. */
  public static Optional<String> refusal(
      NodeId self,
      ReleaseNames release,
      Set<String> own,
      MemberNames known,
      ClusterConfiguration members) {
    if (own.isEmpty() || own.equals(known.answersOf(self))) {
      return Optional.empty();
    }
    SortedMap<NodeId, Release> all = new TreeMap<>();
    for (NodeId member : known.all().keySet()) {
      if (!known.answersOf(member).isEmpty()) {
        all.put(member, new Release(known.answersOf(member), known.of(member)));
      }
    }
    // A release that ran only below level 15 is known by its other names alone.
    boolean hasHad =
        known.hasHadAnswers(own)
            || (known.hasHad(release) && !known.releases().containsValue(release));
    return new ReleaseNames.Check(self, known, members)
        .of(new Release(own, release.commands()), all, hasHad, Release::misreading)
        .map(
            it ->
                "%s. Member %s has announced the earlier type%s"
                    .formatted(it.getValue(), it.getKey(), ReleaseNames.DATA_IS_INTACT));
  }
}
