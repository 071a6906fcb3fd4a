package io.github.multipaxos.cli.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** The options with which {@code log dump} prints commands in place of records. */
final class CommandSelection {

  private static final char UNDECODABLE = 0xFFFD;

  @Option(
      names = "--commands",
      description =
          "Prints commands instead of records: each as one line of JSON, with its slot, replicated"
              + " time, status and session. --contains, --from-time, --through-time and --ticks"
              + " imply it.")
  private boolean isAsked;

  @Option(
      names = "--contains",
      paramLabel = "TEXT",
      description =
          "Prints only the commands that have this text in their line or in one of their values."
              + " Repeat it to require several texts.")
  private List<String> texts = new ArrayList<>();

  @Option(
      names = "--from-time",
      paramLabel = "TIME",
      converter = FirstMoment.class,
      description =
          "Omits earlier commands. TIME is like 2030-05-17, 2030-05-17T14:30 or"
              + " 2030-05-17T14:30:00+02:00, and in UTC unless it has an offset.")
  private @Nullable Instant from;

  @Option(
      names = "--through-time",
      paramLabel = "TIME",
      converter = LastMoment.class,
      description =
          "Omits later commands. It includes the whole day, minute or second that it names.")
  private @Nullable Instant through;

  @Option(
      names = "--ticks",
      description = "Also prints the commands that only move the clock or keep a session alive.")
  private boolean hasTicks;

  boolean isGiven() {
    return isAsked || hasTicks || !texts.isEmpty() || hasTimes();
  }

  boolean hasTimes() {
    return from != null || through != null;
  }

  boolean hasTicks() {
    return hasTicks;
  }

  void check(CommandLine command) {
    // Without a locale, as under cron, the search for a name would silently find nothing.
    if (texts.stream().anyMatch(it -> it.indexOf(UNDECODABLE) >= 0)) {
      throw new ParameterException(
          command, "--contains is not text in the encoding of the locale; set LC_ALL=C.UTF-8");
    }
    if (from != null && through != null && from.isAfter(through)) {
      throw new ParameterException(command, "--from-time must not be after --through-time");
    }
  }

  boolean includes(Instant time) {
    return (from == null || !time.isBefore(from)) && (through == null || !time.isAfter(through));
  }

  /** Returns whether a command has all texts. The line has escapes where its values have none. */
  boolean includes(String line, Map<String, @Nullable Object> command) {
    return texts.stream()
        .allMatch(it -> line.contains(it) || has(command, it) || hasBytes(command, it));
  }

  private static boolean hasBytes(Map<String, @Nullable Object> command, String text) {
    return command.get("hex") instanceof String hex
        && new String(HexFormat.of().parseHex(hex), UTF_8).contains(text);
  }

  private static boolean has(@Nullable Object value, String text) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .anyMatch(it -> has(it.getKey(), text) || has(it.getValue(), text));
    } else if (value instanceof List<?> list) {
      return list.stream().anyMatch(it -> has(it, text));
    }
    return value instanceof String string && string.contains(text);
  }

  private static Instant parse(String given, boolean isEnd) {
    String text = given.strip().toUpperCase(Locale.ROOT).replaceFirst(" +", "T").replace(" ", "");
    try {
      if (!text.contains("T")) {
        LocalDateTime day = LocalDate.parse(text).atStartOfDay();
        return (isEnd ? day.plusDays(1).minusNanos(1) : day).toInstant(ZoneOffset.UTC);
      }
      Instant time =
          text.matches(".*T.*[Z+-].*")
              ? OffsetDateTime.parse(text).toInstant()
              : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
      boolean hasSeconds = text.matches(".*T..:..:.*");
      return isEnd && !text.contains(".")
          ? time.plusSeconds(hasSeconds ? 1 : 60).minusNanos(1)
          : time;
    } catch (DateTimeException e) {
      throw new TypeConversionException(
          "'"
              + given
              + "' is not a time like 2030-05-17, 2030-05-17T14:30 or 2030-05-17T14:30+02:00");
    }
  }

  /** Reads a time, or the beginning of a day. */
  static final class FirstMoment implements ITypeConverter<Instant> {
    @Override
    public Instant convert(String text) {
      return parse(text, /* isEnd= */ false);
    }
  }

  /** Reads a time as the end of its day, minute or second. */
  static final class LastMoment implements ITypeConverter<Instant> {
    @Override
    public Instant convert(String text) {
      return parse(text, /* isEnd= */ true);
    }
  }
}
