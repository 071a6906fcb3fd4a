package io.github.multipaxos.commit;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Three members in this process. A client is embedded in one, or connects to it over TCP. */
final class LockCluster extends ClusterFixture<Endpoint<Request, Reply, Event>> {

  enum Mode {
    EMBEDDED,
    REMOTE
  }

  /** Longer than any test, so that a slow machine ends nothing. */
  static final Duration LONG = Duration.ofMinutes(5);

  private final Mode mode;

  LockCluster(Mode mode) {
    this.mode = mode;
    found(3);
  }

  static ConditionFactory eventually() {
    return Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20));
  }

  @Override
  protected Endpoint<Request, Reply, Event> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    var member = CoordinationService.start(place);
    if (mode == Mode.REMOTE) {
      String addresses = clientAddresses(other -> other != id); // its clients are cut off with it
      ownServer(id, ClientServer.builder(member).port(port(id)).clientAddresses(addresses).start());
    }
    return member;
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(Endpoint<Request, Reply, Event> member) {
    return member.node();
  }

  PaxosClient<Request, Reply, Event> client(int home, ClientOptions options) {
    return mode == Mode.EMBEDDED
        ? member(home).client(options)
        : RemoteClient.builder(CoordinationService.SERVICE)
            .seeds("127.0.0.1:" + port(home))
            .stayWithFirstSeed()
            .options(options)
            .start();
  }
}
