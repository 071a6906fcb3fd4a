package io.github.multipaxos.replica;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A change of an application's types. In its source, {@code «a|b»} reads a in the old release and b
 * in the new one.
 *
 * @param refusal a pattern for the place, the change and the remedy; null if the change is safe
 * @param source a state machine {@code App} with the command {@code Fill}
 */
record TypeChange(String name, String refusal, String source) {

  private static final String RAISED = " «|public int digestOnlyVersion() { return 1; }»";
  private static final String LEVEL = " enum Level { HIGH, LOW }";
  private static final String TURNED = " enum Level { «HIGH, LOW|LOW, HIGH» }";
  private static final String REPLACE =
      ".*add an optional component with another name.*Keep the old component";
  private static final String MOVE = ".*to a new table";
  private static final String NEW_INDEX = ".*declare the changed index under another name";

  /** Each change that the manual lists or has listed, and each kind that rule RL1 refuses. */
  static final List<TypeChange> ALL = new ArrayList<>();

  static {
    addRows();
    addElements();
    addKeys();
    addIndexes();
    addComponentsOfStates();
    addRequests();
  }

  private static void addRows() {
    row("add an Optional", null, "int a«|, Optional<String> b»", "1«|, Optional.empty()»", "");
    row("add a collection", null, "int a«|, List<String> b»", "1«|, List.of()»", "");
    row("add a nullable", null, "int a«|, @Nullable String b»", "1«|, null»", "");
    row("add with a default", null, "int a«|, @DefaultValue(\"0\") int b»", "1«|, 0»", "");
    row("add a required component", "Row.b.*@DefaultValue", "int a«|, int b»", "1«|, 0»", "");
    row("rename a component", "Row.*@StoredName", "int «a|b»", "1", "");
    row("rename with StoredName", null, "«int a|@StoredName(\"a\") int b»", "1", "");
    row(
        "remove a component",
        "Row.*@RemovedComponents.*discards its stored values",
        "int a«, int b|»",
        "1«, 2|»",
        "");
    row("reorder components", null, "«int a, int b|int b, int a»", "«1, 2|2, 1»", "");
    row("int to long", null, "«int|long» a", "1", "");
    row("float to double", null, "«float|double» a", "0.1f", "");
    row("long to String", "Row.a" + REPLACE, "«long|String» a", "«1|\"1\"»", "");
    row("enum to String", null, "«Level|String» a", "«Level.LOW|\"LOW\"»", LEVEL);
    row("T to Optional", null, "«String|Optional<String>» a", "«\"\"|Optional.of(\"\")»", "");
    row("add a constant", null, "Level a", "Level.LOW", "enum Level { «|TOP,» LOW }");
    row("reorder constants", null, "Level a", "Level.LOW", TURNED);
    String level = "«|@RemovedComponents(\"TOP\")» enum Level { «TOP,|» LOW }";
    row("remove a constant, declared", null, "Level a", "Level.LOW", level);
    row(
        "remove a constant",
        "TOP.*@RemovedComponents",
        "Level a",
        "Level.LOW",
        "enum Level { «TOP,|» LOW }");
    row(
        "List to Optional",
        "Row.a as an optional collection" + REPLACE,
        "«List<String>|Optional<List<String>>» a",
        "«List.of()|Optional.of(List.of())»",
        "");
    row(
        "Optional to List",
        "Row.a as a plain collection" + REPLACE,
        "«Optional<List<String>>|List<String>» a",
        "«Optional.empty()|List.of()»",
        "");
    row(
        "List to Set",
        "Row.a as a Set" + REPLACE,
        "«List|Set»<String> a",
        "«List|Set».of(\"a\")",
        "");
    row(
        "Set to List",
        "Row.a as a Set" + REPLACE,
        "«Set|List»<String> a",
        "«Set|List».of(\"a\")",
        "");
    row(
        "array to Set",
        "Row.a as Set where it was List" + REPLACE,
        "«String[]|Set<String>» a",
        "«new String[] {\"a\", \"a\"}|Set.of(\"a\")»",
        "");
    row(
        "array to List",
        "Row.a as a type that may be left out.*digestOnlyVersion",
        "«String[]|List<String>» a",
        "«new String[0]|List.of()»",
        "");
    row(
        "Set to SortedSet",
        "Row.a as SortedSet where it was Set" + REPLACE,
        "«Set|SortedSet»<String> a",
        "new TreeSet<>(Set.of(\"b\", \"aa\"))",
        "");
    row(
        "lose a nullable element",
        "Row.a.*@Nullable",
        "List<«@Nullable|» String> a",
        "Arrays.asList(\"a\")",
        "");
    row(
        "change a default",
        "Row.a with another @DefaultValue.*keep",
        "@DefaultValue(\"«1|2»\") int a",
        "1",
        "");
    row("remove a default", "Row.a.*@DefaultValue", "«@DefaultValue(\"1\")|» int a", "1", "");
    row(
        "a default to Optional",
        "Row.a with another @DefaultValue.*keep",
        "«@DefaultValue(\"1\") int|Optional<Integer>» a",
        "«1|Optional.of(1)»",
        "");
    row(
        "float to double with the exact default",
        null,
        "«@DefaultValue(\"0.1\") float|@DefaultValue(\"0.10000000149011612\") double» a",
        "0.1f",
        "");
    String gains = "«|@DefaultValue(\"1\")» int a";
    row("gain a default", "Row.a with a new @DefaultValue.*digestOnlyVersion", gains, "1", "");
    row("gain a default, with a version", null, gains, "1", RAISED);
    String rows = " record State(Table<String, Row> rows) {}";
    tables(
        "remove a component, declared",
        null,
        "s.rows().put(\"k\", new Row(1«, 2|»))",
        "«|@RemovedComponents(\"b\")» record Row(int a«, int b|») {}" + rows);
    tables(
        "rename a variant with StoredName",
        null,
        "s.rows().put(\"k\", new «A|B»(1))",
        "sealed interface Row {} «record A|@StoredName(\"A\") record B»(int a) implements Row {}"
            + rows);
  }

