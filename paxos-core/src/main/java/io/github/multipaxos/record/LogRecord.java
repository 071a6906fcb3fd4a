package io.github.multipaxos.record;

import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;

/**
 * A record in the durable log of a node. Replaying the records in the order in which they were
 * written restores everything that the node has promised, voted and learnt.
 */
public sealed interface LogRecord {

  /** Returns the approximate size of this record in bytes, for memory limits. */
  long bytes();

  /**
   * Returns this record as the library's own log stores it. Later releases read these bytes. They
   * have no checksum, so your storage must detect damage.
   */
  default byte[] toBytes() {
    return RecordCodec.toBytes(this);
  }

  /**
   * Returns the record whose {@link #toBytes} these are. Does not keep the array.
   *
   * @throws IllegalArgumentException if the bytes are not exactly one record
   */
  static LogRecord fromBytes(byte[] bytes) {
    return RecordCodec.fromBytes(bytes);
  }

  /**
   * A promise never to vote, in any slot, in a ballot lower than {@code ballot} (rule A1).
   *
   * @param ballot the promised ballot
   */
  record Promised(Ballot ballot) implements LogRecord {
    @Override
    public long bytes() {
      return 32;
    }
  }

  /**
   * A decree that this node has accepted for a slot. The record implies a promise of the vote's
   * ballot (rule A2), so no separate {@link Promised} is needed.
   *
   * @param slot the slot, starting at 1
   * @param vote the vote
   */
  record Voted(long slot, Vote vote) implements LogRecord {
    @Override
    public long bytes() {
      return 16 + vote.bytes();
    }
  }

  /**
   * A chosen decree that this node learnt without voting in the ballot that chose it, for instance
   * by fetching it from a peer (rule L4). It replaces any earlier vote in that slot.
   *
   * @param slot the slot, starting at 1
   * @param decree the chosen decree
   */
  record Learnt(long slot, Decree decree) implements LogRecord {
    @Override
    public long bytes() {
      return 16 + decree.bytes();
    }
  }

  /**
   * Records the end of the chosen prefix, which Raft calls the commit index. Every slot up to
   * {@code slot} is chosen. The chosen decree of each slot is in the slot's last {@link Voted} or
   * {@link Learnt} record that precedes this record. Without this record, a restarted node would
   * have to obtain the commit index from its peers. The record is required only before compaction
   * and before this node's first promise in a new configuration (rules L8 and M2); otherwise it may
   * be written late or not at all.
   *
   * @param slot the last slot of the gap-free chosen prefix
   */
  record ChosenThrough(long slot) implements LogRecord {
    @Override
    public long bytes() {
      return 16;
    }
  }

  /**
   * Records that a snapshot from a peer has replaced the decrees up to {@code slot}. The snapshot
   * was durable before this record was written. The log may still contain votes for decrees that
   * were never chosen, in slots that the snapshot covers but no earlier {@link ChosenThrough}
   * record does (rule L7).
   *
   * @param slot the slot of the snapshot
   */
  record Installed(long slot) implements LogRecord {
    @Override
    public long bytes() {
      return 16;
    }
  }

  /**
   * Records that a durable snapshot covers all slots up to {@code throughSlot}, so the log may
   * delete their records (rule L8). The promised ballot and the commit index are written again
   * directly after this record, because compaction may delete the older records that contain them.
   *
   * @param throughSlot the last slot whose decree the log need not keep
   */
  record Compacted(long throughSlot) implements LogRecord {
    @Override
    public long bytes() {
      return 16;
    }
  }

  /**
   * A summary of all earlier records: the highest ballot, the highest slot, and the last compacted
   * slot. If an earlier record is damaged, the summary gives upper bounds for the ballots and slots
   * of the lost promises and votes (rule D6). The log creates these records itself; a node never
   * appends one.
   *
   * @param promised the highest ballot in any earlier record
   * @param votedThrough the highest slot in any earlier record, and thus an upper bound for the
   *     slots of earlier votes and learnt decrees
   * @param compactedThrough the highest slot up to which the log was compacted
   */
  record Reached(Ballot promised, long votedThrough, long compactedThrough) implements LogRecord {

    /** The summary of an empty log. */
    public static final Reached NOTHING = new Reached(Ballot.NONE, 0, 0);

    /** Returns a summary that also covers {@code record}. */
    public Reached with(LogRecord record) {
      if (record instanceof Promised promise) {
        return with(promise.ballot(), 0, 0);
      } else if (record instanceof Voted voted) {
        return with(voted.vote().ballot(), voted.slot(), 0);
      } else if (record instanceof Learnt learnt) {
        return with(Ballot.NONE, learnt.slot(), 0);
      } else if (record instanceof ChosenThrough chosen) {
        return with(Ballot.NONE, chosen.slot(), 0);
      } else if (record instanceof Installed installed) {
        return with(Ballot.NONE, installed.slot(), 0);
      } else if (record instanceof Compacted compacted) {
        return with(Ballot.NONE, compacted.throughSlot(), compacted.throughSlot());
      } else if (record instanceof Reached other) {
        return with(other.promised, other.votedThrough, other.compactedThrough);
      }
      return this;
    }

    private Reached with(Ballot ballot, long slot, long compacted) {
      if (!promised.isBelow(ballot) && slot <= votedThrough && compacted <= compactedThrough) {
        return this;
      }
      return new Reached(
          promised.isBelow(ballot) ? ballot : promised,
          Math.max(votedThrough, slot),
          Math.max(compactedThrough, compacted));
    }

    @Override
    public long bytes() {
      return 40;
    }
  }

  /**
   * Marks the position of durable records that are missing (rule D5). This record is never written
   * to disk: during replay, the log passes it to the node in place of the missing records. A {@link
   * Reached} record follows before replay ends.
   *
   * @param place the location of the missing records: file and offset
   */
  record Lost(String place) implements LogRecord {
    @Override
    public long bytes() {
      return 0;
    }
  }
}
