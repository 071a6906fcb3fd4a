package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.spring.NodeCustomizer;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.Tls;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.beans.factory.BeanFactory;

/** Sets the options of a node from the properties, and from the beans that replace its parts. */
final class NodeSetup implements Consumer<PaxosNode.Builder<?, ?>> {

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

  @Override
  @SuppressWarnings("unchecked") // the application declares the command type of its customizer
  public void accept(PaxosNode.Builder<?, ?> node) {
    Settings settings = properties.settings();
    beans.getBeanProvider(PaxosConfig.class).ifAvailable(node::config);
    test.ifPresentOrElse(it -> it.place(node, settings), () -> place(node, settings));
    beans.getBeanProvider(NodeCustomizer.class).orderedStream().forEach(it -> it.customize(node));
  }

  /** Returns a node that has just been started, when the application may use it. */
  <C, R> PaxosNode<C, R> started(PaxosNode<C, R> node) {
    test.ifPresent(it -> TestMember.upgrade(node));
    return node;
  }

  <C, R, E> Endpoint<C, R, E> started(Endpoint<C, R, E> endpoint) {
    started(endpoint.node());
    return endpoint;
  }

  private void place(PaxosNode.Builder<?, ?> node, Settings settings) {
    if (!settings.has("id")) {
      throw new IllegalArgumentException(
          "paxos.id is missing; set paxos.id, paxos.members and paxos.data for a member, or"
              + " paxos.servers for a remote client; a test needs only paxos.test-member=true");
    }
    warnBeside(DurableLog.class, "segment-bytes|block-bytes|durability|unwritten-bytes");
    warnBeside(
        Transport.class,
        "max-frame-bytes|outbound-bytes|(connect|handshake|silence)-timeout|m..-reconnect|keep-alive"
            + "|spin|listen"
            + (settings.isOn("status.tls") ? "" : "|ssl-bundle|tls\\..*"));
    node.settings(settings)
        .log(beans.getBeanProvider(DurableLog.class).getIfAvailable(() -> FileLog.from(settings)))
        .transport(beans.getBeanProvider(Transport.class).getIfAvailable(this::transport));
  }

  private void warnBeside(Class<?> part, String keys) {
    if (beans.getBeanProvider(part).getIfAvailable() != null) {
      properties
          .settings()
          .warn(
              key -> key.matches(keys),
              "has no effect unless your own " + part.getSimpleName() + " bean reads it",
              AsyncLogger.of(NodeSetup.class)::warn);
    }
  }

  Settings settings() {
    return properties.settings();
  }

  private Transport transport() {
    NettyOptions options =
        bundles
            .ofMembers()
            .map(context -> NettyOptions.defaults().withTls(Tls.fromContext(context)))
            .orElse(NettyOptions.defaults());
    return NettyTransport.create(options.with(properties.settings()));
  }
}
