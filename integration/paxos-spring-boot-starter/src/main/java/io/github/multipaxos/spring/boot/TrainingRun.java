package io.github.multipaxos.spring.boot;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.node.handle.NodeBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.SpringProperties;

/**
 * Keeps the run that builds a CDS archive away from the cluster. Spring creates all beans, and then
 * halts the JVM without closing any. The member of such a run is a {@link TestMember}.
 */
final class TrainingRun implements SmartInitializingSingleton, AutoCloseable {

  private final BeanFactory beans;
  private @Nullable ServerSocket silent;

  TrainingRun(BeanFactory beans) {
    this.beans = beans;
  }

  static boolean isOn() {
    return "onRefresh".equalsIgnoreCase(SpringProperties.getProperty("spring.context.exit"));
  }

  /**
   * Returns an address in this process that never answers, because a remote client dials at once.
   */
  synchronized String silentServer() throws IOException {
    if (silent == null) {
      silent = new ServerSocket(0, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }
    return "127.0.0.1:" + silent.getLocalPort();
  }

  /**
   * Returns an XA bean that gives no connection. The lock service of this run knows no decisions,
   * so its resolvers must not see the prepared transactions of the real cluster.
   */
  static <T> T unreachable(String name, Class<T> type) {
    String why =
        "a training run does not connect to '%s'; turn off what uses it at the start"
            .formatted(name);
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getDeclaringClass() == Object.class) {
                return method.invoke(name, arguments);
              }
              throw List.of(method.getExceptionTypes()).contains(SQLException.class)
                  ? new SQLException(why)
                  : new IllegalStateException(why);
            }));
  }

  /** A node with a temporary log would erase the application's real store, so it gets none. */
  static void spareStore(PaxosNode.Builder<?, ?> node) {
    if (isOn() && NodeBuilder.of(node).hasDiskState()) {
      node.diskState(
          new DiskState() {
            @Override
            public void linkInto(Path directory) {}

            @Override
            public void restoreFrom(Path directory) {}
          });
    }
  }

  /** Deletes the member's data in the last call that a bean gets before the halt. */
  @Override
  public void afterSingletonsInstantiated() {
    TestMember member = isOn() ? beans.getBeanProvider(TestMember.class).getIfAvailable() : null;
    if (member != null) {
      Connection connection = beans.getBean(Connection.class);
      connection.host().ifPresent(PaxosHost::close);
      connection.node().ifPresent(PaxosNode::close);
      try {
        member.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (silent != null) {
      silent.close();
    }
  }
}
