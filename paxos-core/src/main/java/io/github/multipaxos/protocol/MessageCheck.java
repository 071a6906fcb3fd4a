package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.slots.Acceptor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects messages that no correct node sends (rule A6). This is not a defence against malicious
 * nodes: it keeps a defect or a wrong configuration of one node from affecting all others.
 */
final class MessageCheck {

  /**
   * The maximum number of slots by which an {@code Accept} may be ahead of the commit index that it
   * carries. A correct leader never reaches this limit: it skips no slots, so it would have to hold
   * this many uncommitted decrees in memory.
   */
  static final long MAX_SLOT_JUMP = 1L << 32;

  /**
   * The highest valid slot. At a million slots per second it is reached after two thousand years.
   */
  static final long LAST_SLOT = 1L << 56;

  private MessageCheck() {}

  /** Returns a description of what is wrong with the message; empty if it is valid. */
  static Optional<String> faultOf(
      Message message, NodeId from, CurrentEpoch epoch, Acceptor acceptor) {
    Ballot owned = ballotOfSender(message);
    if (owned != null && !owned.node().equals(from)) {
      return Optional.of("ballot " + owned + " of another node");
    }
    if (owned != null && owned.epoch() == epoch.configuration().epoch() && !epoch.mayLead(from)) {
      return Optional.of("ballot " + owned + " of a node that may not lead");
    }
    Ballot reported = owned != null ? owned : reportedBallot(message);
    if (reported != null && !acceptor.isPlausible(reported)) {
      return Optional.of("ballot " + reported + " far above " + acceptor.promised());
    }
    long first = firstSlot(message);
    long last = lastSlot(message);
    if (first < 1 || last > LAST_SLOT) {
      return Optional.of("slot " + (first < 1 ? first : last));
    }
    return message instanceof Accept accept
            && accept.slot() - accept.chosenThrough() > MAX_SLOT_JUMP
        ? Optional.of("slot " + accept.slot() + " far above " + accept.chosenThrough())
        : Optional.empty();
  }

  /**
   * Returns the sender's own ballot if the message comes from a leader or candidate, and the
   * promised ballot if it is a nack or a pre-vote response. Returns {@link Ballot#NONE} for other
   * messages.
   */
  static Ballot promisedBySender(Message message) {
    Ballot owned = ballotOfSender(message);
    Ballot reported = owned != null ? owned : reportedBallot(message);
    return reported == null ? Ballot.NONE : reported;
  }

  /**
   * Returns the ballot of a message that only the ballot's owner may send, such as a prepare or an
   * accept; null for other messages.
   */
  private static @Nullable Ballot ballotOfSender(Message message) {
    if (message instanceof Accept accept) {
      return accept.ballot();
    } else if (message instanceof Chosen chosen) {
      return chosen.ballot();
    } else if (message instanceof Heartbeat heartbeat) {
      return heartbeat.ballot();
    } else if (message instanceof Prepare prepare) {
      return prepare.ballot();
    } else if (message instanceof PreVoteRequest preVote) {
      return preVote.ballot();
    } else if (message instanceof TimeoutNow timeoutNow) {
      return timeoutNow.ballot();
    }
    return null;
  }

  /** Returns the ballot that the sender says it has promised, or null. */
  private static @Nullable Ballot reportedBallot(Message message) {
    if (message instanceof Nack nack) {
      return nack.promised();
    } else if (message instanceof PreVoteResponse answer) {
      return answer.promised();
    }
    return null;
  }

  /** Returns the lowest slot that the message names, or 1 if it names none. */
  private static long firstSlot(Message message) {
    if (message instanceof Accept accept) {
      return accept.slot();
    } else if (message instanceof Accepted accepted) {
      return accepted.slot();
    } else if (message instanceof Prepare prepare) {
      return prepare.firstSlot();
    } else if (message instanceof Promise promise) {
      return promise.votes().isEmpty()
          ? promise.firstSlot()
          : Math.min(promise.firstSlot(), promise.votes().firstKey());
    } else if (message instanceof Fetch fetch) {
      return fetch.firstSlot();
    } else if (message instanceof Decrees decrees) {
      return Math.min(decrees.firstSlot(), decrees.firstRetained());
    } else if (message instanceof SnapshotRequest request
        && (request.slot() < 0 || request.offset() < 0)) {
      return Math.min(request.slot(), request.offset());
    } else if (message instanceof SnapshotPart part && part.offset() < 0) {
      return part.offset();
    }
    return 1;
  }

  /** Returns the highest slot that the message names, or 0 if it names none. */
  private static long lastSlot(Message message) {
    if (message instanceof Accept accept) {
      return Math.max(accept.slot(), accept.chosenThrough());
    } else if (message instanceof Accepted accepted) {
      return accepted.slot();
    } else if (message instanceof Chosen chosen) {
      return chosen.through();
    } else if (message instanceof Heartbeat heartbeat) {
      return Math.max(heartbeat.barrierSlot(), heartbeat.chosenThrough());
    } else if (message instanceof Message.HeartbeatAck ack) {
      return ack.chosenThrough();
    } else if (message instanceof Prepare prepare) {
      return prepare.firstSlot();
    } else if (message instanceof Promise promise) {
      long known = Math.max(promise.chosenThrough(), promise.faultyThrough());
      return promise.votes().isEmpty() ? known : Math.max(known, promise.votes().lastKey());
    } else if (message instanceof Decrees decrees) {
      return Math.max(decrees.chosenThrough(), decrees.firstSlot());
    } else if (message instanceof SnapshotPart part) {
      return part.snapshot().slot();
    } else if (message instanceof ReadIndexResponse index) {
      return index.slot();
    }
    return 0;
  }
}
