package io.github.multipaxos.table.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.tree.Tree;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores idempotency keys from level 13 on (rules SV7 and SV8). Each key has one row. The keys that
 * expire in the same second also share <em>pages</em>, which have their order of removal, their
 * codes and their replies. So nothing has to stay in the heap, and an erasure drops a whole table
 * without touching a row. Used between two calls, by the thread that applies.
 */
@SuppressWarnings("ByteBufferBackingArray") // each such buffer has been allocated here
public final class KeyRows {

  /** The stored name of the table with one row for each key. */
  static final String USED = "paxos:used";

  /** A row ends with the key's place among the pages of its second, which no digest covers. */
  static final int PLACE_BYTES = Integer.BYTES;

  /** The length of the hash of a command. With one more byte, a row would take eight more. */
  public static final int COMMAND_BYTES = 13;

  static final String EXPIRING = "paxos:expiring";
  static final String OUTCOMES = "paxos:outcomes";

  private static final int DEADLINE_BYTES = Short.BYTES + Integer.BYTES;
  private static final int ID_BYTES = 2 * Long.BYTES;
  private static final int PAGE_KEYS = 32;

  /** The number of a page is its second, followed by so many bits that count within that. */
  private static final int PAGE_BITS = 22;

  private static final int SECOND_MILLIS = 1000;

  /** So many pages are removed before one request, so that none stalls the replica. */
  private static final int PAGES_PER_REQUEST = 32;

  /**
   * So many bytes of expired replies are removed before one request. Their sizes may differ between
   * members, so they must not decide how many keys are removed.
   */
  public static final long REPLY_BYTES_PER_REQUEST = 1 << 20;

  /** Each new key copies its page, so a reply beyond these limits gets a row of its own. */
  private static final int MAX_SHARED_REPLY_BYTES = 255;

  private static final int MAX_SHARED_BYTES = 2048;

  // The first byte of a CBOR byte string, and the length from which further bytes have the length.
  private static final int BYTES = 0x40;
  private static final int ONE_BYTE = 24;

  private static final byte[] NO_ENTRIES = {BYTES};
  private static final byte[] NO_BYTES = {};

  /**
   * The hidden tables. Their names and bytes are stored, and formats.md describes them. Only the
   * first counts in the digest.
   *
   * @param used the deadline, the hash of the command and the place of each key
   * @param expiring the keys of each page, with their codes
   * @param outcomes the replies of each page, and under negative numbers the large ones
   */
  public record Tables(
      @StoredName(USED) Table<UUID, byte[]> used,
      @StoredName(EXPIRING) Table<Long, byte[]> expiring,
      @StoredName(OUTCOMES) Table<Long, byte[]> outcomes) {}

  /**
   * The first use of a key.
   *
   * @param command the hash of its command
   * @param code the code of its failure, or an empty text
   * @param reply its encoded result or refusal; null if that is not kept
   */
  @SuppressWarnings("ArrayRecordComponent") // uses are never compared
  public record Use(byte[] command, String code, byte @Nullable [] reply) {}

  private final Store<?> store;
  private final Table<Long, byte[]> pages;
  private final Table<Long, byte[]> replies;

  // The rows are read and written as they are encoded, which saves two copies of each page.
  private final Place used;
  private final Place expiring;
  private final Place outcomes;

  /** The pages that were filled last. They only save a search, so a restore may outdate them. */
  private final long[] recentPages = new long[61];

  /** Uses the {@link Tables} of a store. */
  public KeyRows(Store<?> store) {
    this.store = store;
    pages = Objects.requireNonNull(store.table(EXPIRING));
    replies = Objects.requireNonNull(store.table(OUTCOMES));
    used = placeOf(store, USED);
    expiring = placeOf(store, EXPIRING);
    outcomes = placeOf(store, OUTCOMES);
  }

  private static Place placeOf(Store<?> store, String table) {
    return ((Component) Objects.requireNonNull(store.table(table))).place();
  }

  /** Returns null if a key is unknown, or has expired and only waits for its removal. */
  public @Nullable Use find(UUID key, long nowMillis) {
    // Nearly all keys are new, so only a known one is worth a transaction.
    byte[] row = ((Slot) used).live().bytesOf(key);
    return row == null || deadlineOf(row) <= nowMillis ? null : store.read(() -> useIn(row));
  }

