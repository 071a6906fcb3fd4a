package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs a single phase 1 of Paxos that covers all slots above the candidate's commit index. Collects
 * promises until a prepare quorum has promised, and keeps for each slot the reported vote with the
 * highest ballot.
 */
public final class Preparation implements ProposerState {

  private final Membership membership;
  private final Prepare prepare;
  private final NodeId self;
  private final int electionTicks;
  private final long patienceTicks;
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

  Preparation(ProtocolConfig config, Prepare prepare, int doublings, long tick) {
    this.membership = config.membership();
    this.promisers = new PromiseQuorum(membership);
    this.prepare = prepare;
    this.electionTicks = config.timing().electionTicks();
    this.self = config.self();
    this.patienceTicks = (2L * electionTicks) << doublings;
    this.endTick = tick + patienceTicks;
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
   * Returns the {@code Prepare} to send to a voter whose promise is missing or incomplete. It
   * requests votes from the first slot that the voter has not reported yet (rule P2). After the
   * first message of a promise, the prepare skips the slots that any voter has reported as chosen:
   * the votes in those slots are not needed (rule P5), and might not fit into this node's memory.
   */
  Prepare prepareFor(NodeId voter) {
    PromisePages promised = pages.get(voter);
    return promised == null
        ? prepare
        : new Prepare(ballot(), promised.firstMissing(chosenThrough), prepare.released());
  }

  /**
   * Adds one part (page) of a voter's promise (rule P2). The voter counts towards the quorum once
   * all its pages for this ballot have arrived. Each page with new content extends the election's
   * deadline.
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
    if (isNew && from.equals(self)) { // only now is the prepare sent to the others
      endTick = tick + patienceTicks;
    }
    if (promised.isComplete(chosenThrough)) {
      promisers.add(from, promised);
      promised.votes().forEach(this::keepHigher);
      pages.remove(from);
      return false;
    }
    if (isNew) {
      pageTick = tick;
      endTick = tick + patienceTicks;
    }
    return isNew;
  }

  /**
   * Returns whether this candidate is still receiving a promise that spans several messages
   * (pages). The result is false if no new page has arrived within the last election timeout.
   */
  boolean isReceivingPages(long tick) {
    return !pages.isEmpty() && pageTick != Long.MIN_VALUE && tick - pageTick < electionTicks;
  }

  /** Keeps the vote with the highest ballot in each slot (rule P3). */
  private void keepHigher(long slot, Vote vote) {
    highestVotes.merge(
        slot, vote, (kept, other) -> kept.ballot().isBelow(other.ballot()) ? other : kept);
  }

  /**
   * Returns whether a prepare quorum has reported its votes for every uncommitted slot. A promise
   * does not count for a slot in which its sender may have lost a vote (rule A8).
   *
   * @param prefix the candidate's own commit index, which may have advanced since phase 1 began
   */
  boolean isPromised(long prefix) {
    return hasQuorum() && firstUnknown(prefix) == 0;
  }

  boolean hasQuorum() {
    return membership.isPrepareQuorum(promisers.all());
  }

  private long firstUnknown(long prefix) {
    return promisers.firstUnknown(Math.max(chosenThrough, prefix));
  }

  /**
   * Returns a {@link Notice} for the operator if a quorum has promised, but this candidate cannot
   * lead because too many of those voters may have lost their vote in the same slot (rule A8). The
   * notice is returned at most once per election.
   */
  Optional<Notice> faultToReport(long prefix) {
    if (isFaultReported || !hasQuorum()) {
      return Optional.empty();
    }
    long slot = firstUnknown(prefix);
    if (slot == 0) {
      return Optional.empty();
    }
    isFaultReported = true;
    return Optional.of(new Notice.AwaitsVotes(ballot(), slot, promisers.lostBy(slot)));
  }

  /** Returns the highest commit index that a promise has reported (rule P5). */
  public long chosenThrough() {
    return chosenThrough;
  }

  /** Returns true on the first call only, so that {@link Notice.AwaitsDecrees} is emitted once. */
  boolean shouldReportAwaiting() {
    boolean should = !isAwaitingReported;
    isAwaitingReported = true;
    return should;
  }

  /**
   * Returns the voter that reported the highest commit index, from which the candidate catches up.
   */
  public NodeId mostUpToDate() {
    return mostUpToDate;
  }

  /**
   * Returns the decrees that the new leader must propose again: for each slot the decree of the
   * reported vote with the highest ballot (rule P3), with two exceptions for configuration changes
   * (stop signs).
   *
   * <p>A configuration change cannot have been chosen if a later slot has a vote in a higher
   * ballot. If the change had been chosen, every leader with a higher ballot would have found it in
   * phase 1 and proposed nothing after it. A configuration change that cannot have been chosen is
   * replaced by a no-op (rule M4). A configuration change that is not replaced ends the current
   * configuration: nothing can have been chosen in later slots, so their votes are ignored (rule
   * M5).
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

  void onHeldUp(long ticks) {
    endTick += ticks;
  }

  boolean isExpired(long tick) {
    return tick >= endTick;
  }

  /**
   * Returns whether it is time to send the prepare again, and if so, restarts the retransmission
   * timer.
   */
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
