package io.github.multipaxos.replica;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.replica.capacity.TableWarnings;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.table.store.Stores;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Replicas of a {@link Scripted} machine in virtual time. */
final class ScriptedCluster implements AutoCloseable {

  final Driver driver = new Driver();
  private final int size;
  private final Scripted.Script script;
  private final Map<Integer, MemoryDisk> disks = new HashMap<>();
  private final Map<Integer, DrivenNode> processes = new HashMap<>();
  private final Map<Integer, Scripted> machines = new HashMap<>();
  private final Map<Integer, TableWarnings> warnings = new HashMap<>();
  private final Map<Integer, Replica<Scripted.State, String, String>> replicas = new HashMap<>();

  ScriptedCluster(int size, Scripted.Script script) {
    this.size = size;
    this.script = script;
    for (int id = 1; id <= size; id++) {
      start(id, Map.of());
    }
    driver.elect(1);
    replica(1).whenReady().join();
  }

  /** Starts a member with these settings, after killing it if it runs. */
  void start(int id, Map<String, String> settings) {
    start(id, settings, machine -> {});
  }

  /** Starts a member likewise, with a release whose constructor does more. */
  void start(int id, Map<String, String> settings, Consumer<Scripted> constructor) {
    kill(id);
    MemoryDisk disk = disks.computeIfAbsent(id, any -> new MemoryDisk());
    machines.put(id, new Scripted(script));
    constructor.accept(machines.get(id));
    Stores.place(Transactions.of(machines.get(id)).store());
    warnings.put(id, Transactions.of(machines.get(id)).warnings());
    Consumer<PaxosNode.Builder<?, ?>> place =
        node -> {
          node.self(id).members(DrivenCluster.members(size)).settings(Settings.of(settings));
          node.log(driver.newLog(id, disk)).transport(driver.newTransport());
          processes.put(id, driver.place(node));
        };
    try {
      replicas.put(id, Replica.builder(machines.get(id)).node(place).start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void kill(int id) {
    DrivenNode process = processes.remove(id);
    if (process != null) {
      process.kill();
      disks.get(id).kill();
      warnings.get(id).setRunning(false);
    }
  }

  Replica<Scripted.State, String, String> replica(int id) {
    return replicas.get(id);
  }

  DrivenNode process(int id) {
    return processes.get(id);
  }

  CompletableFuture<String> propose(String command) {
    return replica(1).propose(command);
  }

  Scripted.State state(int id) {
    return replica(id).read(it -> it).join();
  }

  @SuppressWarnings("unchecked") // what every endpoint runs
  PaxosNode<SessionRequest<String>, SessionResponse<Object>> node(int id) {
    return (PaxosNode<SessionRequest<String>, SessionResponse<Object>>) replica(id).node();
  }

  SessionReply<Object> send(int id, SessionCommand<String> command) {
    return node(id).propose(SessionRequest.of(7, command)).join().reply();
  }

  SessionId open(long ttlMillis) {
    return ((SessionReply.Opened<?>) send(1, new SessionCommand.Open<>(ttlMillis))).session();
  }

  List<Object> events(int id) {
    List<Object> events = new ArrayList<>();
    var reader = machines.get(id).feed().reader("", 0, () -> {});
    while (reader.poll(it -> true) instanceof Update.Events<?> slot) {
      events.addAll(slot.events());
    }
    return events;
  }

  List<String> warnings(int id) {
    return node(id).details().warnings().stream().map(NodeWarning::code).toList();
  }

  void rest(int seconds) {
    driver.advance(Duration.ofSeconds(seconds));
  }

  @Override
  public void close() {
    List.copyOf(processes.keySet()).forEach(this::kill);
  }
}