  private Use useIn(byte[] row) {
    int end = row.length - PLACE_BYTES;
    long page = pageOf(row);
    int index = ByteBuffer.wrap(row).getInt(end) % PAGE_KEYS;
    ByteBuffer entries = entriesOf(expiring, page);
    for (int i = 0; i < index; i++) {
      skip(entries, ID_BYTES);
    }
    byte[] code = take(entries.position(entries.position() + ID_BYTES));
    return new Use(
        Arrays.copyOfRange(row, end - COMMAND_BYTES, end),
        new String(code, US_ASCII),
        replyAt(page, index));
  }

  private byte @Nullable [] replyAt(long page, int index) {
    for (ByteBuffer entries = entriesOf(outcomes, page); entries.hasRemaining(); ) {
      boolean isWanted = entries.get() == index;
      byte[] reply = take(entries);
      if (isWanted) {
        return reply.length > 0 ? reply : (byte[]) outcomes.get(ownRowOf(page, index));
      }
    }
    return null;
  }

  /** Stores a key, in place of an expired use of it. */
  public void add(UUID key, long untilMillis, Use use) {
    store.begin(/* mayWrite= */ true);
    long firstPage = firstPageOf(untilMillis);
    int recent = Math.floorMod(firstPage >> PAGE_BITS, recentPages.length);
    Long page = pageNearEnd(firstPage, recentPages[recent]);
    int index = countOf(page);
    while (index == PAGE_KEYS) {
      index = countOf(++page);
    }
    recentPages[recent] = page;

    byte[] code = use.code.getBytes(US_ASCII);
    ByteBuffer entry = extend(expiring.bytesOf(page), ID_BYTES + 1 + code.length);
    entry.putLong(key.getMostSignificantBits()).putLong(key.getLeastSignificantBits());
    expiring.replace(page, entry.put((byte) code.length).put(code).array());

    int place = Math.toIntExact((page - firstPage) * PAGE_KEYS + index);
    ByteBuffer row = extend(null, DEADLINE_BYTES + COMMAND_BYTES + PLACE_BYTES);
    row.putShort((short) (untilMillis >> Integer.SIZE)).putInt((int) untilMillis);
    used.replace(key, row.put(use.command).putInt(place).array());
    if (use.reply != null) {
      addReply(page, index, use.reply);
    }
    store.commit();
  }

  /** Returns a page of a second before which all of its pages are full. */
  private long pageNearEnd(long firstPage, long recentPage) {
    if (recentPage >> PAGE_BITS == firstPage >> PAGE_BITS && expiring.bytesOf(recentPage) != null) {
      return recentPage;
    }
    return countOf(firstPage) < PAGE_KEYS
        ? firstPage
        : pages.subMap(firstPage, true, firstPage + (1L << PAGE_BITS), false).lastKey();
  }

  private int countOf(Long page) {
    byte[] entries = Objects.requireNonNullElse(expiring.bytesOf(page), NO_ENTRIES);
    int count = 0;
    for (int at = contentOf(entries).position(); at < entries.length; count++) {
      at += ID_BYTES + 1 + entries[at + ID_BYTES];
    }
    return count;
  }

  private void addReply(Long page, int index, byte[] reply) {
    byte[] before = outcomes.bytesOf(page);
    boolean fits =
        reply.length <= MAX_SHARED_REPLY_BYTES
            && (before == null || before.length + reply.length <= MAX_SHARED_BYTES);
    byte[] shared = fits ? reply : NO_BYTES;
    ByteBuffer entry = extend(before, 2 + shared.length);
    outcomes.replace(page, entry.put((byte) index).put((byte) shared.length).put(shared).array());
    if (shared.length == 0) {
      outcomes.replace(ownRowOf(page, index), outcomes.encode(reply));
    }
  }

  /**
   * Removes some of the expired keys. The pages of a second fall due a millisecond apart, so that
   * one slot does not pay for all of them.
   */
  public void expire(long nowMillis) {
    for (int left = PAGES_PER_REQUEST;
        left > 0
            && store.firstKeyOf(pages) instanceof Long page
            && millisOf(page) + Math.min(page & ((1 << PAGE_BITS) - 1), SECOND_MILLIS) <= nowMillis;
        left--) {
      store.begin(/* mayWrite= */ true);
      remove(page);
      store.commit();
    }
    if (hasExpiredReplies()) {
      long end = endOfExpiredReplies();
      store.begin(/* mayWrite= */ true);
      StoredBytes.removeHead(
          replies.headMap(end), PAGES_PER_REQUEST * PAGE_KEYS, REPLY_BYTES_PER_REQUEST);
      store.commit();
    }
  }

