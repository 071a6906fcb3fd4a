package io.github.multipaxos.operations;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** Host 1 of the cluster "shop", with groups in memory. A negative command stops a group. */
public final class MemoryHost implements HostView, AutoCloseable {

  /** The groups that have data, but are not started. */
  public final List<String> unstarted = new CopyOnWriteArrayList<>();

  final SortedMap<String, StartProgress> starts = new TreeMap<>();

  private final Map<String, PaxosNode<Long, Long>> groups = new TreeMap<>();
  private final List<BiConsumer<String, PaxosNode<?, ?>>> listeners = new ArrayList<>();

  /** Throws at a negative command. */
  static final class Fragile implements StateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      if (command < 0) {
        throw new IllegalStateException("<b>negative</b>");
      }
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  /** Starts groups that have no other member, and waits until they are ready. */
  public MemoryHost start(String... names) throws IOException {
    for (String name : names) {
      start(name, 1, "1=memory:1");
    }
    List.of(names).forEach(name -> group(name).whenReady().join());
    return this;
  }

  /** Starts a replica whose peers never come. */
  void start(String name, int id, String members) throws IOException {
    add(name, builder(name, id, members).start());
  }

  PaxosNode.Builder<Long, Long> builder(String name, int id, String members) {
    return ClusterFixture.alone(PaxosNode.builder(new Fragile(), Codec.longs()))
        .cluster(name.equals(MAIN) ? "shop" : "shop." + name)
        .self(id)
        .members(members)
        .config(ClusterFixture.CONFIG);
  }

  void add(String name, PaxosNode<Long, Long> node) {
    groups.put(name, node);
    listeners.forEach(it -> it.accept(name, node));
  }

  PaxosNode<Long, Long> group(String name) {
    return groups.get(name);
  }

  /** Stops a group by a failure. */
  public void fail(String name) {
    PaxosNode<Long, Long> node = group(name);
    var _ = node.propose(-1L);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(5))
        .until(() -> node.details().failure().isPresent());
  }

  /** Starts the status page. */
  public OperationsServer serve(OperationsOptions options) throws IOException {
    return OperationsServer.forHost(this, options);
  }

  @Override
  public String cluster() {
    return "shop";
  }

  @Override
  public int id() {
    return 1;
  }

  @Override
  public int hostOf(NodeId replica) {
    return replica.value() % 10_000;
  }

  @Override
  public Optional<String> end() {
    return Optional.empty();
  }

  @Override
  public void onGroup(BiConsumer<String, PaxosNode<?, ?>> listener) {
    listeners.add(listener);
    groups.forEach(listener);
  }

  @Override
  public SortedMap<String, StartProgress> starts() {
    return starts;
  }

  @Override
  public List<String> unstarted() {
    return unstarted;
  }

  @Override
  public Optional<Path> directoryOf(String group) {
    return Optional.empty();
  }

  @Override
  public List<String> warnings() {
    return List.of();
  }

  @Override
  public long grants() {
    return 0;
  }

  @Override
  public CompletableFuture<?> changeMembers(Consumer<MembershipEdit> change) {
    throw new AssertionError("only a real host changes all groups");
  }

  @Override
  public SortedMap<String, MembershipPreview> previewMembers(Consumer<MembershipEdit> change) {
    throw new AssertionError("only a real host changes all groups");
  }

  @Override
  public void close() {
    groups.values().forEach(PaxosNode::close);
  }
}
