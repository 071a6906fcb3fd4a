package io.github.multipaxos.table.store;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.tree.Tree;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The log of the idempotency keys (rule SV7). Those that expire in the same second share
 * <em>pages</em>, each of which is one row with their entries, and one with their replies. The last
 * page of a second is filled in the heap, and its rows follow when it is full. A snapshot has all
 * of it. No digest covers these rows, so members may write them at different times.
 */
@SuppressWarnings({"ByteBufferBackingArray", "ReferenceEquality"}) // it owns its buffers and slots
final class KeyPages {

  static final int PAGE_KEYS = 32;

  /** The number of a page is its second, followed by so many bits that count within that. */
  static final int PAGE_BITS = 22;

  /** An entry begins with the key, and a byte with the length of the rest. */
  static final int ID_BYTES = 2 * Long.BYTES;

  /** That byte also has this mark, if the key has no row of its own. */
  static final int LOGGED = 0x80;

  /** A longer reply gets a row of its own. */
  private static final int MAX_SHARED_REPLY_BYTES = 255;

  /** Each retention in use fills another page. */
  private static final int MAX_OPEN_PAGES = 16;

  private static final byte[] NO_BYTES = {};

  /** The last page of a second. Its buffers are positioned at their ends. */
  private final class Open {
    long page;
    int count;
    ByteBuffer entries;
    ByteBuffer replies;

    /** How many bytes of the buffers the rows lack. */
    int newBytes;

    Open(long page) {
      this.page = page;
      byte[] stored = rowOf(expiring, page);
      for (int at = 0; at < stored.length; at = endOfEntry(stored, at)) {
        count++;
      }
      entries = ByteBuffer.wrap(stored).position(stored.length);
      replies = ByteBuffer.wrap(rowOf(outcomes, page));
      replies.position(replies.limit());
    }

    void write() {
      if (newBytes > 0) {
        store.begin(/* mayWrite= */ true);
        expiring.put(page, contentOf(entries));
        if (replies.position() > 0) {
          outcomes.put(page, contentOf(replies));
        }
        store.commit();
        unwrittenBytes -= newBytes;
        newBytes = 0;
      }
    }
  }

  private final Store<?> store;
  private final Slot expiring;
  private final Slot outcomes;

  /** By the first page of their second. */
  private final LinkedHashMap<Long, Open> open = new LinkedHashMap<>();

  private long unwrittenBytes;

  KeyPages(Store<?> store) {
    this.store = store;
    expiring = store.slotNamed(KeyRows.EXPIRING);
    outcomes = store.slotNamed(KeyRows.OUTCOMES);
  }

  static int endOfEntry(byte[] entries, int at) {
    return at + ID_BYTES + 1 + (entries[at + ID_BYTES] & (LOGGED - 1));
  }

  private static byte[] rowOf(Slot table, long key) {
    return (byte[]) Objects.requireNonNullElse(table.live().get(key), NO_BYTES);
  }

  private static byte[] contentOf(ByteBuffer filled) {
    return Arrays.copyOf(filled.array(), filled.position());
  }

  private static ByteBuffer withRoom(ByteBuffer filled, int bytes) {
    return filled.remaining() >= bytes
        ? filled
        : ByteBuffer.allocate(2 * (filled.position() + bytes)).put(filled.flip());
  }

  @SuppressWarnings("unchecked") // both tables have these types
  private static Table<Long, byte[]> tableOf(Slot slot) {
    return (Table<Long, byte[]>) slot.view();
  }

  private static long ownRowOf(long place) {
    return place | Long.MIN_VALUE;
  }

  private @Nullable Open openAt(long page) {
    Open last = open.get(page >> PAGE_BITS << PAGE_BITS);
    return last != null && last.page == page ? last : null;
  }

  /**
   * Adds a key to the pages of a second.
   *
   * @return its <em>place</em>, which is its page times {@link #PAGE_KEYS} plus its index in that
   */
  long add(long firstPage, byte[] entry, byte @Nullable [] reply) {
    Open last = open.get(firstPage);
    if (last == null) {
      last = openLast(firstPage);
    }
    if (last.count == PAGE_KEYS) {
      last.write();
      last.page++;
      last.count = 0;
      last.entries.clear();
      last.replies.clear();
    }
    int index = last.count++;
    long place = last.page * PAGE_KEYS + index;
    int bytes = entry.length;
    last.entries = withRoom(last.entries, bytes).put(entry);
    if (reply != null) {
      byte[] shared = reply.length <= MAX_SHARED_REPLY_BYTES ? reply : NO_BYTES;
      bytes += 2 + shared.length;
      last.replies = withRoom(last.replies, 2 + shared.length);
      last.replies.put((byte) index).put((byte) shared.length).put(shared);
      if (shared.length == 0) {
        store.begin(/* mayWrite= */ true);
        outcomes.put(ownRowOf(place), reply);
        store.commit();
      }
    }
    last.newBytes += bytes;
    unwrittenBytes += bytes;
    if (index == 0) { // So the table always knows which pages there are.
      last.write();
    }
    return place;
  }

