package io.github.multipaxos.replica.capacity;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Optional;

/** The heap of this process, as the memory beans show it. Thread-safe. */
final class JvmHeap implements HeapGauge.Heap {

  /** A runtime that was made with jlink may lack the beans. Then only the estimate counts. */
  private static final boolean HAS_BEANS =
      ModuleLayer.boot().findModule("java.management").isPresent();

  /** In a smaller heap, ZGC gives 2 MiB to an array of 256 or 512 KiB. */
  private static final long LEAST_ZGC_BYTES = 256 << 20;

  /** The parallel collector changes what {@link Runtime#maxMemory} returns as it goes. */
  private final long maxBytes = Runtime.getRuntime().maxMemory();

  /** Is loaded only if the runtime has the beans. */
  private static final class Beans {
    static final List<MemoryPoolMXBean> POOLS =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(it -> it.getType() == MemoryType.HEAP)
            .toList();

    /**
     * The serial and the parallel collector leave the garbage of the old generation alone until
     * that is full, and then collect the whole heap. So only those collections count.
     */
    static final boolean COLLECTS_WHOLE_HEAP = hasPool("Tenured Gen") || hasPool("PS Old Gen");

    static final List<GarbageCollectorMXBean> COLLECTORS =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(it -> !COLLECTS_WHOLE_HEAP || it.getName().contains("MarkSweep"))
            .filter(it -> !it.getName().contains("Pauses") && !it.getName().contains("Concurrent"))
            .toList();

    private Beans() {}

    static boolean hasPool(String prefix) {
      return POOLS.stream().anyMatch(it -> it.getName().startsWith(prefix));
    }

    static long workableBytes(long maxBytes) {
      if (hasPool("Shenandoah")) {
        return maxBytes / 100 * 65; // It reports the unused end of a large row's region as free.
      }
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
        boolean isBehind = !COLLECTS_WHOLE_HEAP && pool.getName().contains("Old");
        MemoryUsage collected = isBehind ? null : pool.getCollectionUsage();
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
    return HAS_BEANS ? Beans.workableBytes(maxBytes) : maxBytes / 5 * 3;
  }

  @Override
  public long usedBytes() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  @Override
  public long survivingBytes() {
    return HAS_BEANS ? Beans.survivingBytes() : 0;
  }

  @Override
  public long collections() {
    return HAS_BEANS ? Beans.collections() : 0;
  }

  @Override
  public Optional<String> blindSpot() {
    if (!HAS_BEANS) {
      return Optional.of("the runtime lacks the module java.management, which measures the heap");
    } else if (Beans.hasPool("Shenandoah")) {
      return Optional.of("Shenandoah does not report all the room that large rows take");
    } else if (maxBytes < LEAST_ZGC_BYTES && Beans.hasPool("Z")) {
      return Optional.of(
          "ZGC gives a large row up to eight times its size in a heap below 256 MiB");
    }
    return Optional.empty();
  }
}
