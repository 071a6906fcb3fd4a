package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.spring.NodeCustomizer;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.beans.factory.BeanFactory;

/**
 * Sets the options of a node or host from the properties, and from the beans that replace its
 * parts.
 */
final class NodeSetup {

  private final PaxosProperties properties;
  private final Bundles bundles;
  private final Optional<TestMember> test;
  private final BeanFactory beans;

  NodeSetup(
      PaxosProperties properties, Bundles bundles, Optional<TestMember> test, BeanFactory beans) {
    this.test = test;
    this.properties = properties;
    this.bundles = bundles;
    this.beans = beans;
  }

  /** Starts a node, given what sets its options. */
  interface Start<T> {
    T with(Consumer<PaxosNode.Builder<?, ?>> node) throws IOException;
  }

  /** Starts the only group of a member. */
  <T> T startAlone(String name, Start<T> start, Function<T, PaxosNode<?, ?>> nodeOf)
      throws IOException {
    settings()
        .refuse(
            key -> key.matches("groups\\..*|generation|lost|spread-leaders|new-in"),
            "is for a member with several groups; remove it, or set paxos.main=" + name);
    Layout layout = Layout.alone(name);
    Optional<Owners> owners = check(layout);
    T member = start.with(this::accept);
    owners.ifPresent(it -> it.note(layout.groups().get(0)));
    started(nodeOf.apply(member));
    return member;
  }

  @SuppressWarnings("unchecked") // the application declares the command type of its customizer
  private void accept(PaxosNode.Builder<?, ?> node) {
    Settings settings = properties.settings();
    beans.getBeanProvider(PaxosConfig.class).ifAvailable(node::config);
    test.ifPresentOrElse(it -> it.place(node, settings), () -> place(node, settings));
    beans.getBeanProvider(NodeCustomizer.class).orderedStream().forEach(it -> it.customize(node));
    TrainingRun.spareStore(node);
    beans.getBeanProvider(EarlyStatus.class).ifAvailable(it -> it.open(node));
  }

  /** Opens the status port of a host that has yet to start its groups, if there is to be one. */
  void openStatus(PaxosHost host) throws IOException {
    EarlyStatus status = beans.getBeanProvider(EarlyStatus.class).getIfAvailable();
    if (status != null) {
      status.open(host);
    }
  }

  /** Checks that the stored data belongs to these groups; empty if the starter stores none. */
  Optional<Owners> check(Layout layout) throws IOException {
    if (test.isPresent()) {
      return Optional.empty();
    }
    if (!MemberKind.isPlaced(settings())) {
      throw new IllegalArgumentException(
          "paxos.id is missing; set paxos.id, paxos.members and paxos.data for a member, or"
              + " paxos.fleet.* in place of the first two, or paxos.servers for a remote client; a test needs only paxos.test-member=true,"
              + " and development only paxos.development=true and paxos.data");
    }
    Optional<Path> data = has(DurableLog.class) ? Optional.empty() : settings().path("data");
    return data.isEmpty()
        ? Optional.empty()
        : Optional.of(Owners.checked(settings(), layout, data.get()));
  }

  /** Starts a host without groups, whose cluster has this name unless a property says otherwise. */
  PaxosHost startHost(String cluster) throws IOException {
    PaxosHost.Builder host = PaxosHost.builder().cluster(cluster);
    beans.getBeanProvider(PaxosConfig.class).ifAvailable(host::config);
    if (test.isPresent()) {
      // A host always binds its port, although nobody will connect.
      Settings loopback = Settings.of(Map.of("members", "1=127.0.0.1:" + Loopback.freePort()));
      return host.settings(test.get().placed(settings().or(loopback))).start();
    }
    for (Class<?> part : List.of(DurableLog.class, Transport.class)) {
      if (has(part)) {
        settings()
            .refuse(
                key -> key.startsWith("fleet."),
                "cannot look after members that have their own %s; remove that bean, or paxos.fleet.*"
                    .formatted(part.getSimpleName()));
        throw new IllegalStateException(
            "a %s bean serves one group, but this member is set up for several; remove the bean, and use the properties paxos.* in its place"
                .formatted(part.getSimpleName()));
      }
    }
    // This bean reads paxos.status.*, so that the host leaves the port to it.
    var _ = beans.getBeanProvider(EarlyStatus.class).getIfAvailable();
    return host.transport(tls()).settings(settings()).start();
  }

  void isolateInTest(PaxosNode.Builder<?, ?> node) {
    test.ifPresent(it -> TestMember.isolate(node));
  }

  /** Returns when the application may use a node that has just been started. */
  void started(PaxosNode<?, ?> node) {
    test.ifPresent(it -> TestMember.upgrade(node));
  }

  private boolean has(Class<?> part) {
    return beans.getBeanProvider(part).getIfAvailable() != null;
  }

  private void place(PaxosNode.Builder<?, ?> node, Settings settings) {
    leaveTo(DurableLog.class, "data|segment-bytes|block-bytes|durability|unwritten-bytes");
    leaveTo(
        Transport.class,
        "max-frame-bytes|outbound-bytes|(connect|handshake|silence)-timeout|m..-reconnect|keep-alive|spin");
    if (has(Transport.class) && settings.isOn("status.tls")) {
      var _ = KeyFiles.from(settings, "tls"); // They are then only for the status port.
    }
    node.settings(settings)
        .log(beans.getBeanProvider(DurableLog.class).getIfAvailable(() -> FileLog.from(settings)))
        .transport(beans.getBeanProvider(Transport.class).getIfAvailable(this::transport));
  }

  /**
   * Counts keys as read, because a bean may take them from the environment, which nobody can see.
   * The keys that protect a port are not among them, and stop the start.
   */
  private void leaveTo(Class<?> part, String keys) {
    if (has(part)) {
      settings()
          .warn(
              key ->
                  key.matches(keys)
                      && settings().get(key, it -> it).isPresent()
                      && !key.equals("data"),
              "has no effect unless your own " + part.getSimpleName() + " bean reads it",
              AsyncLogger.of(NodeSetup.class)::warn);
    }
  }

  Settings settings() {
    return properties.settings();
  }

  private Transport transport() {
    return NettyTransport.create(tls().with(properties.settings()));
  }

  private NettyOptions tls() {
    return bundles
        .ofMembers()
        .map(context -> NettyOptions.defaults().withTls(Tls.fromContext(context)))
        .orElse(NettyOptions.defaults());
  }
}
