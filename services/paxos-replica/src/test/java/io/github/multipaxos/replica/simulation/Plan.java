package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.replica.simulation.shop.Release.Stage;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.text.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a seed fixes for a whole run.
 *
 * @param size the number of voters
 * @param rate commands a second, whether earlier ones have ended or not
 * @param commandNanos what a command costs a healthy member besides its rows, on average
 * @param rowNanos what each row costs that a call touches
 * @param byteNanos what each byte costs over which a call computes
 * @param ownBytes what the library and the application always need in a heap beside the tables
 * @param sharedPercent how much of the size of new rows is in keys that other rows have too
 * @param hasLargeRows whether customers upload enough to fill the heap
 * @param limitsTables whether the members have the setting {@code tables.max-bytes}
 * @param receiverRows the most rows that the receiver takes in a batch
 * @param finalizesByHand whether the operator activates the command versions
 * @param snapshotNanos how long it takes to write, read back or delete a snapshot
 * @param tickMillis is mostly above the default, because ticks take half of the time of a run
 */
record Plan(
    int size,
    boolean hasWitness,
    Stage firstStage,
    int rate,
    long commandNanos,
    long rowNanos,
    long byteNanos,
    long ownBytes,
    int sharedPercent,
    boolean hasLargeRows,
    boolean limitsTables,
    int receiverRows,
    boolean finalizesByHand,
    long snapshotBytes,
    long snapshotNanos,
    int tickMillis) {

  /** The first heap of each member. It is small, so that real rows can fill it quickly. */
  static final long HEAP_BYTES = 12 << 20;

  /** Only tables of this size may count as full. */
  static final long LARGE_BYTES = HEAP_BYTES / 4;

  /** Most runs begin just before a release with an added command or with migrations. */
  private static final List<Stage> FIRST_STAGES =
      List.of(
          Stage.FIRST,
          Stage.RESHAPED,
          Stage.RESHAPED,
          Stage.RESHAPED,
          Stage.WITHDRAWALS,
          Stage.FEES,
          Stage.FEES,
          Stage.FEES,
          Stage.FEES,
          Stage.MIGRATING);

  static Plan draw(RandomSource random) {
    int size = random.pick(List.of(3, 3, 3, 3, 3, 3, 3, 3, 4, 5));
    int rate = random.pick(List.of(8, 8, 12, 20));
    long busyPercent = random.pick(List.of(3, 3, 10, 10, 25, 45));
    return new Plan(
        size,
        size != 4 && random.chance(0.25),
        random.pick(FIRST_STAGES),
        rate,
        busyPercent * 10_000_000 / rate,
        random.pick(List.of(30_000L, 100_000L, 800_000L)),
        random.pick(List.of(2L, 200L, 2000L)),
        HEAP_BYTES / 100 * random.pick(List.of(10, 10, 30)),
        random.pick(List.of(0, 0, 60)),
        random.chance(0.35),
        random.chance(0.2),
        random.pick(List.of(3, 1000, 1000, 1000)),
        random.chance(0.3),
        random.pick(List.of(64L << 10, 512L << 10, 256L << 20)),
        random.pick(List.of(0L, 100_000_000L, 1_500_000_000L)),
        random.chance(0.15) ? 20 : 50);
  }

  /** Returns about the part of its time that a healthy member needs for the commands. */
  double busyShare() {
    return rate * (commandNanos + 4 * rowNanos) / 1e9;
  }

  /** Returns what the library needs to undo, remove, restore or index a row. */
  long libraryRowNanos() {
    return rowNanos / 10;
  }

  Settings settings() {
    Map<String, String> all = new TreeMap<>();
    all.put("tick", tickMillis + "ms");
    all.put("upgrade-delay", finalizesByHand ? "0s" : "15s");
    all.put("snapshot-bytes", Long.toString(snapshotBytes));
    if (limitsTables) {
      all.put("tables.max-bytes", Long.toString(HEAP_BYTES / 3));
    }
    return Settings.of(all);
  }
}
