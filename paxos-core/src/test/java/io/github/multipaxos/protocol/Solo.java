package io.github.multipaxos.protocol;

import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outcome;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs one replica on a disk that syncs when it is told to. Keeps the messages and effects until
 * {@link #forget}. The test plays the part of all peers.
 */
public final class Solo implements EffectHandler {

  final ProtocolConfig config;
  final List<LogRecord> durable = new ArrayList<>();
  final List<LogRecord> unsynced = new ArrayList<>();
  final List<Envelope<Message>> sent = new ArrayList<>();
  final List<Envelope<Vow>> vowed = new ArrayList<>();
  public final List<Effects.ChosenDecree> chosen = new ArrayList<>();
  final List<Long> reads = new ArrayList<>();
  final List<Long> failedReads = new ArrayList<>();
  final List<Outcome> outcomes = new ArrayList<>();
  final List<Effects.ReadBack> readBacks = new ArrayList<>();
  final List<StorageTask> tasks = new ArrayList<>();
  final List<Notice> notices = new ArrayList<>();
  private final Deque<LogWrite> writes = new ArrayDeque<>();
  private final Deque<Event> inbox = new ArrayDeque<>();
  private EffectDispatcher dispatcher;
  public ProtocolCore core;
  long tick;
  long wallMillis;

  public Solo(int self, int size) {
    this(Samples.config(self, size), List.of());
  }

  public Solo(ProtocolConfig config, List<LogRecord> log) {
    this.config = config;
    durable.addAll(log);
    start(0, ClusterConfiguration.UNKNOWN);
  }

  private void start(long snapshotSlot, ClusterConfiguration configuration) {
    RecoveredState recovered = Samples.recovered(durable);
    recovered.restored(snapshotSlot, configuration);
    core = new ProtocolCore(config, recovered);
    dispatcher = EffectDispatcher.withoutDelay(config.self(), core, recovered, this);
  }

  /** Creates a node that starts with a snapshot of that slot, and with this log. */
  static Solo restored(int self, long snapshotSlot, LogRecord... log) {
    Solo solo = new Solo(Samples.config(self, 3), List.of(log));
    solo.restart(snapshotSlot);
    return solo;
  }

  NodeId self() {
    return config.self();
  }

  public Effects step(Event... events) {
    Effects effects = core.step(List.of(events));
    notices.addAll(effects.notices());
    dispatcher.dispatch(effects, tick);
    return effects;
  }

  @Override
  public void send(NodeId to, Message message) {
    if (message instanceof Vow vow) {
      vowed.add(new Envelope<>(to, vow));
    } else {
      sent.add(new Envelope<>(to, message));
    }
  }

  @Override
  public void receive(Event.Received vow) {
    inbox.add(vow);
  }

  @Override
  public void append(LogWrite write) {
    unsynced.addAll(write.records());
    writes.add(write);
  }

  @Override
  public void onDurable(LogWrite write) {
    durable.addAll(write.records());
    unsynced.subList(0, write.records().size()).clear();
  }

  @Override
  public void perform(StorageTask task) {
    tasks.add(task);
  }

  @Override
  public void apply(Effects effects) {
    chosen.addAll(effects.chosen());
    reads.addAll(effects.reads());
  }

  @Override
  public void reportFailures(Effects effects) {
    failedReads.addAll(effects.failedReads());
    outcomes.addAll(effects.outcomes());
  }

  @Override
  public void readBack(Effects.ReadBack request) {
    readBacks.add(request);
  }

  @Override
  public void readVotes(Effects.VoteRead request) {} // tests take the request from the effects

  public Effects receive(int from, Message message) {
    return step(new Event.Received(NodeId.of(from), message));
  }

  Effects propose(Command command, long deadlineTick) {
    return step(new Event.Proposed(command, deadlineTick));
  }

  public Effects propose(Command command) {
    return propose(command, Long.MAX_VALUE);
  }

  /** Asks the leader that this node knows for other members. */
  public Effects request(ClusterConfiguration next) {
    return step(new Event.MembershipRequested(new MembershipRequest(core.leader(), next)));
  }

  Effects read(long read) {
    return step(new Event.ReadRequested(read, Long.MAX_VALUE));
  }

  /** Lets the given number of ticks pass, one after the other. */
  public void ticks(long count) {
    for (long i = 0; i < count; i++) {
      jump(1);
    }
  }

  /** Lets the given number of ticks pass in one step, while the thread steps other groups. */
  Effects jumpWhileBusy(long count) {
    tick += count;
    return step(new Event.BusyTick(new Event.Tick(tick, tick, wallMillis)));
  }

  /** Lets the given number of ticks pass in one step, as after a pause. */
  Effects jump(long count) {
    tick += count;
    return step(new Event.Tick(tick, tick, wallMillis));
  }

  /**
   * Syncs the disk until nothing waits for it: vows to peers are sent, and those to itself are
   * delivered.
   */
  public void sync() {
    while (!writes.isEmpty()) {
      writes.remove().run();
      while (!inbox.isEmpty()) {
        step(inbox.remove());
      }
    }
  }

  /** Loses all unsynced records and restarts with the others, with the same boot count. */
  public void crash() {
    restart(0);
  }

  /** As {@link #crash}, but with a snapshot of that slot to be restored, or 0 for none. */
  void restart(long snapshotSlot) {
    restart(snapshotSlot, ClusterConfiguration.UNKNOWN);
  }

  /** As {@link #restart(long)}, with a snapshot after whose slot these are the members. */
  void restart(long snapshotSlot, ClusterConfiguration configuration) {
    unsynced.clear();
    writes.clear();
    forget();
    tick = 0;
    start(snapshotSlot, configuration);
  }

  void forget() {
    sent.clear();
    vowed.clear();
    chosen.clear();
    reads.clear();
    failedReads.clear();
    outcomes.clear();
    readBacks.clear();
    tasks.clear();
    notices.clear();
  }

  public <M extends Message> List<M> said(Class<M> kind) {
    List<M> said = new ArrayList<>();
    for (Envelope<Message> envelope : sent) {
      if (kind.isInstance(envelope.message())) {
        said.add(kind.cast(envelope.message()));
      }
    }
    return said;
  }

  public <M extends Message> List<M> saidTo(int to, Class<M> kind) {
    List<M> said = new ArrayList<>();
    for (Envelope<Message> envelope : sent) {
      if (kind.isInstance(envelope.message()) && envelope.to().equals(NodeId.of(to))) {
        said.add(kind.cast(envelope.message()));
      }
    }
    return said;
  }

  public <V extends Vow> List<V> vowedTo(int to, Class<V> kind) {
    List<V> said = new ArrayList<>();
    for (Envelope<Vow> envelope : vowed) {
      if (kind.isInstance(envelope.message()) && envelope.to().equals(NodeId.of(to))) {
        said.add(kind.cast(envelope.message()));
      }
    }
    return said;
  }

  public <N extends Notice> List<N> noticed(Class<N> kind) {
    return notices.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Lets time pass until the node starts a pre-vote, and returns its request. */
  PreVoteRequest untilPreVote() {
    for (int i = 0; i < 1000 && said(PreVoteRequest.class).isEmpty(); i++) {
      jump(1);
    }
    List<PreVoteRequest> asked = said(PreVoteRequest.class);
    return asked.get(asked.size() - 1);
  }

  /**
   * Makes it prepare a ballot with the pre-votes of these peers, and promise that ballot itself.
   */
  public Ballot campaign(int... supporters) {
    PreVoteRequest preVote = untilPreVote();
    for (int supporter : supporters) {
      PreVoteResponse yes =
          new PreVoteResponse(preVote.ballot(), preVote.attempt(), true, Ballot.NONE);
      receive(supporter, yes);
    }
    sync();
    return core.promised();
  }

  /** Makes it lead with the promises of these peers, which have never voted. */
  public Ballot lead(int... promisers) {
    Ballot ballot = campaign(promisers);
    for (int promiser : promisers) {
      receive(promiser, promise(ballot, 0, new TreeMap<>()));
    }
    sync();
    return ballot;
  }

  /** As {@link #lead}, until its barrier is chosen by the votes of these peers. */
  public Ballot leadThroughBarrier(int... promisers) {
    Ballot ballot = lead(promisers);
    long barrier = core.leadership().orElseThrow().barrierSlot();
    for (int promiser : promisers) {
      receive(promiser, new Message.Accepted(ballot, barrier));
    }
    sync();
    forget();
    return ballot;
  }

  public static Promise promise(Ballot ballot, long chosenThrough, SortedMap<Long, Vote> votes) {
    return new Promise(ballot, 1, Long.MAX_VALUE, chosenThrough, 1, votes);
  }

  Decree onDisk(long slot) {
    return Samples.latestDecree(durable, slot);
  }
}
