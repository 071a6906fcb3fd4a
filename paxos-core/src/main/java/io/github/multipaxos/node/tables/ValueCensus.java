package io.github.multipaxos.node.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.spi.LocalFacts;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values that each component of the state had after a slot. A replica stores this beside its
 * {@link KeyCensus}, so that a release which changes the form of some tables is still checked on
 * all others (rule RL4).
 *
 * @param commands a hash of the commands that were applied or skipped up to the slot
 * @param release a hash of the names of the release that has taken the census
 * @param components is stored by itself
 */
public record ValueCensus(
    long slot, long commands, int release, List<Sum> tables, ComponentCensus components) {

  /** The census of a state without tables, which is compared with no other. */
  public static final ValueCensus NONE = new ValueCensus(0, 0, 0, List.of());

  private static final byte FORMAT = 1;
  private static final int HEAD_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;
  private static final int TABLE_BYTES = 1 + Integer.BYTES + Long.BYTES;

  public ValueCensus(long slot, long commands, int release, List<Sum> tables) {
    this(slot, commands, release, tables, ComponentCensus.NONE);
  }

  /** The sum of the hashes of a component's rows. It is comparable with one of the same form. */
  public record Sum(String table, int form, long sum) {
    boolean contradicts(Sum other) {
      return table.equals(other.table) && form == other.form && sum != other.sum;
    }
  }

  /** Returns the values of local facts, as {@link KeyCensus#encode} does. */
  public List<byte[]> encode() {
    List<byte[]> pages = new ArrayList<>();
    ByteBuffer page = ByteBuffer.allocate(LocalFacts.MAX_BYTES);
    page.put(FORMAT).putLong(slot).putLong(commands).putInt(release);
    for (Sum values : tables) {
      byte[] name = values.table.getBytes(UTF_8);
      if (HEAD_BYTES + TABLE_BYTES + name.length > LocalFacts.MAX_BYTES) {
        continue;
      }
      if (page.remaining() < TABLE_BYTES + name.length) {
        pages.add(Arrays.copyOf(page.array(), page.position()));
        page.position(HEAD_BYTES);
      }
      page.put((byte) name.length).put(name).putInt(values.form).putLong(values.sum);
    }
    pages.add(Arrays.copyOf(page.array(), page.position()));
    return pages;
  }

  /** Reads one of these values. Returns empty if the bytes have another format. */
  public static Optional<ValueCensus> decode(byte[] page) {
    ByteBuffer from = ByteBuffer.wrap(page);
    try {
      if (from.get() != FORMAT) {
        return Optional.empty();
      }
      long slot = from.getLong();
      long commands = from.getLong();
      int release = from.getInt();
      List<Sum> tables = new ArrayList<>();
      while (from.hasRemaining()) {
        byte[] name = new byte[Byte.toUnsignedInt(from.get())];
        from.get(name);
        tables.add(new Sum(new String(name, UTF_8), from.getInt(), from.getLong()));
      }
      return Optional.of(new ValueCensus(slot, commands, release, tables));
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  /** Names the components that have other values in a replay of the same commands. */
  public Stream<String> differingIn(ValueCensus replay) {
    if (replay.slot != slot || replay.commands != commands) {
      return Stream.empty();
    }
    return tables.stream()
        .filter(before -> replay.tables.stream().anyMatch(before::contradicts))
        .map(Sum::table);
  }
}
