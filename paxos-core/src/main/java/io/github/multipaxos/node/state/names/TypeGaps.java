package io.github.multipaxos.node.state.names;

import static io.github.multipaxos.node.state.names.TypeGraph.ANY;
import static io.github.multipaxos.node.state.names.TypeGraph.SCALAR;

import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds all that one release may write and another cannot read, from their types alone. */
public final class TypeGaps {

  /** Each of these scalars reads those before it. */
  private static final List<List<String>> WIDENINGS =
      List.of(
          List.of("Byte", "Short", "Integer", "Long"),
          List.of("Float", "Double"),
          List.of("byte[]", "Bytes"),
          List.of("Bytes", "byte[]"));

  /** The second of each pair reads the values of the first that fit. */
  private static final Set<List<String>> NARROWINGS =
      Set.of(
          List.of(SCALAR + "Long", SCALAR + "Integer"),
          List.of(SCALAR + "Double", SCALAR + "Float"));

  private static final String NEW_COMPONENT =
      "keep the type, and add an optional component with another name for the new type. Keep the"
          + " old component as long as you need its stored values, which the new one does not get";

  static final String BY_MIGRATION = " with declareMigration(…) (docs/use/migrations.md)";

  private static final String NEW_TABLE =
      "keep the type, or add a table with another name and move the rows into it" + BY_MIGRATION;

  /** The component of a key cannot be replaced, because it cannot be removed. */
  private static final String NEW_KEY =
      "move the values to a new table, set or map with another type of key";

  private static final String FILL =
      "start this node with the previous release, in which the component may be empty; the data is"
          + " intact. Let the migration finish, fill or remove each row that still lacks the"
          + " component, and correct any code that leaves it empty. Then run 'paxos snapshot' on every"
          + " member, take a new backup, and deploy this release again";

  private static final String IN_KEY = " in the key of a table or a map, or the element of a set";

  /** What a gap means. */
  public enum Kind {
    /** The reader fails. */
    UNREADABLE,
    /** The reader lacks an optional component, and fails unless it may drop that. */
    NEW_OPTIONAL,
    /** The reader fails, and has declared that it wants to. */
    GIVEN_UP,
    /**
     * The reader requires a component that a migration of the writer should have filled, and fails
     * on a row that lacks it.
     */
    UNFILLED,
    /** The writer has removed a component, which the reader would take for empty. */
    EMPTIED,
    /** The reader does not fail, but takes the same bytes for another value. */
    MISREAD
  }

  /**
   * One difference.
   *
   * @param use it matters to the values that have this {@linkplain TypeGraph#use use}
   * @param what the thing that the reader cannot read
   * @param repair the change of the reader that closes the gap
   * @param repairOfAnswer the same if the reader is a client, for whom a removal has another price
   */
  public record Gap(Kind kind, String use, String what, String repair, String repairOfAnswer) {

    Gap(Kind kind, String use, String what, String repair) {
      this(kind, use, what, repair, repair);
    }

    /** Returns whether the reader fails without having said so. */
    boolean isMistake() {
      return kind == Kind.UNREADABLE || kind == Kind.NEW_OPTIONAL || kind == Kind.MISREAD;
    }
  }

  private final TypeGraph writer;
  private final TypeGraph reader;
  private final boolean areBytesCompared;
  private final boolean isCleanUp;
  private final Set<List<String>> compared = new HashSet<>();
  private final List<Gap> gaps = new ArrayList<>();

  /** Whether the reader may take fewer values than the writer has. */
  private boolean mayNarrow;

  private TypeGaps(TypeGraph writer, TypeGraph reader, boolean haveOneDigest) {
    this.writer = writer;
    this.reader = reader;
    this.areBytesCompared = haveOneDigest && writer.isHashed() && reader.isHashed();
    this.isCleanUp = reader.hasGivenUpAMigrationOf(writer);
  }

  /** Returns the gaps, except for those that only queries reach (rule RL2). */
  public static List<Gap> between(TypeGraph writer, TypeGraph reader) {
    return between(writer, reader, /* haveOneDigest= */ false);
  }

  /** Compares two states, given whether their members compare digests. */
  static List<Gap> between(TypeGraph writer, TypeGraph reader, boolean haveOneDigest) {
    TypeGaps search = new TypeGaps(writer, reader, haveOneDigest);
    search.gaps.addAll(OrderGaps.between(writer, reader));
    search.compare(writer.root(), reader.root(), writer.root(), NEW_COMPONENT);
    return search.gaps;
  }

