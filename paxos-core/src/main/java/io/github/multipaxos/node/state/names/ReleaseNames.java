package io.github.multipaxos.node.state.names;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.names.TypeGaps.Gap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What a release of the application can read.
 *
 * @param commands the names of its codec
 * @param state its {@link StateNames}; empty if they are unknown
 */
public record ReleaseNames(Set<String> commands, Set<String> state) {

  public static final ReleaseNames NONE = new ReleaseNames(Set.of(), Set.of());

  /** Says how to rid all members of the commands that a release can no longer apply. */
  public static final String CLEAR_THE_LOG =
      "Then run 'paxos snapshot' twice on every member, with a command in between, which also clears"
          + " the log that a new member would fetch. After that, deploy this release again";

  static final String DATA_IS_INTACT =
      ". The data is intact: start this node with the previous release, or with a repaired one";

  /**
   * Returns why a node must not announce this release, if it would keep the members from writing
   * what they write now (rule C7).
   *
   * @param converts whether the release reads more types of the state than its names show
   */
  public Optional<String> refusal(
      NodeId self, MemberNames known, ClusterConfiguration members, boolean converts) {
    Check check = new Check(self, known, members);
    // A command that is in the log fails in the replay, but a state may lose a part unnoticed.
    boolean isAlone = Set.of(self).containsAll(known.all().keySet());
    Optional<String> ofCommands =
        isAlone
            ? Optional.empty()
            : check.of(
                this,
                "commands",
                ReleaseNames::commands,
                (writer, reader) -> TypeGaps.between(new TypeGraph(writer), new TypeGraph(reader)));
    return ofCommands
        .or(() -> refusalOfQueries(self, known))
        .or(() -> refusalOfState(self, known, members, converts));
  }

