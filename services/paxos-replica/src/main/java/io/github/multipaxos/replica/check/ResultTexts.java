package io.github.multipaxos.replica.check;

import io.github.multipaxos.client.logic.ApplyFailure;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares results with a release of format 1, which has only their texts. A harmless new name or
 * component gives a result another text too, so only some texts prove a change (rule RL7).
 */
final class ResultTexts {

  /** Begins the text of a command that has failed. Files have it, so it never changes. */
  static final String FAILURE = "a failure: ";

  /** The text of these depends on nothing but the value. */
  private static final Set<Class<?>> PLAIN =
      Set.of(
          boolean.class,
          Boolean.class,
          int.class,
          Integer.class,
          long.class,
          Long.class,
          String.class,
          BigDecimal.class);

  private ResultTexts() {}

  static boolean provesChange(String saved, TracedRelease.Applied now) {
    Class<?> type = now.resultType();
    if (saved.equals(now.result()) || now.outcome().code().equals(ApplyFailure.LOST)) {
      return false;
    } else if (saved.startsWith(FAILURE) || !now.hasSucceeded()) {
      return saved.startsWith(FAILURE) == now.hasSucceeded();
    } else if (!type.isRecord()) {
      return PLAIN.contains(type) && mayBeOf(type, saved);
    }
    RecordComponent[] components = type.getRecordComponents();
    String form =
        Stream.of(components)
            .map(it -> Pattern.quote(it.getName()) + "=[^=]*")
            .collect(Collectors.joining(", ", Pattern.quote(type.getSimpleName()) + "\\[", "]"));
    return Stream.of(components).allMatch(it -> PLAIN.contains(it.getType()))
        && !saved.matches("(?s).*=(Optional|null).*") // A clean-up may require such a component.
        && saved.matches(form)
        && now.result().matches(form);
  }

  /** The file does not say which type a result had, and another type is only warned of. */
  private static boolean mayBeOf(Class<?> type, String text) {
    if (type == String.class) {
      return !text.equals("null");
    }
    return text.matches(type == Boolean.class ? "true|false" : "-?[0-9][0-9.E+-]*");
  }
}
