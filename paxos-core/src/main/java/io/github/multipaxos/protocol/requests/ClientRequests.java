package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.VoterClocks;
import io.github.multipaxos.protocol.proposer.Leadership;
import io.github.multipaxos.protocol.proposer.Lease;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.List;

/**
 * Handles client requests, whether submitted on this node or forwarded by another node. Routes each
 * request to the leader, and ensures that it gets exactly one answer, at the latest when its
 * deadline expires (rules C1 and C5).
 */
public final class ClientRequests {

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final Proposals proposals;
  private final Reads reads;
  private final Reads leasedReads;
  private final ForwardedCommands forwardedCommands;
  private final Batcher batcher;
  private final Allowance allowance = new Allowance();
  private final CurrentEpoch epoch;
  private Ballot recoveredIn = Ballot.NONE;

  public ClientRequests(ProtocolConfig config, Outbox outbox, CurrentEpoch epoch) {
    this.config = config;
    this.epoch = epoch;
    this.outbox = outbox;
    this.proposals = new Proposals(outbox, config);
    this.reads = new Reads(outbox, config, false);
    this.leasedReads = new Reads(outbox, config, true);
    this.forwardedCommands = new ForwardedCommands(outbox, config.limits().backlogBytes());
    this.batcher = new Batcher(config, proposals, forwardedCommands);
  }

  public void onProposed(Event.Proposed proposed) {
    proposals.onProposed(
        proposed.commands(), proposed.deadlineTick(), proposed.isUrgent(), proposed.mark());
  }

  /**
   * Queues a read. If leases are disabled, a read that allows a lease is confirmed by a quorum
   * instead.
   */
  public void onRead(Event.ClientRead request, long tick) {
    if (request instanceof Event.StaleReadRequested stale) {
      reads.onReadRequested(stale, tick);
    } else if (request instanceof Event.LeasedReadRequested && config.timing().lease().isOn()) {
      leasedReads.onReadRequested(request.read(), request.deadlineTick());
    } else {
      reads.onReadRequested(request.read(), request.deadlineTick());
    }
  }

  public void onPace(Event.Pace pace, long tick) {
    allowance.onPace(pace, tick);
  }

  public void onRefused(Refused refused) {
    proposals.onRefused(refused);
  }

  public void onReadIndexResponse(ReadIndexResponse index) {
    reads.onReadIndexResponse(index);
    leasedReads.onReadIndexResponse(index);
  }

  /** Returns the commands that other nodes have forwarded to this one. */
  public ForwardedCommands forwardedCommands() {
    return forwardedCommands;
  }

  public void expire(long tick) {
    proposals.expire(tick);
    reads.expire(tick);
    leasedReads.expire(tick);
  }

  public void close() {
    proposals.close();
    reads.close();
    leasedReads.close();
  }

  /**
   * Emits newly chosen decrees for the state machine. If they contain commands proposed on this
   * node, stops tracking and retrying those commands.
   */
  public void onChosen(List<Effects.ChosenDecree> chosen) {
    for (Effects.ChosenDecree one : chosen) {
      outbox.chosen(one);
      proposals.onChosen(one.decree());
    }
  }

  /**
   * Stops tracking locally proposed commands that were applied from a snapshot or directly from the
   * log.
   */
  public void onApplied(List<Long> sequences) {
    sequences.forEach(proposals::onApplied);
  }

  /**
   * Lets a waiting read run once the commit index has reached its read index (rule R3). Once a new
   * leader's barrier (its no-op after the recovered slots) is committed, also resubmits the pending
   * commands that were sent to earlier leaders (rule C4).
   */
  public void onPrefix(long chosenThrough, Ballot leader, long barrierSlot) {
    reads.release(chosenThrough);
    leasedReads.release(chosenThrough);
    boolean isRecovered = barrierSlot > 0 && chosenThrough >= barrierSlot;
    if (isRecovered && !leader.equals(recoveredIn)) {
      recoveredIn = leader;
      proposals.onRecovered(leader);
    }
  }

  /**
   * Proposes waiting commands in this leader's next slots, up to its in-flight limit.
   *
   * @param clocks the source of each batch's timestamp
   */
  public void propose(Leadership leadership, VoterClocks clocks, long chosenThrough, long tick) {
    while (leadership.hasRoom(chosenThrough)) {
      List<CommandRun> commands =
          allowance.isLimited()
              ? batcher.forPacedSlot(leadership.ballot(), tick, allowance)
              : batcher.forSlot(leadership.ballot(), tick);
      if (commands.isEmpty()) {
        return;
      }
      leadership.propose(clocks.batch(CommandList.join(commands)), chosenThrough, tick);
    }
  }

  /**
   * Forwards waiting commands to the leader, which must be another node, and retransmits overdue
   * ones (rule C2).
   */
  public void forward(Ballot leader, long tick) {
    List<CommandRun> commands = batcher.forLeader(leader, tick);
    while (!commands.isEmpty()) {
      send(leader, commands);
      commands = batcher.forLeader(leader, tick);
    }
    proposals
        .overdue(leader, tick, config.limits().batchBytes())
        .forEach(overdue -> send(leader, overdue));
    List<CommandRun> urgent = proposals.overdueUrgent(leader, tick, config.limits().batchBytes());
    if (!urgent.isEmpty()) {
      send(leader, urgent);
    }
  }

  private void send(Ballot leader, List<CommandRun> commands) {
    List<CommandRun> marked = UrgentMarks.append(commands, proposals::isUrgent);
    outbox.send(leader.node(), new Forward(leader, CommandList.join(marked)));
  }

  /** Requests a read index from the leader, which may be this node itself. */
  public void requestReadIndex(Ballot leader, long tick) {
    reads.requestReadIndex(leader, tick);
    leasedReads.requestReadIndex(leader, tick);
  }

  /**
   * Allows the waiting lease reads to run under {@code lease}. Called when this node holds the
   * leader lease (rule R8).
   */
  public void release(Lease lease) {
    leasedReads.release(lease);
  }
}
