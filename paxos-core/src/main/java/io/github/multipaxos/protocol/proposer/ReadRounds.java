package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Implements the leader's side of the read index protocol. The read index is the leader's commit
 * index when the request arrives. The leader then sends a heartbeat, and responds once a quorum has
 * acknowledged it. The acknowledgements prove that no newer leader had committed further entries
 * when the request arrived (rule R2). All waiting requests share one heartbeat round, and several
 * rounds can be in flight.
 */
final class ReadRounds {

  private final Outbox outbox;
  private final List<DeferredRequest> deferred = new ArrayList<>();
  private List<PendingResponse> waiting = new ArrayList<>();
  private final Queue<Round> inFlight = new ArrayDeque<>();
  private long round;
  private long askedMillis;

  /** The responses that the confirmation of a round releases. */
  private record Round(long number, List<PendingResponse> responses) {}

  private record DeferredRequest(NodeId from, ReadIndexRequest request) {
    PendingResponse at(long slot) {
      return new PendingResponse(
          from,
          new ReadIndexResponse(request.boot(), request.requestId(), slot, request.mayLease()));
    }
  }

  private record PendingResponse(NodeId from, ReadIndexResponse response) {}

  ReadRounds(Outbox outbox) {
    this.outbox = outbox;
  }

  /**
   * Handles a request for a read index. The request waits until the barrier, the no-op after the
   * recovered slots, is committed, because until then the leader's commit index may not cover
   * writes that earlier leaders have acknowledged (rule R1).
   */
  void onReadIndexRequest(
      NodeId from, ReadIndexRequest request, long chosenThrough, long barrierSlot) {
    DeferredRequest pending = new DeferredRequest(from, request);
    if (chosenThrough < barrierSlot) {
      deferred.add(pending);
    } else {
      waiting.add(pending.at(chosenThrough));
    }
  }

  /**
   * Assigns the current commit index as the read index of the requests that were waiting for the
   * barrier to be committed.
   */
  void onBarrierChosen(long chosenThrough) {
    for (DeferredRequest pending : deferred) {
      waiting.add(pending.at(chosenThrough));
    }
    deferred.clear();
  }

  /** Returns the number of the latest heartbeat round. */
  long round() {
    return round;
  }

  /**
   * Returns whether to send a heartbeat at once, because reads are waiting. While earlier reads
   * await their acknowledgements, that happens at most once in a millisecond. The reads of a short
   * line thus share their rounds, and those of a long line do not wait for each other.
   */
  boolean needsRound(long nowMillis) {
    boolean isNeeded = !waiting.isEmpty() && (inFlight.isEmpty() || nowMillis != askedMillis);
    askedMillis = isNeeded ? nowMillis : askedMillis;
    return isNeeded;
  }

  /**
   * Begins a heartbeat round and returns its number. The new round confirms leadership for the
   * waiting read index requests.
   */
  long beginRound() {
    round++;
    if (!waiting.isEmpty()) {
      inFlight.add(new Round(round, waiting));
      waiting = new ArrayList<>();
    }
    return round;
  }

  /** Sends the read index responses whose heartbeat round a quorum has acknowledged. */
  void answerConfirmed(PeerProgress peers) {
    while (!inFlight.isEmpty() && peers.isConfirmed(inFlight.element().number)) {
      for (PendingResponse pending : inFlight.remove().responses) {
        outbox.send(pending.from, pending.response);
      }
    }
  }
}
