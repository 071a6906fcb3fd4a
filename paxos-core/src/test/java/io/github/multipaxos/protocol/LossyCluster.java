package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.LIMITS;
import static io.github.multipaxos.protocol.Samples.TIMING;
import static io.github.multipaxos.protocol.Samples.latestDecree;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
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
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs replicas over a network that loses, repeats, reorders and delays messages, and on disks that
 * lose unsynced data. All random decisions come from one seed. Checks agreement at every step.
 */
final class LossyCluster {

  final Map<NodeId, Node> nodes = new TreeMap<>();
  final Map<Long, Decree> chosen = new TreeMap<>();
  private final Map<CommandId, Long> slotOf =
      new TreeMap<>(
          java.util.Comparator.comparing(CommandId::origin)
              .thenComparing(CommandId::boot)
              .thenComparing(CommandId::sequence));
  private final List<Packet> network = new ArrayList<>();
  private final Random random;
  private final Membership membership;
  private final long maxVoteBytes;
  double loss = 0.1;
  double repeat = 0.1;
  final TreeSet<String> cut = new TreeSet<>();
  long leaderships;
  long messages;
  long fromLog;
  long votesRead;

  private record Packet(NodeId from, NodeId to, Message message) {}

  /** Creates nodes that keep the given number of bytes of votes above their prefix in memory. */
  LossyCluster(int size, long seed, long maxVoteBytes) {
    this.maxVoteBytes = maxVoteBytes;
    random = new Random(seed);
    TreeSet<NodeId> ids = new TreeSet<>();
    for (int i = 1; i <= size; i++) {
      ids.add(NodeId.of(i));
    }
    membership = Membership.majorityOf(ids);
    ids.forEach(id -> nodes.put(id, new Node(id)));
  }

  final class Node implements EffectHandler {
    final NodeId id;
    final List<LogRecord> durable = new ArrayList<>();
    final Deque<LogWrite> writes = new ArrayDeque<>();
    final Deque<Event> inbox = new ArrayDeque<>();
    final List<Outcome> outcomes = new ArrayList<>();
    final TreeSet<Long> applied = new TreeSet<>();
    final TreeSet<Long> readsDone = new TreeSet<>();
    final Map<Long, Long> readFloor = new TreeMap<>();
    final TreeSet<Long> resumed = new TreeSet<>();
    ProtocolCore core;
    EffectDispatcher dispatcher;
    boolean isUp;
    long boot;
    long tick;
    long sequence;
    long reads;
    long handedThrough;
    long readableThrough;

    Node(NodeId id) {
      this.id = id;
      start();
    }

    void start() {
      boot++;
      tick = 0;
      sequence = 0;
      writes.clear();
      inbox.clear();
      outcomes.clear();
      applied.clear();
      readFloor.clear();
      resumed.clear();
      RecoveredState recovered = new RecoveredState(maxVoteBytes);
      durable.forEach(recovered::add);
      ProtocolConfig config =
          new ProtocolConfig(id, boot, membership, TIMING, LIMITS, id.value() * 31L + boot);
      core = new ProtocolCore(config, recovered);
      dispatcher = new EffectDispatcher(id, core, recovered, this);
      handedThrough = recovered.chosenThrough();
      readableThrough = handedThrough;
      for (long slot = 1; slot <= handedThrough; slot++) { // the log itself must contain the prefix
        learn(slot, latestDecree(durable, slot));
      }
      isUp = true;
    }

    /** A crash keeps what is durable and, sometimes, some of what is not. */
    void crash() {
      while (!writes.isEmpty() && random.nextBoolean()) {
        durable.addAll(writes.remove().records());
      }
      isUp = false;
    }

    void step(Event... events) {
      step(List.of(events));
    }

    void step(List<Event> events) {
      turn(events);
      takeInbox();
    }

    private void takeInbox() {
      while (!inbox.isEmpty()) {
        turn(List.of(inbox.remove()));
      }
    }

    private void turn(List<Event> events) {
      Effects effects = core.step(events);
      for (Notice notice : effects.notices()) {
        if (notice instanceof Notice.Leads) {
          leaderships++;
        }
      }
      dispatcher.dispatch(effects, tick);
    }

    @Override
    public void send(NodeId to, Message message) {
      LossyCluster.this.send(id, to, message);
    }

    @Override
    public void receive(Event.Received vow) {
      inbox.add(vow);
    }

    @Override
    public void append(LogWrite write) {
      writes.add(write);
    }

    @Override
    public void onDurable(LogWrite write) {
      durable.addAll(write.records());
      readableThrough = write.chosenThrough();
    }

    @Override
    public void perform(StorageTask task) {
      StorageTask.Resume held = (StorageTask.Resume) task;
      for (long slot = held.firstSlot(); slot <= held.throughSlot(); slot++) {
        resumed.add(slot);
      }
      handedThrough = Math.max(handedThrough, held.throughSlot());
      fromLog += held.throughSlot() - held.firstSlot() + 1;
    }

    @Override
    public void apply(Effects effects) {
      for (Effects.ChosenDecree one : effects.chosen()) {
        learn(one.slot(), one.decree());
        handedThrough = Math.max(handedThrough, one.slot());
      }
      for (Long read : effects.reads()) {
        readsDone.add(read);
        long floor = readFloor.get(read);
        if (handedThrough < floor) {
          throw new AssertionError(
              "read " + read + " on " + id + " at " + handedThrough + " misses " + floor);
        }
      }
    }

