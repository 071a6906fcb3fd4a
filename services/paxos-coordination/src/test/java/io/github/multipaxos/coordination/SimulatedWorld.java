package io.github.multipaxos.coordination;

import io.github.multipaxos.Moment;
import io.github.multipaxos.coordination.machine.CoordinationMachine;
import io.github.multipaxos.coordination.proto.LockState;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.testkit.simulation.engine.Servers;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the clients of one run share: the members, true time, and knowledge that no client has. */
final class SimulatedWorld {

  static final long MILLIS = 1_000_000;
  static final long SECONDS = 1000 * MILLIS;
  static final String FIRST_NAME = "first";
  static final long FIRST_ID = 1;

  final Servers<OwningSessions<Request, Reply>, SessionRequest<Request>, SessionResponse<Reply>>
      servers;
  final SimulatedClocks clocks;
  QueueCheck queues = new QueueCheck(this);
  final GrantCheck grants = new GrantCheck(this);
  final CounterCheck counters = new CounterCheck(this);
  private Moment applied = new Moment(0, 0);
  private boolean isCalm;
  private @Nullable Successor successor;
  private long firstNewToken;

  SimulatedWorld(
      Servers<OwningSessions<Request, Reply>, SessionRequest<Request>, SessionResponse<Reply>>
          servers,
      SimulatedClocks clocks) {
    this.servers = servers;
    this.clocks = clocks;
  }

  static CoordinationMachine machineOf(OwningSessions<Request, Reply> sessions) {
    return (CoordinationMachine) sessions.innermost();
  }

  /** Checks the state after a command. */
  void onApplied(Moment at) {
    applied = at;
    queues.check(locks());
    grants.check();
    counters.check();
  }

  Moment applied() {
    return applied;
  }

  /** Returns the slot of a welcome. Like that of a read, it may be one without a command. */
  long lastSlot() {
    return successor == null ? servers.referenceSlot() : applied.slot();
  }

  /** Returns the locks, after all commands that are chosen. */
  List<LockState> locks() {
    return query(Calls.request("").setListLocks(Request.ListLocks.getDefaultInstance()))
        .getLocksList();
  }

  /** Returns the entries with a prefix, after all commands that are chosen. */
  SortedMap<String, Versioned<String>> entries(String prefix) {
    SortedMap<String, Versioned<String>> entries = new TreeMap<>();
    query(Calls.request(prefix).setListEntries(Request.ListEntries.getDefaultInstance()))
        .getEntriesList()
        .forEach(
            it ->
                entries.put(
                    it.getKey(), new Versioned<>(it.getValue().toStringUtf8(), it.getVersion())));
    return entries;
  }

  private Reply query(Request.Builder request) {
    return machineOf(successor == null ? servers.reference() : successor.machine())
        .query(request.build(), applied);
  }

  /** Puts another cluster behind the clients' addresses. Its wall clock is right. */
  void replace(String name, Successor.Backup from, long withoutIdNanos) {
    long startMillis = applied.timeMillis() + 1000;
    firstNewToken = 1000 * startMillis;
    successor = new Successor(this, name, from, withoutIdNanos, startMillis);
    queues = new QueueCheck(this);
    counters.onReplaced();
    successor.tick();
  }

  boolean isReplaced() {
    return successor != null;
  }

  /** Returns whether a token or a version is of a cluster that has been replaced. */
  boolean isFormer(long token) {
    return token < firstNewToken;
  }

  List<
          Servers.Server<
              OwningSessions<Request, Reply>, SessionRequest<Request>, SessionResponse<Reply>>>
      running() {
    return successor == null ? servers.running() : List.of(successor);
  }

  String clusterName() {
    return successor == null ? FIRST_NAME : successor.name;
  }

  long clusterId() {
    return successor == null ? FIRST_ID : successor.id();
  }

  long nanos() {
    return servers.timeline().nanos();
  }

  void after(long nanos, Runnable task) {
    servers.timeline().after(nanos, task);
  }

  /** Returns whether the faults of the clients and their links have ended. */
  boolean isCalm() {
    return isCalm;
  }

  void calmDown() {
    isCalm = true;
  }

  void mark(String what) {
    servers.mark(what);
  }

  void require(boolean holds, String invariant, Supplier<String> sentence) {
    if (!holds) {
      servers.fail(invariant, sentence.get());
    }
  }
}
