package io.github.multipaxos.log.record;

import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Reached;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Tracks three maxima over all records so far: the highest ballot, the highest slot, and the slot
 * up to which the log was compacted. Each frame begins with these values. If earlier records are
 * damaged, these values are an upper bound on the ballots and slots that the damaged records can
 * have contained (rule D6).
 */
public final class RecordMaxima {

  /** The encoded length: a ballot and two slots. */
  public static final int BYTES = 12 + 8 + 8;

  private Reached reached = Reached.NOTHING;

  /** Updates the highest ballot and slots from {@code record}. */
  public void add(LogRecord record) {
    reached = reached.with(record);
  }

  /**
   * Returns whether all ballots in the log belong to epoch 0, the cluster's initial configuration.
   */
  public boolean isFirstEpoch() {
    return reached.promised().epoch() == 0;
  }

  /** Writes the maxima in {@link #BYTES} bytes. */
  public void write(ByteBuffer to) {
    Ballot promised = reached.promised();
    to.putLong(promised.counter()).putInt(promised.node().value());
    to.putLong(reached.votedThrough()).putLong(reached.compactedThrough());
  }

  /** Reads the maxima at the start of an intact frame's payload. */
  public static Reached read(ByteBuffer from) throws MalformedRecordException {
    try {
      Ballot promised = new Ballot(from.getLong(), NodeId.of(from.getInt()));
      return new Reached(promised, from.getLong(), from.getLong());
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new MalformedRecordException("invalid maxima: " + e.getMessage());
    }
  }
}
