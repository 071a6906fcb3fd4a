package io.github.multipaxos.node.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The reads that wait for a compared state (rule L21). A later command can overwrite a wrong value,
 * so a comparison vouches only for its own slot. Each read therefore runs at a slot that is hashed,
 * and its answer counts if that very slot is compared. Used by the thread that applies.
 */
final class HeldReads {
  /** A comparison takes a few round trips, in which a busy cluster hashes fewer slots than this. */
  private static final int MAX_ANSWERS = 32;

  private final List<Read> reads = new ArrayList<>();
  private volatile boolean isEmpty = true;

  private static final class Read {
    final BooleanSupplier isPending;
    final Supplier<Runnable> query;
    final TreeMap<Long, Runnable> answers = new TreeMap<>();

    /** Once the comparisons have skipped its slot, it runs at every hash. */
    boolean wasSkipped;

    Read(BooleanSupplier isPending, Supplier<Runnable> query) {
      this.isPending = isPending;
      this.query = query;
    }
  }

  /**
   * Adds a read.
   *
   * @param query runs it on the present state, and returns what gives that answer
   */
  void add(BooleanSupplier isPending, Supplier<Runnable> query) {
    if (!reads.isEmpty() && !reads.get(0).isPending.getAsBoolean()) {
      reads.removeIf(it -> !it.isPending.getAsBoolean()); // Their callers' time is over.
    }
    reads.add(new Read(isPending, query));
    isEmpty = false;
  }

  /** Called by any thread. */
  boolean isEmpty() {
    return isEmpty;
  }

  /** Runs the reads that need an answer from the present slot, which has been hashed. */
  void onHashed(long slot) {
    for (Read read : reads) {
      if ((read.answers.isEmpty() || read.wasSkipped) && read.isPending.getAsBoolean()) {
        read.answers.computeIfAbsent(slot, any -> read.query.get());
        if (read.answers.size() > MAX_ANSWERS) {
          read.answers.pollLastEntry();
        }
      }
    }
  }

  /** Gives the answers of the compared slot, or all of them for {@link HeldAnswers#ALL}. */
  void release(long comparedSlot, long presentSlot) {
    List<Read> waiting = List.copyOf(reads);
    reads.clear();
    for (Read read : waiting) {
      if (!read.isPending.getAsBoolean()) {
        continue;
      }
      Runnable answer = read.answers.get(comparedSlot);
      if (answer != null) {
        answer.run();
      } else if (HeldAnswers.shows(comparedSlot, presentSlot)) {
        read.query.get().run();
      } else {
        read.wasSkipped |= read.answers.floorKey(comparedSlot) != null;
        read.answers.headMap(comparedSlot).clear();
        reads.add(read);
      }
    }
    isEmpty = reads.isEmpty();
  }
}
