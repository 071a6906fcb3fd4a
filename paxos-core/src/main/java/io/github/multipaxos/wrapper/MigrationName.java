package io.github.multipaxos.wrapper;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a migration in the names of a release, in the log and in the state (rule RL8).
 *
 * @param version the command version with which it begins
 * @param table the stored name of its table
 */
public record MigrationName(int version, String table) implements Comparable<MigrationName> {

  /** Begins the variant of the commands that is the step of a migration. */
  public static final String STEP = "paxos:migrate:";

  /** The stored name of the hidden table with the progress of all migrations. */
  public static final String TABLE = "paxos:migrations";

  private static final String FACT = CodecNames.MEANING + "-migration ";

  private static final String OLDEST = CodecNames.MEANING + "-oldest ";

  /** In the names of a state, the number of a part precedes each fact. */
  private static final Pattern STATED =
      Pattern.compile("(?:0 )?" + FACT + "([0-9]{1,10}) (.*)", Pattern.DOTALL);

  private static final Pattern VARIANT =
      Pattern.compile(STEP + "([0-9]{1,10}):(.*)", Pattern.DOTALL);

  /** A step begins with the heads of a pair and of a text, which has a length of two bytes. */
  private static final int HEAD_BYTES = 4;

  /** A step ends with its number of rows, in a head and eight bytes. */
  private static final int ROWS_BYTES = 9;

  private static final ByteBuffer STEP_BYTES = ByteBuffer.wrap(STEP.getBytes(US_ASCII));

  private static final Comparator<MigrationName> ORDER =
      Comparator.comparingInt(MigrationName::version).thenComparing(MigrationName::table);

  /** Returns the migrations that the names of a state list. */
  public static SortedSet<MigrationName> listedIn(Collection<String> names) {
    NavigableSet<MigrationName> listed = new TreeSet<>();
    for (String name : names) {
      if (name.contains(FACT)) {
        parse(STATED, name).ifPresent(listed::add);
      }
    }
    return listed;
  }

  /** Returns the fact that states the oldest command version in the names of a state. */
  public static String oldestFact(int version) {
    return OLDEST + version;
  }

  /** Returns the oldest command version that the names of a state give, or 1. */
  public static int oldestIn(Collection<String> names) {
    return names.stream()
        .filter(it -> it.contains(OLDEST) && it.matches("(0 )?" + OLDEST + "[0-9]{1,9}"))
        .mapToInt(it -> Integer.parseInt(it.substring(it.lastIndexOf(' ') + 1)))
        .max()
        .orElse(1);
  }

  /** Returns the migration whose steps a variant of the commands stands for, if it does. */
  public static Optional<MigrationName> ofVariant(String variant) {
    return parse(VARIANT, variant);
  }

  private static Optional<MigrationName> parse(Pattern form, String text) {
    Matcher parts = form.matcher(text);
    return parts.matches() && Long.parseLong(parts.group(1)) <= Integer.MAX_VALUE
        ? Optional.of(new MigrationName(Integer.parseInt(parts.group(1)), parts.group(2)))
        : Optional.empty();
  }

  /**
   * Returns what an encoded step shares with all steps of its migration at the same command
   * version, so that skipping one of them skips them all (rule RL9). Empty for any other command.
   */
  public static Optional<ByteBuffer> retryKey(ByteBuffer command) {
    int start = command.position();
    return command.remaining() > HEAD_BYTES + STEP_BYTES.limit() + ROWS_BYTES
            && STEP_BYTES.equals(command.slice(start + HEAD_BYTES, STEP_BYTES.limit()))
        ? Optional.of(command.slice(start, command.remaining() - ROWS_BYTES))
        : Optional.empty();
  }

  /** Returns the fact that lists this migration in the names of a state. */
  public String fact() {
    return FACT + version + " " + table;
  }

  /** Returns the variant of the commands that stands for its steps. */
  public String variant() {
    return STEP + version + ":" + table;
  }

  @Override
  public int compareTo(MigrationName other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return "the migration of '" + table + "' to command version " + version;
  }
}
