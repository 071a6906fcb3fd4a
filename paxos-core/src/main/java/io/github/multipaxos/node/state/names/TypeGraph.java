package io.github.multipaxos.node.state.names;

import io.github.multipaxos.wrapper.CodecNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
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

  /** The fact that a state is that of a {@code TableMachine}. */
  public static final String TABLES = "tables";

  /** Begins the command that removes the delivered rows of an outbox. The table's name follows. */
  public static final String SENT = "paxos:sent:";

  /** Begins the meaning of a component that has a default value. */
  public static final String DEFAULT = "default:";

  private final Map<String, Composite> types = new HashMap<>();
  private final Map<String, Map<Integer, String>> orders = new TreeMap<>();
  private String root = ANY;
  private boolean hasMeanings;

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
    private final Map<String, String> nameByAlias = new TreeMap<>();

    private Composite(String label) {
      name = label.contains("#") ? label.substring(0, label.indexOf('#')) : label;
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
      return reader;
    }
  }

  public TypeGraph(Collection<String> names) {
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
        case ORDER + "/4" -> {
          if (words[2].matches("[0-9]{1,9}")) { // another codec may have any names
            orders
                .computeIfAbsent(words[1], it -> new TreeMap<>())
                .put(Integer.valueOf(words[2]), words[3]);
          }
        }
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
  }

  /**
   * Returns a hash of the aliases among some names; 0 if there are none. It belongs to the version
   * of a digest, because an earlier release of the library has hashed the alias.
   */
  public static int aliasesIn(Set<String> names) {
    return names.stream().filter(it -> it.contains(ALIAS)).mapToInt(String::hashCode).sum();
  }

  /** Returns the names that the same types have in a release of the library without nulls. */
  public static Set<String> withoutNulls(Set<String> names) {
    return names.stream()
        .filter(it -> !it.startsWith("nullable "))
        .map(it -> it.startsWith("omitted ") ? it.replaceFirst("omitted", "required") : it)
        .collect(Collectors.toSet());
  }

  /** Returns the names that the same types have in a release of the library with only aliases. */
  public static Set<String> onlyAliases(Set<String> names) {
    Set<String> earlier = new TreeSet<>(names);
    for (String name : names) {
      String[] alias = name.split(" ", 4);
      if (name.startsWith(ALIAS) && alias.length == 4) {
        earlier.removeIf(it -> isAbout(it.split(" ", 4), alias[1], alias[3]));
      }
    }
    return earlier;
  }

  private static boolean isAbout(String[] fact, String type, String part) {
    return fact.length == 4 && fact[1].equals(type) && fact[3].equals(part);
  }

  private Composite declare(String label) {
    return types.computeIfAbsent(label, Composite::new);
  }

  /** Returns whether the release states the meanings of its components. */
  boolean hasMeanings() {
    return hasMeanings;
  }

  /** Returns the keys of tables, and the parts of such keys, that state an order. */
  Set<String> orderedKeys() {
    return orders.keySet();
  }

  /** Returns the stored names of a key's components or constants, in the order that sorts rows. */
  Set<String> orderOf(String key) {
    return new LinkedHashSet<>(orders.getOrDefault(key, Map.of()).values());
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

  /** Returns the word for the use of a record that does not store a component. */
  public static String useWithout(String type, String component) {
    return "-" + use(type, component);
  }
}
