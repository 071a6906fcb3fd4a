package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs phase 1, once for all slots above the candidate's chosen prefix. Collects promises until a
 * prepare quorum has promised, and keeps for each slot the reported vote with the highest ballot.
 */
final class Preparation implements Proposing {

  private final Membership membership;
  private final Prepare prepare;
  private final int electionTicks;
  private final SortedMap<NodeId, PromisePages> pages = new TreeMap<>();
  private final PromiseQuorum promisers;
  private final TreeMap<Long, Vote> highestVotes = new TreeMap<>();
  private boolean isAwaitingReported;
  private boolean isFaultReported;
  private long sentTick;
  private long pageTick = Long.MIN_VALUE;
  private long endTick;
  private long chosenThrough;
  private NodeId mostUpToDate;

  Preparation(ProtocolConfig config, Prepare prepare, long tick) {
    this.membership = config.membership();
    this.promisers = new PromiseQuorum(membership);
    this.prepare = prepare;
    this.electionTicks = config.timing().electionTicks();
    this.endTick = tick + 2L * electionTicks;
    this.sentTick = tick;
    this.mostUpToDate = config.self();
  }

  Ballot ballot() {
    return prepare.ballot();
  }

  Prepare prepare() {
    return prepare;
  }

  /**
   * Returns the prepare for a voter whose promise is missing or incomplete: it requests the first
   * missing page (rule P2). Does not request votes in slots that any voter knows to be chosen: they
   * are not needed (rule P5), and may not fit into the memory of this node.
   */
  Prepare prepareFor(NodeId voter) {
    PromisePages promised = pages.get(voter);
    return promised == null
        ? prepare
        : new Prepare(ballot(), promised.firstMissing(chosenThrough), prepare.released());
  }

  /**
   * Adds a page of a promise (rule P2). A promise counts once, in exactly this ballot, and only
   * when all its pages have arrived. Each page with new content extends the campaign's deadline.
   *
   * @return whether the voter has more pages and should be asked for the next one now
   */
  boolean onPromise(NodeId from, Promise promise, long tick) {
    if (!promise.ballot().equals(ballot()) || promisers.all().contains(from)) {
      return false;
    }
    PromisePages promised =
        pages.computeIfAbsent(from, node -> new PromisePages(prepare.firstSlot()));
    boolean isNew = promised.add(promise); // a repeated page triggers no request
    if (promise.chosenThrough() > chosenThrough) {
      chosenThrough = promise.chosenThrough();
      mostUpToDate = from;
    }
    if (promised.isComplete(chosenThrough)) {
      promisers.add(from, promised);
      promised.votes().forEach(this::keepHigher);
      pages.remove(from);
      return false;
    }
    if (isNew) {
      pageTick = tick;
      endTick = tick + 2L * electionTicks;
    }
    return isNew;
  }

  /** Returns whether the promise of some voter is incomplete and pages are still arriving. */
  boolean isReceivingPages(long tick) {
    return !pages.isEmpty() && pageTick != Long.MIN_VALUE && tick - pageTick < electionTicks;
  }

  /** Keeps the vote with the highest ballot in each slot (rule P3). */
  private void keepHigher(long slot, Vote vote) {
    highestVotes.merge(
        slot, vote, (kept, other) -> kept.ballot().isBelow(other.ballot()) ? other : kept);
  }

  /**
   * Returns whether a prepare quorum has promised for every slot. A promise does not count for a
   * slot in which its sender may have lost a vote (rule A8).
   *
   * @param prefix the last slot of the candidate's own chosen prefix, which may have grown
   *     meanwhile
   */
  boolean isPromised(long prefix) {
    return membership.isPrepareQuorum(promisers.all()) && firstUnknown(prefix) == 0;
  }

  private long firstUnknown(long prefix) {
    return promisers.firstUnknown(Math.max(chosenThrough, prefix));
  }

  /**
   * Returns, only once, a notice about the slot whose lost votes keep this candidate from leading
   * although a quorum has promised (rule A8).
   */
  Optional<Notice> faultToReport(long prefix) {
    if (isFaultReported || !membership.isPrepareQuorum(promisers.all())) {
      return Optional.empty();
    }
    long slot = firstUnknown(prefix);
    if (slot == 0) {
      return Optional.empty();
    }
    isFaultReported = true;
    return Optional.of(new Notice.AwaitsVotes(ballot(), slot, promisers.lostBy(slot)));
  }

  /** Returns the last slot of the longest chosen prefix that a promise has reported (rule P5). */
  long chosenThrough() {
    return chosenThrough;
  }

  /** Returns true on the first call only, so that {@link Notice.AwaitsDecrees} is emitted once. */
  boolean shouldReportAwaiting() {
    boolean should = !isAwaitingReported;
    isAwaitingReported = true;
    return should;
  }

  /** Returns the node that knows the decrees up to {@link #chosenThrough}. */
  NodeId mostUpToDate() {
    return mostUpToDate;
  }

  /**
   * Returns the decrees that the new leader must propose again: for each slot the decree of the
   * reported vote with the highest ballot (rule P3), with two exceptions for stop signs.
   *
   * <p>A stop sign is void if a later slot has a vote of a higher ballot: the leader of that ballot
   * knew that the stop sign was not chosen, because otherwise it would have proposed nothing after
   * it. A no-op replaces a void stop sign (rule M4). Nothing can have been chosen above a stop sign
   * that is not void, so votes above it are ignored (rule M5).
   */
  SortedMap<Long, Vote> votesToRecover() {
    TreeMap<Long, Vote> recovered = new TreeMap<>(highestVotes);
    Ballot highestAbove = Ballot.NONE;
    for (var reported : highestVotes.descendingMap().entrySet()) {
      Ballot voted = reported.getValue().ballot();
      if (reported.getValue().decree() instanceof Decree.StopSign) {
        if (highestAbove.isAbove(voted)) {
          recovered.put(reported.getKey(), new Vote(voted, Decree.Noop.INSTANCE));
        } else {
          SortedMaps.removeAbove(recovered, reported.getKey());
        }
      }
      highestAbove = highestAbove.isBelow(voted) ? voted : highestAbove;
    }
    return recovered;
  }

  boolean isExpired(long tick) {
    return tick >= endTick;
  }

  /** Returns whether it is time to send the prepare again, and if so, marks it as sent. */
  boolean isDue(long tick, int retransmitTicks) {
    boolean isDue = tick - sentTick >= retransmitTicks;
    if (isDue) {
      sentTick = tick;
    }
    return isDue;
  }

  /** Returns the voters whose promises are missing or incomplete. */
  List<NodeId> missing() {
    List<NodeId> missing = new ArrayList<>(membership.voters());
    missing.removeAll(promisers.all());
    return missing;
  }
}