  private static void addElements() {
    String gains = "record Tag(String name, «|@DefaultValue(\"0\")» int n) {}" + RAISED;
    String two = "Set.of(new Tag(\"A\", 5), new Tag(\"B\", 0))";
    String refusal = "Tag.n with a new @DefaultValue.*leave the annotation out";
    row("an element gains a default", refusal, "Set<Tag> a", two, gains);
    row(
        "a map's key gains a default",
        refusal,
        "Map<Tag, Long> a",
        "Map.of(new Tag(\"A\", 0), 1L)",
        gains);
    row(
        "a part of an element gains a default",
        refusal,
        "Set<List<Tag>> a",
        "Set.of(List.of(new Tag(\"A\", 0)))",
        gains);
    row(
        "a map's value gains a default",
        null,
        "Map<Long, Tag> a",
        "Map.of(1L, new Tag(\"A\", 0))",
        gains);
    row(
        "an element gains a component",
        null,
        "Set<Tag> a",
        "Set.of(new Tag(\"B\"«|, 0»), new Tag(\"A\"«|, 0»))",
        "record Tag(String name«|, @DefaultValue(\"0\") int n») {}");
    row(
        "an element loses a component",
        "Tag.n as a removed component.*keep the component",
        "Set<Tag> a",
        "new HashSet<>(List.of(new Tag(\"A\"«, 1|»), new Tag(\"A\"«, 2|»)))",
        "«|@RemovedComponents(\"n\")» record Tag(String name«, int n|») {}");
    String levels = "new TreeSet<>(Set.of(Level.HIGH, Level.LOW))";
    row(
        "reorder the constants of a Set",
        null,
        "Set<Level> a",
        "Set.of(Level.HIGH, Level.LOW)",
        TURNED);
    row(
        "reorder the constants of a SortedSet",
        "Row.a with the constants of Level.*keep the order",
        "SortedSet<Level> a",
        levels,
        TURNED);
    row(
        "a sorted enum to String",
        "Row.a with a String in place of Level" + REPLACE,
        "SortedSet<«Level|String»> a",
        "new TreeSet<>()",
        LEVEL);
  }

