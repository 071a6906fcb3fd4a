package io.github.multipaxos.table.store;

import io.github.multipaxos.Timers;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one component, in the order in which they fire.
 *
 * @param entries has a {@link Due} for each timer. Its sum counts the parked ones
 */
record TimerOrder(CountedTree entries) {

  /** A timer. */
  record Due(long atMillis, Object key) {}

  /** About what a timer takes besides its row: a place in another tree, and its {@link Due}. */
  private static final int TIMER_BYTES = 44;

  private static final byte[] NO_VALUE = {};

  private record StoredDue(RowFormat format) implements KeyCodec {
    @Override
    public byte[] encode(Object due) {
      byte[] key = format.encodeKey(((Due) due).key);
      return ByteBuffer.allocate(Long.BYTES + key.length)
          .putLong(((Due) due).atMillis)
          .put(key)
          .array();
    }

    @Override
    public Object decode(byte[] stored, byte[] sortBytes) {
      return new Due(
          ByteBuffer.wrap(stored).getLong(),
          format.decodeKey(Arrays.copyOfRange(stored, Long.BYTES, stored.length)));
    }
  }

  /** Returns no timers, for the keys of these rows. */
  static TimerOrder emptyFor(RowFormat format, @Nullable TreeStore disk) {
    Keys.Part time = new Keys.Part(it -> ((Due) it).atMillis, new Keys(Long.class));
    Keys.Part key = new Keys.Part(it -> ((Due) it).key, format.keys());
    return new TimerOrder(
        CountedTree.in(disk, new Keys(Due.class, List.of(time, key)), new StoredDue(format)));
  }

  /** Builds the order of restored deadlines. */
  final class Timing {
    private final CountedTree.Filler all = entries.new Filler();

    void add(Object key, long atMillis) {
      all.add(new Due(atMillis, key), NO_VALUE, TIMER_BYTES, atMillis == Timers.NONE ? 1 : 0);
    }

    TimerOrder finish() {
      return new TimerOrder(all.finish(twice -> new IllegalStateException("a key has one timer")));
    }
  }

  void add(Object key, long atMillis, Journal journal) {
    entries.set(entries.tree().find(new Due(atMillis, key)), NO_VALUE, journal);
    entries.add(TIMER_BYTES, atMillis == Timers.NONE ? 1 : 0);
  }

  void remove(Object key, long atMillis, Journal journal) {
    entries.set(entries.tree().find(new Due(atMillis, key)), null, journal);
    entries.add(-TIMER_BYTES, atMillis == Timers.NONE ? -1 : 0);
  }

  /** Returns the timer that fires first, or null if there is none or all are parked. */
  @Nullable Due first() {
    return entries.firstKey() instanceof Due first && first.atMillis != Timers.NONE ? first : null;
  }

  List<Object> parkedKeys() {
    List<Object> keys = new ArrayList<>();
    KeyRange parked = entries.keys().startingWith(Timers.NONE);
    for (Tree.Cursor timer = entries.tree().scan(parked, false); timer.advance(); ) {
      keys.add(((Due) timer.key()).key);
    }
    return Collections.unmodifiableList(keys);
  }
}