  /**
   * Returns the gaps in a result or an event that concern the clients of the earlier release. They
   * lose nothing if the later one has fewer types, constants or nulls, or requires a component.
   */
  static List<Gap> ofAnswer(TypeGraph earlier, TypeGraph later) {
    TypeGaps search = new TypeGaps(earlier, later, /* haveOneDigest= */ false);
    search.mayNarrow = true;
    search.compare(earlier.root(), later.root(), earlier.root(), NEW_COMPONENT);
    return search.gaps;
  }

  /** Returns the gaps that one of the writer's queries reaches. */
  static List<Gap> ofQuery(String query, TypeGraph writer, TypeGraph reader) {
    TypeGaps search = new TypeGaps(writer, reader, /* haveOneDigest= */ false);
    Composite from = writer.type(writer.root());
    Composite to = reader.type(reader.root());
    if (from != null && to != null && from.parts.containsKey(query)) {
      search.compareNamed(from, to, query, from.parts.get(query));
    }
    return search.gaps;
  }

  /** Returns the writer's queries. If its library states none, those of the reader stand in. */
  static Set<String> queries(TypeGraph writer, TypeGraph reader) {
    return (writer.statesQueries() ? writer : reader).queries();
  }

  /** Compares a variant of the whole value, which in a state is never a query. */
  private void compareVariant(Composite from, Composite to, String name, String label) {
    boolean isQuery = queries(writer, reader).contains(name);
    if (reader.statesQueries()
        && to.parts.containsKey(name)
        && isQuery != reader.queries().contains(name)) {
      misread(
          TypeGraph.use(from.name, name),
          isQuery ? " as a Command where it was a Query" : " as a Query where it was a Command",
          "keep it, and add the new request under another name");
    } else if (!isQuery) {
      compareNamed(from, to, name, label);
    }
  }

  /**
   * Compares the types that both have for a place, which is also the word for its use.
   *
   * @param repair what to do in place of changing the type of this place
   */
  private void compare(String written, String read, String place, String repair) {
    if (written.equals(ANY) || read.equals(ANY)) {
      return;
    }
    Composite from = writer.type(written);
    Composite to = reader.type(read);
    if (from == null || to == null || !from.kind.equals(to.kind)) {
      if (!reads(read, written, from) && !(mayNarrow && reads(written, read, to))) {
        boolean readsSome = NARROWINGS.contains(List.of(written, read));
        gaps.add(
            new Gap(
                Kind.UNREADABLE,
                readsSome ? TypeGraph.useWide(place) : place,
                place + " as " + text(written) + ", which it has as " + text(read),
                repair));
      }
    } else if (from.kind.equals("list") || from.kind.equals("map")) {
      from.parts.forEach((name, label) -> comparePart(from, to, name, label, place, repair));
    } else if (compared.add(List.of(written, read))) {
      Composite reading = to.readerOf(from);
      if (written.equals(writer.root())) {
        from.parts.forEach((name, label) -> compareVariant(from, reading, name, label));
      } else {
        from.parts.forEach((name, label) -> compareNamed(from, reading, name, label));
      }
      reading.required.forEach(name -> compareRequired(from, reading, name));
      compareConstants(from, to, place);
    }
  }

  private void misread(String place, String change, String repair) {
    gaps.add(new Gap(Kind.MISREAD, place, place + change, repair));
  }

  private void compareConstants(Composite from, Composite to, String place) {
    List<String> written = OrderGaps.common(from.constants, to.constants);
    List<String> read = OrderGaps.common(to.constants, from.constants);
    if (!written.equals(read)) {
      misread(
          place,
          " with the constants of %s in the order %s, which sorts a set or a map differently"
              .formatted(to.name, read),
          "keep the order " + written + ", or " + newKey());
    }
  }

  /** Returns what to do in place of changing the type of a component. */
  private String replacement(Composite from, Composite to, String name) {
    if (from.isInKey && to.isInKey) {
      return "keep the type, or " + newKey();
    } else if (from.forms.getOrDefault(name, "").startsWith("Table")) {
      return NEW_TABLE;
    }
    return NEW_COMPONENT + (reader.hasTables() ? " unless you copy them" + BY_MIGRATION : "");
  }

