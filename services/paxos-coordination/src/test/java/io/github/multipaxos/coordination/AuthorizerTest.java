package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.text.Secret;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Locks under the rules that the Javadoc of {@link Coordination} gives for an authorizer. */
class AuthorizerTest {

  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Secret PASSWORD = Secret.of("password");

  private static final class ByName implements Authorizer<Request> {
    @Override
    public boolean mayExec(String user, Request command) {
      return command.getName().startsWith(user + "/");
    }

    @Override
    public boolean mayQuery(String user, Request query) {
      return query.hasListGrants() || query.getName().startsWith(user + "/");
    }

    @Override
    public boolean mayWatch(String user, String prefix) {
      return prefix.matches("session/[0-9]+-[0-9]+/") || prefix.startsWith("config/" + user + "/");
    }
  }

  private static Coordination connect(ClientServer server, String user) {
    return Coordination.connect(
        it ->
            it.seeds("127.0.0.1:" + server.port())
                .password(user, PASSWORD)
                .options(ClientOptions.defaults().withTimeout(LONG).withTtl(LONG)));
  }

  @Test
  void aWaiterGetsItsLockAlsoWhenItsOwnWatchesHaveUsedUpTheLimit() throws IOException {
    try (var member = CoordinationService.start(ClusterFixture::alone);
        ClientServer server =
            ClientServer.builder(member)
                .bind("127.0.0.1")
                .port(0)
                .password("ann", PASSWORD)
                .password("bob", PASSWORD)
                .authorizer(new ByName())
                .maxWatches(1, 1)
                .start();
        Coordination holder = connect(server, "ann");
        Coordination waiter = connect(server, "ann");
        Coordination stranger = connect(server, "bob")) {
      var _ = waiter.config(Codec.strings()).watch("ann/", (key, value) -> {});
      await().atMost(LONG).until(() -> server.watches() == 1);
      Permit held = holder.lock("ann/a").acquire(LONG).join().orElseThrow();
      var next = waiter.lock("ann/a").acquire(LONG);
      await().atMost(LONG).until(() -> holder.locks("ann/").join().get(0).waiterCount() == 1);

      assertThatThrownBy(() -> stranger.revoke(held.token()).join())
          .hasMessageContaining("may not");
      assertThatThrownBy(() -> stranger.lock("ann/a").acquire(LONG).join())
          .hasMessageContaining("may not");
      held.close();

      assertThat(next.join().orElseThrow().token()).isGreaterThan(held.token());
      assertThat(server.refusals()).isEqualTo(2);
    }
  }
}
