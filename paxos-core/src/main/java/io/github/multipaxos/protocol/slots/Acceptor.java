package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.record.LogRecord;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements the Paxos acceptor, which answers a {@code Prepare} with a promise and an {@code
 * Accept} with a vote. It persists its promises and votes, because the safety of the protocol
 * depends on them. A promise or vote is confirmed to the proposer only once it is durable. Promises
 * and votes survive changes of role and leader.
 *
 * <p>Votes in committed slots are kept on disk only, because no new leader proposes in those slots
 * (rule P5). Votes in uncommitted slots are cached in {@link Votes} up to a memory limit, and
 * otherwise read from the log.
 */
public final class Acceptor {

  /**
   * How far the counter of a received ballot may exceed that of the promised ballot. A correct node
   * increments the counter by 1 per election.
   */
  static final long MAX_COUNTER_JUMP = 1L << 32;

  private final Outbox outbox;
  private final Clock clock;
  private final Votes votes;
  private final long pageBytes;
  private final PagesInTransit inTransit;
  private long faultyThrough;
  private Ballot promised;

  /**
   * Creates an acceptor with the promise and the votes that were recovered from the log.
   *
   * @param pageBytes the maximum size of the votes in one {@code Promise} message, in bytes, unless
   *     a single vote is larger
   */
  public Acceptor(
      Outbox outbox, Clock clock, RecoveredState recovered, long pageBytes, ProtocolTiming timing) {
    this.inTransit = new PagesInTransit(timing);
    this.outbox = outbox;
    this.clock = clock;
    this.pageBytes = pageBytes;
    this.promised = recovered.promised();
    this.votes = recovered.latestVotes();
    this.faultyThrough = Math.max(recovered.faultyThrough(), recovered.settledThrough());
    votes.removeBefore(promised.epoch()); // rule M6
  }

  /**
   * Enters a new configuration (epoch): promises the lowest ballot of the epoch, so that this node
   * never votes in an earlier epoch again (rule M2). Discards the votes that were cast in earlier
   * epochs for slots after the configuration change, because their decrees can never be chosen
   * there.
   */
  public void enter(long epoch) {
    Ballot beginning = Ballot.lowestOf(epoch);
    if (promised.isBelow(beginning)) { // otherwise it has voted in this epoch and lost records
      faultyThrough = 0;
      raise(beginning);
    }
    votes.removeBefore(epoch);
  }

  public Ballot promised() {
    return promised;
  }

  /**
   * Returns this node's votes in the slots above the commit index. Callers must not change them.
   */
  public Votes votes() {
    return votes;
  }

  /**
   * Returns whether a correct node could be using this ballot: false if its counter is too far
   * above that of the promised ballot (rule A6).
   */
  public boolean isPlausible(Ballot ballot) {
    boolean isLater = ballot.epoch() > promised.epoch();
    Ballot base = isLater ? Ballot.lowestOf(ballot.epoch()) : promised;
    return ballot.counter() - base.counter() <= MAX_COUNTER_JUMP;
  }

  /**
   * Handles a prepare (phase 1a, rule A1). Sends a nack if this node has promised a higher ballot.
   * Otherwise promises the prepare's ballot, and responds with as many of the requested votes as
   * fit into one message.
   */
  public void onPrepare(NodeId from, Prepare prepare, long chosenThrough, long firstRetained) {
    if (prepare.ballot().isBelow(promised)) {
      outbox.send(from, new Nack(prepare.ballot(), promised));
      return;
    }
    raise(prepare.ballot()); // no effect if the prepare is a retransmission
    promise(from, prepare, chosenThrough, firstRetained);
  }

  /**
   * Sends one part (page) of a phase 1b response, which may be too large for a single message
   * (rules A4 and A9). The page contains the votes from the requested slot on. It ends at its size
   * limit, or before the first vote whose decree is not in memory. If the page would start with a
   * vote whose decree is not in memory, that vote is first read from the log, and {@link
   * #onVotesRead} sends the page. The candidate requests the next page when it has received this
   * one, so only one page is in flight at a time, however large the promise is.
   */
  private void promise(NodeId to, Prepare prepare, long chosenThrough, long firstRetained) {
    long firstSlot = Math.max(prepare.firstSlot(), chosenThrough + 1);
    long firstInLog = votes.inLog().firstFrom(firstSlot);
    if (firstInLog == firstSlot) {
      long throughSlot = votes.inLog().throughOf(firstSlot);
      outbox.readVotes(new Effects.VoteRead(to, prepare, firstSlot, throughSlot, pageBytes));
      return;
    }
    SortedMap<Long, Vote> page = new TreeMap<>();
    long throughSlot = firstInLog == Long.MAX_VALUE ? firstInLog : firstInLog - 1;
    long bytes = 0;
    for (var entry : votes.inMemory().subMap(firstSlot, firstInLog).entrySet()) {
      bytes += entry.getValue().bytes();
      if (!page.isEmpty() && bytes > pageBytes) {
        throughSlot = page.lastKey();
        break;
      }
      page.put(entry.getKey(), entry.getValue());
    }
    sendPage(to, firstSlot, throughSlot, chosenThrough, firstRetained, page);
  }

