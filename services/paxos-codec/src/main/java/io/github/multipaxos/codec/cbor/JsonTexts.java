package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.cbor.JsonShape.AsName;
import io.github.multipaxos.model.Bytes;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.BitSet;
import java.util.Date;
import java.util.HashMap;
import java.util.IllformedLocaleException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

/** The scalar types that are strings in plain JSON. */
final class JsonTexts {

  private static final Map<Class<?>, JsonShape> ALL = new HashMap<>();

  private static final String BASE64 = "standard Base64";
  private static final String NO_FORMAT = "";

  /**
   * What the strings of a type look like.
   *
   * @param words describes them in a refusal
   * @param format their format in JSON Schema, if it has one
   * @param sample an example
   */
  private record Look(String words, String format, String sample) {}

  static {
    add(String.class, it -> it, it -> it, new Look("valid Unicode", NO_FORMAT, "text"));
    add(
        Character.class,
        Object::toString,
        it -> require(it.length() == 1, it).charAt(0),
        new Look("one character up to U+FFFF", NO_FORMAT, "a"));
    Look bytes = new Look(BASE64, "byte", "AQID");
    add(byte[].class, JsonTexts::base64, JsonTexts::bytes, bytes);
    add(Bytes.class, it -> base64(it.toArray()), it -> Bytes.wrap(bytes(it)), bytes);
    add(BitSet.class, it -> base64(it.toByteArray()), it -> BitSet.valueOf(bytes(it)), bytes);
    add(
        UUID.class,
        Object::toString,
        it -> UUID.fromString(require(UUID.fromString(it).toString().equalsIgnoreCase(it), it)),
        new Look("a UUID", "uuid", "3f2b8c1e-7a54-4d09-9b6e-0c1d2e3f4a5b"));
    add(
        URI.class,
        Object::toString,
        URI::create,
        new Look("a URI", "uri-reference", "https://example.com/a"));
    add(
        Locale.class,
        Locale::toLanguageTag,
        JsonTexts::locale,
        new Look("a language tag", NO_FORMAT, "en-GB"));
    add(
        Instant.class,
        Object::toString,
        JsonTexts::instant,
        new Look("an ISO time with an offset", "date-time", "2030-01-31T09:30:00Z"));
    add(
        Date.class,
        it -> it.toInstant().toString(),
        JsonTexts::date,
        new Look(
            "an ISO time with an offset, in whole milliseconds",
            "date-time",
            "2030-01-31T09:30:00Z"));
    // Unlike toString(), the formatters always write the seconds, which other languages need.
    add(
        OffsetDateTime.class,
        DateTimeFormatter.ISO_OFFSET_DATE_TIME::format,
        OffsetDateTime::parse,
        new Look("an ISO time with an offset", "date-time", "2030-01-31T09:30:00+01:00"));
    add(
        ZonedDateTime.class,
        DateTimeFormatter.ISO_ZONED_DATE_TIME::format,
        JsonTexts::zoned,
        new Look(
            "an ISO time with the offset that its zone has then",
            NO_FORMAT,
            "2030-01-31T09:30:00+01:00[Europe/Paris]"));
    add(
        LocalDateTime.class,
        DateTimeFormatter.ISO_LOCAL_DATE_TIME::format,
        LocalDateTime::parse,
        new Look("an ISO time without an offset", NO_FORMAT, "2030-01-31T09:30:00"));
    add(
        LocalDate.class,
        Object::toString,
        LocalDate::parse,
        new Look("an ISO date", "date", "2030-01-31"));
    add(
        LocalTime.class,
        DateTimeFormatter.ISO_LOCAL_TIME::format,
        LocalTime::parse,
        new Look("an ISO time of day", NO_FORMAT, "09:30:00"));
    add(
        OffsetTime.class,
        DateTimeFormatter.ISO_OFFSET_TIME::format,
        OffsetTime::parse,
        new Look("an ISO time of day with an offset", NO_FORMAT, "09:30:00+01:00"));
    add(
        YearMonth.class,
        DateTimeFormatter.ofPattern("uuuu-MM", Locale.ROOT)::format,
        YearMonth::parse,
        new Look("an ISO month", NO_FORMAT, "2030-01"));
    add(
        MonthDay.class,
        Object::toString,
        MonthDay::parse,
        new Look("an ISO day of the year", NO_FORMAT, "--01-31"));
    // The format "duration" of JSON Schema has neither fractions nor signs.
    add(
        Duration.class,
        Object::toString,
        Duration::parse,
        new Look("an ISO duration", NO_FORMAT, "PT1H30M"));
    add(
        Period.class,
        Object::toString,
        Period::parse,
        new Look("an ISO period", NO_FORMAT, "P1M15D"));
    add(
        ZoneId.class,
        ZoneId::getId,
        ZoneId::of,
        new Look("a known time zone", NO_FORMAT, "Europe/Paris"));
    add(
        ZoneOffset.class,
        ZoneOffset::getId,
        ZoneOffset::of,
        new Look("an offset from UTC", NO_FORMAT, "+01:00"));
  }

