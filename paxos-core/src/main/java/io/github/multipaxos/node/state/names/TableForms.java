package io.github.multipaxos.node.state.names;

import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * Says for each component of a state with tables how a release hashes its rows (rule RL4). The
 * <em>form</em> of a component is a hash of all that can give equal rows other bytes: the version
 * that the application has chosen, and the removed components, default values and aliases within
 * its types. It follows from the names of the state alone, so it is known for every member.
 */
public final class TableForms {

  private final int version;
  private final int chosenVersion;
  private final Map<String, Integer> forms = new HashMap<>();
  private final Set<String> keyed = new HashSet<>();
  private final Set<String> removed = new HashSet<>();
  private final Set<String> discarded;

  private TableForms(Set<String> names, int version, TypeGraph types, Composite state) {
    this.version = version;
    discarded = RemovedTables.discardedBy(names);
    int removals = reachable(types, types.root()).stream().mapToInt(TableForms::removalsIn).sum();
    chosenVersion = version - TypeGraph.aliasesIn(names) - removals;
    state.parts.forEach(
        (name, label) -> {
          String kind = state.forms.getOrDefault(name, "");
          if (kind.startsWith("Table") || kind.startsWith("Deadlines")) {
            keyed.add(name);
          }
          if (label.equals(TypeGraph.ANY) && kind.isEmpty()) {
            removed.add(name);
          } else {
            int own = reachable(types, label).stream().mapToInt(TableForms::formOf).sum();
            forms.put(name, 31 * chosenVersion + own);
          }
        });
  }

  /** Returns the forms of a release; empty unless these are the names of a state with tables. */
  public static Optional<TableForms> of(Set<String> names) {
    OptionalInt version = StateNames.digestVersion(names);
    if (!StateNames.hasTables(names) || !StateNames.isHashed(names) || version.isEmpty()) {
      return Optional.empty();
    }
    TypeGraph types = StateNames.parts(names).get(0);
    return Optional.ofNullable(types.type(types.root()))
        .flatMap(root -> root.parts.values().stream().findFirst())
        .map(types::type)
        .map(state -> new TableForms(names, version.getAsInt(), types, state));
  }

  private static Set<Composite> reachable(TypeGraph types, String label) {
    Set<Composite> found = new HashSet<>();
    collect(types, label, found);
    return found;
  }

  private static void collect(TypeGraph types, String label, Set<Composite> found) {
    Composite type = types.type(label);
    if (type != null && found.add(type)) {
      type.parts.values().forEach(it -> collect(types, it, found));
    }
  }

  /** Returns what the removal of a component adds to the version of the digest. */
  public static int removalOf(String component) {
    return 31 * component.hashCode() + 1;
  }

  private static int removalsIn(Composite type) {
    int sum = 0;
    for (Map.Entry<String, String> part : type.parts.entrySet()) {
      boolean isRemoved =
          type.kind.equals("record")
              && part.getValue().equals(TypeGraph.ANY)
              && !type.required.contains(part.getKey())
              && !type.forms.containsKey(part.getKey());
      sum += isRemoved ? removalOf(part.getKey()) : 0;
    }
    return sum;
  }

  /** A default value and an empty collection are not stored, so they decide a row's bytes too. */
  private static int formOf(Composite type) {
    int sum = removalsIn(type) + 31 * type.nameByAlias.hashCode() + 37 * type.defaults().hashCode();
    for (Map.Entry<String, String> absence : type.absences.entrySet()) {
      sum += absence.getValue().equals(TypeGraph.EMPTY) ? 41 * absence.getKey().hashCode() + 2 : 0;
    }
    return sum;
  }

  /** Returns the version of the whole digest, which every removal changes. */
  public int version() {
    return version;
  }

  /** Returns the form of a component; empty if the release lacks it. */
  public Optional<Integer> of(String component) {
    return Optional.ofNullable(forms.get(component));
  }

  /** Returns false if the application has given one of the releases another version. */
  public boolean isRelatedTo(TableForms other) {
    return version == other.version || chosenVersion == other.chosenVersion;
  }

  /**
   * Returns the components that two {@linkplain #isRelatedTo related} releases may rightly hash
   * differently. A removed table is not among them unless it is discarded, because it must be
   * empty, and then adds nothing to the digest.
   */
  public Set<String> changedIn(TableForms other) {
    Set<String> changed = new TreeSet<>();
    if (version != other.version) {
      addChangedIn(other, changed);
      other.addChangedIn(this, changed);
    }
    return changed;
  }

  private void addChangedIn(TableForms other, Set<String> changed) {
    forms.forEach(
        (name, form) -> {
          boolean mayHaveRows = !keyed.contains(name) || other.discarded.contains(name);
          if (other.removed.contains(name)
              ? mayHaveRows
              : !other.forms.getOrDefault(name, form).equals(form)) {
            changed.add(name);
          }
        });
  }

  /** Returns whether equal states have equal digests in two releases with these names. */
  public static boolean hashAlike(Set<String> one, Set<String> other) {
    TableForms first = of(one).orElse(null);
    return first != null
        && of(other)
            .filter(it -> first.isRelatedTo(it) && first.changedIn(it).isEmpty())
            .isPresent();
  }
}