  /**
   * Sends the next message (page) of a promise with votes that were read from the log (rule A9).
   * The read is asynchronous, so the page ends before the first vote that a newer vote has replaced
   * in the meantime. Sends nothing if a higher ballot has been promised meanwhile; the candidate
   * will repeat its request, and be refused.
   */
  public void onVotesRead(Event.VotesRead read, long chosenThrough, long firstRetained) {
    Ballot requested = read.prepare().ballot();
    long firstSlot = read.firstSlot();
    if (!requested.equals(promised)) {
      return;
    }
    Ballot voted = firstSlot <= chosenThrough ? null : votes.inLog().get(firstSlot);
    if (voted == null) { // since the read was requested, the slot was learnt or got a new vote
      promise(read.to(), read.prepare(), chosenThrough, firstRetained);
      return;
    }
    SortedMap<Long, Vote> page = new TreeMap<>();
    long slot = firstSlot;
    for (Vote vote : read.votes()) {
      if (!vote.ballot().equals(votes.ballot(slot))) {
        break;
      }
      page.put(slot++, vote);
    }
    if (page.isEmpty()) {
      if (voted.equals(requested)) {
        return; // a new vote, in this ballot: the candidate already leads
      }
      if (!read.votes().isEmpty()) {
        markFaulty(firstSlot);
      }
    }
    long throughSlot = Math.max(firstSlot, slot - 1);
    sendPage(
        read.to(),
        firstSlot,
        throughSlot < votes.last() ? throughSlot : Long.MAX_VALUE,
        chosenThrough,
        firstRetained,
        page);
  }

  /**
   * Records that this node has lost its latest vote in {@code slot}, because the log returned a
   * vote of a different ballot (rule A8).
   */
  private void markFaulty(long slot) {
    votes.remove(slot);
    faultyThrough = Math.max(faultyThrough, slot);
  }

  /**
   * Sends one message (page) of a promise. Each page states the highest slot in which this node may
   * have lost a vote (rule A8). If this node knows that a slot is committed but lacks its decree,
   * it reports its vote in that slot as lost. If reading a vote from the log has failed, this page
   * reports the vote as lost; the next prepare retries the read.
   */
  private void sendPage(
      NodeId to,
      long firstSlot,
      long throughSlot,
      long chosenThrough,
      long firstRetained,
      SortedMap<Long, Vote> page) {
    boolean isUnread = page.isEmpty() && votes.inLog().get(firstSlot) != null;
    long faulty = Math.max(faultyThrough, isUnread ? firstSlot : 0);
    Promise promise =
        new Promise(
            promised,
            firstSlot,
            throughSlot,
            chosenThrough,
            firstRetained,
            faulty > chosenThrough ? faulty : 0,
            page,
            clock.wallMillis());
    if (inTransit.add(promise, clock.tick())) {
      outbox.vow(to, promise);
    }
  }

  /**
   * Votes for a decree unless a higher ballot has been promised (rule A2).
   *
   * @param isChosen whether the slot is known to be chosen, in which case the accept is
   *     acknowledged without recording a vote
   */
  public void onAccept(NodeId from, Accept accept, boolean isChosen) {
    Ballot ballot = accept.ballot();
    if (ballot.isBelow(promised)) {
      outbox.send(from, new Nack(ballot, promised));
      return;
    }
    if (ballot.equals(votes.ballot(accept.slot()))) { // recorded when it was first cast
      requireSameDecree(accept.slot(), votes.inMemory(accept.slot()), accept.decree());
    } else if (isChosen) {
      raise(ballot); // rule A7: a late vote for another decree must not be the slot's latest record
    } else {
      vote(accept.slot(), new Vote(ballot, accept.decree()));
    }
    outbox.vow(from, new Accepted(ballot, accept.slot()));
  }

  private void raise(Ballot ballot) {
    if (ballot.isAbove(promised)) {
      promised = ballot;
      outbox.persist(new LogRecord.Promised(ballot));
    }
  }

  private void vote(long slot, Vote vote) {
    promised = vote.ballot(); // the vote's record carries the ballot, so no Promised is needed
    outbox.persist(new LogRecord.Voted(slot, vote));
    votes.put(slot, vote);
  }

  /**
   * Checks that a leader has not proposed two different decrees for one slot in the same ballot
   * (rule A3). The check is skipped if the earlier decree is not in memory.
   */
  private static void requireSameDecree(long slot, @Nullable Vote earlier, Decree decree) {
    if (earlier != null && !earlier.decree().equals(decree)) {
      throw new SafetyViolation(
          "slot "
              + slot
              + " was given two decrees in ballot "
              + earlier.ballot()
              + ": "
              + earlier.decree()
              + " and "
              + decree);
    }
  }

  /**
   * Appends the promised ballot to the log again, because compaction is about to delete the
   * original record (rule L8).
   */
  public void persistPromise() {
    outbox.persist(new LogRecord.Promised(promised));
  }

  /**
   * Evicts from memory the votes in all slots up to and including {@code slot}, which must be
   * committed. The votes stay on disk.
   */
  public void removeThrough(long slot) {
    votes.removeThrough(slot);
  }
}
