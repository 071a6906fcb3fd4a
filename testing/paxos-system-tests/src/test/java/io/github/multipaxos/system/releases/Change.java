package io.github.multipaxos.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/** What a release does to the records of one part, as edits of their source. */
@SuppressWarnings("ImmutableEnumChecker") // the list of edits is unmodifiable
enum Change {
  NONE(""),
  ADD_RECORD(
      "Tube",
      "enum Color",
      "record Tube(long id, int amount) implements Item {"
          + " public Value get() { return new Value(id, amount, Kind.NEW); } } $0",
      "return new Box",
      "if (isNew) return new Tube(id, amount); $0"),
  ADD_CONSTANT(
      "PINK",
      "RED, BLUE",
      "$0, PINK",
      "Color color =",
      "$0 isNew ? Color.PINK :",
      "false",
      "color == Color.PINK"),
  ADD_OPTIONAL(
      "extra",
      "> hint",
      "$0, Optional<Integer> extra",
      "of\\(\"h\"\\)",
      "$0, Optional.ofNullable(isNew ? 1 : null)",
      "false",
      "extra.isPresent()"),
  ADD_WITH_DEFAULT(
      "extra",
      "> hint",
      "$0, @DefaultValue(\"0\") int extra",
      "of\\(\"h\"\\)",
      "$0, isNew ? 1 : 0",
      "false",
      "extra == 1"),
  ADD_REQUIRED("extra", "> hint", "$0, int extra", "of\\(\"h\"\\)", "$0, 0"),
  REMOVE_RECORD("Bag", ".*Bag.*", ""),
  REMOVE_RECORD_DECLARED(REMOVE_RECORD, "sealed", "@RemovedComponents(\"Bag\") $0"),
  REMOVE_CONSTANT("BLUE", ", BLUE", "", "color == Color.BLUE", "false", "BLUE", "RED"),
  REMOVE_CONSTANT_DECLARED(REMOVE_CONSTANT, "enum", "@RemovedComponents(\"BLUE\") $0"),
  REMOVE_OPTIONAL("hint", ", Optional<String> hint|, Optional.of\\(\"h\"\\)", ""),
  REMOVE_OPTIONAL_DECLARED(REMOVE_OPTIONAL, "record Box", "@RemovedComponents(\"hint\") $0"),
  REMOVE_REQUIRED("label", "String label,|\"l\",", ""),
  REMOVE_REQUIRED_DECLARED(REMOVE_REQUIRED, "record Box", "@RemovedComponents(\"label\") $0"),
  RENAME_RECORD("Bag|Sack", "Bag", "Sack"),
  RENAME_RECORD_DECLARED(RENAME_RECORD, "record Sack", "@StoredName(\"Bag\") $0"),
  RENAME_CONSTANT("BLUE|NAVY", "BLUE", "NAVY"),
  RENAME_CONSTANT_DECLARED(RENAME_CONSTANT, "RED,", "$0 @StoredName(\"BLUE\")"),
  RENAME_OPTIONAL("note|memo", "note", "memo"),
  RENAME_OPTIONAL_DECLARED(RENAME_OPTIONAL, "Optional<String> memo", "@StoredName(\"note\") $0"),
  RENAME_REQUIRED("label|title", "label", "title"),
  RENAME_REQUIRED_DECLARED(RENAME_REQUIRED, "String title", "@StoredName(\"label\") $0"),
  INT_TO_LONG(
      "amount",
      "int amount, Color",
      "long amount, Color",
      "Box\\(id, amount",
      "$0 + (isNew ? 1L << 40 : 0)",
      "false",
      "amount >= 1L << 40"),
  TO_OPTIONAL(
      "label",
      "String label",
      "Optional<String> label",
      "\"l\"",
      "Optional.ofNullable(isNew ? null : $0)",
      "false",
      "label.isEmpty()"),
  STRING_TO_INT("label", "String label", "int label", "\"l\"", "7"),
  NULL("label|null", "\"l\"", "isNew ? null : $0", "false", "label == null"),
  NULL_DECLARED(NULL, "String label", "@Nullable $0"),
  VALIDATION(
      "no notes",
      "// constructor",
      "Box { if (note.isPresent()) throw new IllegalArgumentException(\"no notes\"); }"),
  /** Has the service refuse what {@link #VALIDATION} does, before it is proposed. */
  VALIDATOR("no notes"),
  BEHAVIOUR("version", "Box\\(id, amount", "$0 + (isNew ? 1 : 0)");