  /**
   * A query that a release cannot read only fails. One that it would misread gets a wrong answer,
   * so that change is refused like one of a command (rule RL2).
   */
  private Optional<String> refusalOfQueries(NodeId self, MemberNames known) {
    for (var member : known.all().entrySet()) {
      if (!member.getKey().equals(self)) {
        List<Gap> gaps = new ChangedQueries(member.getValue(), commands).misread();
        if (!gaps.isEmpty()) {
          return Check.problems(gaps).map(it -> Check.text("commands", member.getKey(), it));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the part of the {@link #refusal} that concerns the state. */
  public Optional<String> refusalOfState(
      NodeId self, MemberNames known, ClusterConfiguration members, boolean converts) {
    return mayConvert(converts)
        ? Optional.empty()
        : new Check(self, known, members)
            .of(this, "state", ReleaseNames::state, StateNames::gaps)
            .map(this::withAdviceOnRestore);
  }

  /**
   * Returns what to do if a replay differs because the log leaves a component empty that this
   * release requires. Only a snapshot can show such a row (rule RL13).
   */
  public Optional<String> adviceOnUnfilled(MemberNames known) {
    return known.releases().values().stream()
        .flatMap(it -> StateNames.gaps(it.state, state).stream())
        .filter(it -> it.kind() == TypeGaps.Kind.UNFILLED)
        .findFirst()
        .map(
            it ->
                "If this release deletes old code, it may have kept the wrong branch. It also cannot write "
                    + it.what()
                    + ". Only if the previous one still does, "
                    + it.repair());
  }

  /** Tables have no restore() of their own, so a restored backup never excuses their types. */
  private boolean mayConvert(boolean converts) {
    return converts && !StateNames.hasTables(state);
  }

  private String withAdviceOnRestore(String refusal) {
    return StateNames.hasTables(state)
        ? refusal
        : refusal
            + ". If restore() converts that state, first take a snapshot on this node with the previous release";
  }

  /**
   * Returns why this release must not apply commands while the members have these names: it would
   * misread the state of each of them, and so reach another one (rule RL1).
   */
  Optional<String> misreadingOfState(
      NodeId self, MemberNames known, ClusterConfiguration members, boolean converts) {
    if (mayConvert(converts) || !StateNames.isHashed(state)) {
      return Optional.empty();
    }
    return new Check(self, known, members)
        .of(
            this,
            "state",
            ReleaseNames::state,
            (writer, reader) ->
                StateNames.isHashed(writer) ? misread(StateNames.gaps(writer, reader)) : List.of())
        .map(this::withAdviceOnRestore);
  }

  static List<Gap> misread(List<Gap> gaps) {
    return gaps.stream().filter(it -> it.kind() == TypeGaps.Kind.MISREAD).toList();
  }

  /**
   * Returns why this release must not use the log or the snapshots of a cluster, if only one of the
   * two is a {@code TableMachine} (rule TB11).
   */
  public Optional<String> otherClass(MemberNames known) {
    if (known.releases().values().stream()
        .noneMatch(it -> StateNames.differInTables(state, it.state))) {
      return Optional.empty();
    }
    return Optional.of(
        (StateNames.hasTables(state)
                ? "this node runs a TableMachine, but its cluster does not"
                : "the cluster runs a TableMachine, but this node does not")
            + ", and the same commands can have other effects in the two. The data is intact: start"
            + " this node with the class that the cluster has. To change the class, take a backup and restore"
            + " it into a new cluster (docs/use/record-machine.md#move-to-tables)");
  }

  /** Returns why this release must not apply the commands of one with other names (rule C7). */
  public Optional<String> misreading(NodeId origin, Set<String> written) {
    List<Gap> gaps = misread(TypeGaps.between(new TypeGraph(written), new TypeGraph(commands)));
    return Check.problems(gaps).map(it -> Check.text("commands", origin, it));
  }

  /** The check of a release, for one set of names at a time. */
  record Check(NodeId self, MemberNames known, ClusterConfiguration members) {

    private Optional<String> of(
        ReleaseNames release,
        String subject,
        Function<ReleaseNames, Set<String>> part,
        BiFunction<Set<String>, Set<String>, List<Gap>> gaps) {
      Set<String> own = part.apply(release);
      if (own.isEmpty()) {
        return Optional.empty();
      }
      SortedMap<NodeId, Set<String>> all = new TreeMap<>();
      known.releases().forEach((member, its) -> all.put(member, part.apply(its)));
      all.values().removeIf(Set::isEmpty);
      return of(own, all, known.hasHad(release), (from, to) -> problems(gaps.apply(from, to)))
          .map(it -> text(subject, it.getKey(), it.getValue()));
    }

    /**
     * Returns a member and the problem with its names, if the release is refused.
     *
     * @param all the members that have such names
     * @param hasHad whether the cluster has had this release
     * @param problem says what keeps the second of two releases from following the first
     */
    <T> Optional<Map.Entry<NodeId, String>> of(
        T own,
        SortedMap<NodeId, T> all,
        boolean hasHad,
        BiFunction<T, T, Optional<String>> problem) {
      boolean isNewcomer = !all.containsKey(self) || !known.hasSpoken(self);
      long peers =
          members.members().entrySet().stream()
              .filter(it -> !it.getKey().equals(self) && !it.getValue().isWitness())
              .count();
      if (isNewcomer && 2L * all.size() <= peers) {
        return Optional.empty(); // the first to speak may be the odd one
      }
      // An earlier release looks like one with a removal. Only the history tells them apart.
      boolean mayBeEarlier = isNewcomer || hasHad;
      Optional<Map.Entry<NodeId, String>> refusal = Optional.empty();
      for (var member : all.entrySet()) {
        Optional<String> found = problem.apply(member.getValue(), own);
        // What is written suits every member, so it is enough to read all of one.
        if (found.isEmpty() || (mayBeEarlier && problem.apply(own, member.getValue()).isEmpty())) {
          return Optional.empty();
        }
        refusal = refusal.or(() -> found.map(it -> Map.entry(member.getKey(), it)));
      }
      return refusal;
    }

    private static Optional<String> problems(List<Gap> gaps) {
      return gaps.stream()
          .filter(Gap::isMistake)
          .map(it -> ". It cannot read " + it.what() + ": " + it.repair())
          .distinct()
          .limit(5)
          .reduce(String::concat);
    }

    private static String text(String subject, NodeId member, String problems) {
      return "this release of the application cannot read the %s of the release that member %s has announced%s%s"
          .formatted(subject, member, problems, DATA_IS_INTACT);
    }
  }
}