  private JsonTexts() {}

  static JsonShape of(Class<?> type) {
    return Objects.requireNonNull(ALL.get(type), () -> type + " has no plain JSON");
  }

  private static <T> void add(
      Class<T> type, Function<T, String> writer, Function<String, T> parser, Look look) {
    String wanted =
        type == String.class ? "a string" : look.words() + ", such as \"" + look.sample() + "\"";
    Map<String, Object> schema = JsonShape.object("type", "string");
    if (!look.format().isEmpty()) {
      schema.put("format", look.format());
    } else if (type != String.class) {
      schema.put(
          "description", Character.toUpperCase(wanted.charAt(0)) + wanted.substring(1) + ".");
    }
    ALL.put(
        type,
        new JsonScalar(
            value -> writer.apply(type.cast(value)),
            (tree, path) -> {
              if (!(tree instanceof String text)) {
                throw path.expected(wanted, tree);
              } else if (type != Character.class && hasHalf(text)) {
                throw path.refusal("the string has half of a surrogate pair; send valid Unicode");
              }
              try {
                return parser.apply(text);
              } catch (DateTimeException
                  | IllegalArgumentException
                  | IllformedLocaleException
                  | ArithmeticException e) { // their messages quote the text
                throw path.refusal("the string is not valid here; send " + wanted);
              }
            },
            schema,
            look.sample(),
            AsName.TEXT));
  }

  private static boolean hasHalf(String text) {
    return text.codePoints().anyMatch(it -> Character.getType(it) == Character.SURROGATE);
  }

  private static String require(boolean isValid, String text) {
    if (!isValid) {
      throw new IllegalArgumentException("not valid");
    }
    return text;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** The decoder would drop the bits of the last character that fill no byte. */
  private static byte[] bytes(String text) {
    byte[] bytes = Base64.getDecoder().decode(text);
    require(base64(bytes).startsWith(text), text);
    return bytes;
  }

  /** The parser would turn a leap second into the second before it. */
  private static Instant instant(String text) {
    return Instant.parse(require(!text.contains("23:59:60"), text));
  }

  private static Date date(String text) {
    Instant time = instant(text);
    require(time.truncatedTo(ChronoUnit.MILLIS).equals(time), text);
    return Date.from(time);
  }

  /** The parser of the class would shift a time whose offset is not that of its zone. */
  private static ZonedDateTime zoned(String text) {
    int bracket = text.indexOf('[');
    if (bracket < 0 || !text.endsWith("]")) {
      return OffsetDateTime.parse(text).toZonedDateTime();
    }
    OffsetDateTime time = OffsetDateTime.parse(text.substring(0, bracket));
    ZoneId zone = ZoneId.of(text.substring(bracket + 1, text.length() - 1));
    return ZonedDateTime.ofStrict(time.toLocalDateTime(), time.getOffset(), zone);
  }

  /** Unlike the builder, {@code forLanguageTag} would drop the rest of a malformed tag. */
  private static Locale locale(String tag) {
    new Locale.Builder().setLanguageTag(require(!tag.isEmpty(), tag));
    return Locale.forLanguageTag(tag);
  }
}
