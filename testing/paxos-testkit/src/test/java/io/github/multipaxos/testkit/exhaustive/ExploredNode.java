package io.github.multipaxos.testkit.exhaustive;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.EffectHandler;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.scenario.ReplicaStorage;
import io.github.multipaxos.testkit.scenario.ScenarioLines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A replica with its disk. Time passes only during campaigns and membership requests. Reads are
 * omitted, and so are all heartbeats except the one that announces a chosen stop sign.
 *
 * <p>The {@link EffectDispatcher} decides on the order of effects, as in a real node, but sends
 * watermarks without a delay: the explorer delivers each message at any later time anyway.
 */
final class ExploredNode implements EffectHandler {

  private static final int MAX_CAMPAIGN_TICKS = 400;
  private static final long MILLIS = 1_000_000;

  /** Nothing is sent again, because the explorer can deliver each message at any later time. */
  private static final ProtocolTiming TIMING = new ProtocolTiming(2, 10, 1_000_000, LeaseTerms.OFF);

  private static final ProtocolLimits LIMITS = new ProtocolLimits(8, 1 << 16, 200, 2000, 1 << 20);

  private final NodeId id;
  private final Membership membership;
  private final boolean syncsApart;
  private final FaultInjection faults;
  private final ReplicaStorage disk = new ReplicaStorage();
  private final TreeMap<Long, Decree> handed = new TreeMap<>();
  private final Deque<Event> inbox = new ArrayDeque<>();
  private final List<String> lines = new ArrayList<>();
  private List<Envelope<Message>> sent = new ArrayList<>();
  private @Nullable PreVoteRequest preVote;
  private boolean isWaiting;
  private ProtocolCore core;
  private EffectDispatcher dispatcher;
  private long boot = 1;
  private long tick;

  ExploredNode(NodeId id, Membership membership, boolean syncsApart, FaultInjection faults) {
    this.id = id;
    this.membership = membership;
    this.syncsApart = syncsApart;
    this.faults = faults;
    RecoveredState recovered = disk.recover();
    this.core = new ProtocolCore(config(), recovered);
    this.dispatcher = EffectDispatcher.withoutDelay(id, core, recovered, this);
  }

  private ProtocolConfig config() {
    return new ProtocolConfig(id, boot, membership, TIMING, LIMITS, id.value());
  }

  /** Carries out an action and returns the messages that the node sends. */
  List<Envelope<Message>> take(Action action) {
    sent = new ArrayList<>();
    if (action instanceof Action.Deliver deliver) {
      step(new Event.Received(deliver.from(), deliver.message()));
    } else if (action instanceof Action.Sync) {
      disk.sync();
      takeInbox();
    } else if (action instanceof Action.PowerCut crash) {
      crash(crash.survivors());
    } else if (action instanceof Action.StartElection) {
      campaign();
    } else if (action instanceof Action.Reconfigure) {
      reconfigure();
    } else if (action instanceof Action.Propose propose) {
      CommandId command = new CommandId(id, boot, propose.number());
      step(
          new Event.Proposed(
              new Command(command, Bytes.utf8("c" + propose.number())), Long.MAX_VALUE));
    }
    return sent;
  }

  private void step(Event event) {
    turn(event);
    takeInbox();
  }

  private void takeInbox() {
    while (!inbox.isEmpty()) {
      turn(inbox.remove());
    }
  }

  private void turn(Event event) {
    Effects effects = core.step(List.of(event));
    effects.notices().forEach(notice -> lines.add(ScenarioLines.notice(id, notice)));
    dispatcher.dispatch(effects, tick);
  }

  @Override
  public void send(NodeId to, Message message) {
    if (message instanceof PreVoteRequest request) {
      preVote = request;
    }
    boolean isLeftOut =
        isWaiting
            || message instanceof PreVoteRequest
            || message instanceof PreVoteResponse
            || (message instanceof Message.Heartbeat heartbeat
                && heartbeat.ballot().epoch() == core.configuration().epoch())
            || message instanceof Message.HeartbeatAck;
    if (!isLeftOut) {
      Message actual = faults.replaces().apply(message);
      lines.add(ScenarioLines.message(id, to, actual, ""));
      sent.add(new Envelope<>(to, actual));
    }
  }

  @Override
  public void receive(Event.Received vow) {
    inbox.add(vow);
  }

  @Override
  public void append(LogWrite write) {
    write.records().forEach(record -> lines.add(ScenarioLines.record(id, record)));
    disk.append(write);
    if (!faults.waitsForDisk()) {
      write.vows().stream()
          .filter(vow -> !vow.to().equals(id))
          .forEach(vow -> send(vow.to(), vow.message()));
    }
    if (!syncsApart) {
      disk.sync();
    }
  }

  @Override
  public void onDurable(LogWrite write) {
    disk.onDurable(write);
  }

  @Override
  public void perform(StorageTask task) {
    throw new IllegalStateException("node " + id + " has no snapshots, and its log has no gaps");
  }

