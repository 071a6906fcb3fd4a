package io.github.multipaxos.codec;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The types of another release, from its {@link TypeNames}. Walks through a command as that release
 * would read it, without the classes of either. Not changed after its construction.
 */
final class ForeignTypes {

  private final Class<?> ownType;
  private final Map<String, Type> types = new HashMap<>();
  private String root = TypeNames.ANY;

  private static final class Type {
    String kind = "";
    String element = TypeNames.ANY;
    String value = TypeNames.ANY;

    /** The labels of the variants, components or constants, by their stored names. */
    final Map<String, String> parts = new TreeMap<>();

    final Set<String> required = new TreeSet<>();
    final Set<String> nullable = new TreeSet<>();
  }

  ForeignTypes(Class<?> ownType, Set<String> names) {
    this.ownType = ownType;
    for (String name : names) {
      String[] words = name.split(" ", 4);
      switch (words[0] + "/" + words.length) {
        case "root/2" -> root = words[1];
        case "sealed/2", "record/2", "enum/2" -> type(words[1]).kind = words[0];
        case "variant/4", "optional/4", "constant/4" ->
            type(words[1]).parts.put(words[3], words[2]);
        case "required/4" -> {
          type(words[1]).parts.put(words[3], words[2]);
          type(words[1]).required.add(words[3]);
        }
        case "nullable/4" -> type(words[1]).nullable.add(words[3]);
        case "list/3", "map/4" -> {
          Type collection = type(words[1]);
          collection.kind = words[0];
          collection.element = words[2];
          collection.value = words[words.length - 1];
        }
        default -> {} // a fact of a later release, or the name of another codec
      }
    }
  }

  private Type type(String label) {
    return types.computeIfAbsent(label, it -> new Type());
  }

  /** Returns the first thing in a command that the other release cannot read. */
  Optional<String> unreadable(ByteBuffer command) {
    CborReader in = new CborReader(command.slice(), new ValuePath("check", ownType));
    return Optional.ofNullable(unreadable(root, ownType.getSimpleName(), in));
  }

  private @Nullable String unreadable(String label, String place, CborReader in) {
    try {
      Type type = types.get(label);
      if (type == null) {
        return scalar(label, in);
      }
      String name = label.contains("#") ? label.substring(0, label.indexOf('#')) : label;
      return switch (type.kind) {
        case "sealed" -> variant(type, name, in);
        case "record" -> components(type, name, in);
        case "enum" -> constant(type, name, in);
        case "list" -> elements(type, in.startArray(), place, in);
        case "map" -> elements(type, 2L * in.startMap(), place, in);
        default -> scalar(label, in);
      };
    } catch (IllegalArgumentException e) { // its message may quote the value
      return "this value of " + place + " as " + label.replace(TypeNames.SCALAR, "");
    }
  }

  private @Nullable String part(Type type, String name, String label, String place, CborReader in) {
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

  private @Nullable String variant(Type type, String typeName, CborReader in) {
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

  private @Nullable String components(Type type, String typeName, CborReader in) {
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

  private static @Nullable String constant(Type type, String typeName, CborReader in) {
    String name = in.readText();
    return type.parts.containsKey(name) ? null : "the constant " + typeName + "." + name;
  }

  /** The keys and values of a map take turns. */
  private @Nullable String elements(Type type, long count, String place, CborReader in) {
    for (long i = 0; i < count; i++) {
      String problem =
          i % 2 == 0 || type.kind.equals("list")
              ? part(type, "element", type.element, place, in)
              : part(type, "value", type.value, place, in);
      if (problem != null) {
        return problem;
      }
    }
    in.end();
    return null;
  }
}
