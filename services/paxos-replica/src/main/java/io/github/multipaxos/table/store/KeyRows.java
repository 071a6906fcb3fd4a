package io.github.multipaxos.table.store;

import static io.github.multipaxos.table.store.KeyPages.ID_BYTES;
import static io.github.multipaxos.table.store.KeyPages.LOGGED;
import static io.github.multipaxos.table.store.KeyPages.PAGE_BITS;
import static io.github.multipaxos.table.store.KeyPages.PAGE_KEYS;
import static io.github.multipaxos.table.store.KeyPages.endOfEntry;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.RowHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores idempotency keys from level 13 on (rules SV7 and SV8). Each key is an entry of the {@link
 * KeyPages}. From level 15 on it is <em>logged</em>, which means that the entry has all of it, and
 * that the {@link KeyIndex} finds it. An earlier key also has a row of its own, until it expires.
 * Used between two calls, by the thread that applies.
 */
@SuppressWarnings("ByteBufferBackingArray") // each such buffer has been allocated here
public final class KeyRows {

  /** The stored name of the table with the rows of keys. Its totals also cover the logged keys. */
  static final String USED = "paxos:used";

  static final String EXPIRING = "paxos:expiring";
  static final String OUTCOMES = "paxos:outcomes";

  /** A row ends with the key's place among the pages of its second, which no digest covers. */
  static final int PLACE_BYTES = Integer.BYTES;

  /** The length of the hash of a command in a logged key. */
  public static final int COMMAND_BYTES = 9;

  /** In a row, a hash of the form of the command follows. */
  public static final int COMMAND_BYTES_IN_ROW = COMMAND_BYTES + Integer.BYTES;

  /**
   * So many bytes of expired replies are removed at a time. Their sizes may differ between members,
   * so they must not decide how many keys are removed.
   */
  public static final long REPLY_BYTES_AT_A_TIME = 1 << 20;

  /** So many pages are removed at a time, so that the replica never stalls. */
  private static final int PAGES_AT_A_TIME = 256;

  /** A page counts as so many if its keys have rows, which take far longer to remove. */
  private static final int WEIGHT_OF_ROWS = 8;

  private static final int REPLIES_AT_A_TIME = 1024;

  /** A new page of logged keys removes so many, so that a steady load needs no ticks. */
  private static final int PAGES_PER_NEW_PAGE = 2;

  private static final int SECOND_MILLIS = 1000;
  private static final int DEADLINE_BYTES = Short.BYTES + Integer.BYTES;

  // Where the parts of the entry of a logged key begin. Another entry has only the code.
  private static final int MILLIS = ID_BYTES + 1;
  private static final int COMMAND = MILLIS + Short.BYTES;
  private static final int CODE = COMMAND + COMMAND_BYTES;

  private static final long SEED = RowHash.seed(USED);

  /**
   * The hidden tables. Their names and bytes are stored, and formats.md describes them. Only the
   * first counts in the digest.
   *
   * @param used the deadline, the hash of the command and the place of each key that has a row
   * @param expiring the entries of each page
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
  private final Slot used;
  private KeyPages pages;
  private KeyIndex index = new KeyIndex();

  // The totals of the logged keys.
  private int count;
  private long keySum;
  private long sum;

  KeyRows(Store<?> store) {
    this.store = store;
    used = store.slotNamed(USED);
    pages = new KeyPages(store);
  }

  /** Says that a key will soon be looked for, which only saves time. */
  public void expect(UUID key) {
    index.prefetch(key.getMostSignificantBits());
  }

  /** Returns null if a key is unknown, or has expired and only waits for its removal. */
  public @Nullable Use find(UUID key, long nowMillis) {
    for (long page : index.pagesOf(key.getMostSignificantBits())) {
      Use use = millisOf(page) > nowMillis ? findIn(page, key, nowMillis) : null;
      if (use != null) {
        return use;
      }
    }
    byte[] row = used.live().size() == 0 ? null : (byte[]) used.live().get(key);
    if (row == null || deadlineOf(row) <= nowMillis) {
      return null;
    }
    long place = placeOf(row);
    byte[] entries = pages.entriesOf(place / PAGE_KEYS);
    int at = 0;
    for (long left = place % PAGE_KEYS; left > 0; left--) {
      at = endOfEntry(entries, at);
    }
    return new Use(
        Arrays.copyOfRange(row, DEADLINE_BYTES, DEADLINE_BYTES + COMMAND_BYTES_IN_ROW),
        codeOf(entries, at),
        pages.replyAt(place));
  }

