package io.github.multipaxos.table.store;

import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a key, or the value of an index, as a person types it. It computes only the sort bytes, so
 * no constructor of the application runs. No message repeats the text, which may be users' data.
 *
 * @param owner describes the keys for messages
 * @param json see {@code RowRequest}
 */
record KeyText(Keys order, String owner, Function<String, @Nullable Object> json) {
  /** Parsing a decimal takes quadratic time, and a key has at most 1,000 digits. */
  private static final int MAX_SCALAR_LENGTH = 2000;

  private static final int MAX_QUOTED_KEY = 200;

  /** Names a row in a message, by its key if that is known and short. */
  static String rowOf(@Nullable Object key) {
    String text = String.valueOf(key);
    return key != null && text.length() <= MAX_QUOTED_KEY
        ? "the row " + text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?")
        : "a row";
  }

  /** Returns the range that has only the typed key. */
  KeyRange only(String text) {
    return rangeOf(typed(text, /* isWhole= */ true), "key", /* isWhole= */ true);
  }

  /**
   * Returns the keys that begin with some whole components, or the texts that begin with a text.
   *
   * @param role names the argument for messages
   */
  KeyRange startingWith(String text, String role) {
    Object typed = typed(text, /* isWhole= */ false);
    if (order.type() == String.class && typed instanceof String start) {
      return order.startingWith(start);
    } else if (typed instanceof List<?> parts && parts.isEmpty()) {
      return KeyRange.ALL;
    } else if (order.isNatural() && typed instanceof List<?> parts && parts.size() == 1) {
      return rangeOf(parts.get(0), role, /* isWhole= */ false);
    } else if (!order.isNatural() && typed instanceof String bare && bare.matches("(?s).*[, ].*")) {
      throw new IllegalArgumentException(
          "the %s may be one component or several; give them in a JSON array, as in [\"a\",\"b\"]. Here, %s"
              .formatted(role, expected()));
    }
    return rangeOf(typed, role, /* isWhole= */ false);
  }

  /** A text counts as JSON only where a person would not mean it literally. */
  private Object typed(String text, boolean isWhole) {
    String start =
        order.type() != String.class ? "\\s*[\"\\[{]" : isWhole ? "\"" : "(\"|\\[\\s*[\"'])";
    boolean mayBeJson = text.matches("(?s)" + start + ".*");
    Object parsed = mayBeJson ? json.apply(text) : null;
    if (mayBeJson && parsed == null && !order.isNatural()) {
      throw new IllegalArgumentException("this is not valid JSON; " + expected());
    }
    return parsed == null ? text : parsed;
  }

