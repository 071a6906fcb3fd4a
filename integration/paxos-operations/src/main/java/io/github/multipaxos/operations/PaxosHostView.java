package io.github.multipaxos.operations;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.StartProgress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The view of a real host.
 *
 * @param host the host
 */
record PaxosHostView(PaxosHost host) implements HostView {

  PaxosHostView {
    Objects.requireNonNull(host, "host");
  }

  @Override
  public String cluster() {
    return host.cluster();
  }

  @Override
  public int id() {
    return host.id();
  }

  @Override
  public int hostOf(NodeId replica) {
    return PaxosHost.hostOf(replica);
  }

  @Override
  public Optional<String> end() {
    return host.isRunning()
        ? Optional.empty()
        : Optional.of(
            host.failure().map(it -> "the host has stopped: " + it).orElse("the host is closed"));
  }

  @Override
  public void onGroup(BiConsumer<String, PaxosNode<?, ?>> listener) {
    host.onGroup(listener);
  }

  @Override
  public List<String> unstarted() {
    return host.unstartedGroups();
  }

  @Override
  public SortedMap<String, StartProgress> starts() {
    return HostHandle.of(host).starts();
  }

  @Override
  public void onStart(BiConsumer<String, Optional<StartProgress>> listener) {
    HostHandle.of(host).onStart(listener);
  }

  @Override
  public boolean isHeld() {
    return HostHandle.of(host).isHeld();
  }

  @Override
  public Optional<Path> directoryOf(String group) {
    return Optional.of(host.directoryOf(group));
  }

  @Override
  public List<String> warnings() {
    return host.warnings();
  }

  @Override
  public Obstacle obstacleOf(String group) {
    return HostHandle.of(host)
        .obstacleOf(group)
        .map(it -> it.kind() == HostWarning.Kind.FOUNDING ? Obstacle.UNFOUNDED : Obstacle.OTHER)
        .orElse(Obstacle.NONE);
  }

  @Override
  public long grants() {
    return host.grants();
  }

  @Override
  public CompletableFuture<?> changeMembers(Consumer<MembershipEdit> change) {
    return host.changeMembers(change);
  }

  @Override
  public SortedMap<String, MembershipPreview> previewMembers(Consumer<MembershipEdit> change) {
    return host.previewMembers(change);
  }
}
