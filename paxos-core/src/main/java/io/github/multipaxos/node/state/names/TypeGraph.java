package io.github.multipaxos.node.state.names;

import io.github.multipaxos.wrapper.CodecNames;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The types of a release, from the names that {@code TypeNames} of the codec module writes and
 * describes. The names of any other codec give a graph that stands for every value. Not changed
 * after its construction.
 */
public final class TypeGraph {

  /** The label that stands for every value. A component has it if it was removed. */
  public static final String ANY = "-";

  /** Precedes the class in the label of a scalar. */
  public static final String SCALAR = "java:";

  /** Begins the facts about a second name that a component is read under. */
  public static final String ALIAS = "alias-of-";

  /** Begins the fact that names the default value of a component, or its sets. */
  public static final String MEANING = CodecNames.MEANING;

  /** The fact that a component without a {@link #MEANING} has no default value and no set. */
  public static final String MEANINGS = MEANING + "s";

  /** Begins the fact that gives the position of a component or a constant in a table's key. */
  public static final String ORDER = MEANING + "-order";

  /** Begins the fact that gives such a position in the value of an index. */
  public static final String INDEX_ORDER = MEANING + "-index";

  /** Begins the fact that says how a key, the value of an index or a part of these is compared. */
  public static final String KIND = MEANING + "-kind";

  /** Begins the fact that says whether a collection that is not stored is {@link #EMPTY}. */
  public static final String ABSENT = MEANING + "-absent";

  /** The word for a component that is not stored if it is empty. */
  public static final String EMPTY = "empty";

  /** Begins the fact that names the kinds of collections in a component. */
  public static final String FORM = MEANING + "-form";

  /** Begins the fact that a type is the element of a set, or the key of a map or a table. */
  public static final String KEY = MEANING + "-key";

  /** Begins the fact that a set or a map has the natural order of its keys. */
  public static final String SORTED = MEANING + "-sorted";

  /** Begins the fact that gives the position of a constant in such a key. */
  public static final String CONSTANT = MEANING + "-constant";

  /** Begins the fact that a place in a row may have a stored null. */
  public static final String NULLABLE = MEANING + "-nullable";

  /** The fact that the digest of a state is a hash of its stored bytes. */
  public static final String HASHED = MEANING + "-hashed";

  /** Begins the fact that gives the name in Java of a part with another stored name. */
  public static final String PRESENT = MEANING + "-name";

  /** Begins the fact that a variant of the requests is a query. */
  private static final String QUERY = MEANING + "-query";

  /** The fact that a request without a {@link #QUERY} is a command. */
  private static final String QUERIES = MEANING + "-queries";

  /** The fact that a state is that of a {@code TableMachine}. */
  public static final String TABLES = "tables";

  /** Begins the command that removes the delivered rows of an outbox. The table's name follows. */
  public static final String SENT = "paxos:sent:";

  /** Begins the meaning of a component that has a default value. */
  public static final String DEFAULT = "default:";

  private final Map<String, Composite> types = new HashMap<>();
  private final Map<String, Map<Integer, String>> orders = new TreeMap<>();
  private final Map<String, Map<Integer, String>> indexOrders = new TreeMap<>();
  private final Map<String, String> kinds = new TreeMap<>();
  private final Set<String> queries = new TreeSet<>();
  private final Set<MigrationName> migrations;
  private final int oldestVersion;
  private String root = ANY;
  private boolean hasQueries;
  private boolean hasMeanings;
  private boolean hasTables;
  private boolean isHashed;

  /** A type that has parts. */
  public static final class Composite {
    public final String name;
    public String kind = "";

    /** The labels of the variants, components, constants or elements, by their stored names. */
    public final Map<String, String> parts = new TreeMap<>();

    public final Set<String> required = new TreeSet<>();
    public final Set<String> nullable = new TreeSet<>();
    final Set<String> removed = new TreeSet<>();
    final Map<String, String> meanings = new TreeMap<>();
    final Map<String, String> absences = new TreeMap<>();
    public final Map<String, String> forms = new TreeMap<>();
    final Set<String> nullableInRow = new TreeSet<>();
    final Map<Integer, String> constants = new TreeMap<>();

    /** Whether it is, or lies within, the element of a set or the key of a map or a table. */
    boolean isInKey;

    /** Whether it is a sorted set or map, or lies within the key of one. */
    boolean isSorted;

    private final Map<String, String> presentNames = new TreeMap<>();

    final Map<String, String> nameByAlias = new TreeMap<>();

    private Composite(String label) {
      name = label.contains("#") ? label.substring(0, label.indexOf('#')) : label;
    }

    /** Returns the name in Java of a variant, a component or a constant. */
    public String presentName(String stored) {
      return presentNames.getOrDefault(stored, stored);
    }

