package io.github.multipaxos.system.calls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.replica.FurtherGroup;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.calls.Caller.Answer;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may make calls, and to which group (rule SV14). */
class CallAccessTest {
  private static final String TOP_UP = "{'tenant':'acme','credit':1}";
  private static final String CLIENT = "Authorization: Bearer for-the-clients";
  private static final String OPERATOR = "Authorization: Bearer for-the-operators";

  private final int port = Loopback.freePort();
  private final int statusPort = Loopback.freePort();

  @TempDir Path data;

  /** Lets every principal read, and one also write. */
  record Writer(String name) implements Authorizer<Credits.Request> {
    @Override
    public boolean mayExec(String principal, Credits.Request command) {
      return principal.equals(name);
    }

    @Override
    public boolean mayQuery(String principal, Credits.Request query) {
      return !(query instanceof Credits.Read);
    }

    @Override
    public boolean mayWatch(String principal, String prefix) {
      return true;
    }
  }

  private Replica.Builder<Credits.State, Credits.Request, Object> member(Map<String, Object> more) {
    Map<String, Object> all = new HashMap<>();
    all.putAll(Map.of("data", data.resolve("data"), "segment-bytes", "1m"));
    all.putAll(Map.of("id", 1, "members", Loopback.members(1).toString()));
    all.put("status.listen", "127.0.0.1:" + statusPort);
    all.put("serve.http.listen", "127.0.0.1:" + port);
    all.putAll(more);
    return Replica.builder(new Credits()).settings(Settings.of(all));
  }

  private static Answer post(int port, String path, String... headers) throws IOException {
    try (Caller caller = new Caller(port)) {
      return caller.send(Caller.post(path, TOP_UP, headers)).read();
    }
  }

  private Answer topUp(String group, String... headers) throws IOException {
    return post(port, group + "/requests/TopUp", headers);
  }

  private static String basic(String login) {
    return "Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  @Test
  void eachPortHasItsOwnPassword() throws IOException {
    Path file = Files.writeString(data.resolve("password"), "for-the-clients \r\n");
    Map<String, Object> own =
        Map.of("serve.password-file", file, "status.password", "for-the-operators");
    try (var replica = member(own).start();
        Caller caller = new Caller(port);
        Caller operator = new Caller(statusPort)) {
      replica.whenReady().join();

      topUp("").problem(401, "DENIED", false);
      assertThat(topUp("").head()).contains("WWW-Authenticate: Basic");
      topUp("/groups/none").problem(401, "DENIED", false);
      topUp("", CLIENT, "Origin: http://other.example").problem(403, "DENIED", false);
      caller.ask("GET /requests").problem(401, "DENIED", false);
      for (int guess = 0; guess < 20; guess++) { // A wrong caller locks out no other.
        topUp("", OPERATOR).problem(401, "DENIED", false);
      }
      topUp("", CLIENT, "Host: balancer").result();
      topUp("", basic("anybody:for-the-clients")).result();
      assertThat(caller.ask("GET /requests", CLIENT).result()).contains("TopUp");

      assertThat(operator.ask("GET /status", CLIENT).status()).isEqualTo(401);
      caller.ask("GET /status", CLIENT).problem(404, "INVALID", false);
      assertThat(post(statusPort, "/requests/TopUp", OPERATOR).problem(404, "INVALID", false))
          .contains("serve.http.listen");
      Answer mistyped = post(statusPort, "/request/TopUp", OPERATOR);
      assertThat(mistyped.status()).isEqualTo(404);
      assertThat(mistyped.body()).doesNotContain("status.changes");
    }
  }

  @Test
  void theAuthorizerOfRemoteClientsDecides() throws IOException {
    try (var replica =
            member(Map.of("serve.password", "for-the-clients"))
                .port(it -> it.password("teller", Secret.of("for-the-teller")))
                .authorizer(new Writer("teller"))
                .start();
        Caller caller = new Caller(port)) {
      replica.whenReady().join();

      topUp("", CLIENT).problem(403, "DENIED", false);
      topUp("", basic("teller:for-the-clients")).problem(401, "DENIED", false);
      caller.call("Read", "{'length':1}", CLIENT).problem(403, "DENIED", false);
      assertThat(caller.call("Balances", "", CLIENT).result()).isEqualTo("{}");
      topUp("", basic("teller:for-the-teller")).result();
    }
  }

  @Test
  void aTrustedNetworkMayUseAnyName() throws IOException {
    try (var replica = member(Map.of("serve.trusted-network", true)).start()) {
      replica.whenReady().join();

      topUp("", "Host: balancer").result();
    }
    assertThatThrownBy(() -> topUp("")).isInstanceOf(ConnectException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "serve.password, hunter2, at least 12 characters",
    "serve.http.listen, 192.0.2.1:7201, would serve plain text",
    "serve.http.listen, localhost, needs a host and a port",
    "serve.max-request-bytes, 4k, no effect on calls",
    "status.calls, true, serve.http.listen"
  })
  void refusesSettingsThatWouldNotDoWhatTheySay(String key, String value, String advice) {
    assertThatThrownBy(() -> member(Map.of(key, value)).start().close())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(advice)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void eachGroupThatIsServedHasItsOwnStateAndKeys() throws IOException {
    var eu = FurtherGroup.of("eu", (name, it) -> Replica.builder(new Credits()).node(it).start());
    var own = FurtherGroup.of("own", (name, it) -> Replica.builder(new Credits()).node(it).start());
    try (var main =
        member(Map.of())
            .group(eu)
            .group(own)
            .port(it -> it.add(eu.get().endpoint(), Authorizer.allowingAll()))
            .start()) {
      main.whenReady().join();
      eu.get().whenReady().join();

      assertThat(topUp("").result()).isEqualTo("'1'");
      assertThat(topUp("/groups/main", "Idempotency-Key: k").result()).isEqualTo("'2'");
      assertThat(topUp("/groups/eu", "Idempotency-Key: k").result()).isEqualTo("'1'");
      assertThat(topUp("/groups/own").problem(404, "NO_GROUP", false)).contains("main, eu");

      eu.get().close();
      assertThat(topUp("/groups/eu").status()).isEqualTo(503);
    }
  }
}