    @Override
    public void reportFailures(Effects effects) {
      outcomes.addAll(effects.outcomes());
    }

    @Override
    public void readBack(Effects.ReadBack request) {
      List<Decree> decrees = new ArrayList<>();
      for (long slot = request.firstSlot();
          slot <= Math.min(request.throughSlot(), readableThrough) && decrees.size() < 5;
          slot++) {
        Decree decree = latestDecree(durable, slot);
        if (decree == null) {
          break;
        }
        if (!decree.equals(chosen.get(slot))) {
          throw new AssertionError("node " + id + " would serve " + decree + " for slot " + slot);
        }
        decrees.add(decree);
      }
      send(request.to(), new Decrees(request.firstSlot(), decrees, request.chosenThrough()));
    }

    private void learn(long slot, Decree decree) {
      if (decree == null) {
        throw new AssertionError("node " + id + " has no decree for chosen slot " + slot);
      }
      Decree earlier = chosen.putIfAbsent(slot, decree);
      if (earlier != null && !earlier.equals(decree)) {
        throw new AssertionError(
            "slot " + slot + " on node " + id + ": " + decree + " but was " + earlier);
      }
      if (decree instanceof Decree.CommandBatch batch) {
        for (Command command : batch.commands()) {
          slotOf.putIfAbsent(command.id(), slot); // a second copy is not applied: rule C6
          if (command.id().origin().equals(id) && command.id().boot() == boot) {
            applied.add(command.id().sequence());
          }
        }
      }
    }

    void sync() {
      if (!writes.isEmpty()) {
        writes.remove().run();
        takeInbox();
        applyResumed();
      }
    }

    @Override
    public void readVotes(Effects.VoteRead read) {
      List<Vote> votes = new ArrayList<>();
      for (long slot = read.firstSlot(); slot <= read.throughSlot() && votes.size() < 3; slot++) {
        Vote latest = null;
        for (LogRecord record : durable) {
          if (record instanceof LogRecord.Voted voted && voted.slot() == slot) {
            latest = voted.vote();
          }
        }
        votes.add(latest);
      }
      votesRead += votes.size();
      inbox.add(new Event.VotesRead(read.to(), read.prepare(), read.firstSlot(), votes));
    }

    /** Rule D4: only durable decrees are read from the log. */
    private void applyResumed() {
      while (!resumed.isEmpty() && resumed.first() <= readableThrough) {
        long slot = resumed.pollFirst();
        learn(slot, latestDecree(durable, slot));
        step(new Event.AppliedFromStorage(List.copyOf(applied)));
      }
    }

    void propose(int bytes, long timeoutTicks) {
      CommandId commandId = new CommandId(id, boot, ++sequence);
      step(
          new Event.Proposed(
              new Command(commandId, Bytes.wrap(new byte[bytes])), tick + timeoutTicks));
    }

    void read(long timeoutTicks) {
      reads++;
      readFloor.put(reads, chosenSeenByAnyClient());
      step(new Event.ReadRequested(reads, tick + timeoutTicks));
    }

    void tick(long by) {
      tick += by;
      step(new Event.Tick(tick, tick, 1_000_000 + tick));
    }
  }

  /** The decrees that some client may already know: all decrees that any node has applied. */
  long chosenSeenByAnyClient() {
    return nodes.values().stream().mapToLong(node -> node.handedThrough).max().orElse(0);
  }

  void send(NodeId from, NodeId to, Message message) {
    messages++;
    if (cut.contains(from + ">" + to) || random.nextDouble() < loss) {
      return;
    }
    network.add(new Packet(from, to, message));
    if (random.nextDouble() < repeat) {
      network.add(new Packet(from, to, message));
    }
  }

  /** Carries out one random step of the network, a disk or a clock. */
  void anything() {
    List<Node> up = nodes.values().stream().filter(node -> node.isUp).toList();
    int dice = random.nextInt(100);
    if (dice < 60 && !network.isEmpty()) {
      deliver();
    } else if (!up.isEmpty()) {
      Node node = up.get(random.nextInt(up.size()));
      if (dice < 85) {
        node.sync();
      } else {
        node.tick(1);
      }
    }
  }

  private void deliver() {
    // Messages arrive mostly in order and sometimes very late: the next one is drawn from near the
    // front.
    int bound = random.nextInt(4) == 0 ? network.size() : Math.min(network.size(), 4);
    Packet packet = network.remove(random.nextInt(bound));
    Node node = nodes.get(packet.to);
    if (node.isUp) {
      node.step(new Event.Received(packet.from, packet.message));
    }
    if (network.size() > 5000) {
      network.subList(0, 1000).clear();
    }
  }

  /** A round in which every message arrives, every write is synced and every clock ticks. */
  void kindRound() {
    int due = network.size();
    for (int i = 0; i < due; i++) {
      deliver();
    }
    for (Node node : nodes.values()) {
      while (!node.writes.isEmpty()) {
        node.sync();
      }
      node.tick(1);
    }
  }

  Node pick() {
    List<Node> all = new ArrayList<>(nodes.values());
    return all.get(random.nextInt(all.size()));
  }

  Random random() {
    return random;
  }
}
