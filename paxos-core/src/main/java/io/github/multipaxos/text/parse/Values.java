package io.github.multipaxos.text.parse;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses single values. Case and surrounding white space do not matter. Each method throws an
 * {@link IllegalArgumentException} that quotes the text and shows a valid form, so do not pass
 * secrets.
 */
public final class Values {

  private static final int MAX_LENGTH = 300;

  /** Leaves room to add a duration to a reading of the clock, in nanoseconds. */
  private static final Duration MAX_DURATION = Duration.ofDays(36_500);

  private static final String AMOUNT = "([0-9]+(?:_[0-9]{3})*(?:\\.[0-9]+)?|\\.[0-9]+)";
  private static final Pattern DURATION_PART = Pattern.compile(AMOUNT + " *([a-zµμ]+) *");
  private static final Pattern SIZE = Pattern.compile(AMOUNT + " *(?:([kmgt])i?b?|b|bytes?)");
  private static final Pattern WHOLE =
      Pattern.compile("[+-]?(?:\\p{Nd}+|[1-9][0-9]{0,2}(?:[,_ ][0-9]{3})+)");
  private static final Pattern ADDRESS =
      Pattern.compile("(?:\\[([^\\]]+)\\]|([^:\\[\\]/ ]+))(?::([0-9]{1,5}))?");

  private Values() {}

  /**
   * Parses a duration of at most 100 years, such as {@code 800ms}, {@code 1.5 s}, {@code 5m},
   * {@code 1h30m}, {@code 2 days} or {@code PT10S}. Only zero needs no unit.
   */
  public static Duration duration(String text) {
    String expected = "a duration such as 5s or 800ms";
    String word = lowerCase(text);
    if (word.matches(AMOUNT)) {
      if (amount(word).signum() != 0) {
        throw refusal(expected, text, "; add a unit: ms, s, m, h or d");
      }
      return Duration.ZERO;
    }
    BigDecimal nanos = word.startsWith("p") ? isoNanos(word) : nanos(word);
    if (nanos.signum() < 0) {
      throw refusal(expected, text, cause(word, "; the units are ns, us, ms, s, m, h and d"));
    }
    if (nanos.compareTo(BigDecimal.valueOf(MAX_DURATION.toNanos())) > 0) {
      throw refusal("a duration of at most 100 years", text, "");
    }
    return Duration.ofNanos(nanos.longValue());
  }

  /** Parses a {@linkplain #duration duration}, and returns its milliseconds, rounded down. */
  public static long millis(String text) {
    return duration(text).toMillis();
  }

  /** Returns a negative number if the text is no duration. */
  private static BigDecimal isoNanos(String word) {
    try {
      Duration time = Duration.parse(word);
      return BigDecimal.valueOf(time.getSeconds(), -9).add(BigDecimal.valueOf(time.getNano()));
    } catch (DateTimeParseException e) {
      return BigDecimal.ONE.negate();
    }
  }

  /** Returns a negative number if the text is no duration. */
  private static BigDecimal nanos(String word) {
    BigDecimal sum = BigDecimal.ZERO;
    Matcher part = DURATION_PART.matcher(word);
    long previous = Long.MAX_VALUE;
    do {
      long unit = part.lookingAt() ? unitNanos(part.group(2)) : 0;
      if (unit == 0 || unit >= previous) {
        return BigDecimal.ONE.negate();
      }
      previous = unit;
      sum = sum.add(amount(part.group(1)).multiply(BigDecimal.valueOf(unit)));
      part.region(part.end(), word.length());
    } while (part.regionStart() < word.length());
    return sum;
  }

