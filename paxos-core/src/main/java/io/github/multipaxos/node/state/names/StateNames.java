package io.github.multipaxos.node.state.names;

import io.github.multipaxos.node.state.names.TypeGaps.Gap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The names of a state. Each {@code CborSnapshots} in a snapshot is a part, whose names follow its
 * number and a space. The name {@code digest VERSION} says that the state machine has a digest.
 */
public final class StateNames {

  private static final String DIGEST = "digest ";

  private StateNames() {}

  public static Set<String> of(List<Set<String>> parts, Optional<Integer> digestVersion) {
    Set<String> names = new TreeSet<>();
    for (int number = 0; number < parts.size(); number++) {
      for (String name : parts.get(number)) {
        if (!isPresentName(name)) {
          names.add(number + " " + name);
        }
      }
    }
    digestVersion.ifPresent(it -> names.add(DIGEST + (it + TypeGraph.aliasesIn(names))));
    return Collections.unmodifiableSet(names);
  }

  private static boolean isPresentName(String fact) {
    return fact.startsWith(TypeGraph.PRESENT + " ");
  }

  /**
   * Adds the names in Java of the first part, for a snapshot. They are no names of a release,
   * because a renaming must not make it another one.
   */
  public static Set<String> withPresentNames(Set<String> names, List<Set<String>> parts) {
    Set<String> all = new TreeSet<>(names);
    parts.stream()
        .limit(1)
        .flatMap(Set::stream)
        .filter(StateNames::isPresentName)
        .forEach(it -> all.add("0 " + it));
    return Collections.unmodifiableSet(all);
  }

  /** Returns the names of the release that has written a snapshot with these names. */
  public static Set<String> withoutPresentNames(Set<String> written) {
    Set<String> names = new TreeSet<>(written);
    names.removeIf(it -> isPresentName(it.substring(it.indexOf(' ') + 1)));
    return names;
  }

  /** Returns whether a state is that of a {@code TableMachine}. */
  static boolean hasTables(Set<String> names) {
    return names.contains("0 " + TypeGraph.TABLES);
  }

  /** Returns whether the names state all that rule RL1 compares. */
  static boolean isHashed(Set<String> names) {
    return names.contains("0 " + TypeGraph.HASHED);
  }

  /** Returns whether two states are known, and just one of them has tables (rule TB11). */
  static boolean differInTables(Set<String> one, Set<String> other) {
    return !one.isEmpty() && !other.isEmpty() && hasTables(one) != hasTables(other);
  }

  /** Returns the version of the digest; empty if the state has none. */
  static OptionalInt digestVersion(Set<String> names) {
    return names.stream()
        .filter(it -> it.startsWith(DIGEST))
        .mapToInt(it -> Integer.parseInt(it.substring(DIGEST.length())))
        .findAny();
  }

  /** Returns whether both releases have a digest, and compute it alike. */
  public static boolean haveOneDigest(Set<String> one, Set<String> other) {
    return one.stream().anyMatch(it -> it.startsWith(DIGEST) && other.contains(it));
  }

  /**
   * Compares the parts that have a stored name in common. Only the application knows what it does
   * with the others, unless each release has just one.
   */
  public static List<Gap> gaps(Set<String> writer, Set<String> reader) {
    List<TypeGraph> written = parts(writer);
    List<TypeGraph> read = parts(reader);
    boolean haveOneDigest = haveOneDigest(writer, reader);
    List<Gap> gaps = new ArrayList<>();
    for (TypeGraph from : written) {
      List<TypeGraph> matches = read.stream().filter(it -> haveOneRoot(from, it)).toList();
      if (written.size() == 1 && read.size() == 1) {
        gaps.addAll(TypeGaps.between(from, read.get(0), haveOneDigest));
      } else if (matches.size() == 1) {
        gaps.addAll(TypeGaps.between(from, matches.get(0), haveOneDigest));
      }
    }
    return gaps;
  }

  private static boolean haveOneRoot(TypeGraph one, TypeGraph other) {
    return !Collections.disjoint(one.rootNames(), other.rootNames());
  }

  static List<TypeGraph> parts(Set<String> names) {
    Map<String, List<String>> byNumber = new TreeMap<>();
    for (String name : names) {
      int space = name.indexOf(' ');
      if (space > 0 && !name.startsWith(DIGEST)) {
        byNumber
            .computeIfAbsent(name.substring(0, space), it -> new ArrayList<>())
            .add(name.substring(space + 1));
      }
    }
    return byNumber.values().stream().map(TypeGraph::new).toList();
  }
}