  private String newKey() {
    return NEW_KEY + (reader.hasTables() ? "," + BY_MIGRATION : "");
  }

  private static boolean reads(String read, String written, @Nullable Composite from) {
    if (from != null) {
      return from.kind.equals("enum") && read.equals(SCALAR + "String");
    }
    return read.equals(written)
        || WIDENINGS.stream()
            .anyMatch(
                it ->
                    it.contains(text(written))
                        && it.indexOf(text(written)) < it.indexOf(text(read))
                        && read.startsWith(SCALAR));
  }

  private static String text(String label) {
    return label.replace(SCALAR, "");
  }

  private void compareNamed(Composite from, Composite to, String name, String label) {
    String place = TypeGraph.use(from.name, name);
    boolean isRecord = from.kind.equals("record");
    boolean isPartOfKey = isRecord && from.isInKey && to.isInKey;
    if (isPartOfKey
        && to.parts.containsKey(name)
        && label.equals(ANY) != ANY.equals(to.parts.get(name))) {
      misread(
          place,
          " as a removed component" + IN_KEY + ", which reorders or merges the entries",
          "keep the component, or " + newKey());
    } else if (isRecord && label.equals(ANY)) {
      if (!to.parts.getOrDefault(name, ANY).equals(ANY)) {
        gaps.add(new Gap(Kind.EMPTIED, place, "the component " + place, removal(to, name)));
      }
    } else if (to.parts.containsKey(name)) {
      int known = gaps.size();
      comparePart(from, to, name, label, place, replacement(from, to, name));
      compareMeaning(from, to, name, place);
      if (gaps.subList(known, gaps.size()).stream()
          .noneMatch(it -> it.use.equals(place) && it.isMistake())) {
        compareForm(from, to, name, place);
      }
    } else if ((isRecord || !mayNarrow)
        && !name.startsWith(TypeGraph.SENT)
        && !name.startsWith(MigrationName.STEP)) {
      // The library reads those two for any table.
      boolean isOptional = isRecord && !from.required.contains(name);
      Kind unknown = isOptional ? Kind.NEW_OPTIONAL : Kind.UNREADABLE;
      String noun = from.kind.equals("enum") ? "the constant " : "the type ";
      String keep = "keep it; if it was renamed, put @StoredName(\"" + name + "\") on it; ";
      gaps.add(
          new Gap(
              to.removed.contains(name) ? Kind.GIVEN_UP : unknown,
              place,
              (isRecord ? "the component " : noun) + place,
              keep
                  + "if it is obsolete, "
                  + (isPartOfKey ? newKey() : removal(to, name) + lossByRemoval(from, name)),
              keep
                  + (isPartOfKey
                      ? "if it is obsolete, " + newKey()
                      : "only once no client reads it, " + removal(to, name))));
    }
  }

  /** Compares what the types leave open, as far as both releases state it (rule RL1). */
  private void compareForm(Composite from, Composite to, String name, String place) {
    String form = to.forms.get(name);
    String earlierForm = from.forms.getOrDefault(name, form);
    String absence = to.absences.get(name);
    boolean isEmptyLeftOut = TypeGraph.EMPTY.equals(absence);
    boolean hasDefault = to.meanings.getOrDefault(name, "").startsWith(TypeGraph.DEFAULT);
    // A backup moves to tables with other kinds of collections (rule TB9).
    if (form != null && !form.equals(earlierForm) && writer.hasTables() == reader.hasTables()) {
      misread(
          place,
          " as " + form + " where it was " + earlierForm + ", which has another order or meaning",
          replacement(from, to, name));
    } else if (absence != null && !absence.equals(from.absences.getOrDefault(name, absence))) {
      misread(
          place,
          isEmptyLeftOut
              ? " as a plain collection, so that an absent one would become empty"
              : " as an optional collection, so that an empty one would become absent",
          replacement(from, to, name));
    } else if (from.required.contains(name) && (hasDefault || isEmptyLeftOut)) {
      String change = hasDefault ? " with a new @DefaultValue" : " as a type that may be left out";
      if (from.isInKey && to.isInKey) {
        misread(
            place,
            change + IN_KEY + ", which changes the bytes that identify and order the entries",
            (hasDefault ? "leave the annotation out" : "keep the type") + ", or " + newKey());
      } else if (areBytesCompared) {
        misread(
            place,
            change + ", which gives equal states different digests",
            "override digestOnlyVersion() in the state machine, and return a higher number than"
                + " before");
      }
    }
  }