  private static long unitNanos(String unit) {
    return switch (unit) {
      case "ns", "nanos", "nanosecond", "nanoseconds" -> 1;
      case "us", "µs", "μs", "micros", "microsecond", "microseconds" -> 1_000;
      case "ms", "msec", "millis", "millisecond", "milliseconds" -> 1_000_000;
      case "s", "sec", "secs", "second", "seconds" -> 1_000_000_000;
      case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1).toNanos();
      case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1).toNanos();
      case "d", "day", "days" -> Duration.ofDays(1).toNanos();
      default -> 0;
    };
  }

  /**
   * Parses a size and returns the bytes, rounded down. Every unit is a power of 1024, as in the
   * options of the JVM: {@code 64m}, {@code 64MB}, {@code 64Mi} and {@code 64 MiB} are all {@code
   * 67108864}. A number without a unit counts bytes.
   */
  public static long size(String text) {
    String expected = "a size such as 64KiB or 256MiB";
    String word = lowerCase(text);
    Matcher size = SIZE.matcher(word);
    BigInteger bytes;
    if (WHOLE.matcher(word).matches() && !word.startsWith("-")) {
      bytes = whole(word);
    } else if (size.matches() && (size.group(2) != null || !word.contains("."))) {
      int shift = size.group(2) == null ? 0 : 10 * (1 + "kmgt".indexOf(size.group(2)));
      bytes = amount(size.group(1)).multiply(BigDecimal.valueOf(1L << shift)).toBigInteger();
    } else {
      throw refusal(expected, text, cause(word, "; the units are B, KiB, MiB, GiB and TiB"));
    }
    if (bytes.bitLength() >= Long.SIZE) {
      throw refusal("a size below 8388608TiB", text, "");
    }
    return bytes.longValue();
  }

  /** Parses a {@linkplain #size size} below 2 GiB. */
  public static int intSize(String text) {
    long bytes = size(text);
    if (bytes > Integer.MAX_VALUE) {
      throw refusal("a size below 2GiB", text, "");
    }
    return (int) bytes;
  }

  /** Parses a whole number, whose digits may be grouped as in {@code 65,536} or {@code 65_536}. */
  public static long number(String text) {
    return number(text, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** Parses a {@linkplain #number(String) whole number} from {@code least} to {@code most}. */
  public static long number(String text, long least, long most) {
    String word = clean(text);
    if (!WHOLE.matcher(word).matches()) {
      throw refusal("a whole number", text, "");
    }
    BigInteger number = whole(word);
    if (number.compareTo(BigInteger.valueOf(least)) < 0) {
      throw refusal("a number of at least " + least, text, "");
    }
    if (number.compareTo(BigInteger.valueOf(most)) > 0) {
      throw refusal("a number of at most " + most, text, "");
    }
    return number.longValue();
  }

  /** Parses a {@linkplain #number(String) whole number} that fits an {@code int}. */
  public static int integer(String text) {
    return (int) number(text, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /** Parses a number that is not negative, such as {@code 0.01} or {@code 1e-2}. */
  public static double decimal(String text) {
    String word = lowerCase(text);
    if (!word.matches(AMOUNT + "(e[+-]?[0-9]{1,2})?")
        || Double.isInfinite(amount(word).doubleValue())) {
      throw refusal("a number such as 0.01", text, cause(word, ""));
    }
    return amount(word).doubleValue();
  }

  /** Parses {@code true}, {@code yes}, {@code on} or {@code 1}, or their opposites. */
  public static boolean bool(String text) {
    String word = lowerCase(text);
    if (List.of("true", "yes", "on", "1").contains(word)) {
      return true;
    }
    if (List.of("false", "no", "off", "0").contains(word)) {
      return false;
    }
    throw refusal("true or false", text, "");
  }

  /**
   * Parses the name of an enum constant, such as {@code UNSAFE_NO_SYNC}, {@code unsafe-no-sync} or
   * {@code unsafeNoSync}.
   */
  public static <E extends Enum<E>> E word(String text, Class<E> type) {
    E[] constants = type.getEnumConstants();
    for (E constant : constants) {
      if (letters(constant.name()).equals(letters(clean(text)))) {
        return constant;
      }
    }
    throw refusal(
        Arrays.stream(constants)
            .map(it -> it.name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .collect(Collectors.joining(" or ")),
        text,
        "");
  }

  /**
   * Parses an address to listen on, and resolves it: a host and a port, which is 0 if it is left
   * out. An IPv6 address needs brackets, because its last group could be a port. A port alone is
   * refused, because it does not say who may connect.
   */
  public static InetSocketAddress address(String text) {
    Matcher address = ADDRESS.matcher(clean(text));
    boolean matches = address.matches();
    int port = matches && address.group(3) != null ? Integer.parseInt(address.group(3)) : 0;
    if (!matches || port > 65_535) {
      throw refusal("an address such as 10.0.0.1, 10.0.0.1:7001 or [fd00::1]:7001", text, "");
    }
    String host = address.group(address.group(1) == null ? 2 : 1);
    // The JDK reads a number as an IPv4 address. Below 2^24, only 0 is one that can be bound.
    if (host.matches("0*[1-9][0-9]{0,7}") && Integer.parseInt(host) < 1 << 24) {
      String shown = port != 0 ? "" + port : Integer.parseInt(host) > 65_535 ? "7001" : host;
      throw refusal(
          "a host and a port",
          text,
          "; write 127.0.0.1:"
              + shown
              + " for this machine only, or 0.0.0.0:"
              + shown
              + " for all interfaces");
    }
    return new InetSocketAddress(host, port);
  }

  /** Returns what all spellings of a name have in common. */
  public static String letters(String name) {
    return name.replace("-", "")
        .replace("_", "")
        .replace(".", "")
        .replace(" ", "")
        .toLowerCase(Locale.ROOT);
  }

  /** Returns the text in quotes, shortened, and with control characters made visible. */
  public static String quoted(String text) {
    String shown = text.length() > MAX_LENGTH ? text.substring(0, 40) + "..." : text;
    return "'" + shown.replaceAll("[\\p{Cc}\\p{Cf}]", "?") + "'";
  }

  private static String clean(String text) {
    if (text.length() > MAX_LENGTH) {
      throw refusal("at most " + MAX_LENGTH + " characters", text, "");
    }
    return text.replaceAll("[\\h\\uFEFF\\u200B]", " ").strip();
  }

  private static String lowerCase(String text) {
    return clean(text).toLowerCase(Locale.ROOT);
  }

  private static BigDecimal amount(String digits) {
    return new BigDecimal(digits.replace("_", ""));
  }

  private static BigInteger whole(String digits) {
    return new BigInteger(digits.replaceAll("[,_ ]", ""));
  }

  private static String cause(String word, String otherwise) {
    if (word.contains(",")) {
      return "; a comma could mark thousands or a fraction, so write 1500 or 1.5";
    }
    return word.contains("-") ? "; it must not be negative" : otherwise;
  }

  private static IllegalArgumentException refusal(String expected, String text, String advice) {
    return new IllegalArgumentException("expected " + expected + ", was " + quoted(text) + advice);
  }
}
