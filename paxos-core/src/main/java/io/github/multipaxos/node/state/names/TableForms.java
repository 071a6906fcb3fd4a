package io.github.multipaxos.node.state.names;

import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import io.github.multipaxos.wrapper.TableValues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Says for each component of a state with tables how a release hashes its rows (rule RL4). The
 * <em>form</em> of a component is a hash of all that can give equal rows other bytes: the version
 * that the application has chosen, and the removed components, default values and aliases within
 * its types. It follows from the names of the state alone, so it is known for every member. A state
 * without tables has the one component {@link TableValues#WHOLE_STATE}.
 */
public final class TableForms {

  private final int version;
  private final int chosenVersion;
  private final Map<String, Integer> forms = new HashMap<>();
  private final Set<String> keyed = new HashSet<>();
  private final Set<String> removed = new HashSet<>();
  private final Set<String> discarded;
  private final TypeGraph types;
  private final Map<String, String> rowLabels = new HashMap<>();
  private final Map<String, RowShape> shapes = new ConcurrentHashMap<>();
  private final boolean hasTables;

  private TableForms(Set<String> names, int version, TypeGraph types, Composite state) {
    this.version = version;
    this.types = types;
    hasTables = StateNames.hasTables(names);
    discarded = RemovedTables.discardedBy(names);
    int removals = reachable(types, types.root()).stream().mapToInt(TableForms::removalsIn).sum();
    chosenVersion = version - TypeGraph.aliasesIn(names) - removals;
    (hasTables ? state.parts : Map.of(TableValues.WHOLE_STATE, types.root()))
        .forEach(
            (name, label) -> {
              String kind = hasTables ? state.forms.getOrDefault(name, "") : "";
              if (kind.startsWith("Table") || kind.startsWith("Deadlines")) {
                keyed.add(name);
              }
              if (label.equals(TypeGraph.ANY) && kind.isEmpty()) {
                removed.add(name);
              } else {
                forms.put(name, 31 * chosenVersion + formOf(reachable(types, label)));
                Composite map = keyed.contains(name) ? types.type(label) : null;
                rowLabels.put(
                    name, map == null ? label : map.parts.getOrDefault("value", TypeGraph.ANY));
              }
            });
  }

  /** Returns the forms of a release; empty unless the library stores and hashes its state. */
  public static Optional<TableForms> of(Set<String> names) {
    OptionalInt version = StateNames.digestVersion(names);
    if (!StateNames.isHashed(names) || version.isEmpty()) {
      return Optional.empty();
    }
    TypeGraph types = StateNames.parts(names).get(0);
    return Optional.ofNullable(types.type(types.root()))
        .flatMap(root -> root.parts.values().stream().findFirst())
        .map(types::type)
        .map(state -> new TableForms(names, version.getAsInt(), types, state));
  }

  static Set<Composite> reachable(TypeGraph types, String label) {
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
    return type.parts.keySet().stream()
        .filter(it -> isRemoved(type, it))
        .mapToInt(TableForms::removalOf)
        .sum();
  }

  static boolean isRemoved(Composite type, String part) {
    return type.kind.equals("record")
        && TypeGraph.ANY.equals(type.parts.get(part))
        && !type.required.contains(part)
        && !type.forms.containsKey(part);
  }

  static int formOf(Set<Composite> types) {
    return types.stream().mapToInt(TableForms::formOf).sum();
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

  public boolean hasTables() {
    return hasTables;
  }

  /** Returns the shape of a component's rows; empty if the release lacks it. */
  public Optional<RowShape> shapeOf(String component) {
    return Optional.ofNullable(rowLabels.get(component))
        .map(
            label ->
                shapes.computeIfAbsent(
                    component, it -> RowShape.of(types, it, label, chosenVersion)));
  }

  /** Returns whether the release has removed a component, and with it any rows. */
  public boolean hasRemoved(String component) {
    return removed.contains(component);
  }

  /** Returns false if the application has given one of the releases another version. */
  public boolean isRelatedTo(TableForms other) {
    return hasTables == other.hasTables
        && (version == other.version || chosenVersion == other.chosenVersion);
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
