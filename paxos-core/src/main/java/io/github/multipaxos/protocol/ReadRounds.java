package io.github.multipaxos.protocol;

import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the read index for the requests that a leader receives. The index is the chosen prefix when
 * the request arrived. The response is sent when a quorum has confirmed a round that began after
 * the request had arrived. Without that, another node might already lead and have chosen further
 * decrees (rule R2). All waiting requests share one round.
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
   * Handles a request for a read index. The request waits until the barrier is chosen: before that,
   * the leader's prefix may lack decrees whose results clients have received from earlier leaders
   * (rule R1).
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
   * Sets the current prefix as the read index of the requests that arrived before the barrier was
   * chosen.
   */
  void onBarrierChosen(long chosenThrough) {
    for (DeferredRequest pending : deferred) {
      waiting.add(pending.at(chosenThrough));
    }
    deferred.clear();
  }

  /** Returns the number of the latest round. */
  long round() {
    return round;
  }

  /** Returns whether a round should begin now instead of with the next heartbeat. */
  boolean needsRound() {
    return inFlight.isEmpty() && !waiting.isEmpty();
  }

  /**
   * Begins a round and returns its number. The round serves all waiting requests, unless a round
   * for earlier requests is still in flight.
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
   * Answers the requests in flight if their round is confirmed. Returns whether any were answered.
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
