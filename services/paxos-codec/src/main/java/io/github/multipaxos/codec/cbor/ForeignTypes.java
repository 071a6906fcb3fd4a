package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The types of another release, from its {@link TypeNames}. Walks through a command as that release
 * would read it, without the classes of either. Not changed after its construction.
 */
final class ForeignTypes {

  private final Class<?> ownType;
  private final TypeGraph types;

  ForeignTypes(Class<?> ownType, Set<String> names) {
    this.ownType = ownType;
    this.types = new TypeGraph(names);
  }

  /** Returns the first thing in a command that the other release cannot read. */
  Optional<String> unreadable(ByteBuffer command) {
    CborReader in = new CborReader(command, new ValuePath("check", ownType));
    return Optional.ofNullable(unreadable(types.root(), ownType.getSimpleName(), in));
  }

  private @Nullable String unreadable(String label, String place, CborReader in) {
    try {
      Composite type = types.type(label);
      if (type == null) {
        return scalar(label, in);
      }
      return switch (type.kind) {
        case "sealed" -> variant(type, type.name, in);
        case "record" -> components(type, type.name, in);
        case "enum" -> constant(type, type.name, in);
        case "list" -> elements(type, in.startArray(), place, in);
        case "map" -> elements(type, 2L * in.startMap(), place, in);
        default -> scalar(label, in);
      };
    } catch (IllegalArgumentException e) { // its message may quote the value
      return "this value of " + place + " as " + label.replace(TypeNames.SCALAR, "");
    }
  }

  private @Nullable String part(
      Composite type, String name, String label, String place, CborReader in) {
    if (!in.skipNull()) {
      return unreadable(label, place, in);
    }
    return type.nullable.contains(name) || label.equals(TypeNames.ANY) ? null : "null in " + place;
  }

  private static @Nullable String scalar(String label, CborReader in) {
    StoredType scalar = ScalarTypes.labelled(label);
    if (scalar == null) {
      in.skip();
    } else {
      scalar.read(in);
    }
    return null;
  }

  private @Nullable String variant(Composite type, String typeName, CborReader in) {
    if (in.startArray() != 2) {
      throw in.path().error("expected a type name and a value");
    }
    String name = in.readText();
    String label = type.parts.get(name);
    String problem =
        label == null ? "the type " + name + " of " + typeName : unreadable(label, name, in);
    in.end();
    return problem;
  }

  private @Nullable String components(Composite type, String typeName, CborReader in) {
    Set<String> missing = new TreeSet<>(type.required);
    for (int left = in.startMap(); left > 0; left--) {
      String name = in.readText();
      String place = typeName + "." + name;
      String label = type.parts.get(name);
      String problem =
          label == null ? "the component " + place : part(type, name, label, place, in);
      if (problem != null) {
        return problem;
      }
      missing.remove(name);
    }
    in.end();
    return missing.isEmpty()
        ? null
        : typeName + " without a value for the component " + missing.iterator().next();
  }

  private static @Nullable String constant(Composite type, String typeName, CborReader in) {
    String name = in.readText();
    return type.parts.containsKey(name) ? null : "the constant " + typeName + "." + name;
  }

  /** The keys and values of a map take turns. */
  private @Nullable String elements(Composite type, long count, String place, CborReader in) {
    for (long i = 0; i < count; i++) {
      String name = i % 2 == 0 || type.kind.equals("list") ? "element" : "value";
      String problem = part(type, name, type.parts.getOrDefault(name, TypeNames.ANY), place, in);
      if (problem != null) {
        return problem;
      }
    }
    in.end();
    return null;
  }
}
