package io.github.multipaxos.benchmarks.child;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Measures the garbage collection pauses of this JVM. Requires a collector without concurrent
 * phases.
 */
public final class GcPauses {

  private final AtomicLong longestMillis = new AtomicLong();
  private final AtomicLong totalMillis = new AtomicLong();

  private GcPauses() {}

  /** Starts measuring. */
  public static GcPauses watch() {
    GcPauses pauses = new GcPauses();
    for (GarbageCollectorMXBean bean : ManagementFactory.getGarbageCollectorMXBeans()) {
      ((NotificationEmitter) bean)
          .addNotificationListener((told, handback) -> pauses.hear(told), null, null);
    }
    return pauses;
  }

  private void hear(Notification told) {
    if (told.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
      long millis =
          GarbageCollectionNotificationInfo.from((CompositeData) told.getUserData())
              .getGcInfo()
              .getDuration();
      longestMillis.accumulateAndGet(millis, Math::max);
      totalMillis.addAndGet(millis);
    }
  }

  /** Returns the longest pause so far. */
  public long longestMillis() {
    return longestMillis.get();
  }

  /** Returns the sum of all pauses so far. */
  public long totalMillis() {
    return totalMillis.get();
  }
}
