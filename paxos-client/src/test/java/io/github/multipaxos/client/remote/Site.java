package io.github.multipaxos.client.remote;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The members, servers and clients of a test, on loopback ports. Closes them all. */
final class Site implements AutoCloseable {

  static final Duration LONG = Duration.ofSeconds(30);

  private final ArrayDeque<AutoCloseable> open = new ArrayDeque<>();
  Service<String, String, String> service = Tally.SERVICE;
  long feedBytes = 64 << 20;
  final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();

  /** Founds a cluster without first listening for an older one, which takes seconds. */
  private static final class Founding extends ForwardingTransport {
    Founding() {
      super(NettyTransport.create());
    }

    @Override
    public Duration redialTime() {
      return Duration.ZERO;
    }
  }

  <T extends AutoCloseable> T own(T resource) {
    open.push(resource);
    return resource;
  }

  Endpoint<String, String, String> member(int id, Consumer<PaxosNode.Builder<?, ?>> options)
      throws IOException {
    return own(
        Endpoint.start(
            service,
            new Tally(id, feedBytes, unblocked),
            node ->
                options.accept(
                    node.self(id)
                        .config(PaxosConfig.builder().operationTimeout(LONG).build())
                        .log(MemoryLog.threaded(new MemoryDisk()))
                        .transport(new Founding()))));
  }

  List<Endpoint<String, String, String>> cluster(int size) throws Exception {
    Members members = Loopback.members(size);
    List<Endpoint<String, String, String>> all = new ArrayList<>();
    for (int id = 1; id <= size; id++) {
      all.add(member(id, node -> node.members(members)));
    }
    for (var member : all) {
      get(member.node().whenReady());
      // Drawing the id is a change of the members, which must not meet what the test does.
      until(() -> member.node().status().members().clusterId() != 0);
    }
    return all;
  }

  Endpoint<String, String, String> single() throws Exception {
    return cluster(1).get(0);
  }

  ClientServer serve(Endpoint<String, String, String> member) throws IOException {
    return own(server(member).start());
  }

  static ClientServer.Builder<String> server(Endpoint<String, String, String> member) {
    return ClientServer.builder(member).bind("127.0.0.1").port(Loopback.freePort());
  }

  static RemoteClient.Builder<String, String, String> to(int... ports) {
    return RemoteClient.builder(Tally.SERVICE)
        .seeds(
            IntStream.of(ports)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(",")))
        .options(ClientOptions.defaults().withTimeout(LONG).withTtl(LONG.multipliedBy(2)));
  }

  PaxosClient<String, String, String> client(ClientServer server) {
    return own(to(server.port()).start());
  }

  RawClient raw(ClientServer server) throws IOException {
    return own(new RawClient(server.port()));
  }

  static Throwable failure(CompletableFuture<?> future) {
    return Objects.requireNonNull(
        assertThrows(ExecutionException.class, () -> get(future)).getCause());
  }

  static void until(Callable<Boolean> condition) {
    await()
        .atMost(LONG)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(condition);
  }

  static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(60, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    unblocked.complete(true);
    while (!open.isEmpty()) {
      try {
        open.pop().close();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
