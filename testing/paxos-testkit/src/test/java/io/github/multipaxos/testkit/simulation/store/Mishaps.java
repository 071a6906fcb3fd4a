package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The faults and the load of one cluster, from its creation until {@link #end}. */
final class Mishaps {
  private final StoreSite site;
  private final RandomSource random;
  private final Cluster cluster;
  private final List<Consumer<Machine>> kinds = new ArrayList<>();
  private final double haltChance;

  /** The only machine whose files are damaged, so that a majority keeps everything. */
  private final @Nullable Machine victim;

  private final List<Damage> damages;
  private boolean isOver;

  /** Where bits flip. A table of the store may be linked already, or not yet. */
  private enum Damage {
    STORE,
    SNAPSHOTS,
    LINKED_FILES
  }

  /** Leaves out about a third of the kinds of fault, so that the others meet more often. */
  Mishaps(StoreSite site, Cluster cluster) {
    this.site = site;
    this.random = site.random();
    this.cluster = cluster;
    this.haltChance = random.pick(List.of(0.0, 0.03, 0.15));
    this.victim = random.chance(0.7) ? random.pick(cluster.machines()) : null;
    this.damages =
        List.of(random.pick(List.of(Damage.values())), random.pick(List.of(Damage.values())));
    kinds.add(Machine::crash);
    kinds.add(this::leaveBehind);
    Stream.<Consumer<Machine>>of(
            this::halt, this::crashAll, this::isolate, this::fill, this::damage, this::snapshot)
        .filter(it -> random.chance(0.65))
        .forEach(kinds::add);
    if (cluster.kind().isWrapped()) { // Only then does an orderly stop take a snapshot.
      kinds.addAll(List.of(Machine::stop, Machine::stop));
    }
    cluster.machines().forEach(it -> it.setFaults(this::atDelicateStep, this::whenDown));
    ask(random.pick(List.of(50L, 120L)) * Site.MILLIS);
  }

  private void ask(long meanPauseNanos) {
    if (!isOver) {
      random
          .pick(cluster.machines())
          .process()
          .ifPresent(
              process -> {
                for (int i = random.pick(List.of(1, 1, 1, 4));
                    i > 0;
                    i--) { // a slot has many commands
                  var _ = random.chance(0.01) ? process.read() : process.write();
                }
              });
      site.timeline().after(random.tailed(0, meanPauseNanos), () -> ask(meanPauseNanos));
    }
  }

  /** Causes one fault. */
  void strike() {
    random
        .pick(kinds)
        .accept(victim != null && random.chance(0.5) ? victim : random.pick(cluster.machines()));
  }

  /** Ends the load, and all faults but the damage. */
  void end() {
    isOver = true;
    site.isolated().clear();
    cluster.machines().forEach(it -> it.disks().enlarge());
    site.tell("the faults are over");
  }

  private void atDelicateStep(Machine machine, boolean isFetch) {
    if (!isOver && random.chance(0.05)) {
      damage(machine);
    }
    if (isFetch && machine.equals(victim) && random.chance(0.5)) {
      unlessOver(random.below(Site.MILLIS / 5), () -> loseFetched(machine));
    } else if (!isOver && random.chance(isFetch ? 0.5 : haltChance)) {
      halt(machine);
    }
  }

  /**
   * Leaves the store as the only trace of a fetch: the log has not synced its record, and the
   * snapshots are damaged or gone. Another start follows, often before a peer can help.
   */
  private void loseFetched(Machine machine) {
    site.count(machine, "fetched snapshot lost");
    machine.crash();
    Consumer<Path> harm = random.chance(0.5) ? machine::damage : machine::lose;
    machine.disks().namesIn(machine.dataPath()).stream()
        .filter(name -> name.startsWith("snapshot-"))
        .forEach(name -> harm.accept(machine.dataPath().resolve(name)));
    isolate(machine);
    unlessOver(random.below(2 * Site.SECONDS), machine::crash);
  }

  private void unlessOver(long nanos, Runnable fault) {
    site.timeline()
        .after(
            nanos,
            () -> {
              if (!isOver) {
                fault.run();
              }
            });
  }

  private void whenDown(Machine machine) {
    if (!isOver && random.chance(0.5)) {
      damage(machine);
    }
  }

  /** Crashes a machine within one of its next operations on files. */
  private void halt(Machine machine) {
    machine.disks().haltAfter(random.below(random.pick(List.of(10, 60))));
  }

  private void crashAll(Machine unused) {
    cluster.machines().forEach(Machine::crash);
  }

  /** Keeps a machine down while the others take snapshots and compact, so that it must fetch. */
  private void leaveBehind(Machine machine) {
    long seconds = cluster.machines().size() == 1 ? 0 : random.pick(List.of(2, 4, 11));
    machine.crashFor(seconds * Site.SECONDS);
    for (int i = 0; i < 4; i++) {
      site.run(seconds * Site.SECONDS / 4);
      cluster.machines().forEach(this::snapshot);
    }
  }

  private void isolate(Machine machine) {
    NodeId id = machine.self().id();
    site.count(machine, "cut off");
    site.isolated().add(id);
    site.timeline().after(random.below(8 * Site.SECONDS), () -> site.isolated().remove(id));
  }

  private void fill(Machine machine) {
    Path path = random.chance(0.7) ? machine.dataPath() : machine.storePath();
    site.count(machine + ", " + path, "disk full");
    machine.disks().fill(path, random.pick(List.of(0, 0, 2_000, 20_000)));
    site.timeline()
        .after(
            random.below(5 * Site.SECONDS),
            () -> {
              site.tell(machine + " has space");
              machine.disks().enlarge();
            });
  }

  private void snapshot(Machine machine) {
    machine
        .process()
        .ifPresent(
            process -> {
              var _ = process.node().snapshot();
            });
  }

  private void damage(Machine machine) {
    if (machine.equals(victim)) {
      switch (random.pick(damages)) {
        case STORE -> damageSome(machine, machine.storePath(), name -> true, "store damaged");
        case SNAPSHOTS ->
            damageSome(
                machine,
                machine.dataPath(),
                name -> name.startsWith("snapshot-"),
                "snapshot damaged");
        case LINKED_FILES ->
            damageSome(
                machine,
                machine.dataPath(),
                name -> name.startsWith("file-"),
                "linked file damaged");
      }
    }
  }

  private void damageSome(Machine machine, Path directory, Predicate<String> which, String what) {
    List<String> names = machine.disks().namesIn(directory).stream().filter(which).toList();
    if (!names.isEmpty()) {
      site.count(machine, what);
      for (String name : random.chance(0.4) ? names : List.of(random.pick(names))) {
        machine.damage(directory.resolve(name));
      }
    }
  }
}