  private @Nullable Use findIn(long page, UUID key, long nowMillis) {
    byte[] entries = pages.entriesOf(page);
    long place = page * PAGE_KEYS;
    for (int at = 0; at < entries.length; at = endOfEntry(entries, at), place++) {
      if (isLogged(entries, at)
          && key.equals(keyOf(entries, at))
          && deadlineOf(page, entries, at) > nowMillis) {
        return new Use(
            Arrays.copyOfRange(entries, at + COMMAND, at + CODE),
            codeOf(entries, at),
            pages.replyAt(place));
      }
    }
    return null;
  }

  /**
   * Logs a key that is not in force. It also removes expired ones, in proportion to those that are
   * added.
   */
  public void add(UUID key, long untilMillis, Use use, long nowMillis) {
    byte[] code = use.code.getBytes(US_ASCII);
    byte[] entry =
        beginEntry(key, CODE - MILLIS + code.length, LOGGED)
            .putShort((short) Math.floorMod(untilMillis, SECOND_MILLIS))
            .put(use.command, 0, COMMAND_BYTES)
            .put(code)
            .array();
    long place = pages.add(firstPageOf(untilMillis), entry, use.reply);
    count(place / PAGE_KEYS, entry, 0, 1);
    expire(nowMillis, place % PAGE_KEYS == 0 ? PAGES_PER_NEW_PAGE : 0);
  }

  /** Stores a key as below level 15, in place of an expired use of it. */
  public void addWithRow(UUID key, long untilMillis, Use use) {
    byte[] code = use.code.getBytes(US_ASCII);
    long firstPage = firstPageOf(untilMillis);
    long place = pages.add(firstPage, beginEntry(key, code.length, 0).put(code).array(), use.reply);
    ByteBuffer row = ByteBuffer.allocate(DEADLINE_BYTES + COMMAND_BYTES_IN_ROW + PLACE_BYTES);
    row.putShort((short) (untilMillis >> Integer.SIZE)).putInt((int) untilMillis);
    row.put(use.command).putInt(Math.toIntExact(place - firstPage * PAGE_KEYS));
    store.begin(/* mayWrite= */ true);
    used.put(key, row.array());
    store.commit();
  }

  private static ByteBuffer beginEntry(UUID key, int restBytes, int mark) {
    return ByteBuffer.allocate(ID_BYTES + 1 + restBytes)
        .putLong(key.getMostSignificantBits())
        .putLong(key.getLeastSignificantBits())
        .put((byte) (mark | restBytes));
  }

  /** Adds a logged key to the index and the totals, or for the sign -1 removes it from them. */
  private void count(long page, byte[] entries, int at, int sign) {
    ByteBuffer in = ByteBuffer.wrap(entries);
    if (sign > 0) {
      index.add(in.getLong(at), page);
    } else {
      index.remove(in.getLong(at), page);
    }
    long ofKey = RowHash.add(RowHash.add(SEED, in.getLong(at)), in.getLong(at + Long.BYTES));
    long deadline = deadlineOf(page, entries, at) << Byte.SIZE;
    long hash = RowHash.add(ofKey, deadline | Byte.toUnsignedInt(entries[at + COMMAND]));
    count += sign;
    keySum += sign * ofKey;
    sum += sign * RowHash.add(hash, in.getLong(at + COMMAND + 1));
  }

  /** Removes some of the expired keys. */
  public void expire(long nowMillis) {
    expire(nowMillis, PAGES_AT_A_TIME);
  }

  private void expire(long nowMillis, int maxPages) {
    for (int left = maxPages; left > 0; ) {
      Long page = pages.first();
      if (page == null || dueMillisOf(page) > nowMillis) {
        break;
      }
      left -= remove(page) ? WEIGHT_OF_ROWS : 1;
    }
    pages.removeLeftReplies(REPLIES_AT_A_TIME, REPLY_BYTES_AT_A_TIME);
  }

