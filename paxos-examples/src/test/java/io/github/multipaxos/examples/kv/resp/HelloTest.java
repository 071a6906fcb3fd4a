package io.github.multipaxos.examples.kv.resp;

import static io.github.multipaxos.examples.kv.resp.RawClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the selection of the protocol version and the replies in each version. */
class HelloTest {

  private RespServer server;
  private RawClient client;

  @BeforeEach
  void start() throws IOException {
    ConnectionLimits limits = ConnectionLimits.of(PaxosConfig.defaults());
    server = RespServer.start(ClientOptions.at("127.0.0.1", 0), new FakeStore(), limits);
    client = new RawClient(server.port());
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  @Test
  void usesTheVersionThatTheClientRequests() throws IOException {
    client.send(request("GET", "absent") + request("HELLO", "3", "SETNAME", "me"));
    client.send(request("GET", "absent"));

    assertThat(client.reply()).isEqualTo("nil");
    assertThat(client.reply()).startsWith("%[server, redis, ").contains("proto, :3,");
    assertThat(client.reply()).isEqualTo("_");
    assertThat(client.ask("CLIENT", "GETNAME")).isEqualTo("me");
    assertThat(client.ask("SET", "k", "v")).isEqualTo("+OK");
    assertThat(client.ask("MGET", "k", "absent")).isEqualTo("[v, _]");
    assertThat(client.ask("CONFIG", "GET", "save")).isEqualTo("%[save, ]");
    assertThat(client.ask("COMMAND", "INFO", "get", "nope"))
        .isEqualTo(
            "[[get, :2, ~[+readonly, +fast], :1, :1, :1, ~[+@read, +@string, +@fast],"
                + " ~[], ~[], ~[]], _]");
    assertThat(client.ask("INFO", "keyspace")).startsWith("=txt:# Keyspace\r\n");
    assertThat(client.ask("HELLO")).startsWith("%[").contains("proto, :3,");
    assertThat(client.ask("HELLO", "2")).startsWith("[").contains("proto, :2,");
    assertThat(client.ask("GET", "absent")).isEqualTo("nil");
  }

  @Test
  void changesNothingAfterAnInvalidHello() throws IOException {
    String[][] wrong = {
      {"HELLO", "4", "SETNAME", "me"},
      {"HELLO", "3", "SETNAME", "me", "AUTH", "somebody", "secret"},
      {"HELLO", "3", "SETNAME", "me", "AUTH", "default"},
      {"HELLO", "3", "SETNAME", "not me"},
      {"HELLO", "3", "SETNAME", "me", "NONSENSE"}
    };
    String[] errors = {"NOPROTO", "WRONGPASS", "ERR Syntax", "ERR Client names", "ERR Syntax"};
    for (int i = 0; i < wrong.length; i++) {
      assertThat(client.ask(wrong[i])).startsWith("-" + errors[i]);
    }

    assertThat(client.ask("CLIENT", "GETNAME")).isEqualTo("nil");
    assertThat(client.ask("HELLO", "3", "AUTH", "default", "any")).contains("proto, :3,");
  }

  @Test
  void hasOneUserWhoNeedsNoPassword() throws IOException {
    assertThat(client.ask("AUTH", "secret")).startsWith("-ERR AUTH <password> called without any");
    assertThat(client.ask("AUTH", "default", "secret")).isEqualTo("+OK");
    assertThat(client.ask("AUTH", "somebody", "secret")).startsWith("-WRONGPASS ");
    assertThat(client.ask("AUTH", "a", "b", "c")).isEqualTo("-ERR syntax error");
  }
}
