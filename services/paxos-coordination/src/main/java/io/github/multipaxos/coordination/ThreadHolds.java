package io.github.multipaxos.coordination;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The locks that threads hold, so that all {@link FencedLock}s of a name are one reentrant lock.
 */
final class ThreadHolds {

  private final Map<Key, Hold> holds = new ConcurrentHashMap<>();
  private final Duration releaseTimeout;

  private record Key(Thread thread, String name) {}

  /** A permit, and how often its thread has locked it. */
  record Hold(Permit permit, int count) {}

  ThreadHolds(Duration releaseTimeout) {
    this.releaseTimeout = releaseTimeout;
  }

  Duration releaseTimeout() {
    return releaseTimeout;
  }

  /** Returns the hold of the calling thread, or null. */
  @Nullable Hold get(String name) {
    return holds.get(new Key(Thread.currentThread(), name));
  }

  /** Sets how often the calling thread holds a permit; 0 forgets it. */
  void set(Permit permit, int count) {
    Key key = new Key(Thread.currentThread(), permit.name());
    if (count == 0) {
      holds.remove(key);
    } else {
      holds.put(key, new Hold(permit, count));
    }
  }
}
