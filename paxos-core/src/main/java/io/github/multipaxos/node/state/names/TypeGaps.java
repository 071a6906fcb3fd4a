package io.github.multipaxos.node.state.names;

import static io.github.multipaxos.node.state.names.TypeGraph.ANY;
import static io.github.multipaxos.node.state.names.TypeGraph.SCALAR;

import io.github.multipaxos.node.state.names.TypeGraph.Composite;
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
      "keep the type, or add an optional component with another name and list the old one in"
          + " @RemovedComponents";

  /** What a gap means. */
  public enum Kind {
    /** The reader fails. */
    UNREADABLE,
    /** The reader lacks an optional component, and fails unless it may drop that. */
    NEW_OPTIONAL,
    /** The reader fails, and has declared that it wants to. */
    GIVEN_UP,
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
   */
  public record Gap(Kind kind, String use, String what, String repair) {

    /** Returns whether the reader fails without having said so. */
    boolean isMistake() {
      return kind == Kind.UNREADABLE || kind == Kind.NEW_OPTIONAL || kind == Kind.MISREAD;
    }
  }

  private final TypeGraph writer;
  private final TypeGraph reader;
  private final Set<List<String>> compared = new HashSet<>();
  private final List<Gap> gaps = new ArrayList<>();

  private TypeGaps(TypeGraph writer, TypeGraph reader) {
    this.writer = writer;
    this.reader = reader;
  }

  public static List<Gap> between(TypeGraph writer, TypeGraph reader) {
    TypeGaps search = new TypeGaps(writer, reader);
    search.compare(writer.root(), reader.root(), writer.root());
    writer.orderedKeys().forEach(search::compareOrder);
    return search.gaps;
  }

  /** Finds a key that sorts the same rows in another way (rule BD10). */
  private void compareOrder(String key) {
    Set<String> written = writer.orderOf(key);
    Set<String> read = reader.orderOf(key);
    written.retainAll(read);
    read.retainAll(written);
    if (!List.copyOf(written).equals(List.copyOf(read))) {
      gaps.add(
          new Gap(
              Kind.MISREAD,
              TypeGraph.use(writer.root(), ""), // every snapshot uses its root
              "the key " + key + " in the order " + read + ", which sorts the rows differently",
              "keep the order " + written + ", or move the rows to a new table with another key"));
    }
  }

  /** Compares the types that both have for a place, which is also the word for its use. */
  private void compare(String written, String read, String place) {
    if (written.equals(ANY) || read.equals(ANY)) {
      return;
    }
    Composite from = writer.type(written);
    Composite to = reader.type(read);
    if (from == null || to == null || !from.kind.equals(to.kind)) {
      if (!reads(read, written, from)) {
        boolean readsSome = NARROWINGS.contains(List.of(written, read));
        gaps.add(
            new Gap(
                Kind.UNREADABLE,
                readsSome ? TypeGraph.useWide(place) : place,
                place + " as " + text(written) + ", which it has as " + text(read),
                NEW_COMPONENT));
      }
    } else if (from.kind.equals("list") || from.kind.equals("map")) {
      from.parts.forEach((name, label) -> comparePart(from, to, name, label, place));
    } else if (compared.add(List.of(written, read))) {
      Composite reading = to.readerOf(from);
      from.parts.forEach((name, label) -> compareNamed(from, reading, name, label));
      reading.required.forEach(name -> compareRequired(from, reading, name));
    }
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
    if (isRecord && label.equals(ANY)) {
      if (!to.parts.getOrDefault(name, ANY).equals(ANY)) {
        gaps.add(new Gap(Kind.EMPTIED, place, "the component " + place, removal(to, name)));
      }
    } else if (to.parts.containsKey(name)) {
      comparePart(from, to, name, label, place);
      compareMeaning(from, to, name, place);
    } else if (!name.startsWith(TypeGraph.SENT)) { // The library reads that for any table.
      boolean isOptional = isRecord && !from.required.contains(name);
      Kind unknown = isOptional ? Kind.NEW_OPTIONAL : Kind.UNREADABLE;
      String noun = from.kind.equals("enum") ? "the constant " : "the type ";
      gaps.add(
          new Gap(
              to.removed.contains(name) ? Kind.GIVEN_UP : unknown,
              place,
              (isRecord ? "the component " : noun) + place,
              "keep it; if it was renamed, put @StoredName(\""
                  + name
                  + "\") on it; if it is obsolete, "
                  + removal(to, name)));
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
                  : NEW_COMPONENT));
    }
  }

  private static String removal(Composite to, String name) {
    return "put @RemovedComponents(\"" + name + "\") on " + to.name;
  }

  private void comparePart(Composite from, Composite to, String name, String label, String place) {
    String read = to.parts.getOrDefault(name, ANY);
    if (from.nullable.contains(name) && !to.nullable.contains(name) && !read.equals(ANY)) {
      gaps.add(new Gap(Kind.UNREADABLE, place, "null in " + place, "keep its @Nullable"));
    }
    compare(label, read, place);
  }

  private void compareRequired(Composite from, Composite to, String name) {
    if (!from.required.contains(name)) {
      boolean isWritten = !from.parts.getOrDefault(name, ANY).equals(ANY);
      gaps.add(
          new Gap(
              Kind.UNREADABLE,
              isWritten ? TypeGraph.useWithout(from.name, name) : TypeGraph.use(from.name, ""),
              to.name + " without the component " + TypeGraph.use(to.name, name),
              "give it a @DefaultValue, or declare it as Optional or @Nullable"));
    }
  }
}
