package io.github.multipaxos.examples.kv.resp;

import static io.github.multipaxos.examples.kv.resp.RawClient.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.RejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RespServerTest {

  private static final ConnectionLimits LIMITS =
      ConnectionLimits.of(
          PaxosConfig.builder()
              .maxCommandBytes(2 << 20)
              .operationTimeout(Duration.ofSeconds(60))
              .build());

  private final FakeStore store = new FakeStore();
  private RespServer server;
  private RawClient client;

  @BeforeEach
  void start() throws IOException {
    server = RespServer.start(ClientOptions.at("127.0.0.1", 0), store, LIMITS);
    client = new RawClient(server.port());
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  @Test
  void answersEveryDataCommand() throws IOException {
    assertThat(client.ask("SET", "k", "10")).isEqualTo("+OK");
    assertThat(client.ask("GET", "k")).isEqualTo("10");
    assertThat(client.ask("get", "absent")).isEqualTo("nil");
    assertThat(client.ask("SET", "k", "x", "nx")).isEqualTo("nil");
    assertThat(client.ask("SET", "k", "11", "XX", "EX", "100")).isEqualTo("+OK");
    assertThat(client.ask("TTL", "k")).isEqualTo(":100");
    assertThat(client.ask("SET", "k", "11", "PX", "1500", "XX")).isEqualTo("+OK");
    assertThat(client.ask("PTTL", "k")).isEqualTo(":1500");
    assertThat(client.ask("PERSIST", "k")).isEqualTo(":1");
    assertThat(client.ask("TTL", "k")).isEqualTo(":-1");
    assertThat(client.ask("TTL", "absent")).isEqualTo(":-2");
    assertThat(client.ask("EXPIRE", "k", "7")).isEqualTo(":1");
    assertThat(client.ask("INCR", "k")).isEqualTo(":12");
    assertThat(client.ask("INCRBY", "k", "-20")).isEqualTo(":-8");
    assertThat(client.ask("DECR", "k")).isEqualTo(":-9");
    assertThat(client.ask("APPEND", "k", "00")).isEqualTo(":4");
    assertThat(client.ask("STRLEN", "k")).isEqualTo(":4");
    assertThat(client.ask("GETSET", "k", "")).isEqualTo("-900");
    assertThat(client.ask("GET", "k")).isEqualTo("");
    assertThat(client.ask("CAS", "k", "", "c")).isEqualTo(":1");
    assertThat(client.ask("CAS", "k", "", "d")).isEqualTo(":0");
    assertThat(client.ask("CAS", "absent", "", "d")).isEqualTo(":0");
    assertThat(client.ask("MSET", "a", "1", "b", "2")).isEqualTo("+OK");
    assertThat(client.ask("MGET", "a", "absent", "k")).isEqualTo("[1, nil, c]");
    assertThat(client.ask("EXISTS", "a", "a", "absent")).isEqualTo(":2");
    assertThat(client.ask("DBSIZE")).isEqualTo(":3");
    assertThat(client.ask("EXPIRE", "k", "-1")).isEqualTo(":1");
    assertThat(client.ask("DEL", "a", "k")).isEqualTo(":1");
    assertThat(client.ask("FLUSHALL")).isEqualTo("+OK");
    assertThat(client.ask("DBSIZE")).isEqualTo(":0");
  }

  @Test
  void answersTheCommandsThatClientLibrariesSend() throws IOException {
    assertThat(client.ask("PING")).isEqualTo("+PONG");
    assertThat(client.ask("PING", "hello")).isEqualTo("hello");
    assertThat(client.ask("ECHO", "hello")).isEqualTo("hello");
    assertThat(client.ask("HELLO", "2", "SETNAME", "me")).contains("proto, :2,");
    assertThat(client.ask("CLIENT", "GETNAME")).isEqualTo("me");
    assertThat(client.ask("CLIENT", "SETNAME", "you")).isEqualTo("+OK");
    assertThat(client.ask("CLIENT", "GETNAME")).isEqualTo("you");
    assertThat(client.ask("CLIENT", "SETINFO", "LIB-NAME", "x")).isEqualTo("+OK");
    assertThat(client.ask("CLIENT", "ID")).isEqualTo(":1");
    assertThat(client.ask("SELECT", "0")).isEqualTo("+OK");
    assertThat(client.ask("SELECT", "1")).isEqualTo("-ERR DB index is out of range");
    assertThat(client.ask("CONFIG", "GET", "save")).isEqualTo("[save, ]");
    assertThat(client.ask("CONFIG", "GET", "no-such-thing")).isEqualTo("[]");
    assertThat(client.ask("COMMAND", "COUNT")).isEqualTo(":38");
    assertThat(client.ask("COMMAND", "DOCS")).isEqualTo("[]");
    assertThat(client.ask("COMMAND"))
        .contains("[mset, :-3, [+write, +denyoom], :1, :-1, :2, [+@write, ");
    assertThat(client.ask("QUIT")).isEqualTo("+OK");
    assertThat(client.isClosedByServer()).isTrue();
  }

  @Test
  void rejectsInvalidRequestsAndKeepsTheConnection() throws IOException {
    assertThat(client.ask("NOPE", "x")).startsWith("-ERR unknown command 'NOPE'");
    assertThat(client.ask("a\r\n+OK\r\n")).startsWith("-ERR unknown command 'a  +OK");
    assertThat(client.ask("GET")).isEqualTo("-ERR wrong number of arguments for 'get' command");
    assertThat(client.ask("MSET", "a", "1", "b"))
        .isEqualTo("-ERR wrong number of arguments for 'mset' command");
    assertThat(client.ask("SET", "k", "v", "NX", "XX")).isEqualTo("-ERR syntax error");
    assertThat(client.ask("SET", "k", "v", "EX", "5", "PX", "5")).isEqualTo("-ERR syntax error");
    assertThat(client.ask("SET", "k", "v", "EX")).isEqualTo("-ERR syntax error");
    String invalidTime = "-ERR invalid expire time in 'set' command";
    assertThat(client.ask("SET", "k", "v", "EX", "0")).isEqualTo(invalidTime);
    assertThat(client.ask("SET", "k", "v", "EX", "9223372036854775807")).isEqualTo(invalidTime);
    String noNumber = "-ERR value is not an integer or out of range";
    assertThat(client.ask("SET", "k", "v", "PX", "soon")).isEqualTo(noNumber);
    assertThat(client.ask("INCRBY", "k", "1.5")).isEqualTo(noNumber);
    assertThat(client.ask("EXPIRE", "k", "9223372036854775807"))
        .isEqualTo("-ERR invalid expire time in 'expire' command");
    assertThat(client.ask("FLUSHALL", "NOW")).isEqualTo("-ERR syntax error");
    assertThat(client.ask("CONFIG", "SET", "save", "")).startsWith("-ERR unknown subcommand");
    assertThat(client.ask("DBSIZE")).isEqualTo(":0");
  }

  @Test
  void answersInfo() throws IOException {
    client.ask("SET", "k", "v");

    String all = client.ask("INFO");
    String replication = client.ask("INFO", "replication");

    assertThat(all).contains("# Server", "tcp_port:" + server.port(), "# Keyspace", "db0:keys=1,");
    assertThat(all.lines()).contains("role:master", "paxos_role:follower");
    assertThat(all).contains(replication.replace("\nrole:follower", "\nrole:master"));
    assertThat(replication).startsWith("# Replication\r\n").doesNotContain("# Server");
    assertThat(replication.lines())
        .contains(
            "node_id:2",
            "role:follower",
            "leader_id:3",
            "ballot:7.3",
            "chosen_slot:2",
            "applied_slot:1",
            "members:1=a:1,2=b:2,3=c:3",
            "awaited_members:[1]");
    assertThat(replication).containsPattern("state_digest:[0-9a-f]{16}-1\r\n");
  }

  @Test
  void understandsInlineCommands() throws IOException {
    client.send("PING\r\n\r\n  SET k \"a \\\"b\\\" c\"\r\nGET   k\r\nECHO 'it is'\r\n");

    assertThat(client.reply()).isEqualTo("+PONG");
    assertThat(client.reply()).isEqualTo("+OK");
    assertThat(client.reply()).isEqualTo("a \"b\" c");
    assertThat(client.reply()).isEqualTo("it is");
  }

  @Test
  void understandsARequestThatArrivesByteByByte() throws IOException {
    String requests = request("SET", "k", "") + request("APPEND", "k", "a\r\nb") + "*0\r\n";
    for (char next : (requests + request("GET", "k")).toCharArray()) {
      client.send(String.valueOf(next));
    }

    assertThat(client.reply()).isEqualTo("+OK");
    assertThat(client.reply()).isEqualTo(":4");
    assertThat(client.reply()).isEqualTo("a\r\nb");
  }

  @Test
  void keepsTheOrderOfPipelinedRequests() throws IOException {
    StringBuilder requests = new StringBuilder();
    for (int i = 0; i < 3_000; i++) {
      requests.append(request("INCR", "n")).append(request("ECHO", "e" + i));
      requests.append(request("GET", "n")).append(request("NOPE"));
    }

    client.send(requests.toString());

    for (int i = 0; i < 3_000; i++) {
      assertThat(client.reply()).isEqualTo(":" + (i + 1));
      assertThat(client.reply()).isEqualTo("e" + i);
      assertThat(client.reply()).isEqualTo(String.valueOf(i + 1));
      assertThat(client.reply()).startsWith("-ERR unknown command 'NOPE'");
    }
  }

  @Test
  void returnsTheLargestValueManyTimes() throws IOException {
    String value = "x".repeat(1 << 20);

    assertThat(client.ask("SET", "k", value)).isEqualTo("+OK");
    assertThat(client.ask("SET", "k", value + "x"))
        .isEqualTo("-ERR string exceeds maximum allowed size (1048576 bytes)");

    String[] many = new String[65];
    Arrays.fill(many, "k");
    many[0] = "MGET";
    assertThat(client.ask("GET", "k")).isEqualTo(value);
    assertThat(client.ask(many)).hasSize(64 * (value.length() + 2));
  }

  @Test
  void rejectsALargerRequestAndKeepsTheConnection() throws IOException {
    String value =
        "x".repeat(LIMITS.requestBytes() - 3 * ConnectionLimits.ARGUMENT_OVERHEAD_BYTES - 3);
    for (String tooLarge : new String[] {value, "x".repeat(8 << 20)}) {
      client.send(request("PING") + request("SET", "k", tooLarge) + request("GET", "k"));

      assertThat(client.reply()).isEqualTo("+PONG");
      assertThat(client.reply())
          .isEqualTo(
              "-ERR the request is too large: the maximum is 2096128 bytes, counting 48 bytes of"
                  + " overhead per argument");
      assertThat(client.reply()).isEqualTo("nil");
    }
    assertThat(store.proposals()).isZero();
  }

  @Test
  void takesManyKeysInOneRequest() throws IOException {
    String[] mset = new String[20_001];
    String[] del = new String[20_001];
    mset[0] = "MSET";
    del[0] = "DEL";
    for (int i = 1; i <= 20_000; i++) {
      mset[i] = "k" + i;
      del[i] = "k" + i;
    }

    assertThat(client.ask(mset)).isEqualTo("+OK");
    assertThat(client.ask("DBSIZE")).isEqualTo(":10000");
    assertThat(client.ask(del)).isEqualTo(":10000");
  }

  @Test
  void closesTheConnectionAfterAnInvalidNumberOfArguments() throws IOException {
    client.send("*2147483647\r\n");

    assertThat(client.reply())
        .isEqualTo("-ERR Protocol error: a request may have at most 1048576 arguments");
    assertThat(client.isClosedByServer()).isTrue();
  }

  @Test
  void closesTheConnectionAfterAProtocolError() throws IOException {
    String[] malformed = {
      "*x\r\n",
      "*1\r\n$x\r\n",
      "*1\r\n$-1\r\n",
      "*1\r\n$3\r\nabcdef",
      "*2\r\n*1\r\n",
      "*1\r\n:1\r\n",
      "*1\r\nPING\r\n",
      "*99999999999999999999\r\n",
      "*1\r\n$99999999999\r\n"
    };
    for (String each : malformed) {
      try (RawClient broken = new RawClient(server.port())) {
        broken.send(request("PING") + each);

        assertThat(broken.reply()).isEqualTo("+PONG");
        assertThat(broken.reply()).as(each).startsWith("-ERR Protocol error: ");
        assertThat(broken.isClosedByServer()).isTrue();
      }
    }
  }

  @Test
  void runsNoCommandsInTheBodyOfAnHttpRequest() throws IOException {
    for (String header : new String[] {"POST / HTTP/1.1", "PUT / HTTP/1.1\r\nHost: localhost"}) {
      try (RawClient browser = new RawClient(server.port())) {
        browser.send(header + "\r\nAccept: */*\r\n\r\nSET stolen 1\r\n");
        String reply = browser.reply();
        assertThat(reply.contains("unknown command") ? browser.reply() : reply)
            .startsWith("-ERR Protocol error: an HTTP request");
        assertThat(browser.isClosedByServer()).isTrue();
      }
    }
  }

  @Test
  void closesTheConnectionAfterALineThatIsTooLong() throws IOException {
    for (String beginning : new String[] {"*", "*1\r\n$", "PING "}) {
      try (RawClient endless = new RawClient(server.port())) {
        endless.send(beginning + "1".repeat(400_000));

        assertThat(endless.reply()).startsWith("-ERR Protocol error: ");
        assertThat(endless.isClosedByServer()).isTrue();
      }
    }
  }

  @Test
  void reportsWhetherAFailedRequestMayHaveBeenApplied() throws IOException {
    store.failWith(new RejectedException(ErrorCodes.OVERLOADED, "too much\r\nat 1"));
    assertThat(client.ask("SET", "k", "v")).isEqualTo("-OVERLOADED too much  at 1");
    assertThat(client.ask("GET", "k")).isEqualTo("-OVERLOADED too much  at 1");
    store.failWith(new RejectedException(ErrorCodes.STOPPED, "closed"));
    assertThat(client.ask("SET", "k", "v")).isEqualTo("-REJECTED closed");
    store.failWith(new OutcomeUnknownException(ErrorCodes.DEADLINE, "no answer"));
    assertThat(client.ask("SET", "k", "v")).isEqualTo("-UNKNOWN no answer");
    assertThat(client.ask("GET", "k")).isEqualTo("-REJECTED the read failed: no answer");
    store.failWith(new IllegalStateException("bug"));
    assertThat(client.ask("SET", "k", "v")).isEqualTo("-UNKNOWN bug");
    store.failWith(null);
    assertThat(client.ask("SET", "k", "v")).isEqualTo("+OK");
  }

  @Test
  void answersRequestsAfterTheClientClosedItsOutput() throws IOException {
    store.holdProposals();
    client.send(request("SET", "k", "v") + request("GET", "k"));
    client.shutdownOutput();
    Awaitility.await().until(() -> store.held() == 1);

    store.releaseAll();

    assertThat(client.reply()).isEqualTo("+OK");
    assertThat(client.reply()).isEqualTo("v");
    assertThat(client.isClosedByServer()).isTrue();
  }

  @Test
  void survivesConnectionResets() throws IOException {
    store.holdProposals();
    for (int i = 0; i < 20; i++) {
      RawClient vanishing = new RawClient(server.port());
      vanishing.send(request("SET", "k" + i, "v").repeat(100) + "*3\r\n$3\r\nSE");
      vanishing.reset();
    }
    store.releaseAll();

    assertThat(client.ask("PING")).isEqualTo("+PONG");
    assertThat(client.ask("SET", "k", "v")).isEqualTo("+OK");
  }

  @Test
  void servesOtherClientsWhileOneDoesNotReadItsReplies() throws IOException {
    client.ask("SET", "k", "x".repeat(1 << 19));
    try (RawClient slow = new RawClient(server.port())) {
      slow.send(request("GET", "k").repeat(100));

      assertThat(client.ask("PING")).isEqualTo("+PONG");

      for (int i = 0; i < 100; i++) {
        assertThat(slow.reply()).hasSize(1 << 19);
      }
    }
  }

  @Test
  void answersRequestsInFlightWhenItCloses() throws Exception {
    store.holdProposals();
    client.send(request("SET", "k", "v"));
    Awaitility.await().until(() -> store.held() == 1);

    server.finish();
    store.releaseAll();

    assertThat(client.reply()).isEqualTo("+OK");
    assertThat(client.isClosedByServer()).isTrue();
    assertThat(isServing(server.port())).isFalse();
  }

  /** Another process may use the port by now, so a connection alone proves nothing. */
  private static boolean isServing(int port) {
    try (RawClient other = new RawClient(port)) {
      return other.ask("PING").equals("+PONG");
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  @Test
  void reportsTheAddressThatItCannotListenOn() {
    assertThatThrownBy(
            () -> RespServer.start(ClientOptions.at("127.0.0.1", server.port()), store, LIMITS))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("cannot listen for clients on 127.0.0.1:" + server.port() + ": ");
  }
}
