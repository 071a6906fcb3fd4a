package io.github.multipaxos.message;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.encoding.MessageCodec;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Vote;
import java.util.SortedMap;

/**
 * A message between nodes. Messages may be lost, duplicated, reordered or arbitrarily delayed; the
 * protocol tolerates all of that.
 *
 * <p>Messages that depend on the sender's persistent state are {@linkplain Vow vows}, and are sent
 * only after that state is synced to disk. All other messages may be sent at once.
 */
public sealed interface Message {

  /** Returns the approximate size of this message in memory and on the wire, in bytes. */
  default long bytes() {
    return 128;
  }

  /**
   * Returns this message as the library's own transport sends it, with a checksum. Every release
   * that can be in one cluster with this one reads these bytes.
   *
   * @throws IllegalStateException if {@code paxos-transport-netty}, which has the encoding, is
   *     missing
   */
  default byte[] toBytes() {
    return MessageCodec.find().toBytes(this);
  }

  /**
   * Returns the message whose {@link #toBytes} these are. Does not keep the array.
   *
   * @throws IllegalArgumentException if the bytes are not exactly one intact message
   * @throws IllegalStateException if {@code paxos-transport-netty} is missing
   */
  static Message fromBytes(byte[] bytes) {
    return MessageCodec.find().fromBytes(bytes);
  }

  /**
   * A message that may be sent only after the log records that it depends on are synced to disk,
   * such as the confirmation of a vote (rule D1). It is a separate type so that an attempt to send
   * one before the sync can be detected.
   */
  sealed interface Vow extends Message permits Prepare, Promise, Accepted {}

  /**
   * A message of the routing layer, which relays messages around broken network links. The routing
   * layer handles these messages itself (rule K1). It passes a route advertisement on to the
   * consensus protocol only if the sender is not a known member, because this node may then have
   * missed a membership change (rule M2).
   */
  sealed interface Routing extends Message permits Reachability, Relayed, Introduction {}

  /** A message about client operations: forwarded commands and read indexes (rules C2 and R1). */
  sealed interface Client extends Message
      permits Forward, Refused, ReadIndexRequest, ReadIndexResponse {}

  /** A message by which a lagging node fetches missing decrees or a snapshot (rules L5 and L9). */
  sealed interface CatchUpMessage extends Message
      permits Fetch, Decrees, SnapshotRequest, SnapshotPart {}

  /** A message about a membership change or a cluster upgrade (rules M8 and M11). */
  sealed interface MembershipMessage extends Message
      permits MembershipRequest, MembershipRefused, SupportedVersions {}

  /**
   * Pre-vote: asks whether the receiver would promise a ballot, without changing any state (rule
   * E1).
   *
   * @param ballot the ballot that the sender would prepare
   * @param attempt the sequence number of this pre-vote, so that the sender can ignore late
   *     responses to its earlier pre-votes
   */
  record PreVoteRequest(Ballot ballot, long attempt) implements Message {}

  /**
   * Response to a {@link PreVoteRequest}. Granting a pre-vote is not a promise: the sender may
   * still reject the ballot later.
   *
   * @param ballot the ballot of the request
   * @param attempt the pre-vote's sequence number, copied from the request
   * @param granted whether the sender would promise the ballot: it is high enough, and the sender
   *     has not received messages from a healthy leader for some time (rule E2)
   * @param promised the ballot that the sender has promised
   */
  record PreVoteResponse(Ballot ballot, long attempt, boolean granted, Ballot promised)
      implements Message {}

  /**
   * Phase 1a, like Raft's RequestVote: asks the receiver to promise a ballot, and to report the
   * entries that it has accepted (its votes) from {@code firstSlot} on.
   *
   * <p>The sender persists the ballot before it sends this message, so that it cannot reuse the
   * ballot after a restart (rule P1).
   *
   * @param ballot the ballot, owned by the sender
   * @param firstSlot the first slot above the sender's commit index, or, if the {@link Promise}
   *     spans several messages, the first slot not reported yet. The promise covers this slot and
   *     all later ones
   * @param released the ballot of the leader that transferred its leadership to the sender, and no
   *     longer holds a lease in that ballot (rule R7); {@link Ballot#NONE} if there was no
   *     leadership transfer
   */
  record Prepare(Ballot ballot, long firstSlot, Ballot released) implements Vow {
    /** Creates a prepare without a preceding leadership transfer. */
    public Prepare(Ballot ballot, long firstSlot) {
      this(ballot, firstSlot, Ballot.NONE);
    }
  }

