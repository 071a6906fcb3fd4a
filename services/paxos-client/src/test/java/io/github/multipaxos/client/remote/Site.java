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
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of {@link Tally}, with servers and clients on loopback ports. */
final class Site extends ClusterFixture<Endpoint<String, String, String>> {

  static final Duration LONG = Duration.ofSeconds(30);

  Service<String, String, String> service = Tally.SERVICE;
  PaxosConfig config = CONFIG;
  long feedBytes = 64 << 20;
  final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
  IntFunction<ServiceMachine<String, String, String>> machines =
      id -> new Tally(id, feedBytes, unblocked);

  @Override
  protected Endpoint<String, String, String> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    return Endpoint.start(service, machines.apply(id), place.andThen(it -> it.config(config)));
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(Endpoint<String, String, String> member) {
    return member.node();
  }

  List<Endpoint<String, String, String>> cluster(int size) {
    found(size);
    return ids().stream().map(this::member).toList();
  }

  Endpoint<String, String, String> single() {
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
    super.close();
  }
}
