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

  private static final int ARRAY_HEADER_BYTES = 16;

  /** No collector loses much room to a smaller array. */
  private static final long LEAST_PADDED_BYTES = 32 << 10;

  private static final long ZGC_PAGE_BYTES = 2 << 20;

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

    static final boolean IS_ZGC = hasPool("Z");
    static final boolean IS_SHENANDOAH = hasPool("Shenandoah");

    private Beans() {}

    static boolean hasPool(String prefix) {
      return POOLS.stream().anyMatch(it -> it.getName().startsWith(prefix));
    }

    static long workableBytes(long maxBytes) {
      if (IS_SHENANDOAH) {
        return maxBytes / 100 * 65; // It reports the unused end of a large row's region as free.
      } else if (IS_ZGC) { // Each copy of a large command that is under way takes its own page.
        return Math.max(maxBytes / 2, maxBytes - 16 * ZGC_PAGE_BYTES);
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

  /**
   * ZGC gives an array whole pages of 2 MiB if it exceeds an eighth of a medium page, which can be
   * eight times its size. Shenandoah loses the end of a region, and does not report that. G1 loses
   * at most half of the room, and reports it.
   */
  @Override
  public long paddingOf(long length) {
    if (length < LEAST_PADDED_BYTES || !HAS_BEANS) {
      return 0;
    }
    long bytes = ARRAY_HEADER_BYTES + length;
    if (Beans.IS_ZGC && bytes > partOfHeap(32, ZGC_PAGE_BYTES) / 8) {
      return Math.floorMod(-bytes, ZGC_PAGE_BYTES);
    } else if (Beans.IS_SHENANDOAH) {
      long region = partOfHeap(2048, 256 << 10);
      return bytes > region ? Math.floorMod(-bytes, region) : region / (region / bytes) - bytes;
    }
    return 0;
  }

  /** Both collectors choose a power of two, of at most 32 MiB. */
  private long partOfHeap(int divisor, long leastBytes) {
    return Long.highestOneBit(Math.min(32 << 20, Math.max(leastBytes, maxBytes / divisor)));
  }

  @Override
  public Optional<String> blindSpot() {
    if (!HAS_BEANS) {
      return Optional.of("the runtime lacks the module java.management, which measures the heap");
    }
    return Optional.empty();
  }
}