  private KeyRange rangeOf(@Nullable Object typed, String role, boolean isWhole) {
    ByteArrayOutputStream first = new ByteArrayOutputStream();
    ByteArrayOutputStream dayLater = new ByteArrayOutputStream();
    try {
      write(order, typed, isWhole, 0, first);
      write(order, typed, isWhole, 1, dayLater);
    } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
      throw new IllegalArgumentException(
          "the %s has another form; %s%s"
              .formatted(
                  role,
                  expected(),
                  isWhole || order.isNatural()
                      ? ""
                      : ". Give its first components, as an object or in an array"));
    }
    return Arrays.equals(first.toByteArray(), dayLater.toByteArray())
        ? KeyRange.startingWith(first.toByteArray())
        : KeyRange.between(first.toByteArray(), dayLater.toByteArray());
  }

  String expected() {
    return owner + " is " + formOf(order);
  }

  /**
   * Writes the sort bytes of a key, or of its first components.
   *
   * @param days is added if a prefix ends with a date in place of a time, so that it covers that
   *     day
   */
  private static void write(
      Keys order, @Nullable Object typed, boolean isWhole, int days, ByteArrayOutputStream out) {
    if (order.isNatural()) {
      Object scalar = scalar(order.type(), textOf(typed), isWhole ? 0 : days);
      out.writeBytes(order.sortBytes(order.checked(scalar)));
      return;
    }
    List<RecordComponent> components = List.of(order.type().getRecordComponents());
    List<?> parts = partsOf(typed, components);
    require(isWhole ? parts.size() == components.size() : parts.size() <= components.size());
    for (int i = 0; i < parts.size(); i++) {
      write(order.part(i), parts.get(i), isWhole || i < parts.size() - 1, days, out);
    }
  }

  private static List<?> partsOf(@Nullable Object typed, List<RecordComponent> components) {
    if (typed instanceof List<?> parts) {
      return parts;
    }
    List<@Nullable Object> parts = new ArrayList<>();
    if (!(typed instanceof Map<?, ?> fields) || markedText(fields) != null) {
      parts.add(typed);
      return parts;
    }
    List<Field> declared =
        components.stream().map(it -> fieldOf(it.getDeclaringRecord(), it.getName())).toList();
    fields.keySet().forEach(any -> parts.add(null));
    fields.forEach(
        (name, part) -> {
          int at = positionOf(name.toString(), declared);
          require(at < parts.size());
          parts.set(at, part);
        });
    return parts;
  }

  /** Takes the forms in which large numbers and decimals are printed too. */
  private static String textOf(@Nullable Object typed) {
    Object text = typed instanceof Map<?, ?> marked ? markedText(marked) : typed;
    require(text instanceof String);
    return (String) Objects.requireNonNull(text);
  }

  private static @Nullable Object markedText(Map<?, ?> fields) {
    return fields.size() != 1
        ? null
        : fields.containsKey("$integer") ? fields.get("$integer") : fields.get("$decimal");
  }

  private static Object scalar(Class<?> type, String typed, int days) {
    if (type == String.class) {
      return typed;
    }
    require(typed.length() <= MAX_SCALAR_LENGTH);
    String text = typed.strip();
    if (type == Long.class) {
      return new BigDecimal(text).longValueExact();
    } else if (type == Integer.class) {
      return new BigDecimal(text).intValueExact();
    } else if (type == BigDecimal.class) {
      return new BigDecimal(text);
    } else if (type == Boolean.class) {
      require(text.matches("(?i)true|false"));
      return Boolean.valueOf(text);
    } else if (type == UUID.class) {
      String hex = text.replaceAll("[-{}]", "");
      require(hex.length() == 32);
      return new UUID(
          HexFormat.fromHexDigitsToLong(hex, 0, 16), HexFormat.fromHexDigitsToLong(hex, 16, 32));
    } else if (type.isEnum()) {
      return type.getEnumConstants()[positionOf(text, constantsOf(type))];
    }
    return time(type, text.replace(' ', 'T'), days);
  }

  /** A date alone stands for its midnight, so many days later. */
  private static Object time(Class<?> type, String text, int days) {
    boolean isDate = !text.contains(":");
    if (type == YearMonth.class) {
      return YearMonth.parse(text);
    } else if (type == LocalDate.class) {
      return LocalDate.parse(text);
    } else if (type == LocalDateTime.class) {
      return isDate
          ? LocalDate.parse(text).plusDays(days).atStartOfDay()
          : LocalDateTime.parse(text);
    } else if (isDate) {
      return LocalDate.parse(text).plusDays(days).atStartOfDay().toInstant(ZoneOffset.UTC);
    }
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      return OffsetDateTime.parse(text).toInstant(); // This one needs no seconds.
    }
  }

  private static int positionOf(String name, List<Field> fields) {
    int at =
        TypedNames.find(
            name,
            fields.stream().map(Field::getName).toList(),
            fields.stream().map(KeyText::storedNameOf).toList());
    require(at >= 0);
    return at;
  }

  private static String storedNameOf(Field field) {
    StoredName stored = field.getAnnotation(StoredName.class);
    return stored == null ? field.getName() : stored.value();
  }

  private static List<Field> constantsOf(Class<?> type) {
    return Stream.of(type.getEnumConstants())
        .map(it -> fieldOf(type, ((Enum<?>) it).name()))
        .toList();
  }

  private static Field fieldOf(Class<?> type, String name) {
    try {
      return type.getDeclaredField(name);
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("each component and each constant has a field", e);
    }
  }

  private static void require(boolean isRight) {
    if (!isRight) {
      throw new IllegalArgumentException();
    }
  }

  /** Describes a type of keys as in Java, with the components of a record. */
  static String typeOf(Keys order) {
    return order.type().getSimpleName()
        + (order.isNatural()
            ? ""
            : "(" + components(order, "%2$s %1$s", it -> it.type().getSimpleName()) + ")");
  }

  /** Describes what must be typed. */
  static String formOf(Keys order) {
    Class<?> type = order.type();
    if (!order.isNatural()) {
      return "JSON of the form {"
          + components(order, "\"%s\": <%s>", it -> formOf(it).replace("JSON of the form ", ""))
          + "}";
    } else if (type.isEnum()) {
      return "one of "
          + constantsOf(type).stream().map(Field::getName).collect(Collectors.joining(", "));
    }
    return switch (type.getSimpleName()) {
      case "String" -> "a text";
      case "Long" -> "a whole number";
      case "Integer" -> "a whole number of 32 bits";
      case "BigDecimal" -> "a number such as 12.50";
      case "Boolean" -> "true or false";
      case "UUID" -> "a UUID such as 123e4567-e89b-12d3-a456-426614174000";
      case "Instant" -> "a time with its zone such as 2030-05-17T14:02:11Z";
      case "LocalDateTime" -> "a time such as 2030-05-17T14:02:11";
      case "YearMonth" -> "a month such as 2030-05";
      default -> "a date such as 2030-05-17";
    };
  }

  @SuppressWarnings("AnnotateFormatMethod") // the format applies to each component
  private static String components(Keys order, String format, Function<Keys, String> describe) {
    RecordComponent[] all = order.type().getRecordComponents();
    return IntStream.range(0, all.length)
        .mapToObj(i -> format.formatted(all[i].getName(), describe.apply(order.part(i))))
        .collect(Collectors.joining(", "));
  }
}
