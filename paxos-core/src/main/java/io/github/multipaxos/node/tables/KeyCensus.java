package io.github.multipaxos.node.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.wrapper.TableKeys;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The keys that each table had after a slot. A replica stores this, so that the release of its next
 * start can be checked table by table, even if it discards one of them (rule RL4).
 *
 * @param commands a hash of the commands that were applied or skipped up to the slot
 */
public record KeyCensus(long slot, long commands, List<TableKeys> tables) {

  /** The census of a state without tables, which is compared with no other. */
  public static final KeyCensus NONE = new KeyCensus(0, 0, List.of());

  private static final byte FORMAT = 1;
  private static final int HEAD_BYTES = 1 + 2 * Long.BYTES;
  private static final int TABLE_BYTES = 1 + Integer.BYTES + Long.BYTES;
  private static final int MAX_NAMED = 5;

  /**
   * Returns the values of as many local facts as the tables need. Each is a census by itself,
   * because a crash may keep only some of them. A name that fits no fact is left out.
   */
  public List<byte[]> encode() {
    List<byte[]> pages = new ArrayList<>();
    ByteBuffer page = ByteBuffer.allocate(LocalFacts.MAX_BYTES);
    page.put(FORMAT).putLong(slot).putLong(commands);
    for (TableKeys keys : tables) {
      byte[] name = keys.table().getBytes(UTF_8);
      if (HEAD_BYTES + TABLE_BYTES + name.length > LocalFacts.MAX_BYTES) {
        continue;
      }
      if (page.remaining() < TABLE_BYTES + name.length) {
        pages.add(Arrays.copyOf(page.array(), page.position()));
        page.position(HEAD_BYTES);
      }
      page.put((byte) name.length).put(name).putInt(keys.rows()).putLong(keys.sum());
    }
    pages.add(Arrays.copyOf(page.array(), page.position()));
    return pages;
  }

  /** Reads one of these values. Returns empty if the bytes have another format. */
  public static Optional<KeyCensus> decode(byte[] page) {
    ByteBuffer from = ByteBuffer.wrap(page);
    try {
      if (from.get() != FORMAT) {
        return Optional.empty();
      }
      long slot = from.getLong();
      long commands = from.getLong();
      List<TableKeys> tables = new ArrayList<>();
      while (from.hasRemaining()) {
        byte[] name = new byte[Byte.toUnsignedInt(from.get())];
        from.get(name);
        tables.add(new TableKeys(new String(name, UTF_8), from.getInt(), from.getLong()));
      }
      return Optional.of(new KeyCensus(slot, commands, tables));
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  /**
   * Describes the tables that have other keys in a replay of the same commands.
   *
   * @param discarded the tables whose rows the release of the replay gives up on purpose
   */
  public Optional<String> differenceIn(KeyCensus replay, Set<String> discarded) {
    if (replay.slot != slot || replay.commands != commands) {
      return Optional.empty();
    }
    return tables.stream()
        .filter(it -> !discarded.contains(it.table()))
        .flatMap(it -> replay.differenceFrom(it).stream())
        .limit(MAX_NAMED)
        .reduce((one, other) -> one + ", and " + other);
  }

  private Optional<String> differenceFrom(TableKeys before) {
    Optional<TableKeys> now =
        tables.stream().filter(it -> it.table().equals(before.table())).findAny();
    if (now.map(before::equals).orElse(before.rows() == 0)) {
      return Optional.empty();
    }
    String change =
        now.map(it -> it.rows() == before.rows() ? "now has other keys" : "now has " + it.rows())
            .orElse("this release lacks it");
    return Optional.of(
        "the table %s had %d %s, and %s"
            .formatted(before.table(), before.rows(), before.rows() == 1 ? "row" : "rows", change));
  }
}
