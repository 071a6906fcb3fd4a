package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One member with real files, and faults for its data directory. */
final class Site implements AutoCloseable {

  private static final FileLogOptions LOG = FileLogOptions.DEFAULT.withSegmentBytes(1 << 20);

  private final Sites sites;
  private final Members members;
  private final NodeId id;
  private final Path directory;
  private final Observations<NodeEvent> events;
  private final PaxosConfig.Builder config = PaxosConfig.builder().closeTimeout(Duration.ZERO);
  private @Nullable Journal journal;
  private @Nullable PaxosNode<String, String> node;

  Site(Sites sites, Members members, int id, Path directory) {
    this.sites = sites;
    this.events = new Observations<>(sites.driver()::await);
    this.members = members;
    this.id = NodeId.of(id);
    this.directory = directory;
  }

  /** Returns the same directory, whose node is started with these members. */
  Site with(Members others) {
    return new Site(sites, others, id.value(), directory);
  }

  /** Keeps the cluster in its first epoch, as an earlier release could. */
  void neverUpgrade() {
    config.upgradeDelay(Duration.ZERO);
    sites.driver().serveAt(Levels.ALL);
  }

  /** Starts a node. It gets a new state machine and an empty list of events. */
  Site start() throws IOException {
    return start(builder -> {});
  }

  Site start(Consumer<PaxosNode.Builder<String, String>> customizer) throws IOException {
    Journal fresh = new Journal(id, sites.driver()::await);
    journal = fresh;
    PaxosNode.Builder<String, String> builder =
        PaxosNode.builder(fresh, Codec.strings())
            .self(id.value())
            .cluster("sites")
            .members(members)
            .log(sites.newLog(directory, LOG))
            .config(config.build())
            .listener(events::add);
    customizer.accept(builder);
    node = sites.start(members.get(id).orElseThrow(), builder);
    return this;
  }

  PaxosNode<String, String> node() {
    return Objects.requireNonNull(node, "the node is not up");
  }

  void write(String command) {
    node().propose(command, Observations.MAX_WAIT).join();
  }

  List<String> applied() {
    return Objects.requireNonNull(journal).entries().stream().map(Journal.Entry::command).toList();
  }

  /** Asks the state machine, whatever this node may have missed. */
  OperationResult readLocally() {
    return OperationResult.of(node().read(Consistency.LOCAL, this::applied));
  }

  /** Waits until the node has stopped, and returns why. */
  String awaitFailure() {
    events.awaitOne("node " + id + " to stop", event -> isFailure(event));
    return events.all().stream()
        .filter(Site::isFailure)
        .map(event -> ((NodeEvent.Stopped) event).failure().orElseThrow())
        .reduce((first, last) -> last)
        .orElseThrow();
  }

  private static boolean isFailure(NodeEvent event) {
    return event instanceof NodeEvent.Stopped stopped && stopped.failure().isPresent();
  }

  /** Deletes the directory of this node, which is down. */
  void loseDirectory() throws IOException {
    TemporaryDirectory.remove(directory);
  }

  /** Returns what this node has noted of its peers. */
  byte[] peersFile() throws IOException {
    return Files.readAllBytes(directory.resolve("peers"));
  }

  /** Copies the directory of this node, without the files that are being made. */
  void copyTo(Path target) throws IOException {
    Files.createDirectories(target);
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(it -> !it.toString().endsWith(".tmp")).toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
  }

  @Override
  public void close() {
    PaxosNode<String, String> running = node;
    node = null;
    if (running != null) {
      running.close();
    }
  }
}
