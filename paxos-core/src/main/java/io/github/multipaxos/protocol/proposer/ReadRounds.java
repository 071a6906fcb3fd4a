package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements the leader's side of the read index protocol. The read index is the leader's commit
 * index when the request arrives. The leader then sends a heartbeat, and responds once a quorum has
 * acknowledged it. The acknowledgements prove that no newer leader had committed further entries
 * when the request arrived (rule R2). All waiting requests share one heartbeat round.
 */
final class ReadRounds {

  private final Outbox outbox;
  private final List<DeferredRequest> deferred = new ArrayList<>();
  private List<PendingResponse> waiting = new ArrayList<>();
  private List<PendingResponse> inFlight = new ArrayList<>();
  private long inFlightRound;
  private long round;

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
   * Returns whether to send a heartbeat at once: reads are waiting, and no earlier reads still
   * await the acknowledgements of their heartbeat.
   */
  boolean needsRound() {
    return inFlight.isEmpty() && !waiting.isEmpty();
  }

  /**
   * Begins a heartbeat round and returns its number. The new round confirms leadership for the
   * waiting read index requests. If an earlier batch of requests is still in flight, the waiting
   * requests stay queued for a later round instead.
   */
  long beginRound() {
    round++;
    if (inFlight.isEmpty()) {
      inFlight = waiting;
      waiting = new ArrayList<>();
      inFlightRound = round;
    }
    return round;
  }

  /**
   * Sends the pending read index responses if a quorum has acknowledged their heartbeat round.
   * Returns whether any were sent.
   */
  boolean answerConfirmed(PeerProgress peers) {
    if (inFlight.isEmpty() || !peers.isConfirmed(inFlightRound)) {
      return false;
    }
    for (PendingResponse pending : inFlight) {
      outbox.send(pending.from, pending.response);
    }
    inFlight = new ArrayList<>();
    return true;
  }
}