  /**
   * Phase 1b, like a granted RequestVote: the sender will reject ballots below {@code ballot}, and
   * reports the entries that it has accepted (its votes) in a range of slots.
   *
   * <p>A large promise is split into several messages (pages), and counts towards the quorum only
   * when its pages cover every slot that the candidate must recover (rule P2). After promising, the
   * sender casts no vote in a lower ballot, so a page cannot miss a later vote below {@code
   * ballot}. The candidate may therefore combine pages in any order, even from responses to
   * different retransmissions of the prepare.
   *
   * @param ballot the promised ballot, as in the {@link Prepare}
   * @param firstSlot the first slot that this page covers
   * @param throughSlot the last slot that this page covers; {@link Long#MAX_VALUE} for the last
   *     page
   * @param chosenThrough the sender's commit index. Slots up to this one are already chosen, so the
   *     candidate fetches any that it lacks instead of proposing in them (rule P5)
   * @param firstRetained the first slot whose decree the sender still has
   * @param faultyThrough the last slot for which the sender may have lost its vote; 0 if it has
   *     lost no records. If {@code votes} has no entry for a slot between {@code chosenThrough + 1}
   *     and {@code faultyThrough}, the vote may have been lost, so this promise does not count
   *     towards the quorum for that slot (rule A8)
   * @param votes the sender's latest vote in each slot of this page above {@code chosenThrough}, in
   *     slot order. A slot without a vote is absent
   * @param clockMillis the sender's wall clock, in milliseconds since the Unix epoch (rule T1)
   */
  record Promise(
      Ballot ballot,
      long firstSlot,
      long throughSlot,
      long chosenThrough,
      long firstRetained,
      long faultyThrough,
      SortedMap<Long, Vote> votes,
      long clockMillis)
      implements Vow {
    /** Takes an unmodifiable copy of the votes, so that later votes do not change this message. */
    public Promise {
      votes = SortedMaps.copyOf(votes);
    }

    /** Creates a promise of an acceptor that has lost no records and whose clock reads 0. */
    public Promise(
        Ballot ballot,
        long firstSlot,
        long throughSlot,
        long chosenThrough,
        long firstRetained,
        SortedMap<Long, Vote> votes) {
      this(ballot, firstSlot, throughSlot, chosenThrough, firstRetained, 0, votes, 0);
    }

    @Override
    public long bytes() {
      return 96 + votes.values().stream().mapToLong(vote -> 32 + vote.bytes()).sum();
    }
  }

  /**
   * Phase 2a, like AppendEntries: proposes a decree for a slot, and asks for the receiver's vote.
   *
   * <p>The leader sends this message in parallel with its own disk write, so it is not a {@link
   * Vow}. The leader's own vote counts only when it is durable, like any other vote.
   *
   * @param ballot the leader's ballot
   * @param slot the slot (log index), starting at 1
   * @param decree the only decree that is proposed for this slot in this ballot (rule P6)
   * @param chosenThrough the leader's commit index, as in {@link Chosen}
   */
  record Accept(Ballot ballot, long slot, Decree decree, long chosenThrough) implements Message {
    @Override
    public long bytes() {
      return 80 + decree.bytes();
    }
  }

  /**
   * Phase 2b: confirms the sender's vote in {@code slot} for the decree proposed in {@code ballot}.
   *
   * @param ballot the ballot of the vote
   * @param slot the slot of the vote
   */
  record Accepted(Ballot ballot, long slot) implements Vow {}

  /**
   * Rejects a {@link Prepare}, {@link Accept} or {@link Heartbeat} because the sender has promised
   * a higher ballot (rule A5).
   *
   * @param rejected the rejected ballot. The receiver ignores the message if this is not its
   *     current ballot
   * @param promised the higher ballot that the sender has promised
   */
  record Nack(Ballot rejected, Ballot promised) implements Message {}

  /**
   * Announces the leader's chosen prefix (commit index). For each slot in that prefix, the receiver
   * may conclude that the decree it voted for is chosen only if it voted in {@code ballot};
   * otherwise it fetches the decree (rule L1).
   *
   * @param ballot the leader's ballot
   * @param through every slot up to this one is chosen
   */
  record Chosen(Ballot ballot, long through) implements Message {}

  /**
   * Heartbeat of the leader. Suppresses elections, and starts a round of acknowledgements that
   * confirms leadership for linearizable reads (rule R2).
   *
   * @param ballot the leader's ballot
   * @param round the number of the heartbeat round in this ballot, starting at 1
   * @param barrierSlot the slot of the barrier, the leader's no-op after the recovered slots. Lower
   *     slots may have been chosen in earlier ballots, so the leader's commit index is up to date
   *     only after this no-op is chosen (rule C4)
   * @param chosenThrough the leader's commit index, as in {@link Chosen}
   * @param agreed the state hash on which a majority of the replicas agrees (rule L10)
   */
  record Heartbeat(
      Ballot ballot, long round, long barrierSlot, long chosenThrough, StateHash agreed)
      implements Message {
    /** Creates a heartbeat without a state hash. */
    public Heartbeat(Ballot ballot, long round, long barrierSlot, long chosenThrough) {
      this(ballot, round, barrierSlot, chosenThrough, StateHash.NONE);
    }
  }

  /**
   * Acknowledges a {@link Heartbeat}: the sender has promised no ballot higher than {@code ballot}.
   *
   * @param ballot the ballot of the heartbeat
   * @param round the round number of the acknowledged heartbeat
   * @param chosenThrough the sender's commit index
   * @param guardMillis the lease that the sender grants, in milliseconds of the sender's clock: for
   *     this time the sender promises no higher ballot to any other node (rule R5); 0 without
   *     leases
   * @param state the sender's latest state hash (rule L10)
   * @param clockMillis the sender's wall clock, in milliseconds since the Unix epoch (rule T1)
   */
  record HeartbeatAck(
      Ballot ballot,
      long round,
      long chosenThrough,
      long guardMillis,
      StateHash state,
      long clockMillis)
      implements Message {
    /** Creates an acknowledgement that grants no lease, and has no state hash or clock reading. */
    public HeartbeatAck(Ballot ballot, long round, long chosenThrough) {
      this(ballot, round, chosenThrough, 0, StateHash.NONE, 0);
    }
  }

  /**
   * Leadership transfer: asks the receiver to start an election at once. The leader stops proposing
   * before it sends this message (rule E5).
   *
   * @param ballot the leader's ballot
   */
  record TimeoutNow(Ballot ballot) implements Message {}
}
