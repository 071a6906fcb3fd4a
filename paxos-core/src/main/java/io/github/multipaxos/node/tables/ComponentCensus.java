package io.github.multipaxos.node.tables;

import io.github.multipaxos.spi.LocalFacts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sum that each component of the rows had after a slot. A release that changes the form of a
 * table is checked on the components that it has kept (rule RL4).
 *
 * @param commands as in a {@link ValueCensus}
 * @param release likewise
 * @param hashedSlot the slot of the hash that covers these sums. For a sample, it is a later one
 */
public record ComponentCensus(
    long slot, long commands, int release, long hashedSlot, List<Sum> sums) {

  /** The census that is compared with no other. */
  public static final ComponentCensus NONE = new ComponentCensus(0, 0, 0, 0, List.of());

  private static final byte FORMAT = 1;
  private static final int HEAD_BYTES = 1 + 3 * Long.BYTES + Integer.BYTES;
  private static final int SUM_BYTES = 2 * Integer.BYTES;
  private static final int PAGE_SUMS = (LocalFacts.MAX_BYTES - HEAD_BYTES) / SUM_BYTES;

  /** The sum of a component. The name is not stored, since a release with that id knows it. */
  public record Sum(int id, int sum, String name) {}

  /** Returns the values of local facts, as {@link KeyCensus#encode} does. */
  public List<byte[]> encode() {
    List<byte[]> pages = new ArrayList<>();
    for (int from = 0; from == 0 || from < sums.size(); from += PAGE_SUMS) {
      List<Sum> some = sums.subList(from, Math.min(from + PAGE_SUMS, sums.size()));
      ByteBuffer page = ByteBuffer.allocate(HEAD_BYTES + some.size() * SUM_BYTES);
      page.put(FORMAT).putLong(slot).putLong(commands).putInt(release).putLong(hashedSlot);
      some.forEach(it -> page.putInt(it.id).putInt(it.sum));
      pages.add(page.array());
    }
    return pages;
  }

  /** Reads one of these values. Returns empty if the bytes have another format. */
  public static Optional<ComponentCensus> decode(byte[] page) {
    ByteBuffer from = ByteBuffer.wrap(page);
    if (page.length < HEAD_BYTES || from.get() != FORMAT) {
      return Optional.empty();
    }
    long slot = from.getLong();
    long commands = from.getLong();
    int release = from.getInt();
    long hashedSlot = from.getLong();
    List<Sum> sums = new ArrayList<>();
    while (from.remaining() >= SUM_BYTES) {
      sums.add(new Sum(from.getInt(), from.getInt(), ""));
    }
    return Optional.of(new ComponentCensus(slot, commands, release, hashedSlot, sums));
  }

  /** Names the components that have other values in a replay of the same commands. */
  public Stream<String> differingIn(ComponentCensus replay) {
    if (replay.slot != slot || replay.commands != commands) {
      return Stream.empty();
    }
    return sums.stream()
        .flatMap(
            before -> {
              List<Sum> now = replay.sums.stream().filter(it -> it.id == before.id).toList();
              boolean isKept =
                  now.stream().anyMatch(it -> it.sum == before.sum); // Ids can collide.
              return isKept ? Stream.empty() : now.stream().map(Sum::name);
            });
  }
}
