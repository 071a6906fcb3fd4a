package io.github.multipaxos.system.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.calls.Caller.Answer;
import io.github.multipaxos.system.calls.Credits.Label;
import io.github.multipaxos.system.calls.Credits.Request;
import io.github.multipaxos.system.calls.Credits.State;
import io.github.multipaxos.system.calls.Credits.TopUp;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The results and the failures of calls to one member in development (rule SV14). */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CallsTest {
  private static final String TOP_UP = "{'tenant':'acme','credit':2.50}";
  private static final String JSON = "Content-Type: application/json";
  private static final String KEY = "Idempotency-Key: ";
  private static final Duration DAY = Duration.ofDays(1);

  private final int port = Loopback.freePort();
  private Replica<State, Request, Object> replica;
  private Caller caller;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    Map<String, Object> settings =
        Map.of("development", true, "data", data, "serve.http.listen", "127.0.0.1:" + port);
    replica = Replica.start(new Credits(), Settings.of(settings));
    replica.whenReady().join();
  }

  @AfterAll
  void stop() {
    replica.close();
  }

  @BeforeEach
  void connect() throws IOException {
    caller = new Caller(port);
    assertThat(caller.ask("POST /requests/Clear").result()).isEqualTo("null");
  }

  @AfterEach
  void disconnect() throws IOException {
    caller.close();
  }

  private String balances() throws IOException {
    return caller.call("Balances", "").result();
  }

  @Test
  void theSameJsonIsNeverCalledAnotherCommand() throws IOException {
    caller.call("Draw", "{}", KEY + "draw").result();

    caller.call("Draw", "{}", KEY + "draw").problem(422, "KEY_USED", true);
  }

  /** Sends a request after which the port closes the connection. */
  private Answer last(String text) throws IOException {
    try (Caller own = new Caller(port)) {
      return own.send(text).read();
    }
  }

  @Test
  void oneConnectionSendsCommandsAndQueries() throws IOException {
    assertThat(caller.call("Balance", "{'tenant':'acme'}").result()).isEqualTo("null");
    assertThat(caller.call("TopUp", TOP_UP).result()).isEqualTo("'2.50'");
    caller.send(Caller.post("/groups/main/requests/TopUp", TOP_UP).repeat(2));
    assertThat(List.of(caller.read().result(), caller.read().result()))
        .containsExactly("'5.00'", "'7.50'");
    assertThat(balances()).isEqualTo("{'acme':'7.50'}");
    assertThat(caller.call("Ping", "'PING'").result()).isEqualTo("'pong'");
  }

  @Test
  void listsTheRequestsUnderTheirPresentNames() throws IOException {
    assertThat(caller.ask("GET /requests", "Sec-Fetch-Site: none").result())
        .startsWith("{'requests':[{'name':'Balance','kind':'query','example':{'tenant':")
        .contains("{'name':'Clear','kind':'command','example':{}}", "'TopUp'")
        .doesNotContain("'Add'");
    List<String> lines =
        caller.ask("GET /groups/main/requests", "Accept: text/plain").result().lines().toList();

    assertThat(lines).hasSize(10).contains("Clear     command  {}");
    for (String line : lines.subList(1, lines.size())) {
      String[] cells = line.split(" +", 3);
      assertThat(caller.call(cells[0], cells[2]).body()).doesNotContain("INVALID");
    }
  }

  @Test
  void aKeyHasOneOutcomeInJavaAndInEachFormOfItsHeader() throws IOException {
    TopUp topUp = new TopUp("acme", new BigDecimal("2.50"));
    replica.client().call(topUp, CallOptions.defaults().withKey("Å+\"q\" \\à", DAY)).join();

    for (String key :
        List.of("Å+\"q\" \\à", "\"Å+\\\"q\\\" \\\\à\"", "%\"%c3%85+%22q%22 \\%c3%a0\"")) {
      assertThat(caller.call("TopUp", " { 'credit': 2.50,\n'tenant':'acme' }", KEY + key).result())
          .isEqualTo("'2.50'");
    }
    assertThat(caller.call("TopUp", TOP_UP, "idempotency-key: Å").result()).isEqualTo("'5.00'");
    assertThat(replica.client().call(topUp, CallOptions.defaults().withKey("Å", DAY)).join())
        .isEqualTo("5.00");
    caller.call("TopUp", "{'tenant':'b','credit':1}", KEY + "Å").problem(422, "KEY_USED", true);
    caller.call("Clear", "", KEY + "Å").problem(422, "KEY_USED", true);
    assertThat(balances()).isEqualTo("{'acme':'5.00'}");
  }

  @Test
  void theOrderOfAMapOrASetMakesNoOtherCommand() throws IOException {
    Label label = new Label(Map.of("a", 1L, "b", 2L), Set.of("x", "y"));
    String slot =
        String.valueOf(
            replica.client().call(label, CallOptions.defaults().withKey("label", DAY)).join());

    for (String json :
        List.of(
            "{'limits':{'a':1,'b':2},'tags':['x','y']}",
            "{'tags':['y','x'],'limits':{'b':2,'a':1}}")) {
      assertThat(caller.call("Label", json, KEY + "label").result()).isEqualTo(slot);
    }
  }

  @Test
  void aKeyIsForgottenAfterItsRetention() throws IOException {
    String[] brief = {KEY + "brief", "Paxos-Key-Retention: 50ms"};
    caller.call("TopUp", TOP_UP, KEY + "lasting").result();
    String first = caller.call("TopUp", TOP_UP, brief).result();

    Wait.await().until(() -> !caller.call("TopUp", TOP_UP, brief).result().equals(first));

    assertThat(caller.call("TopUp", TOP_UP, KEY + "lasting").result()).isEqualTo("'2.50'");
  }

  @Test
  void aDoubtfulKeyRunsNothing() throws IOException {
    for (List<String> headers :
        List.of(
            List.of(KEY + "secret1", KEY + "secret2"),
            List.of(KEY + "\"secret1\", \"secret2\""),
            List.of(KEY + "secret1, secret1"),
            List.of(KEY + "%\"secret%f\""),
            List.of(KEY),
            List.of("X-Idempotency-Key: secret"),
            List.of("idempotency_key: secret"),
            List.of(KEY + "secret".repeat(43)),
            List.of(KEY + "\"" + "secret".repeat(9000) + "\""),
            List.of("Paxos-Key-Retention: 1h"),
            List.of(KEY + "secret", "Paxos-Key-Retention: 3600"),
            List.of(KEY + "secret", "Paxos-Key-Retention: 0"),
            List.of(KEY + "secret", "Paxos-Key-Retention: 31d"))) {
      Answer answer = caller.call("TopUp", TOP_UP, headers.toArray(String[]::new));
      assertThat(answer.problem(400, "INVALID", false)).doesNotContain("secret");
    }
    caller.sendInLatin1(Caller.post("/requests/TopUp", TOP_UP, KEY + "café"));
    assertThat(caller.read().problem(400, "INVALID", false)).contains("UTF-8");
    assertThat(caller.call("Balances", "", KEY + "k").problem(400, "INVALID", false))
        .contains("Balances is a query");
    assertThat(caller.call("TopUp?key=k", TOP_UP).problem(400, "INVALID", false))
        .contains("Idempotency-Key");
    assertThat(balances()).isEqualTo("{}");
  }

  @Test
  void aWrongRequestNamesItsFault() throws IOException {
    Map<String, String> faults =
        Map.of(
            "{'tenant':'acme','credit':1,'note':1}", "note",
            "{'tenant':'acme','credit':true}", "$.credit",
            "{'tenant':'acme',", "line 1",
            "", "tenant",
            "null", "null");
    for (Map.Entry<String, String> fault : faults.entrySet()) {
      assertThat(caller.call("TopUp", fault.getKey()).problem(400, "INVALID", false))
          .contains(fault.getValue());
    }
    caller.call("Add", TOP_UP).problem(404, "INVALID", false);
    caller
        .send(Caller.post("/groups/x/requests/TopUp", TOP_UP))
        .read()
        .problem(404, "NO_GROUP", false);
    caller.send(Caller.post("/request/TopUp", TOP_UP)).read().problem(404, "INVALID", false);
    caller.ask("GET /requests/Clear").problem(405, "INVALID", false);
    caller.ask("DELETE /requests/Clear").problem(405, "INVALID", false);
    caller.ask("POST /requests").problem(405, "INVALID", false);
    last(Caller.head("POST /requests/Clear", "Content-Length: x")).problem(400, "INVALID", false);
    assertThat(balances()).isEqualTo("{}");
  }

  @Test
  void aFailureSaysWhetherTheCommandMayBeApplied() throws IOException {
    assertThat(
            caller.call("TopUp", "{'tenant':'a','credit':0}").problem(400, "NOT_POSITIVE", false))
        .contains("a credit is positive");
    assertThat(
            caller.call("TopUp", "{'tenant':'bug','credit':1}").problem(500, "APPLY_FAILED", true))
        .doesNotContain("secret");
    caller.call("Write", "{'length':3000000}").problem(504, "RESULT_LOST", true);
    assertThat(caller.call("Read", "{'length':3000000}").problem(413, "TOO_LARGE", false))
        .contains("2 MiB", "in pages");
    assertThat(caller.call("Read", "{'length':2000000}").result()).hasSizeGreaterThan(2_000_000);
    caller.call("Write", "{'length':-1}").problem(504, "CODEC_FAILED", true);
    caller.call("Read", "{'length':-1}").problem(500, "CODEC_FAILED", false);
  }

  @Test
  void aRefusalWithAPauseAsksForARepeatAndKeepsItsKeyFree() throws IOException {
    String json = "{'tenant':'waits','credit':1}";
    Answer early = caller.call("TopUp", json, KEY + "\"a, b\"");

    assertThat(early.problem(429, "TOO_EARLY", false)).contains("others go first");
    assertThat(early.head()).contains("Retry-After: 7\r\n");
    assertThat(caller.call("TopUp", "{'tenant':'a','credit':0}").head()).doesNotContain("Retry");
    caller.call("TopUp", TOP_UP).result();
    caller.call("TopUp", json, KEY + "\"a, b\"").result();
  }

  @Test
  void noPageCanMakeACall() throws IOException {
    for (String header :
        List.of(
            "Origin: null", "Origin: http://localhost:" + port, "Sec-Fetch-Site: same-origin")) {
      caller.call("TopUp", TOP_UP, header).problem(403, "DENIED", false);
      caller.call("Balances", "", header).problem(403, "DENIED", false);
    }
    caller.call("TopUp", TOP_UP, "Host: rebound.example:" + port).problem(401, "DENIED", false);
    caller.ask("GET /requests", "Host: rebound.example").problem(401, "DENIED", false);
    caller.ask("GET /requests", "Sec-Fetch-Site: cross-site").problem(403, "DENIED", false);
    assertThat(caller.ask("OPTIONS /requests/TopUp", "Origin: null").head())
        .doesNotContain("Access-Control");
    for (String type :
        List.of(
            "Content-Type: text/plain; application/json",
            "Content-Type: application/x-www-form-urlencoded",
            JSON + "; charset=utf-16",
            "No-Type: at all")) {
      caller.send(Caller.post("/requests/TopUp", TOP_UP).replace(JSON, type));
      caller.read().problem(415, "INVALID", false);
    }
    caller.ask("POST /requests/Clear", "Content-Type: text/plain").problem(415, "INVALID", false);
    assertThat(balances()).isEqualTo("{}");
  }

  @Test
  void theContentTypeMayHaveParametersButTheBodyIsNotCompressed() throws IOException {
    String call = Caller.post("/requests/Balances", "{}");
    for (String rest : List.of(";", ";\tcharset=utf-8", "; v=\"a;b\"; Charset=\"UTF-8\"; x.y=1")) {
      assertThat(caller.send(call.replace(JSON, JSON + rest)).read().result()).isEqualTo("{}");
    }
    for (String rest : List.of("p", "; v=1; charset=latin1", "; charset=utf-8x", ", text/plain")) {
      caller.send(call.replace(JSON, JSON + rest)).read().problem(415, "INVALID", false);
    }
    assertThat(caller.call("Clear", "{}", "Content-Encoding: gzip").problem(415, "INVALID", false))
        .contains("Content-Encoding");
    caller.call("Clear", "{}", "Content-Encoding: identity").result();
  }

  @Test
  void twoSlashesDoNotLeadToAnotherPath() throws IOException {
    assertThat(last(Caller.post("//requests/TopUp", TOP_UP)).problem(400, "INVALID", false))
        .contains("two slashes");
    Answer members = last(Caller.head("GET //all/members"));

    assertThat(members.status()).isEqualTo(400);
    assertThat(members.body()).contains("two slashes");
  }

  @Test
  void aBodyMayWaitForPermissionOrComeInChunks() throws IOException {
    String[] parts =
        Caller.post("/requests/TopUp", TOP_UP, "Expect: 100-continue").split("\r\n\r\n", 2);
    assertThat(caller.send(parts[0] + "\r\n\r\n").read().status()).isEqualTo(100);
    assertThat(caller.send(parts[1]).read().result()).isEqualTo("'2.50'");

    String head =
        Caller.head("POST /requests/TopUp", JSON + ";charset=UTF-8", "Transfer-Encoding: chunked");
    String chunks = "1\r\n{\r\n1e\r\n" + parts[1].substring(1) + "\r\n0\r\n\r\n";
    assertThat(last(head + chunks).result()).isEqualTo("'5.00'");
  }

  @Test
  void aCallerLearnsThatItsRequestIsTooLargeHoweverItSendsIt() throws IOException {
    String spaces = " ".repeat(24 << 20);
    String line = "POST /requests/TopUp";
    String chunked = Caller.head(line, JSON, "Transfer-Encoding: chunked");

    for (String request :
        List.of(
            Caller.post("/requests/TopUp", TOP_UP + spaces.substring(0, 128 << 10)),
            Caller.post("/requests/TopUp", TOP_UP + spaces),
            chunked + "1800000\r\n" + spaces + "\r\n0\r\n\r\n",
            Caller.head(line, JSON, "Content-Length: 200000", "Expect: 100-continue"),
            Caller.head(line, JSON, "Content-Length: 99000000000"))) {
      assertThat(last(request).problem(413, "TOO_LARGE", false)).contains("128 KiB");
    }
    assertThat(caller.call("TopUp", TOP_UP + spaces.substring(0, 127 << 10)).result())
        .isEqualTo("'2.50'");
  }
}
