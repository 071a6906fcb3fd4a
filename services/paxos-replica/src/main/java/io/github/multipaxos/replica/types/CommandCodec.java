package io.github.multipaxos.replica.types;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.MigrationName;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Adds the library's own commands to those of a {@code TableMachine}. They are further variants of
 * its type, so that rule C7 and the tools that read a log need no special case:
 *
 * <pre>
 * ["paxos:once", {"key": TEXT, "retentionMillis": NUMBER, "command": COMMAND}]
 * ["paxos:sent:TABLE", {"lastKey": NUMBER}]
 * ["paxos:migrate:VERSION:TABLE", {"commandVersion": NUMBER, "rows": NUMBER}]
 * </pre>
 *
 * <p>These texts have a length of two bytes, and these numbers have eight.
 */
public final class CommandCodec implements Codec<Object> {

  private static final String ONCE = "paxos:once";

  /** {@code TypeGaps} knows that every release with this codec reads all such commands. */
  private static final String SENT = "paxos:sent:";

  // The first bytes of these items of CBOR. That of a map or a short text also has its size.
  private static final byte PAIR = (byte) 0x82;
  private static final int MAP = 0xA0;
  private static final int SHORT_TEXT = 0x60;
  private static final byte TEXT = 0x79;
  private static final byte NUMBER = 0x1B;
  private static final byte NEGATIVE = 0x3B;

  private static final byte[] KEY = name("key");
  private static final byte[] RETENTION = name("retentionMillis");
  private static final byte[] COMMAND = name("command");
  private static final byte[] LAST_KEY = name("lastKey");
  private static final byte[] COMMAND_VERSION = name("commandVersion");
  private static final byte[] ROWS = name("rows");
  private static final ByteBuffer LIBRARY = ByteBuffer.wrap("paxos:".getBytes(UTF_8));

  private final Codec<Object> own;
  private final boolean takesKeys;
  private final List<String> queries;
  private final Supplier<List<String>> outboxes;
  private final Supplier<List<MigrationName>> migrations;
  private volatile BooleanSupplier isLossless = () -> true;

  private CommandCodec(
      Codec<Object> own,
      boolean takesKeys,
      List<String> queries,
      Supplier<List<String>> outboxes,
      Supplier<List<MigrationName>> migrations) {
    this.queries = queries;
    this.own = own;
    this.takesKeys = takesKeys;
    this.outboxes = outboxes;
    this.migrations = migrations;
  }

  /**
   * The outboxes and migrations are asked for late, because the machine's constructor may still be
   * running.
   */
  @SuppressWarnings("unchecked") // the application never sees an envelope
  static <C> Codec<C> around(
      Codec<C> own,
      boolean takesKeys,
      List<String> queries,
      Supplier<List<String>> outboxes,
      Supplier<List<MigrationName>> migrations) {
    return (Codec<C>)
        new CommandCodec((Codec<Object>) own, takesKeys, queries, outboxes, migrations);
  }

  /**
   * Tells the codec of a member its level. Below level 15, it logs a command with a key without the
   * order of its sets and maps, because other members may hash that order (rule SV6).
   */
  public void attach(Calls node) {
    isLossless = node::isLossless;
  }

  private static byte[] name(String ascii) {
    return ((char) (SHORT_TEXT + ascii.length()) + ascii).getBytes(UTF_8);
  }

  @Override
  public byte[] encode(Object command) {
    ByteBuffer out;
    switch (command) {
      case Keyed keyed -> {
        byte[] ordered = own.encode(keyed.command());
        byte[] inner = isLossless.getAsBoolean() ? ordered : StateExaminer.withoutOrder(ordered);
        out = begin(ONCE, 3, 3 * keyed.key().length() + inner.length);
        putText(out.put(KEY), keyed.key());
        putNumber(out.put(RETENTION), keyed.retentionMillis());
        out.put(COMMAND).put(inner);
      }
      case Removal removal -> {
        out = begin(SENT + removal.table(), 1, 0);
        putNumber(out.put(LAST_KEY), removal.lastKey());
      }
      case MigrationStep step -> {
        return encodeStep(step);
      }
      case null, default -> {
        return own.encode(command);
      }
    }
    return bytesIn(out);
  }

  /** The number of rows comes last, because the retry key of a step is all that precedes it. */
  public static byte[] encodeStep(MigrationStep step) {
    ByteBuffer out = begin(step.migration().variant(), 2, 0);
    putNumber(out.put(COMMAND_VERSION), step.commandVersion());
    putNumber(out.put(ROWS), step.rows());
    return bytesIn(out);
  }

  private static byte[] bytesIn(ByteBuffer out) {
    byte[] bytes = new byte[out.position()];
    out.get(0, bytes);
    return bytes;
  }

  private static ByteBuffer begin(String variant, int components, int contentBytes) {
    ByteBuffer out = ByteBuffer.allocate(64 + 3 * variant.length() + contentBytes).put(PAIR);
    putText(out, variant);
    return out.put((byte) (MAP + components));
  }

