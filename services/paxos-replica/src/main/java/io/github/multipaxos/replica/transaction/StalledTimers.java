package io.github.multipaxos.replica.transaction;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.replica.types.ValueText;
import io.github.multipaxos.table.store.Store;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Notices a timer that its handler has left due each time for a minute. None of this is replicated.
 * The thread that applies calls all methods except {@link #warning}.
 */
public final class StalledTimers {

  private static final long STALL_MILLIS = 60_000;

  /** The warning names the oldest timer, so later ones may wait for a place. */
  private static final int MAX_WATCHED = 1000;

  /** What was seen longer ago than this comes from a replay, and may have ended since. */
  private static final long RECENT_MILLIS = 30_000;

  private record Name(Schema.Part component, Object key) {}

  /**
   * A timer that has not advanced.
   *
   * @param timer has the deadline that it was left with
   */
  private record Watched(Store.Timer timer, long sinceMillis) {}

  private final Store<?> store;
  private final Map<Name, Watched> watched = new LinkedHashMap<>();
  private volatile @Nullable Name stalled;
  private volatile long seenMillis;

  StalledTimers(Store<?> store) {
    this.store = store;
  }

  /** Notes a timer that has fired, and was then due again without a pause. */
  void onLeftDue(Schema.Part component, Store.Timer fired, long deadlineMillis, Moment at) {
    Name name = new Name(component, fired.key());
    Watched before = watched.get(name);
    if (before != null || watched.size() < MAX_WATCHED) {
      // A timer that repeats in the same request is a millisecond ahead of the clock.
      long ahead = before == null ? -1 : before.timer.atMillis() - fired.atMillis();
      boolean continues = ahead == 0 || ahead == 1;
      if (!continues) {
        watched.remove(name);
      }
      watched.put(
          name,
          new Watched(
              new Store.Timer(fired.deadlines(), fired.key(), deadlineMillis),
              before != null && continues ? before.sinceMillis : at.timeMillis()));
    }
  }

  /** Forgets the oldest timers as far as they have advanced or ended. */
  public void forgetAdvanced(Moment at) {
    if (watched.isEmpty()) {
      return;
    }
    Name found = null;
    for (Iterator<Map.Entry<Name, Watched>> all = watched.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<Name, Watched> oldest = all.next();
      Store.Timer timer = oldest.getValue().timer;
      if (store.read(() -> TimerFiring.deadlineOf(timer)) == timer.atMillis()) {
        boolean isLong = at.timeMillis() - oldest.getValue().sinceMillis >= STALL_MILLIS;
        found = isLong ? oldest.getKey() : null;
        break;
      }
      all.remove();
    }
    seenMillis = at.timeMillis();
    stalled = found;
  }

  public Optional<NodeWarning> warning(long wallMillis) {
    return Optional.ofNullable(stalled)
        .filter(it -> wallMillis - seenMillis < RECENT_MILLIS)
        .map(
            it ->
                NodeWarning.of(
                    NodeWarning.TIMER_STALLED,
                    ("for over a minute, a timer of %s with the key %s has scheduled itself for times that"
                            + " have passed. Unless this job will end, cancel the timer with a"
                            + " command, and refuse periods that are too short")
                        .formatted(
                            it.component.place(), ValueText.quote(it.component.shown(it.key)))));
  }
}
