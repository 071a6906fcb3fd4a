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
  private final List<Early> early = new ArrayList<>();
  private List<Asked> waiting = new ArrayList<>();
  private List<Asked> underway = new ArrayList<>();
  private long underwayRound;
  private long round;

  private record Early(NodeId from, ReadIndexRequest ask) {
    Asked at(long slot) {
      return new Asked(from, new ReadIndexResponse(ask.boot(), ask.ask(), slot, ask.mayLease()));
    }
  }

  private record Asked(NodeId from, ReadIndexResponse answer) {}

  ReadRounds(Outbox outbox) {
    this.outbox = outbox;
  }

  /**
   * Handles a request for a read index. The request waits until the barrier is chosen: before that,
   * the leader's prefix may lack decrees whose results clients have received from earlier leaders
   * (rule R1).
   */
  void onReadIndexRequest(NodeId from, ReadIndexRequest ask, long chosenThrough, long barrierSlot) {
    Early asked = new Early(from, ask);
    if (chosenThrough < barrierSlot) {
      early.add(asked);
    } else {
      waiting.add(asked.at(chosenThrough));
    }
  }

  /**
   * Sets the current prefix as the read index of the requests that arrived before the barrier was
   * chosen.
   */
  void onBarrierChosen(long chosenThrough) {
    for (Early asked : early) {
      waiting.add(asked.at(chosenThrough));
    }
    early.clear();
  }

  /** Returns the number of the latest round. */
  long round() {
    return round;
  }

  /** Returns whether a round should begin now instead of with the next heartbeat. */
  boolean wantsRound() {
    return underway.isEmpty() && !waiting.isEmpty();
  }

  /**
   * Begins a round and returns its number. The round serves all waiting requests, unless a round
   * for earlier requests is still in flight.
   */
  long beginRound() {
    round++;
    if (underway.isEmpty()) {
      underway = waiting;
      waiting = new ArrayList<>();
      underwayRound = round;
    }
    return round;
  }

  /**
   * Answers the requests in flight if their round is confirmed. Returns whether any were answered.
   */
  boolean answerConfirmed(PeerProgress peers) {
    if (underway.isEmpty() || !peers.isConfirmed(underwayRound)) {
      return false;
    }
    for (Asked asked : underway) {
      outbox.send(asked.from, asked.answer);
    }
    underway = new ArrayList<>();
    return true;
  }
}