  private static void addKeys() {
    String pair = "new Key(«1, 2|2, 1»)";
    key("int to long", null, "«Integer|Long»", "«1|1L»", "");
    key(
        "rename with StoredName",
        null,
        "Key",
        "new Key(1)",
        "record Key(«int a|@StoredName(\"a\") int b») {}");
    key(
        "add with a default",
        null,
        "Key",
        "new Key(«|0,» 1)",
        "record Key(«|@DefaultValue(\"0\") int b,» int a) {}");
    key("insert a constant", null, "Level", "Level.LOW", "enum Level { HIGH, «|MIDDLE,» LOW }");
    key(
        "remove a component",
        "Key.*(" + MOVE + "|@RemovedComponents)",
        "Key",
        "new Key(1«, 2|»)",
        "record Key(int a«, int b|») {}");
    key(
        "reorder components",
        "the key rows in the order \\[b, a].*keep the order",
        "Key",
        pair,
        "record Key(«int a, int b|int b, int a») {}");
    key(
        "reorder constants",
        "the key rows in the order.*keep the order",
        "Level",
        "Level.LOW",
        TURNED);
    key(
        "enum to String",
        "the key rows as String where it was enum" + MOVE,
        "«Level|String»",
        "«Level.LOW|\"LOW\"»",
        LEVEL);
    key(
        "a nested enum to String",
        "the key rows.in.a as String" + MOVE,
        "Key",
        "new Key(new In(«Level.LOW|\"LOW\"»))",
        "record Key(In in) {} record In(«Level|String» a) {}" + LEVEL);
    key(
        "gain a default",
        "Key.a with a new @DefaultValue.*leave the annotation out",
        "Key",
        "new Key(1)",
        "record Key(«|@DefaultValue(\"1\")» int a) {}" + RAISED);
  }

  private static void addIndexes() {
    String ranked = "record Rank(«int a, int b|int b, int a») {}";
    index(
        "reorder components",
        "the index rows\\[rank] with the components \\[b, a]" + NEW_INDEX,
        "rank",
        "Rank",
        "new Rank(«it, -it|-it, it»)",
        ranked);
    index(
        "reorder under another name",
        null,
        "«rank|rank2»",
        "Rank",
        "new Rank(«it, -it|-it, it»)",
        ranked);
    index(
        "add a component",
        "rows\\[rank] with the components" + NEW_INDEX,
        "rank",
        "Rank",
        "new Rank(«|-it,» it)",
        "record Rank(«|int b,» int a) {}");
    index(
        "reorder nested constants",
        "rows\\[rank].a in the order" + NEW_INDEX,
        "rank",
        "Rank",
        "new Rank(Level.LOW)",
        "record Rank(Level a) {}" + TURNED);
    index("insert a constant", null, "rank", "Level", "Level.LOW", "enum Level { «|TOP,» LOW }");
    index(
        "enum to String",
        "rows\\[rank] as String where it was enum" + NEW_INDEX,
        "rank",
        "«Level|String»",
        "«Level.LOW|\"LOW\"»",
        LEVEL);
    index(
        "number to String",
        "rows\\[rank] as String where it was number" + NEW_INDEX,
        "rank",
        "«Integer|String»",
        "«it|\"\" + it»",
        "");
    index("int to long", null, "rank", "«Integer|Long»", "«it|(long) it»", "");
  }

  private static void addComponentsOfStates() {
    String put = "s.rows().put(\"k\", 1L)";
    tables(
        "add a table",
        null,
        put,
        "record State(Table<String, Long> rows«|, Table<Long, Long> more») {}");
    tables(
        "remove an empty table, declared",
        null,
        put,
        "«|@RemovedComponents(\"old\")» record State(Table<String, Long> rows«, Table<Long, Long> old|») {}");
    tables(
        "remove a table",
        "State.old.*once it is empty, or @RemovedComponents\\(discard = \"old\"\\)",
        put + "«; s.old().put(1L, 1L)|»",
        "record State(Table<String, Long> rows«, Table<Long, Long> old|») {}");
    tables(
        "values become records",
        "State.rows.*add a table with another name",
        "s.rows().put(\"k\", «1L|new Row(1)»)",
        "record Row(long a) {} record State(Table<String, «Long|Row»> rows) {}");
    tables(
        "a Table to Deadlines",
        "State.rows as Deadlines where it was Table.*add a table",
        "«" + put + "|»",
        "record State(«Table<String, Long>|Deadlines<String>» rows) {} «|public App() { onDue(State::rows, (key, at) -> {}); }»");
    records(
        "List to Optional",
        "State.a as an optional collection" + REPLACE,
        "",
        "record State(«List<String>|Optional<List<String>>» a) {}",
        "«List.of()|Optional.of(List.of())»");
    records(
        "gain a default",
        "State.a with a new @DefaultValue.*digestOnlyVersion",
        "",
        "record State(«|@DefaultValue(\"1\")» int a) {}",
        "1");
    records(
        "gain a default, with a version",
        null,
        "",
        "record State(«|@DefaultValue(\"1\")» int a) {}" + RAISED,
        "1");
    records(
        "reorder sorting constants",
        "State.a with the constants of Level.*keep the order",
        "s.a().put(Level.LOW, 1L)",
        "record State(TreeMap<Level, Long> a) {}" + TURNED,
        "new TreeMap<>()");
    records(
        "Map to SortedMap",
        null,
        "s.a().put(1L, 1L)",
        "record State(«Map|SortedMap»<Long, Long> a) {}",
        "«Map.of()|new TreeMap<>()»");
  }