  private Open openLast(long firstPage) {
    if (open.size() == MAX_OPEN_PAGES) {
      Objects.requireNonNull(open.pollFirstEntry()).getValue().write();
    }
    Open last = new Open(firstPage);
    if (last.count == PAGE_KEYS) {
      long end = firstPage + (1L << PAGE_BITS);
      last = new Open(store.read(() -> tableOf(expiring).headMap(end).lastKey()));
    }
    open.put(firstPage, last);
    return last;
  }

  byte[] entriesOf(long page) {
    Open last = openAt(page);
    return last != null ? contentOf(last.entries) : rowOf(expiring, page);
  }

  /** Returns null if the reply at a place is not kept. */
  byte @Nullable [] replyAt(long place) {
    Open last = openAt(place / PAGE_KEYS);
    byte[] replies = last != null ? contentOf(last.replies) : rowOf(outcomes, place / PAGE_KEYS);
    for (int at = 0; at < replies.length; ) {
      int start = at + 2;
      int end = start + Byte.toUnsignedInt(replies[at + 1]);
      if (replies[at] == place % PAGE_KEYS) {
        return end > start
            ? Arrays.copyOfRange(replies, start, end)
            : (byte[]) outcomes.live().get(ownRowOf(place));
      }
      at = end;
    }
    return null;
  }

  /** Returns the page that expires first, or null if there is none. */
  @Nullable Long first() {
    return (Long) store.firstKeyOf(expiring.view());
  }

  /** Removes a page, except for its large replies. Called within a call that may write. */
  void remove(long page) {
    Open last = openAt(page);
    if (last != null) {
      unwrittenBytes -= last.newBytes;
      open.remove(page >> PAGE_BITS << PAGE_BITS);
    }
    outcomes.replace(page, null);
    expiring.replace(page, null);
  }

  /** Returns the first removed page whose large replies are still there, or null. */
  @Nullable Long firstWithLeftReplies() {
    return store.firstKeyOf(outcomes.view()) instanceof Long row && row < endOfLeftReplies()
        ? (row & Long.MAX_VALUE) / PAGE_KEYS
        : null;
  }

  /** The rows of large replies sort like their pages, so those of removed pages come first. */
  private long endOfLeftReplies() {
    Long page = first();
    return page == null ? 0 : ownRowOf(page * PAGE_KEYS);
  }

  void removeLeftReplies(int maxRows, long maxBytes) {
    if (firstWithLeftReplies() != null) {
      long end = endOfLeftReplies();
      store.begin(/* mayWrite= */ true);
      StoredBytes.removeHead(tableOf(outcomes).headMap(end), maxRows, maxBytes);
      store.commit();
    }
  }

  /** Drops all replies, in constant time. */
  void eraseReplies() {
    open.values().forEach(Open::write);
    open.clear();
    store.begin(/* mayWrite= */ true);
    outcomes.clear();
    store.commit();
  }

  /** Puts the last pages into a version of a table, and changes nothing else. */
  void complete(Slot table, Rows version) {
    for (Open last : table == expiring || table == outcomes ? open.values() : List.<Open>of()) {
      ByteBuffer content = table == expiring ? last.entries : last.replies;
      if (last.newBytes > 0 && content.position() > 0) {
        byte[] row = version.encode(contentOf(content));
        version.set(version.find(last.page), row, new Journal(() -> {}));
      }
    }
  }

  /** Returns how many bytes of the last pages their rows lack. */
  long unwrittenBytes() {
    return unwrittenBytes;
  }

  /** Shows the entries of each page that has a row, with its number. */
  void forEach(ObjLongConsumer<byte[]> each) {
    Rows rows = expiring.live();
    for (Tree.Cursor row = rows.tree().scan(KeyRange.ALL, false); row.advance(); ) {
      each.accept((byte[]) rows.format().decodeValue(row.value()), (Long) row.key());
    }
  }
}
