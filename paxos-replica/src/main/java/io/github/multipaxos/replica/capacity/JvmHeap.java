package io.github.multipaxos.replica.capacity;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.ref.WeakReference;
import java.util.List;

/** The heap of this process, as the memory beans show it. Thread-safe. */
final class JvmHeap implements HeapGauge.Heap {

  /** A runtime that was made with jlink may lack the beans. Then all that is in use counts. */
  private static final boolean HAS_BEANS =
      ModuleLayer.boot().findModule("java.management").isPresent();

  /** The parallel collector changes what {@link Runtime#maxMemory} returns as it goes. */
  private final long maxBytes = Runtime.getRuntime().maxMemory();

  /** Is loaded only by a process with large tables, because that takes a while. */
  private static final class Beans {
    static final List<GarbageCollectorMXBean> COLLECTORS =
        ManagementFactory.getGarbageCollectorMXBeans();
    static final List<MemoryPoolMXBean> POOLS =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(it -> it.getType() == MemoryType.HEAP)
            .toList();

    /** With this option, G1 answers a request by marking the garbage, and removes it only later. */
    static final boolean ONLY_MARKS =
        POOLS.stream().anyMatch(it -> it.getName().startsWith("G1"))
            && ManagementFactory.getRuntimeMXBean()
                .getInputArguments()
                .contains("-XX:+ExplicitGCInvokesConcurrent");

    private Beans() {}

    static long workableBytes(long maxBytes) {
      // Once its old generation is full, the parallel collector does little but collect.
      return POOLS.stream()
          .filter(it -> it.getName().equals("PS Old Gen"))
          .mapToLong(it -> it.getUsage().getMax() / 100 * 95)
          .findAny()
          .orElse(maxBytes);
    }

    static long survivingBytes() {
      long sum = 0;
      for (MemoryPoolMXBean pool : POOLS) {
        // The usage of an old generation after its last collection lacks what was promoted since.
        boolean isOld = pool.getName().contains("Old") || pool.getName().contains("Tenured");
        MemoryUsage collected = isOld ? null : pool.getCollectionUsage();
        sum += (collected == null ? pool.getUsage() : collected).getUsed();
      }
      return sum;
    }

    static long collections() {
      return COLLECTORS.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
    }
  }

  @Override
  public long maxBytes() {
    return maxBytes;
  }

  @Override
  public long workableBytes() {
    return HAS_BEANS ? Beans.workableBytes(maxBytes) : maxBytes;
  }

  @Override
  public long usedBytes() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  @Override
  public long survivingBytes() {
    return HAS_BEANS ? Beans.survivingBytes() : usedBytes();
  }

  @Override
  public long collections() {
    return HAS_BEANS ? Beans.collections() : 0;
  }

  @Override
  public boolean collect() {
    if (HAS_BEANS && Beans.ONLY_MARKS) {
      return false;
    }
    WeakReference<Object> garbage = new WeakReference<>(new Object());
    System.gc();
    return garbage.refersTo(null);
  }
}