  private static void addRequests() {
    String command =
        " implements Request, Command<App, Long> { public Long applyTo(App app, Moment at) { return 0L; } }";
    String query =
        " implements Request, Query<State, Long> { public Long readFrom(State s, Moment at) { return 0L; } }";
    request("delete a query", null, "«record Find()" + query + "|»");
    request("a query gains an argument", null, "record Find(«|int limit»)" + query);
    request(
        "a query changes a default",
        "Find.limit with another @DefaultValue",
        "record Find(@DefaultValue(\"«1|2»\") int limit)" + query);
    request(
        "a command becomes a query",
        "Pay as a Query where it was a Command.*another name",
        "record Pay()«" + command + "|" + query + "»");
    request(
        "a command shares a type with a query",
        "Page.a with another @DefaultValue",
        "record Page(@DefaultValue(\"«1|2»\") int a) {} record Find(Page page)"
            + query
            + " record Pay(Page page)"
            + command);
    request("add a command", null, "«|record Pay()" + command + "»");
    request("remove a command", "Pay.*@RemovedComponents", "«record Pay()" + command + "|»");
    request(
        "List to Optional",
        "Pay.a as an optional collection" + REPLACE,
        "record Pay(«List<Long>|Optional<List<Long>>» a)" + command);
    request("gain a default", null, "record Pay(«|@DefaultValue(\"1\")» int a)" + command);
  }

  private static void tables(String name, String refusal, String fill, String types) {
    ALL.add(
        new TypeChange(
            name,
            refusal,
            """
            public class App extends TableMachine<App.State, App.Request, Object> {
              sealed interface Request {}
              public record Fill() implements Request, Command<App, Boolean> {
                public Boolean applyTo(App app, Moment at) { var s = app.state(); %s; return true; }
              }
              %s
            }
            """
                .formatted(fill, types)));
  }

  private static void records(
      String name, String refusal, String fill, String types, String initial) {
    String all = types + " public App() { super(new State(" + initial + ")); }";
    ALL.add(
        new TypeChange(
            "RecordMachine: " + name,
            refusal,
            """
            public class App extends RecordMachine<App.State, App.Fill, Boolean> {
              public record Fill() {}
              public Boolean apply(Fill fill, Moment at) { var s = state(); %s; return true; }
              %s
            }
            """
                .formatted(fill, all)));
  }

  private static void row(
      String name, String refusal, String components, String arguments, String types) {
    tables(
        "row: " + name,
        refusal,
        "s.rows().put(\"k\", new Row(" + arguments + "))",
        "record Row(" + components + ") {} record State(Table<String, Row> rows) {} " + types);
  }

  private static void key(String name, String refusal, String type, String key, String types) {
    tables(
        "key: " + name,
        refusal,
        "s.rows().put(" + key + ", 1L)",
        "record State(Table<" + type + ", Long> rows) {} " + types);
  }

  private static void index(
      String name, String refusal, String index, String type, String value, String types) {
    tables(
        "index: " + name,
        refusal,
        "s.rows().put(\"k\", 1)",
        """
        record State(Table<String, Integer> rows) {} %s
        public App() { declareIndex(State::rows, Index.of("%s", %s.class, (Integer it) -> %s)); }
        """
            .formatted(types, index, type, value));
  }

  private static void request(String name, String refusal, String types) {
    tables(
        "request: " + name,
        refusal,
        "s.rows().put(\"k\", 1L)",
        "record State(Table<String, Long> rows) {} " + types);
  }

  /** Returns the source of both releases of each change, by the names of their classes. */
  static Map<String, String> sources() {
    Map<String, String> sources = new LinkedHashMap<>();
    for (TypeChange it : ALL) {
      sources.put(it.oldClass(), it.source.replaceAll("«(.*?)\\|(.*?)»", "$1"));
      sources.put(it.newClass(), it.source.replaceAll("«(.*?)\\|(.*?)»", "$2"));
    }
    return sources;
  }

  String oldClass() {
    return "Old" + ALL.indexOf(this);
  }

  String newClass() {
    return "New" + ALL.indexOf(this);
  }

  @Override
  public String toString() {
    return name;
  }
}