  /** A required component is always stored, so it may gain or lose a default value. */
  private void compareMeaning(Composite from, Composite to, String name, String place) {
    String written = from.meanings.getOrDefault(name, "");
    String read = to.meanings.getOrDefault(name, "");
    if (writer.hasMeanings()
        && reader.hasMeanings()
        && !written.equals(read)
        && !from.required.contains(name)
        && !to.required.contains(name)
        && !to.parts.getOrDefault(name, ANY).equals(ANY)) {
      boolean isDefault =
          written.startsWith(TypeGraph.DEFAULT) || read.startsWith(TypeGraph.DEFAULT);
      gaps.add(
          new Gap(
              Kind.MISREAD,
              place,
              place
                  + (isDefault
                      ? " with another @DefaultValue"
                      : " as a Set where it was a List or a Queue, or the reverse"),
              isDefault
                  ? "keep the @DefaultValue, because values that equal it are not stored"
                  : replacement(from, to, name)));
    }
  }

  private static String removal(Composite to, String name) {
    return "put @RemovedComponents(\"" + name + "\") on " + to.name;
  }

  /** Returns the end of the advice to remove something, which says what becomes of its data. */
  private String lossByRemoval(Composite from, String name) {
    String form = from.forms.getOrDefault(name, "");
    if (form.startsWith("Table") || form.startsWith("Deadlines")) {
      return " once it is empty, or @RemovedComponents(discard = \""
          + name
          + "\") to delete its rows. To keep them, first move them"
          + BY_MIGRATION;
    }
    if (!from.kind.equals("record")) {
      return "";
    }
    return ", which discards its stored values"
        + (reader.hasTables()
            ? ". If they move elsewhere, as when a record is split, keep it until you have moved them"
                + BY_MIGRATION
            : "");
  }

  private void comparePart(
      Composite from, Composite to, String name, String label, String place, String repair) {
    String read = to.parts.getOrDefault(name, ANY);
    if (!mayNarrow
        && from.nullable.contains(name)
        && !to.nullable.contains(name)
        && !read.equals(ANY)) {
      gaps.add(new Gap(Kind.UNREADABLE, place, "null in " + place, "keep its @Nullable"));
    }
    if (from.nullableInRow.contains(name)
        && !to.nullableInRow.contains(name)
        && !read.equals(ANY)
        && reader.hasTables()
        && reader.isHashed()) {
      String use = TypeGraph.useNull(place);
      gaps.add(new Gap(Kind.UNREADABLE, use, "null in " + place, "keep its @Nullable"));
    }
    Composite part = writer.type(label);
    if (from.sortsBy(name) && to.sortsBy(name) && part != null && reads(read, label, part)) {
      misread(
          place,
          " with a String in place of " + part.name + ", which sorts a set or a map differently",
          repair);
    }
    compare(label, read, place, repair);
  }

  private void compareRequired(Composite from, Composite to, String name) {
    if (!mayNarrow && !from.required.contains(name)) {
      boolean isWritten = !from.parts.getOrDefault(name, ANY).equals(ANY);
      boolean mayBeFilled = isWritten && from.storesEveryValueOf(name);
      boolean isFilled = mayBeFilled && isCleanUp;
      String keep =
          "keep the @DefaultValue, Optional, @Nullable or collection that it had"
              + (mayBeFilled ? wayToRequire() : "");
      gaps.add(
          new Gap(
              isFilled ? Kind.UNFILLED : Kind.UNREADABLE,
              isWritten ? TypeGraph.useWithout(from.name, name) : TypeGraph.use(from.name, ""),
              to.name + " without the component " + TypeGraph.use(to.name, name),
              isWritten
                  ? (isFilled ? FILL : keep)
                  : "give it a @DefaultValue, or declare it as Optional or @Nullable"));
    }
  }

  /** Returns the end of the advice to keep a component optional. */
  private String wayToRequire() {
    if (reader.hasTables()) {
      return ", or fill it"
          + BY_MIGRATION
          + ", and require it in the release that deletes that migration";
    }
    return reader.statesQueries()
        ? ", because callers may leave it empty. If rows have the same record, give the request a record of its own"
        : "";
  }
}