  private static final String SOURCE =
      """
      import io.github.multipaxos.codec.*;
      import io.github.multipaxos.system.releases.*;
      import io.github.multipaxos.system.releases.Value.Kind;
      import java.lang.annotation.*;
      import java.util.*;

      public class NAME extends Types {
        sealed interface Item extends java.util.function.Supplier<Value> {}
        @Retention(RetentionPolicy.RUNTIME) @interface Nullable {}
        enum Color { RED, BLUE }
        record Bag(long id, int amount) implements Item { \
          public Value get() { return new Value(id, amount, Kind.BAG); } }
        record Box(long id, int amount, Color color, Optional<String> note,
            String label, Optional<String> hint) implements Item {
          // constructor
          public Value get() {
            boolean isNew = false;
            Kind kind = color == Color.BLUE ? Kind.DARK : note.isEmpty() ? Kind.PLAIN : Kind.NOTED;
            return new Value(id, (int) amount, isNew ? Kind.NEW : kind);
          }
        }
        record State(List<Item> items) {}

        protected Item item(long id, int amount, Kind kind) {
          boolean isNew = kind == Kind.NEW;
          if (kind == Kind.BAG) return new Bag(id, amount);
          Color color = kind == Kind.DARK ? Color.BLUE : Color.RED;
          Optional<String> text = Optional.ofNullable(kind == Kind.NOTED ? "n" : null);
          return new Box(id, amount, color, text, "l", Optional.of("h"));
        }

        public NAME() { super(Item.class, State.class); }
        protected State emptyState() { return new State(new ArrayList<>()); }
        protected List<Object> itemsOf(Object state) { return (List) ((State) state).items(); }
        protected Ledger<Item> machine(Release release) { return new Ledger<Item>(release) {}; }
      }
      """;

  /** A regular expression for what an error has to name. */
  final String thing;

  /** Regular expressions, each followed by its replacement. */
  private final List<String> edits;

  Change(String thing, String... edits) {
    this.thing = thing;
    this.edits = List.of(edits);
  }

  Change(Change first, String pattern, String replacement) {
    List<String> all = new ArrayList<>(first.edits);
    all.addAll(List.of(pattern, replacement));
    this.thing = first.thing;
    this.edits = List.copyOf(all);
  }

  /** Returns whether this change declares that no caller sends such commands. */
  boolean retires(Value.Kind kind) {
    return (this == REMOVE_RECORD_DECLARED && kind == Value.Kind.BAG)
        || (this == REMOVE_CONSTANT_DECLARED && kind == Value.Kind.DARK);
  }

  private String source() {
    String source = SOURCE.replace("NAME", name());
    for (int i = 0; i < edits.size(); i += 2) {
      assertThat(source).containsPattern(edits.get(i));
      source = source.replaceAll(edits.get(i), edits.get(i + 1));
    }
    return source;
  }

  /** Compiles all changes into a directory. */
  static Map<Change, Types> compile(Path directory) throws Exception {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
    for (Change change : values()) {
      Path file = directory.resolve(change + ".java");
      arguments.add(Files.writeString(file, change.source()).toString());
    }
    String[] words = arguments.toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words)).isZero();

    // It reads a directory, so it holds no file that would have to be closed.
    ClassLoader loader =
        new URLClassLoader(new URL[] {directory.toUri().toURL()}, Types.class.getClassLoader());
    Map<Change, Types> types = new EnumMap<>(Change.class);
    for (Change change : values()) {
      types.put(change, (Types) loader.loadClass(change.name()).getConstructor().newInstance());
    }
    return types;
  }
}