  /** Below level 15 each request removes pages, so those of a second are a millisecond apart. */
  private long dueMillisOf(long page) {
    long number = page & ((1 << PAGE_BITS) - 1);
    return millisOf(page) + (store.isLossless() ? 0 : Math.min(number, SECOND_MILLIS));
  }

  /** Returns whether the page had a key that is not logged. */
  private boolean remove(long page) {
    byte[] entries = pages.entriesOf(page);
    for (int at = 0; at < entries.length; at = endOfEntry(entries, at)) {
      index.prefetch(ByteBuffer.wrap(entries).getLong(at));
    }
    boolean hadRows = false;
    store.begin(/* mayWrite= */ true);
    for (int at = 0; at < entries.length; at = endOfEntry(entries, at)) {
      hadRows |= !isLogged(entries, at);
      if (isLogged(entries, at)) {
        count(page, entries, at, -1);
      } else if (used.get(keyOf(entries, at)) instanceof byte[] row
          && placeOf(row) / PAGE_KEYS == page) { // Otherwise the key has been used again.
        used.replace(keyOf(entries, at), null);
      }
    }
    pages.remove(page);
    store.commit();
    return hadRows;
  }

  /** Returns when a tick must remove keys. It is late, so that new keys can do that instead. */
  public long nextDeadlineMillis() {
    Long removed = pages.firstWithLeftReplies();
    if (removed != null) {
      return millisOf(removed);
    }
    Long page = pages.first();
    return page == null ? Timers.NONE : millisOf(page) + SECOND_MILLIS;
  }

  /** Drops all replies, in constant time. */
  public void eraseReplies() {
    pages.eraseReplies();
  }

  /** Adds to a version of a hidden table what its rows lack so far. */
  void complete(Slot table, Rows version) {
    pages.complete(table, version);
  }

  /** Must follow each replacement of the rows. */
  void reload() {
    pages = new KeyPages(store);
    index = new KeyIndex();
    count = 0;
    keySum = 0;
    sum = 0;
    pages.forEach(
        (entries, page) -> {
          for (int at = 0; at < entries.length; at = endOfEntry(entries, at)) {
            if (isLogged(entries, at)) {
              count(page, entries, at, 1);
            }
          }
        });
  }

  /** Returns what the logged keys add to the totals of {@link #USED}. Called by any thread. */
  Totals totals() {
    return new Totals(
        count, (long) count * KeyIndex.KEY_BYTES + pages.unwrittenBytes(), keySum, sum);
  }

  private static boolean isLogged(byte[] entries, int at) {
    return (entries[at + ID_BYTES] & LOGGED) != 0;
  }

  private static UUID keyOf(byte[] entries, int at) {
    ByteBuffer in = ByteBuffer.wrap(entries);
    return new UUID(in.getLong(at), in.getLong(at + Long.BYTES));
  }

  private static String codeOf(byte[] entries, int at) {
    int start = at + (isLogged(entries, at) ? CODE : MILLIS);
    return new String(entries, start, endOfEntry(entries, at) - start, US_ASCII);
  }

  private static long deadlineOf(long page, byte[] entries, int at) {
    return millisOf(page) - SECOND_MILLIS + ByteBuffer.wrap(entries).getShort(at + MILLIS);
  }

  private static long deadlineOf(byte[] row) {
    return ByteBuffer.wrap(row).getLong() >> (Long.SIZE - Byte.SIZE * DEADLINE_BYTES);
  }

  private static long placeOf(byte[] row) {
    return firstPageOf(deadlineOf(row)) * PAGE_KEYS
        + ByteBuffer.wrap(row).getInt(row.length - PLACE_BYTES);
  }

  private static long firstPageOf(long untilMillis) {
    return (Math.floorDiv(untilMillis, SECOND_MILLIS) + 1) << PAGE_BITS;
  }

  /** Returns a time by which all keys of a page have expired. */
  private static long millisOf(long page) {
    return (page >> PAGE_BITS) * SECOND_MILLIS;
  }
}