    /** Returns the encoded default values of the components that have one, in hex. */
    public Map<String, String> defaults() {
      Map<String, String> defaults = new TreeMap<>();
      meanings.forEach(
          (part, word) -> {
            if (word.startsWith(DEFAULT)) {
              defaults.put(part, word.substring(DEFAULT.length()));
            }
          });
      return defaults;
    }

    /**
     * Returns whether a component is left out only if it has no value. Each value then has the
     * bytes that it would have in a required component.
     */
    boolean storesEveryValueOf(String part) {
      return !meanings.getOrDefault(part, "").startsWith(DEFAULT)
          && !EMPTY.equals(absences.get(part));
    }

    /** Returns whether a part decides the order of a sorted set or map. */
    boolean sortsBy(String part) {
      return isSorted && !(kind.equals("map") && part.equals("value"));
    }

    /** Returns this type with the aliases in place of the names, where a writer uses them. */
    Composite readerOf(Composite writer) {
      if (nameByAlias.isEmpty()) {
        return this;
      }
      Map<String, String> used = new HashMap<>();
      nameByAlias.forEach(
          (alias, stored) -> {
            if (writer.parts.containsKey(alias) && !writer.parts.containsKey(stored)) {
              used.put(stored, alias);
            }
          });
      Composite reader = new Composite(name);
      reader.kind = kind;
      parts.forEach((part, label) -> reader.parts.put(used.getOrDefault(part, part), label));
      required.forEach(part -> reader.required.add(used.getOrDefault(part, part)));
      nullable.forEach(part -> reader.nullable.add(used.getOrDefault(part, part)));
      meanings.forEach((part, word) -> reader.meanings.put(used.getOrDefault(part, part), word));
      absences.forEach((part, word) -> reader.absences.put(used.getOrDefault(part, part), word));
      forms.forEach((part, word) -> reader.forms.put(used.getOrDefault(part, part), word));
      nullableInRow.forEach(part -> reader.nullableInRow.add(used.getOrDefault(part, part)));
      reader.isInKey = isInKey;
      reader.isSorted = isSorted;
      return reader;
    }
  }

  public TypeGraph(Collection<String> names) {
    migrations = MigrationName.listedIn(names);
    oldestVersion = MigrationName.oldestIn(names);
    Set<String> keys = new TreeSet<>();
    Set<String> sorted = new TreeSet<>();
    for (String name : names) {
      String[] words = name.split(" ", 4);
      switch (words[0] + "/" + words.length) {
        case "root/2" -> root = words[1];
        case "sealed/2", "record/2", "enum/2" -> declare(words[1]).kind = words[0];
        case "variant/4", "optional/4", "constant/4" ->
            declare(words[1]).parts.put(words[3], words[2]);
        case "required/4" -> {
          declare(words[1]).parts.put(words[3], words[2]);
          declare(words[1]).required.add(words[3]);
        }
        case ALIAS + "optional/4" -> declare(words[1]).nameByAlias.put(words[2], words[3]);
        case ALIAS + "required/4" -> {
          declare(words[1]).nameByAlias.put(words[2], words[3]);
          declare(words[1]).required.add(words[3]);
        }
        case "nullable/4" -> declare(words[1]).nullable.add(words[3]);
        case MEANING + "/4" -> declare(words[1]).meanings.put(words[3], words[2]);
        case ORDER + "/4" -> place(words, orders.computeIfAbsent(words[1], it -> new TreeMap<>()));
        case INDEX_ORDER + "/4" ->
            place(words, indexOrders.computeIfAbsent(words[1], it -> new TreeMap<>()));
        case CONSTANT + "/4" -> place(words, declare(words[1]).constants);
        case KIND + "/3" -> kinds.put(words[1], words[2]);
        case ABSENT + "/4" -> declare(words[1]).absences.put(words[3], words[2]);
        case FORM + "/4" -> declare(words[1]).forms.put(words[3], words[2]);
        case NULLABLE + "/4" -> declare(words[1]).nullableInRow.add(words[3]);
        case PRESENT + "/4" ->
            declare(words[1]).presentNames.put(words[3], words[2].replace("%20", " "));
        case KEY + "/2" -> keys.add(words[1]);
        case SORTED + "/2" -> sorted.add(words[1]);
        case QUERY + "/4" -> queries.add(words[3]);
        case QUERIES + "/1" -> hasQueries = true;
        case HASHED + "/1" -> isHashed = true;
        case TABLES + "/1" -> hasTables = true;
        case MEANINGS + "/1" -> hasMeanings = true;
        case "removed/4" -> declare(words[1]).removed.add(words[3]);
        case "list/3", "map/4" -> {
          Composite collection = declare(words[1]);
          collection.kind = words[0];
          collection.parts.put("element", words[2]);
          if (words.length == 4) {
            collection.parts.put("value", words[3]);
          }
        }
        default -> {} // a fact of a later release, or the name of another codec
      }
    }
    types.values().forEach(it -> it.parts.keySet().removeAll(it.nameByAlias.keySet()));
    keys.forEach(this::markInKey);
    sorted.forEach(this::markSorted);
  }

