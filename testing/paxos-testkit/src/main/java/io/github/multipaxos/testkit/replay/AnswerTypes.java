package io.github.multipaxos.testkit.replay;

import io.github.multipaxos.node.state.names.AnswerNames;
import io.github.multipaxos.node.state.names.TypeGaps;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import io.github.multipaxos.wrapper.AnswerSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The type of a result or of the events, in a saved release and in the running code (rule RL7). */
public final class AnswerTypes {

  private static final String VARIANT = "$type";
  private static final String PAIRS = "$map";

  private final TypeGraph saved;
  private final TypeGraph own;
  private final boolean isChanged;

  /** The words for something that the running code cannot read, or would misread. */
  public record Mistake(String problem, String remedy) {}

  public AnswerTypes(Set<String> savedNames, Set<String> ownNames) {
    saved = new TypeGraph(savedNames);
    own = new TypeGraph(ownNames);
    isChanged = !savedNames.equals(ownNames);
  }

  /**
   * Compares the types like those of a command (rule C7).
   *
   * @param unfilled the uses that no row has any more, so that no answer with a row has them either
   */
  public static Optional<Mistake> mistake(AnswerSchema.Change change, Set<String> unfilled) {
    return TypeGaps.between(new TypeGraph(change.earlier()), new TypeGraph(change.later())).stream()
        .filter(it -> it.kind() != TypeGaps.Kind.GIVEN_UP && it.kind() != TypeGaps.Kind.EMPTIED)
        .filter(it -> !unfilled.contains(it.use()))
        .findFirst()
        .map(it -> AnswerNames.Mistake.of(change, it))
        .map(it -> new Mistake(it.problem(), it.remedy()));
  }

  /** Returns what the running code may send, and a saved client would misread or fail to read. */
  public Optional<String> newForClients() {
    for (TypeGaps.Gap gap : TypeGaps.between(own, saved)) {
      if (gap.kind() == TypeGaps.Kind.EMPTIED) {
        return Optional.of("takes " + gap.what() + " for empty, or cannot read the rest");
      } else if (gap.kind() == TypeGaps.Kind.UNREADABLE) {
        return Optional.of("cannot read " + gap.what());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether two values are equal in the components that both releases have. Each value has
   * the form that a {@code CborView} of its release gives it.
   */
  public boolean areEqual(Object savedValue, Object ownValue) {
    return Objects.equals(
        common(savedValue, saved.root(), own.root(), false),
        common(ownValue, saved.root(), own.root(), false));
  }

  private @Nullable Object common(
      @Nullable Object value, String savedLabel, String ownLabel, boolean isInSet) {
    Composite one = saved.type(savedLabel);
    Composite other = own.type(ownLabel);
    if (one == null || other == null) {
      return !savedLabel.equals(ownLabel) && value instanceof Double wide
          ? (Object) wide.floatValue()
          : value;
    } else if (value instanceof List<?> elements) {
      List<@Nullable Object> all = new ArrayList<>();
      elements.forEach(it -> all.add(commonPart(it, one, other, "element", isInSet)));
      if (isChanged && isInSet) { // A new component can reorder a set, which is sorted by bytes.
        all.sort(Comparator.comparing(Objects::toString));
      }
      return all;
    } else if (value instanceof Map<?, ?> map) {
      return switch (one.kind) {
        case "map" -> entries(map, one, other, isInSet);
        case "sealed" -> variant(map, one, other);
        default -> components(map, one, other);
      };
    }
    return value;
  }

  private @Nullable Object commonPart(
      @Nullable Object value, Composite one, Composite other, String part, boolean isInSet) {
    return common(value, labelOf(one, part), labelOf(other, part), isInSet);
  }

  private static String labelOf(Composite type, String part) {
    return type.parts.getOrDefault(part, TypeGraph.ANY);
  }

  private Object entries(Map<?, ?> map, Composite one, Composite other, boolean isInSet) {
    Map<String, @Nullable Object> all = new TreeMap<>();
    if (map.get(PAIRS) instanceof List<?> pairs) {
      for (Object each : pairs) {
        List<?> pair = (List<?>) each;
        all.put(
            Objects.toString(commonPart(pair.get(0), one, other, "element", isInSet)),
            commonPart(pair.get(1), one, other, "value", isInSet));
      }
    } else {
      map.forEach(
          (key, it) -> all.put(key.toString(), commonPart(it, one, other, "value", isInSet)));
    }
    return all;
  }

  private Object variant(Map<?, ?> map, Composite one, Composite other) {
    String name = String.valueOf(map.get(VARIANT));
    Composite oneVariant = saved.type(labelOf(one, name));
    Composite otherVariant = own.type(labelOf(other, name));
    return oneVariant == null || otherVariant == null || !oneVariant.kind.equals("record")
        ? map
        : List.of(name, components(map, oneVariant, otherVariant));
  }

  /** A release may store an empty component that the other one leaves out. */
  private Object components(Map<?, ?> map, Composite one, Composite other) {
    Map<String, Object> all = new TreeMap<>();
    for (String name : one.parts.keySet()) {
      if (!labelOf(one, name).equals(TypeGraph.ANY)
          && !labelOf(other, name).equals(TypeGraph.ANY)) {
        boolean hasSet = other.forms.getOrDefault(name, "").contains("Set");
        Object value =
            commonPart(map.get(name.startsWith("$") ? "$" + name : name), one, other, name, hasSet);
        if (value != null && !(isChanged && isEmpty(value))) {
          all.put(name, value);
        }
      }
    }
    return all;
  }

  private static boolean isEmpty(Object value) {
    return (value instanceof Collection<?> elements && elements.isEmpty())
        || (value instanceof Map<?, ?> entries && entries.isEmpty());
  }
}
