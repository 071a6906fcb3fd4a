package io.github.multipaxos.node.handle;

import static io.github.multipaxos.node.base.NodeSettings.required;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.node.base.NoStateMachine;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.host.NodeSlot;
import io.github.multipaxos.node.host.RunningNode;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.wrapper.Extensions;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link PaxosNode} of this process. Other modules find here what applications must not call.
 */
public final class NodeHandle<C, R> implements PaxosNode<C, R> {

  final NodeSlot<C, R> node;
  private final Duration timeout;
  private final List<String> startWarnings;
  private final Supplier<List<NodeWarning>> ownWarnings;
  final AtomicReference<Runnable> closeStatus;
  private final Extensions extensions;
  private final Settings settings;
  private final boolean isUrgent;
  private final NodeSlot.@Nullable Place<C, R> place;

  NodeHandle(
      NodeSlot<C, R> node,
      Duration timeout,
      List<String> startWarnings,
      Supplier<List<NodeWarning>> ownWarnings,
      AtomicReference<Runnable> closeStatus,
      Extensions extensions,
      Settings settings,
      boolean isUrgent,
      NodeSlot.@Nullable Place<C, R> place) {
    this.place = place;
    this.extensions = extensions;
    this.settings = settings;
    this.closeStatus = closeStatus;
    this.ownWarnings = ownWarnings;
    this.isUrgent = isUrgent;
    this.startWarnings = startWarnings;
    this.node = node;
    this.timeout = timeout;
  }

  public static <C, R> NodeBuilder<C, R> builder(StateMachine<C, R> machine, Codec<C> codec) {
    return new NodeBuilder<>(required(machine, "a state machine"), required(codec, "a codec"));
  }

  public static <C, R> NodeBuilder<C, R> witness() {
    NoStateMachine<C, R> nothing = new NoStateMachine<>();
    return new NodeBuilder<>(nothing, nothing);
  }

  @Override
  public CompletableFuture<R> propose(C command) {
    return propose(command, timeout);
  }

  @Override
  public CompletableFuture<R> propose(C command, Duration timeout) {
    return place == null
        ? node.propose(command, timeout, isUrgent)
        : place.propose(command, timeout);
  }

  @Override
  public CompletableFuture<R> propose(C command, Grant grant) {
    return under(grant, view -> view.propose(command));
  }

  /**
   * Gives the next command of a grant its place in the order of that grant.
   *
   * @param send proposes that one command on the view that it gets, now or later, or else fails
   */
  public <T> CompletableFuture<T> under(
      Grant grant, Function<PaxosNode<C, R>, CompletableFuture<T>> send) {
    return node.under(
        Objects.requireNonNull(grant, "propose(…) needs a grant, which is null"),
        next -> send.apply(view(false, next)));
  }

  @Override
  public <T> CompletableFuture<T> read(Consistency consistency, Supplier<T> query) {
    return read(consistency, at -> query.get(), timeout);
  }

  @Override
  public <T> CompletableFuture<T> read(Consistency consistency, Function<Moment, T> query) {
    return read(consistency, query, timeout);
  }

  @Override
  public <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout) {
    return node.read(consistency, query, timeout, isUrgent);
  }

  @Override
  public PaxosNode<C, R> urgent() {
    return view(true, null);
  }

  private NodeHandle<C, R> view(boolean urges, NodeSlot.@Nullable Place<C, R> next) {
    return new NodeHandle<>(
        node, timeout, startWarnings, ownWarnings, closeStatus, extensions, settings, urges, next);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(NodeId target) {
    return node.call(it -> it.transferLeadership(target));
  }

  @Override
  public CompletableFuture<ClusterConfiguration> changeMembers(Consumer<MembershipEdit> change) {
    return node.call(it -> it.changeMembers(now -> MembershipEdit.wanted(now, change)));
  }

  @Override
  public MembershipPreview previewMembers(Consumer<MembershipEdit> change) {
    NodeStatus status = status();
    MembershipPreview preview = MembershipPreview.of(Details.of(status), change);
    Development.requireAlone(status.identity(), preview.members().members().keySet());
    return preview;
  }

  @Override
  public CompletableFuture<Long> snapshot() {
    return node.call(RunningNode::snapshot);
  }

  @Override
  public CompletableFuture<Erasure> erase() {
    return erase(ErasureOptions.defaults());
  }

  @Override
  public CompletableFuture<Erasure> erase(ErasureOptions options) {
    Objects.requireNonNull(options, "options");
    return node.call(it -> it.erase(options));
  }

  @Override
  public CompletableFuture<Long> backup(Path file) {
    return node.call(it -> it.backup(file));
  }

  @Override
  public CompletableFuture<InputStream> backup() {
    return node.call(RunningNode::backup);
  }

  @Override
  public Registration whileLeading(LeaderTask task) {
    return node.whileLeading(required(task, "a task"));
  }

  @Override
  public void addListener(NodeListener listener) {
    node.addListener(required(listener, "a listener"));
  }

  @Override
  public void addTimings(NodeTimings timings) {
    node.addTimings(required(timings, "a receiver of timings"));
  }

  @Override
  public int commandVersion() {
    return node.members().versions().commands();
  }

  @Override
  public Optional<String> group() {
    return node.groupName();
  }

  /** Returns whether this node leads, and slows the writers for a member that lags. */
  public boolean pacesWriters() {
    return node.details().pacingMember().isPresent();
  }

  /** Returns the part of the details that is cheap to read. */
  public NodeStatus status() {
    return node.status();
  }

  @Override
  public Details details() {
    Details details = node.details();
    List<NodeWarning> all = new ArrayList<>(details.warnings());
    warnings().forEach(it -> all.add(NodeWarning.of(NodeWarning.OPTIONS, it)));
    all.addAll(ownWarnings.get());
    node.obstacle().ifPresent(it -> all.add(NodeWarning.of(NodeWarning.NOT_JOINED, it)));
    node.refusal().ifPresent(it -> all.add(NodeWarning.of(NodeWarning.TWO_HISTORIES, it)));
    return details.withWarnings(all);
  }

  /** Returns the warnings without those that the start has logged. */
  List<NodeWarning> laterWarnings() {
    return details().warnings().stream()
        .filter(it -> !startWarnings.contains(it.message()))
        .toList();
  }

  @Override
  public CompletableFuture<Void> whenReady() {
    return node.whenReady();
  }

  @Override
  public List<String> warnings() {
    return Stream.concat(startWarnings.stream(), node.warnings().stream()).toList();
  }

  @Override
  public Optional<String> awaitStop() throws InterruptedException {
    Optional<String> failure = node.awaitStop();
    closeStatusPort(); // That port would keep the process alive.
    return failure;
  }

  @Override
  public void close() {
    node.close();
    closeStatusPort();
  }

  private void closeStatusPort() {
    Objects.requireNonNull(closeStatus.get()).run();
  }

  /** Returns the implementation behind a node. */
  public static <C, R> NodeHandle<C, R> of(PaxosNode<C, R> node) {
    if (node instanceof NodeHandle<C, R> own) {
      return own;
    }
    throw new IllegalArgumentException(
        node + " is no node of the library; pass the one that its builder has started");
  }

  /** Returns what the modules above the core keep with this node. */
  public Extensions extensions() {
    return extensions;
  }

  /** Returns the settings of this node, together with those of its host. */
  public Settings settings() {
    return settings;
  }
}
