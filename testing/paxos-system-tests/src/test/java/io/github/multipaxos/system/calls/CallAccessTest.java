package io.github.multipaxos.system.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.FurtherGroup;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.calls.Caller.Answer;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may make calls, to which group, and from when on (rule SV14). */
class CallAccessTest {
  private static final String TOP_UP = "{'tenant':'acme','credit':1}";
  private static final String FULL = "Authorization: Bearer for-the-operators";
  private static final String READ = "Authorization: Bearer for-support-staff";

  private final int port = Loopback.freePort();

  @TempDir Path data;

  private Settings settings(Map<String, Object> more) {
    Map<String, Object> all = new HashMap<>(more);
    all.putAll(Map.of("data", data, "segment-bytes", "1m", "status.listen", "127.0.0.1:" + port));
    if (!more.containsKey("development")) {
      all.putAll(Map.of("id", 1, "members", Loopback.members(1).toString()));
    }
    return Settings.of(all);
  }

  private Answer topUp(String group, String... headers) throws IOException {
    try (Caller caller = new Caller(port)) {
      return caller.send(Caller.post(group + "/requests/TopUp", TOP_UP, headers)).read();
    }
  }

  @Test
  void callsAreOffUntilCodeAllowsThem() throws IOException {
    Settings others = settings(Map.of("status.changes", true, "status.rows", true));
    var replica = Replica.start(new Credits(), others);
    try {
      replica.whenReady().join();
      assertThat(topUp("").problem(403, "DENIED", false)).contains("status.calls=true");

      try (var own = OperationsServer.start(replica.node(), OperationsOptions.onPort(port))) {
        topUp("").problem(403, "DENIED", false);
        own.allowCalls();
        assertThat(topUp("").result()).isEqualTo("1");

        replica.close();
        assertThat(topUp("").problem(503, "STOPPED", false)).contains("another one");
      }
    } finally {
      replica.close();
    }
  }

  @Test
  void developmentCanDoWithoutCalls() throws IOException {
    Settings off = settings(Map.of("development", true, "status.calls", false));
    try (var replica = Replica.start(new Credits(), off)) {
      replica.whenReady().join();
      topUp("").problem(403, "DENIED", false);
    }
  }

  @Test
  void onlyTheFullPasswordMakesACall() throws IOException {
    Map<String, Object> own =
        Map.of(
            "status.calls", true,
            "status.password", "for-the-operators",
            "status.read-password", "for-support-staff");
    try (var replica = Replica.start(new Credits(), settings(own));
        Caller caller = new Caller(port)) {
      replica.whenReady().join();

      topUp("").problem(401, "DENIED", false);
      assertThat(topUp("").head()).contains("WWW-Authenticate: Basic");
      topUp("/groups/none").problem(401, "DENIED", false);
      topUp("", READ).problem(403, "DENIED", false);
      topUp("", FULL, "Origin: http://other.example").problem(403, "DENIED", false);
      caller.call("Balances", "", READ).problem(403, "DENIED", false);
      caller.ask("GET /requests").problem(401, "DENIED", false);
      assertThat(caller.ask("GET /requests", READ).result()).contains("TopUp");
      assertThat(topUp("", FULL).result()).isEqualTo("1");
    }
  }

  @Test
  void eachGroupHasItsOwnStateAndKeysOnceItHasStarted() throws IOException {
    AtomicReference<Answer> early = new AtomicReference<>();
    PaxosHost.Starter<Replica<?, ?, ?>> starter =
        (name, group) -> {
          early.set(topUp("/groups/eu"));
          return Replica.builder(new Credits()).node(group).start();
        };
    var further = FurtherGroup.of("eu", starter);
    try (var main =
        Replica.builder(new Credits())
            .settings(settings(Map.of("status.calls", true)))
            .group(further)
            .start()) {
      main.whenReady().join();
      further.get().whenReady().join();

      early.get().problem(503, "STARTING", false);
      assertThat(early.get().head()).contains("Retry-After: 1");
      assertThat(topUp("").result()).isEqualTo("1");
      assertThat(topUp("/groups/main", "Idempotency-Key: k").result()).isEqualTo("2");
      assertThat(topUp("/groups/eu", "Idempotency-Key: k").result()).isEqualTo("1");

      further.get().close();
      assertThat(topUp("/groups/eu").status()).isEqualTo(503);

      // A server of the application takes over the port with its setting.
      try (var own = OperationsServer.start(main.node(), OperationsOptions.onPort(port))) {
        assertThat(own.page().getPort()).isEqualTo(port);
        assertThat(topUp("").result()).isEqualTo("3");
      }
    }
  }
}