  private static void putText(ByteBuffer out, String text) {
    byte[] utf8 = text.getBytes(UTF_8);
    if (utf8.length > Character.MAX_VALUE || !new String(utf8, UTF_8).equals(text)) {
      throw new IllegalArgumentException(
          "the idempotency key is too long, or has half of a surrogate pair; use a random UUID");
    }
    out.put(TEXT).putChar((char) utf8.length).put(utf8);
  }

  private static void putNumber(ByteBuffer out, long number) {
    out.put(number < 0 ? NEGATIVE : NUMBER).putLong(number < 0 ? ~number : number);
  }

  @Override
  public Object decode(ByteBuffer bytes) {
    int start = bytes.position();
    if (bytes.remaining() < 4 + LIBRARY.limit()
        || bytes.get(start + 1) != TEXT
        || !LIBRARY.equals(bytes.slice(start + 4, LIBRARY.limit()))) {
      return own.decode(bytes);
    }
    ByteBuffer in = bytes.slice();
    String variant = readText(skip(in, PAIR));
    Object command;
    if (variant.startsWith(SENT)) {
      command =
          new Removal(
              variant.substring(SENT.length()),
              readNumber(skip(skip(in, (byte) (MAP + 1)), LAST_KEY)));
    } else if (variant.startsWith(MigrationName.STEP)) {
      Optional<MigrationName> migration = MigrationName.ofVariant(variant);
      long version = readNumber(skip(skip(in, (byte) (MAP + 2)), COMMAND_VERSION));
      long rows = readNumber(skip(in, ROWS));
      require(migration.isPresent() && version == (int) version && rows == (int) rows);
      command = new MigrationStep(migration.orElseThrow(), (int) version, (int) rows);
    } else if (variant.equals(ONCE) && takesKeys) {
      String key = readText(skip(skip(in, (byte) (MAP + 3)), KEY));
      long retentionMillis = readNumber(skip(in, RETENTION));
      byte[] logged = new byte[skip(in, COMMAND).remaining()];
      in.get(in.position(), logged);
      Object inner = own.decode(in); // It finds damaged bytes first.
      command =
          new Keyed(key, retentionMillis, inner, Bytes.wrap(StateExaminer.withoutOrder(logged)));
    } else {
      return own.decode(bytes); // It names the unknown variant.
    }
    require(!in.hasRemaining());
    bytes.position(bytes.limit());
    return command;
  }

  private static ByteBuffer skip(ByteBuffer in, byte... expected) {
    for (byte each : expected) {
      require(in.hasRemaining() && in.get() == each);
    }
    return in;
  }

  private static String readText(ByteBuffer in) {
    require(skip(in, TEXT).remaining() >= Character.BYTES);
    byte[] utf8 = new byte[in.getChar()];
    require(in.remaining() >= utf8.length);
    in.get(utf8);
    return new String(utf8, UTF_8);
  }

  private static long readNumber(ByteBuffer in) {
    require(in.remaining() > Long.BYTES);
    return in.get(in.position()) == NEGATIVE
        ? ~skip(in, NEGATIVE).getLong()
        : skip(in, NUMBER).getLong();
  }

  private static void require(boolean isIntact) {
    if (!isIntact) {
      throw new IllegalArgumentException(
          "a command of the library is truncated or damaged; if a newer release wrote it, upgrade this node");
    }
  }

  /** The library's own commands have no values of users, except for the idempotency key. */
  @Override
  public String describe(Object command) {
    return command instanceof Removal || command instanceof MigrationStep
        ? command.toString()
        : own.describe(Keyed.inner(command));
  }

  @Override
  public Set<String> names() {
    Set<String> names = new TreeSet<>(own.names());
    String root =
        names.stream()
            .filter(it -> it.startsWith("root "))
            .findAny()
            .orElseThrow()
            .substring("root ".length());
    if (takesKeys) {
      names.addAll(
          List.of(
              "variant " + root + " paxos:once paxos:once",
              "record paxos:once",
              "required paxos:once java:String key",
              "required paxos:once java:Long retentionMillis",
              "required paxos:once " + root + " command"));
    }
    names.add("meaning-queries"); // rule RL2
    queries.forEach(it -> names.add("meaning-query " + root + " - " + it));
    for (String table : outboxes.get()) {
      names.addAll(
          List.of(
              "variant " + root + " paxos:sent " + SENT + table,
              "record paxos:sent",
              "required paxos:sent java:Long lastKey"));
    }
    for (MigrationName migration : migrations.get()) {
      names.addAll(
          List.of(
              "variant " + root + " paxos:migrate " + migration.variant(),
              "record paxos:migrate",
              "required paxos:migrate java:Long commandVersion",
              "required paxos:migrate java:Long rows"));
    }
    return Collections.unmodifiableSet(names);
  }

  @Override
  public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
    return own.checkAgainst(names);
  }

  @Override
  public Codec<Object> withNulls() {
    return own.withNulls();
  }
}