  @Override
  public void apply(Effects effects) {
    for (Effects.ChosenDecree chosen : effects.chosen()) {
      lines.add(ScenarioLines.chosen(id, chosen));
      handed.put(chosen.slot(), chosen.decree());
    }
  }

  @Override
  public void reportFailures(Effects effects) {} // no client waits for an outcome

  @Override
  public void readBack(Effects.ReadBack request) {
    Decrees answer = disk.read(request, Integer.MAX_VALUE);
    long next = answer.firstSlot() + answer.decrees().size();
    if (next <= Math.min(request.throughSlot(), disk.readableThrough())) {
      throw lacks(next);
    }
    send(request.to(), answer);
  }

  @Override
  public void readVotes(Effects.VoteRead request) {
    throw new IllegalStateException("all votes fit in the memory of node " + id);
  }

  private Decree decree(long slot) {
    Decree latest = disk.durableDecree(slot);
    if (latest == null) {
      throw lacks(slot);
    }
    return latest;
  }

  private IllegalStateException lacks(long slot) {
    return new IllegalStateException("the log of node " + id + " lacks chosen slot " + slot);
  }

  private void crash(int survivors) {
    disk.crash(survivors);
    lines.add("crash " + id + ", restart " + id);
    boot++;
    tick = 0;
    RecoveredState recovered = disk.recover(faults.recovers());
    core = new ProtocolCore(config(), recovered);
    dispatcher = EffectDispatcher.withoutDelay(id, core, recovered, this);
    // The log passes these decrees to the state machine again after the restart
    handed.clear();
    for (long slot = 1; slot <= recovered.chosenThrough(); slot++) {
      handed.put(slot, decree(slot));
    }
  }

  private void campaign() {
    lines.add("campaign " + id);
    Ballot before = core.promised();
    for (int ticks = 0; ticks < MAX_CAMPAIGN_TICKS; ticks++) {
      PreVoteRequest request = waitOneTick();
      if (request != null) {
        grantPreVote(request);
      }
      if (core.promised().isAbove(before) || core.role() == Role.LEADER) {
        return;
      }
    }
  }

  /**
   * Lets a tick pass, and returns the pre-vote request that the node sends then. All other messages
   * of the tick are lost, as any message may be.
   */
  private @Nullable PreVoteRequest waitOneTick() {
    preVote = null;
    isWaiting = true;
    passTick();
    isWaiting = false;
    return preVote;
  }

  /**
   * Grants the pre-vote on behalf of all other nodes. A pre-vote changes no promise, so any answer
   * to it is safe.
   */
  private void grantPreVote(PreVoteRequest request) {
    for (NodeId other : membership.voters()) {
      if (!other.equals(id)) {
        step(
            new Event.Received(
                other,
                new PreVoteResponse(request.ballot(), request.attempt(), true, Ballot.NONE)));
      }
    }
  }

  /**
   * Requests the removal of the last node, and answers on behalf of all other nodes that they are
   * ready (rule M8). The answers confirm no round, so they only decide when the stop sign is
   * proposed. A leader whose barrier is not chosen yet proposes none.
   */
  private void reconfigure() {
    lines.add("reconfigure " + id + ", remove " + membership.voters().last());
    ClusterConfiguration now = core.configuration();
    WantedMembers wanted = new WantedMembers(now.members().headMap(membership.voters().last()));
    ClusterConfiguration next = now.towards(wanted, new CommandId(id, boot, 0));
    step(new Event.MembershipRequested(new MembershipRequest(core.leader(), next)));
    passTick(); // only answers in a later tick than the request count
    Message ready = new Message.HeartbeatAck(core.leader(), 0, core.chosenThrough());
    for (NodeId other : membership.voters()) {
      if (!other.equals(id)) {
        step(new Event.Received(other, ready));
      }
    }
    passTick();
  }

  private void passTick() {
    tick++;
    step(new Event.Tick(tick, tick, MILLIS));
  }

  // State for the checks of the explorer

  boolean isLeading() {
    return core.role() == Role.LEADER;
  }

  int unsyncedWrites() {
    return disk.writes().size();
  }

  int unsyncedRecords() {
    return disk.unsynced().size();
  }

  List<LogRecord> durable() {
    return disk.durable();
  }

  TreeMap<Long, Decree> handed() {
    return handed;
  }

  long epoch() {
    return core.configuration().epoch();
  }

  Ballot promised() {
    return core.promised();
  }

  /** Returns the output lines since the last call. */
  List<String> takeLines() {
    List<String> taken = List.copyOf(lines);
    lines.clear();
    return taken;
  }

  /**
   * Returns a fingerprint that is equal for two nodes if nothing that they may ever do can tell
   * them apart.
   */
  Fingerprint.Value fingerprint() {
    List<Object> waiting = new ArrayList<>();
    for (LogWrite write : disk.writes()) {
      waiting.add(List.of(write.records(), write.vows(), write.chosenThrough()));
    }
    return Fingerprint.of(core, disk.durable(), waiting, disk.readableThrough(), boot, tick);
  }
}
