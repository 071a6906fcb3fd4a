package io.github.multipaxos.log.recovery;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.record.RecordMaxima;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Reached;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Passes the recovered records to the node, and reports where records were lost (rules D5 and D6).
 * After a loss, it also passes on the {@link RecordMaxima} of the next intact frame, which are an
 * upper bound on the ballots and slots of the lost records.
 */
final class RecordReplay {

  private static final Logger LOG = AsyncLogger.of(RecordReplay.class);

  private final Consumer<LogRecord> records;
  private final SlotIndex index;
  private final RecordMaxima maxima = new RecordMaxima();
  private final List<Loss> unbounded = new ArrayList<>();

  private record Loss(long segment, DamagedLogException damage) {}

  RecordReplay(Consumer<LogRecord> records, SlotIndex index) {
    this.records = records;
    this.index = index;
  }

  /**
   * Called before the records of an intact frame, with the {@link RecordMaxima} stored in the
   * frame. If records were lost just before the frame, passes the maxima to the node as an upper
   * bound on their ballots and slots.
   */
  void startFrame(Reached startFrame) {
    maxima.add(startFrame);
    if (!unbounded.isEmpty()) {
      boundLosses(startFrame);
      records.accept(startFrame);
    }
  }

  /** Passes the next record of the frame to the node. */
  void accept(LogRecord record) {
    maxima.add(record);
    records.accept(record);
  }

  private void boundLosses(Reached startFrame) {
    for (Loss loss : unbounded) {
      index.mayHold(loss.segment(), startFrame.votedThrough());
      LOG.warn(
          "log is damaged and has lost records, fetches them from peers file={} offset={}"
              + " slots_up_to={} cause={}",
          loss.damage().file(),
          loss.damage().offset(),
          startFrame.votedThrough(),
          loss.damage().problem());
    }
    unbounded.clear();
  }

  /** Reports that records of a segment are lost. */
  void reportLoss(long segment, DamagedLogException damage) {
    unbounded.add(new Loss(segment, damage));
    records.accept(new Lost(damage.file() + " at offset " + damage.offset()));
  }

  /**
   * Ends the replay.
   *
   * @throws DamagedLogException if no intact frame follows the last loss, so that there is no upper
   *     bound on the lost ballots and slots
   */
  void finish() throws DamagedLogException {
    if (!unbounded.isEmpty()) {
      throw unbounded.get(unbounded.size() - 1).damage();
    }
  }

  /**
   * Returns the maxima of the replayed records: their highest ballot, highest slot and highest
   * compacted slot. The result is mutable: after recovery, the log updates it with each appended
   * record.
   */
  RecordMaxima maxima() {
    return maxima;
  }
}