  private boolean hasExpiredReplies() {
    return store.firstKeyOf(replies) instanceof Long row && row < endOfExpiredReplies();
  }

  /** The rows of large replies sort like their pages, so those of removed pages come first. */
  private long endOfExpiredReplies() {
    return store.firstKeyOf(pages) instanceof Long page ? ownRowOf(page, 0) : 0;
  }

  private void remove(Long page) {
    Object[] keys = new Object[PAGE_KEYS];
    int count = 0;
    for (ByteBuffer entries = entriesOf(expiring, page); entries.hasRemaining(); skip(entries, 0)) {
      keys[count++] = new UUID(entries.getLong(), entries.getLong());
    }
    Tree tree = used.rows().tree();
    if (!tree.isOnDisk()) { // The processor then fetches the nodes of all keys at once.
      tree.findAll(keys, count, new Object[count]);
    }
    for (int i = 0; i < count; i++) {
      byte[] row = used.bytesOf(keys[i]);
      if (row != null && pageOf(row) == page) { // Otherwise the key has been used again.
        used.replace(keys[i], null);
      }
    }
    outcomes.replace(page, null);
    expiring.replace(page, null);
  }

  /** Returns when all pages of the first second are due, so that an idle cluster needs one tick. */
  public long nextDeadlineMillis() {
    if (hasExpiredReplies() && store.firstKeyOf(replies) instanceof Long row) {
      return millisOf((row & Long.MAX_VALUE) / PAGE_KEYS);
    }
    return store.firstKeyOf(pages) instanceof Long page
        ? millisOf(page) + SECOND_MILLIS
        : Timers.NONE;
  }

  /** Drops all replies, in constant time. */
  public void eraseReplies() {
    store.begin(/* mayWrite= */ true);
    outcomes.clear();
    store.commit();
  }

  private static long firstPageOf(long untilMillis) {
    return (Math.floorDiv(untilMillis, SECOND_MILLIS) + 1) << PAGE_BITS;
  }

  private static long pageOf(byte[] row) {
    return firstPageOf(deadlineOf(row))
        + ByteBuffer.wrap(row).getInt(row.length - PLACE_BYTES) / PAGE_KEYS;
  }

  private static long deadlineOf(byte[] row) {
    return contentOf(row).getLong() >> (Long.SIZE - Byte.SIZE * DEADLINE_BYTES);
  }

  /** Returns a time by which all keys of a page have expired. */
  private static long millisOf(long page) {
    return (page >> PAGE_BITS) * SECOND_MILLIS;
  }

  private static long ownRowOf(long page, int index) {
    return (page * PAGE_KEYS + index) | Long.MIN_VALUE;
  }

  private static ByteBuffer entriesOf(Place table, Long page) {
    return contentOf(Objects.requireNonNullElse(table.bytesOf(page), NO_ENTRIES));
  }

  /** Passes some fixed bytes, a byte with a length, and so many further bytes. */
  private static void skip(ByteBuffer entries, int fixedBytes) {
    int at = entries.position() + fixedBytes;
    entries.position(at + 1 + Byte.toUnsignedInt(entries.get(at)));
  }

  /** Reads a byte with a length, and returns so many further bytes. */
  private static byte[] take(ByteBuffer entries) {
    byte[] bytes = new byte[Byte.toUnsignedInt(entries.get())];
    entries.get(bytes);
    return bytes;
  }

  /** Returns an encoded value, positioned after its CBOR head. */
  private static ByteBuffer contentOf(byte[] value) {
    int length = value[0] - BYTES;
    return ByteBuffer.wrap(value).position(length < ONE_BYTE ? 1 : 1 + (1 << (length - ONE_BYTE)));
  }

  /** Returns a longer copy of an encoded value, positioned at the new bytes. It is below 64 KiB. */
  private static ByteBuffer extend(byte @Nullable [] value, int addedBytes) {
    ByteBuffer old = contentOf(value == null ? NO_ENTRIES : value);
    int length = old.remaining() + addedBytes;
    ByteBuffer out;
    if (length < ONE_BYTE) {
      out = ByteBuffer.allocate(1 + length).put((byte) (BYTES + length));
    } else if (length < 1 << Byte.SIZE) {
      out = ByteBuffer.allocate(2 + length).put((byte) (BYTES + ONE_BYTE)).put((byte) length);
    } else {
      out = ByteBuffer.allocate(3 + length).put((byte) (BYTES + ONE_BYTE + 1));
      out.putChar((char) length);
    }
    return out.put(old);
  }
}
