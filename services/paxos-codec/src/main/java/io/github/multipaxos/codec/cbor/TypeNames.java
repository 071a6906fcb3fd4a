package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.node.state.names.TableForms;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.table.format.Keys;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the types of a codec as its {@linkplain CborCodec#names names}, which {@link TypeGraph}
 * reads on other members. Each name is one fact, so a release that only adds has all names of the
 * one before:
 *
 * <pre>
 * root TYPE
 * sealed TYPE    variant TYPE ITS-TYPE NAME
 * record TYPE    required TYPE ITS-TYPE NAME    optional TYPE ITS-TYPE NAME
 * enum TYPE      constant TYPE - NAME
 * list TYPE ELEMENT
 * map TYPE KEY VALUE
 * nullable TYPE - NAME    omitted TYPE ITS-TYPE NAME
 * removed TYPE - NAME
 * alias-of-required TYPE ALIAS NAME    alias-of-optional TYPE ALIAS NAME
 * meanings    meaning TYPE WORD NAME
 * tables    meaning-order KEY POSITION NAME    meaning-discard NAME
 * meaning-kind KEY KIND    meaning-index KEY POSITION NAME
 * meaning-form TYPE FORM NAME    meaning-absent TYPE empty|none NAME
 * meaning-key TYPE    meaning-sorted TYPE    meaning-constant TYPE POSITION NAME
 * meaning-nullable TYPE - NAME    meaning-hashed
 * meaning-queries    meaning-query TYPE - NAME
 * meaning-migration VERSION TABLE    meaning-oldest VERSION
 * meaning-name TYPE PRESENT NAME
 * </pre>
 *
 * <p>{@code nullable} says that a component, or the {@code element} (also a key) or {@code value}
 * of a collection, may be a stored null. Most nullable components are optional and {@code omitted}:
 * their null is not stored. {@code removed} names a variant or constant that was given up on
 * purpose. An alias is the name in Kotlin of a component with a {@link StoredName}, which earlier
 * releases of the library have stored. For their sake, both names are also listed as optional.
 *
 * <p>{@code meaning} names the {@link DefaultValue} of a component, or which of its collections are
 * sets, since the same bytes are another value without them. {@code meanings} says that these facts
 * are complete; earlier releases of the library state none. {@code tables} says that the state is
 * that of a {@code TableMachine}. {@code meaning-order} numbers the components or constants of a
 * key, which is named by its table and the components that lead to it. An insertion renumbers these
 * facts, which only a state has.
 *
 * <p>{@code meaning-name} gives the name in Java of a part of a state that has a {@link
 * StoredName}. Only snapshots have this fact, and no member announces it.
 *
 * <p>{@code meaning-discard} names a removed table whose rows are given up on purpose.
 *
 * <p>The other facts that begin with {@code meaning-} are those of rules RL1 and RL2, and {@link
 * TypeGraph} explains each. The value of an index is named like a key, as in {@code
 * jobs[rank].priority}. Of these facts, commands have only the form and the absence of their
 * collections. A {@code TableMachine} adds its queries to them.
 *
 * <p>A type is a label without spaces that only connects the facts. The label of a scalar is its
 * class after {@value #SCALAR}, and {@value #ANY} stands for every value. Other releases read these
 * texts, so they must keep their meaning.
 */
final class TypeNames {

  static final String ANY = TypeGraph.ANY;
  static final String SCALAR = TypeGraph.SCALAR;

  /** What is described. */
  enum Subject {
    COMMANDS,
    STATE,
    /** A state whose digest is a hash of its stored bytes. */
    HASHED_STATE,
    TABLES
  }

  private final Set<String> facts = new TreeSet<>();
  private final IdentityHashMap<StoredType, String> labels = new IdentityHashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final Map<String, StoredType> keyTypes = new HashMap<>();

  private final Subject subject;
  private int removals;
  private boolean isMasking;
  private boolean hasSecrets;

  /** While masking, a list and a set of the same elements need different labels. */
  private int lists;

  TypeNames(Subject subject) {
    this.subject = subject;
  }

  /** Returns names in which secrets have a label of their own. They are never stored or sent. */
  static TypeNames masking() {
    TypeNames names = new TypeNames(Subject.TABLES);
    names.isMasking = true;
    return names;
  }

  boolean isMasking() {
    return isMasking;
  }

  /** Notes a secret, and returns its label. */
  String secret() {
    hasSecrets = true;
    return Secrets.LABEL;
  }

  /** Returns the labels of the described sets and maps whose keys have secrets. */
  Set<String> keyedBySecrets() {
    return keyTypes.entrySet().stream()
        .filter(it -> Secrets.areIn(it.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  boolean hasSecrets() {
    return hasSecrets;
  }

  static Set<String> of(StoredType root, Subject subject) {
    TypeNames names = new TypeNames(subject);
    if (subject == Subject.TABLES) {
      names.add(TypeGraph.TABLES);
    }
    names.add("root", root.describe(names));
    names.add(TypeGraph.MEANINGS);
    if (subject == Subject.TABLES || subject == Subject.HASHED_STATE) {
      names.add(TypeGraph.HASHED);
    }
    if (names.isState()) {
      names.addSortingConstants();
    }
    return Collections.unmodifiableSet(names.facts);
  }

  /** Returns the further names that an index of a table adds to those of its state. */
  static Set<String> ofIndex(String table, String index, StoredType type, Keys order) {
    TypeNames names = new TypeNames(Subject.TABLES);
    names.addOrder(TypeGraph.INDEX_ORDER, word(table) + "[" + index + "]", type, order);
    return names.facts;
  }

  /** Returns a hash of the removed components; 0 if there are none. */
  static int removals(StoredType root) {
    TypeNames names = new TypeNames(Subject.STATE);
    root.describe(names);
    return names.removals;
  }

  /** Returns the types that have been described so far. */
  TypeGraph graph() {
    return new TypeGraph(facts);
  }

  /** States the name in Java of a part of a state, unless that is stored or the library's own. */
  void addPresentName(String label, String present, String stored) {
    if (isState() && !present.equals(stored) && !stored.startsWith("paxos:")) {
      add(TypeGraph.PRESENT, label, word(present), stored);
    }
  }

  void onRemoved(String component) {
    removals += TableForms.removalOf(component);
  }

  boolean isState() {
    return subject != Subject.COMMANDS;
  }

  void add(String... words) {
    facts.add(String.join(" ", words));
  }

  /** Returns the label of a class. At the first call, {@code content} adds its facts. */
  String declare(StoredType type, String kind, String simpleName, Consumer<String> content) {
    String label = labels.get(type);
    if (label == null) {
      String base = simpleName.replace(' ', '_');
      label = base;
      for (int number = 2; !taken.add(label); number++) {
        label = base + "#" + number;
      }
      labels.put(type, label);
      add(kind, label);
      content.accept(label);
    }
    return label;
  }

  /** Returns a name as one word of a fact. A bracket would make it look like an index. */
  static String word(String name) {
    return name.replace(" ", "%20").replace("[", "%5B");
  }

  /** States what decides the order of a table's rows, or of an index (rules BD10 and RL1). */
  void addOrder(String fact, String path, StoredType type, Keys order) {
    Class<?> raw = order.type();
    String kind = raw == Integer.class || raw == Long.class ? "number" : raw.getSimpleName();
    List<String> parts = List.of();
    if (raw.isEnum()) {
      kind = "enum";
      parts =
          type instanceof EnumType constants
              ? constants.constants()
              : Stream.of(raw.getEnumConstants()).map(it -> ((Enum<?>) it).name()).toList();
    } else if (!order.isNatural() && type instanceof RecordType record) {
      kind = "record";
      parts = record.components().stream().map(RecordField::name).toList();
      for (RecordField it : record.components()) {
        addOrder(fact, path + "." + word(it.name()), it.type(), order.part(it.index()));
      }
    }
    add(TypeGraph.KIND, path, kind);
    addPositions(fact, path, parts);
  }

  private void addPositions(String fact, String owner, List<String> parts) {
    for (int i = 0; i < parts.size(); i++) {
      add(fact, owner, Integer.toString(i), parts.get(i));
    }
  }

  /** States the order of the enums that sort a set or a map. All types must have been described. */
  private void addSortingConstants() {
    TypeGraph graph = graph();
    labels.forEach(
        (type, label) -> {
          if (type instanceof EnumType constants && graph.isSorted(label)) {
            addPositions(TypeGraph.CONSTANT, label, constants.constants());
          }
        });
  }

  /** Returns the {@linkplain StoredType#form form} of a collection with these parts. */
  static String form(String kind, StoredType... parts) {
    String inner = Stream.of(parts).map(StoredType::form).collect(Collectors.joining(","));
    return inner.length() < parts.length ? kind : kind + "<" + inner + ">";
  }

  /** States the kinds of collections in a component, and what it is if it is not stored. */
  void addForm(String label, RecordField field) {
    String form = field.type().form();
    if (form.isEmpty()) {
      return;
    }
    add(TypeGraph.FORM, label, form, field.name());
    if (field.isOptional() && !(field.type() instanceof RowsType)) {
      boolean isEmpty = field.optional() == null && field.whenMissing() != null;
      add(TypeGraph.ABSENT, label, isEmpty ? TypeGraph.EMPTY : "none", field.name());
    }
  }

  /**
   * States that a collection of a state tells its entries apart by a key, and returns its label.
   */
  String keyed(String label, Element key, boolean isSorted) {
    String keys = key.type().describe(this);
    if (isMasking) {
      keyTypes.put(label, key.type());
    }
    if (isState() && !keys.startsWith(SCALAR)) {
      add(TypeGraph.KEY, keys);
    }
    if (isState() && isSorted) {
      add(TypeGraph.SORTED, label);
    }
    return label;
  }

  String list(Element element) {
    String elements = element.type().describe(this);
    String label = "[" + elements + mark(element) + "]" + (isMasking ? lists++ : "");
    add("list", label, elements);
    addNullable(label, element, "element");
    return label;
  }

  String map(Element key, Element value) {
    String keys = key.type().describe(this);
    String values = value.type().describe(this);
    String label = "{" + keys + mark(key) + "=" + values + mark(value) + "}";
    add("map", label, keys, values);
    addNullable(label, key, "element");
    addNullable(label, value, "value");
    return label;
  }

  private static String mark(Element element) {
    return element.isDeclared() ? "?" : "";
  }

  /** A state may have a null anywhere, unless it consists of rows. */
  void addNullable(String label, Element element, String part) {
    if (element.isDeclared() && !isState()) {
      add("nullable", label, ANY, part);
    } else if (element.isDeclared() && subject == Subject.TABLES) {
      add(TypeGraph.NULLABLE, label, ANY, part);
    }
  }
}
