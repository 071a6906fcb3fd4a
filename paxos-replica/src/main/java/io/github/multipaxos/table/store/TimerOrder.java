package io.github.multipaxos.table.store;

import io.github.multipaxos.Timers;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.tree.Tree;
import java.util.ArrayList;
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

  /** Returns no timers, for the keys of these rows. */
  static TimerOrder emptyFor(CountedTree rows) {
    Keys.Part time = new Keys.Part(it -> ((Due) it).atMillis, new Keys(Long.class));
    Keys.Part key = new Keys.Part(it -> ((Due) it).key, rows.keys());
    return new TimerOrder(rows.empty(new Keys(Due.class, List.of(time, key))));
  }

  /** Returns the order of restored deadlines. */
  TimerOrder of(Tree deadlines, RowFormat format) {
    CountedTree.Filler all = entries.new Filler();
    for (Tree.Cursor row = deadlines.scan(KeyRange.ALL, false); row.advance(); ) {
      long atMillis = (Long) format.decodeValue(row.value());
      all.add(new Due(atMillis, row.key()), NO_VALUE, TIMER_BYTES, atMillis == Timers.NONE ? 1 : 0);
    }
    return new TimerOrder(all.finish(twice -> new IllegalStateException("a key has one timer")));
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