  private static void place(String[] fact, Map<Integer, String> order) {
    if (fact[2].matches("[0-9]{1,9}")) { // another codec may have any names
      order.put(Integer.valueOf(fact[2]), fact[3]);
    }
  }

  private void markInKey(String label) {
    Composite type = types.get(label);
    if (type != null && !type.isInKey) {
      type.isInKey = true;
      type.parts.values().forEach(this::markInKey);
    }
  }

  private void markSorted(String label) {
    Composite type = types.get(label);
    if (type != null && !type.isSorted) {
      type.isSorted = true;
      type.parts.keySet().stream()
          .filter(type::sortsBy)
          .forEach(it -> markSorted(type.parts.getOrDefault(it, ANY)));
    }
  }

  /**
   * Returns a hash of the aliases among some names; 0 if there are none. It belongs to the version
   * of a digest, because an earlier release of the library has hashed the alias.
   */
  public static int aliasesIn(Set<String> names) {
    return names.stream()
        .filter(it -> it.contains(ALIAS) && !it.contains(MEANING + "-"))
        .mapToInt(String::hashCode)
        .sum();
  }

  private Composite declare(String label) {
    return types.computeIfAbsent(label, Composite::new);
  }

  /** Returns whether the release states the meanings of its components. */
  boolean hasMeanings() {
    return hasMeanings;
  }

  /** Returns whether the release states which of its requests are queries. */
  boolean statesQueries() {
    return hasQueries;
  }

  /** Returns the stored names of the requests that are stated to be queries. */
  Set<String> queries() {
    return queries;
  }

  boolean hasTables() {
    return hasTables;
  }

  /** Returns whether this release has deleted a migration of another one (rule RL10). */
  boolean hasGivenUpAMigrationOf(TypeGraph earlier) {
    return earlier.migrations.stream()
        .anyMatch(it -> it.version() <= oldestVersion && !migrations.contains(it));
  }

  /** Returns whether the release states that its digest is a hash of the stored bytes. */
  boolean isHashed() {
    return isHashed;
  }

  /** Returns the components or constants of the keys of tables and of their parts, by position. */
  Map<String, Map<Integer, String>> orders() {
    return orders;
  }

  /** Returns the same for the values of indexes. */
  Map<String, Map<Integer, String>> indexOrders() {
    return indexOrders;
  }

  /** Returns how each key, each value of an index and each part of these is compared. */
  Map<String, String> kinds() {
    return kinds;
  }

  /** Returns whether a type decides the order of a sorted set or map. */
  public boolean isSorted(String label) {
    Composite type = types.get(label);
    return type != null && type.isSorted;
  }

  /** Returns for each type with renamed parts their names in Java, by their stored names. */
  public Map<String, Map<String, String>> presentNames() {
    Map<String, Map<String, String>> all = new TreeMap<>();
    for (var entry : new TreeMap<>(types).entrySet()) {
      Composite type = entry.getValue();
      if (!type.presentNames.isEmpty()) { // Only the label tells two types of one name apart.
        boolean isShared =
            types.values().stream()
                    .filter(it -> it.name.equals(type.name) && it.kind.equals(type.kind))
                    .count()
                > 1;
        all.put(
            isShared || all.containsKey(type.name) ? entry.getKey() : type.name, type.presentNames);
      }
    }
    return all;
  }

  /** Returns the label of the whole value. */
  public String root() {
    return types.containsKey(root) ? root : ANY;
  }

  /** Returns the type with a label, or null for a scalar and for {@link #ANY}. */
  public @Nullable Composite type(String label) {
    return types.get(label);
  }

  /** Returns the stored names of the records and enums that the whole value may be. */
  Set<String> rootNames() {
    Composite type = types.get(root);
    return type == null ? Set.of() : type.parts.keySet();
  }

  /**
   * Returns the word for the use of a part of a type. With an empty part, it is that of the type.
   */
  public static String use(String type, String part) {
    return type + "." + part;
  }

  /** Returns the word for the use of a part with a long or double that is no int or float. */
  public static String useWide(String use) {
    return "+" + use;
  }

  /** Returns the word for the use of a part with a null. */
  public static String useNull(String use) {
    return "?" + use;
  }

  /** Returns the word for the use of a record that does not store a component. */
  public static String useWithout(String type, String component) {
    return "-" + use(type, component);
  }
}
