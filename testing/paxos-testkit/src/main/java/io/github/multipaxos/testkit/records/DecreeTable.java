package io.github.multipaxos.testkit.records;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest durable decree and the latest durable vote of each slot, and reads them as a
 * {@link io.github.multipaxos.spi.DurableLog} must. Not thread-safe.
 */
final class DecreeTable {

  private final Map<Long, Decree> decrees = new HashMap<>();
  private final Map<Long, Vote> votes = new HashMap<>();

  /** Adds the next record that has become durable. */
  void add(LogRecord record) {
    if (record instanceof LogRecord.Voted voted) {
      decrees.put(voted.slot(), voted.vote().decree());
      votes.put(voted.slot(), voted.vote());
    } else if (record instanceof LogRecord.Learnt learnt) {
      decrees.put(learnt.slot(), learnt.decree());
    }
  }

  @Nullable Decree decree(long slot) {
    return decrees.get(slot);
  }

  /** Removes all slots up to {@code slot}. */
  void forgetThrough(long slot) {
    decrees.keySet().removeIf(other -> other <= slot);
    votes.keySet().removeIf(other -> other <= slot);
  }

  /** Removes all slots. */
  void clear() {
    decrees.clear();
    votes.clear();
  }

  /**
   * Returns the decrees of consecutive slots, as {@link io.github.multipaxos.spi.DurableLog#read}.
   */
  List<Decree> read(long firstSlot, long throughSlot, long maxBytes) {
    return read(decrees, Decree::bytes, firstSlot, throughSlot, maxBytes);
  }

  /**
   * Returns the votes of consecutive slots, as {@link
   * io.github.multipaxos.spi.DurableLog#readVotes}.
   */
  List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) {
    return read(votes, Vote::bytes, firstSlot, throughSlot, maxBytes);
  }

  private static <T> List<T> read(
      Map<Long, T> bySlot,
      ToLongFunction<T> size,
      long firstSlot,
      long throughSlot,
      long maxBytes) {
    List<T> found = new ArrayList<>();
    long bytes = 0;
    for (long slot = firstSlot; slot <= throughSlot; slot++) {
      T latest = bySlot.get(slot);
      if (latest == null) {
        break;
      }
      bytes += size.applyAsLong(latest);
      if (bytes > maxBytes && !found.isEmpty()) {
        break;
      }
      found.add(latest);
    }
    return List.copyOf(found);
  }
}
