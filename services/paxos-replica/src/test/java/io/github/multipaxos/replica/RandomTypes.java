package io.github.multipaxos.replica;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The types of a random application, as source code. They can be changed at random. */
final class RandomTypes {

  /** A place for a type: a scalar, a declared type, or a container of further places. */
  private static final class Place {
    String type;
    final List<Place> arguments = new ArrayList<>();

    Place(String type, Place... arguments) {
      this.type = type;
      this.arguments.addAll(List.of(arguments));
    }

    @Override
    public String toString() {
      return arguments.isEmpty()
          ? type
          : arguments.stream().map(Place::toString).collect(joining(", ", type + "<", ">"));
    }
  }

  /** A component, or a constant, which has no place. */
  private static final class Part {
    String name;
    String annotations = "";
    Place place;

    Part(String name, Place place) {
      this.name = name;
      this.place = place;
    }

    @Override
    public String toString() {
      return annotations + (place == null ? "" : place + " ") + name;
    }
  }

  private record Declared(String name, boolean isEnum, List<Part> parts, List<String> removed) {
    @Override
    public String toString() {
      String all = parts.stream().map(Part::toString).collect(joining(", "));
      return (removed.isEmpty() ? "" : "@RemovedComponents({" + String.join(", ", removed) + "}) ")
          + "public "
          + (isEnum ? "enum " + name + " { " + all + " }" : "record " + name + "(" + all + ") {}");
    }
  }

  private final Random random;
  private final List<Declared> declared = new ArrayList<>();
  private final List<Place> places = new ArrayList<>();
  private final Place key;
  private final Place indexed;
  private final Place value;
  private int names;
  private int digestVersion;

  RandomTypes(long seed) {
    random = new Random(seed * 0x9E37_79B9_7F4A_7C15L);
    key = key(2);
    indexed = key(2);
    value = record(() -> component(2));
  }

  private Place key(int depth) {
    return random.nextInt(2) < depth ? record(() -> key(depth - 1 - random.nextInt(2))) : leaf();
  }

  private Place leaf() {
    if (random.nextInt(3) > 0) {
      return place(pick(List.of("Integer", "Long", "String")));
    }
    List<Part> constants = Stream.of("M", "ZZ", "AAA").map(it -> new Part(it, null)).toList();
    return declare(true, constants);
  }

  private Place component(int depth) {
    Place content = value(depth);
    return random.nextInt(5) == 0 ? place("Optional", content) : content;
  }

  private Place value(int depth) {
    return switch (depth <= 0 ? 0 : random.nextInt(7)) {
      case 1 -> record(() -> component(depth - 1));
      case 2 -> place("List", value(depth - 1));
      case 3 -> place("Set", random.nextBoolean() ? key(1) : value(depth - 1));
      case 4 -> place("SortedSet", leaf());
      case 5 -> place("Map", key(1), value(depth - 1));
      default -> leaf();
    };
  }

  private Place record(Supplier<Place> component) {
    return declare(
        false, Stream.generate(component).limit(2).map(it -> new Part("c" + names++, it)).toList());
  }

  private Place declare(boolean isEnum, List<Part> parts) {
    Declared type = new Declared("T" + names++, isEnum, new ArrayList<>(parts), new ArrayList<>());
    declared.add(type);
    return place(type.name);
  }

  private Place place(String type, Place... arguments) {
    Place place = new Place(type, arguments);
    places.add(place);
    return place;
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Makes one or two changes. Half of the releases turn off the comparison of digests. */
  void change() {
    for (int left = 1 + random.nextInt(4) / 3; left > 0; ) {
      String before = source();
      if (random.nextInt(3) == 0) {
        change(pick(places));
      } else {
        change(pick(declared));
      }
      left -= source().equals(before) ? 0 : 1;
    }
    digestVersion = random.nextInt(2);
  }

  private void change(Place place) {
    boolean isSorted =
        places.stream().anyMatch(it -> it.type.equals("SortedSet") && it.arguments.contains(place));
    place.type =
        switch (place.type) {
          case "Integer" -> "Long";
          case "Long" -> pick(List.of("Integer", "String"));
          case "List" -> "Set";
          case "Set" -> pick(List.of("List", "SortedSet"));
          case "SortedSet" -> "Set";
          case "Map" -> "SortedMap";
          default -> isEnum(place.type) || isSorted ? "String" : place.type;
        };
  }

  private boolean isEnum(String type) {
    return declared.stream().anyMatch(it -> it.isEnum && it.name.equals(type));
  }

  private void change(Declared type) {
    Part part = pick(type.parts);
    switch (random.nextInt(type.isEnum ? 4 : 7)) {
      case 0 -> Collections.rotate(type.parts, 1);
      case 1 -> {
        Part added = new Part("n" + names++, type.isEnum ? null : new Place("Long"));
        added.annotations = type.isEnum || random.nextInt(4) == 0 ? "" : "@DefaultValue(\"0\") ";
        type.parts.add(random.nextInt(type.parts.size() + 1), added);
      }
      case 2 -> {
        if (type.parts.size() > 1 && type.parts.remove(part) && random.nextInt(4) > 0) {
          type.removed.add('"' + part.name + '"');
        }
      }
      case 3 -> {
        if (!part.annotations.contains("StoredName") && random.nextInt(4) > 0) {
          part.annotations += "@StoredName(\"" + part.name + "\") ";
        }
        part.name = "r" + names++;
      }
      case 4 ->
          part.place =
              part.place.type.equals("Optional")
                  ? part.place.arguments.get(0)
                  : new Place("Optional", part.place);
      default -> {
        if (part.place.arguments.isEmpty() && !part.annotations.contains("DefaultValue")) {
          part.annotations += "@DefaultValue(\"" + (isEnum(part.place.type) ? "M" : "1") + "\") ";
        }
      }
    }
  }

  /** Returns the source of the class {@code App}. */
  String source() {
    return """
        public class App extends RandomChangesTest.Filled<App.State> {
          public record State(Table<%s, Row> rows) {}
          public record Row(%s indexed, %s value) {}
          %s
          static final Index<Row, ?> INDEX = Index.of("index", %s.class, Row::indexed);
          public App() { super(State::rows, INDEX); }
          public int digestOnlyVersion() { return %d; }
        }
        """
        .formatted(
            key,
            indexed,
            value,
            declared.stream().map(Declared::toString).collect(joining("\n  ")),
            indexed,
            digestVersion);
  }
}
