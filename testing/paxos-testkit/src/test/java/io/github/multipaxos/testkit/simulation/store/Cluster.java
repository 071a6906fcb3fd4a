package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.filesystem.SimulatedFileSystem;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The machines of one cluster, their settings, and the history that they must agree on. */
final class Cluster {
  private static final int BLOCK_BYTES = 512;
  private static final long RECOVERY_NANOS = 60 * Site.SECONDS;

  private final StoreSite site;
  private final char label;
  private final History history;
  private final TableStore.Kind kind;
  private final boolean hasTwoMounts;
  private final PaxosConfig config;
  private final FileLogOptions logOptions;
  private final List<Machine> machines = new ArrayList<>();

  /** Draws the settings of a cluster that has no machines yet. */
  Cluster(StoreSite site, char label, History history, TableStore.Kind kind) {
    this.site = site;
    this.label = label;
    this.history = history;
    this.kind = kind;
    this.hasTwoMounts = site.random().chance(0.5);
    this.config =
        PaxosConfig.builder()
            .tick(Duration.ofMillis(50)) // long, because idle nodes cost most of the time
            .heartbeat(Duration.ofMillis(200))
            .upgradeDelay(Duration.ofSeconds(2)) // snapshots with files wait for the level
            .snapshotBytes(site.random().pick(List.of(1L << 12, 1L << 13, 1L << 16)))
            .build();
    this.logOptions =
        new FileLogOptions(
            site.random().pick(List.of(8, 32)) * (long) BLOCK_BYTES,
            BLOCK_BYTES,
            Durability.FSYNC,
            1L << 30);
    site.count(kind.hasMarks() ? "with marks" : "without marks");
    site.count(name() + ", " + kind, hasTwoMounts ? "two file systems" : "one file system");
  }

  /** Returns a cluster without machines that continues at least so many commands of this one. */
  Cluster successor(int commands) {
    return new Cluster(site, (char) (label + 1), history.continuedAfter(commands), kind);
  }

  ClusterId name() {
    return new ClusterId("cluster-" + label);
  }

  History history() {
    return history;
  }

  TableStore.Kind kind() {
    return kind;
  }

  PaxosConfig config() {
    return config;
  }

  FileLogOptions logOptions() {
    return logOptions;
  }

  List<Machine> machines() {
    return machines;
  }

  SimulatedFileSystem newDisks() {
    return new SimulatedFileSystem(site.random().fork(), "one", "two");
  }

  Path dataPath(SimulatedFileSystem disks) {
    return disks.getPath("/one", "data-" + label);
  }

  Path storePath(SimulatedFileSystem disks) {
    return disks.getPath(hasTwoMounts ? "/two" : "/one", "store-" + label);
  }

  private Member member(int id) {
    return new Member(NodeId.of(id), String.valueOf(label) + id, 7000);
  }

  /** Starts the first members. */
  void found(int size) {
    List<Member> first = Stream.iterate(1, id -> id + 1).limit(size).map(this::member).toList();
    first.forEach(self -> add(self, Members.of(first), false, newDisks()));
  }

  /** Starts the only member on a directory that a command has written. */
  void continueAs(NodeId id, SimulatedFileSystem disks) {
    Member self = member(id.value());
    add(self, Members.of(List.of(self)), false, disks);
    if (site.random().chance(0.6)) { // before it has a snapshot of its own
      site.run(site.random().below(Site.SECONDS));
      machines.get(0).crash();
    }
  }

  private void add(Member self, Members members, boolean isJoining, SimulatedFileSystem disks) {
    Machine machine = new Machine(site, this, self, members, isJoining, disks);
    machines.add(machine);
    if (kind.namesDirectory() && site.random().chance(0.1)) {
      machine.addUsersFile();
    }
    site.timeline().after(0, machine::start);
  }

  /** Adds two voters to a healthy cluster of one. */
  void grow() {
    Machine first = machines.get(0);
    for (int i = 1; i <= 2; i++) {
      Member self = member(first.self().id().value() + i);
      add(self, Members.of(List.of(first.self(), self)), true, newDisks());
    }
    await(first, "add members", it -> it.node().changeMembers(this::addOthers));
  }

  private void addOthers(MembershipEdit edit) {
    machines.stream().skip(1).forEach(it -> edit.add(it.self().id().value(), it.self().address()));
  }

  /** Checks that every member writes, has all commands in its store, and takes a snapshot. */
  void requireService() {
    for (Machine machine : machines) {

      int commands = history.acknowledged();
      // A store that has met damage in a query stops its node only at the next slot.
      await(machine, "write and read", it -> it.write().thenCompose(written -> it.read()));
      await(machine, "take a snapshot", it -> it.node().snapshot());
      machine.onSnapshotOf(commands);
    }
  }

  /** Repeats an operation until it succeeds, and checks invariant I17. */
  private void await(
      Machine machine, String what, Function<StoreNode, CompletableFuture<?>> operation) {
    long end = site.timeline().nanos() + RECOVERY_NANOS;
    CompletableFuture<?> attempt = CompletableFuture.failedFuture(new IOException("it is down"));
    while (!attempt.isDone() || attempt.isCompletedExceptionally()) {
      if (site.timeline().nanos() > end) {
        String cause = attempt.handle((result, e) -> String.valueOf(e)).getNow("no answer");
        site.fail(
            "I17", machine + " does not " + what + ", although the faults are over: " + cause);
      } else if (attempt.isDone() && machine.process().isPresent()) {
        attempt = operation.apply(machine.process().get());
      }
      site.run(100 * Site.MILLIS);
    }
  }
}
