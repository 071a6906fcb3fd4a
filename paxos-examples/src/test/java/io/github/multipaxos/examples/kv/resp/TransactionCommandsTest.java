package io.github.multipaxos.examples.kv.resp;

import static io.github.multipaxos.examples.kv.resp.RawClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.RejectedException;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands for transactions. */
class TransactionCommandsTest {

  private static final ConnectionLimits LIMITS =
      ConnectionLimits.of(PaxosConfig.builder().operationTimeout(Duration.ofSeconds(60)).build());

  private final FakeStore store = new FakeStore();
  private RespServer server;
  private RawClient client;
  private RawClient other;

  @BeforeEach
  void start() throws IOException {
    server = RespServer.start(ClientOptions.at("127.0.0.1", 0), store, LIMITS);
    client = new RawClient(server.port());
    other = new RawClient(server.port());
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    other.close();
    server.close();
  }

  private String ask(String request) throws IOException {
    return client.ask(request.split(" "));
  }

  private String askOther(String request) throws IOException {
    return other.ask(request.split(" "));
  }

  @Test
  void appliesEverythingInOneSlotAndNothingBefore() throws IOException {
    ask("SET a 100");

    assertThat(ask("MULTI")).isEqualTo("+OK");
    assertThat(ask("INCRBY a -70")).isEqualTo("+QUEUED");
    assertThat(ask("INCRBY b 70")).isEqualTo("+QUEUED");
    assertThat(ask("READ LOCAL MGET a b")).isEqualTo("+QUEUED");
    assertThat(store.proposals()).isEqualTo(1);
    assertThat(askOther("MGET a b")).isEqualTo("[100, nil]");

    assertThat(ask("EXEC")).isEqualTo("[:30, :70, [30, 70]]");
    assertThat(store.proposals()).isEqualTo(2);
  }

  @Test
  void acceptsAPipelinedTransaction() throws IOException {
    client.send(
        request("SET", "n", "1")
            + request("WATCH", "n")
            + request("GET", "n")
            + request("MULTI")
            + request("INCR", "n")
            + request("EXEC")
            + request("GET", "n"));

    for (String reply : new String[] {"+OK", "+OK", "1", "+OK", "+QUEUED", "[:2]", "2"}) {
      assertThat(client.reply()).isEqualTo(reply);
    }
  }

  @Test
  void appliesTheOtherCommandsIfOneFails() throws IOException {
    ask("SET text x");
    ask("MULTI");
    ask("SET a 1");
    ask("INCR text");
    ask("SET b 2");

    assertThat(ask("EXEC")).isEqualTo("[+OK, -ERR value is not an integer or out of range, +OK]");
    assertThat(ask("MGET a b")).isEqualTo("[1, 2]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "NONSENSE",
        "GET",
        "SET k v KEEPTTL",
        "EXPIRE k 1 NX",
        "INFO",
        "HELLO 3",
        "CLIENT SETNAME x",
        "SESSION OPEN",
        "SESSION EXEC 1-0 1 INCR n",
        "SESSION EXEC one 1 EXEC"
      })
  void appliesNothingAfterAnInvalidRequest(String refused) throws IOException {
    ask("MULTI");
    assertThat(ask("SET a 1")).isEqualTo("+QUEUED");
    assertThat(ask(refused)).startsWith("-ERR ");
    assertThat(ask("SET b 1")).isEqualTo("+QUEUED");

    assertThat(ask("EXEC")).startsWith("-EXECABORT ");

    assertThat(store.proposals()).isZero();
    assertThat(ask("MULTI")).isEqualTo("+OK");
    assertThat(ask("SET c 1")).isEqualTo("+QUEUED");
    assertThat(ask("EXEC")).isEqualTo("[+OK]");
  }

  @Test
  void discardsQueuedCommands() throws IOException {
    ask("MULTI");
    ask("SET a 1");

    assertThat(ask("DISCARD")).isEqualTo("+OK");

    assertThat(ask("GET a")).isEqualTo("nil");
    assertThat(ask("DISCARD")).isEqualTo("-ERR DISCARD without MULTI");
    assertThat(ask("EXEC")).isEqualTo("-ERR EXEC without MULTI");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k w",
        "SET k v",
        "DEL k",
        "EXPIRE k 100",
        "APPEND k x",
        "FLUSHALL",
        "EXPIRE k 0"
      })
  void appliesNothingIfAWatchedKeyHasChanged(String change) throws IOException {
    ask("SET k v");
    ask("WATCH other k");
    askOther(change);
    ask("MULTI");
    ask("SET a 1");

    assertThat(ask("EXEC")).isEqualTo("no array");

    assertThat(ask("GET a")).isEqualTo("nil");
    ask("MULTI");
    ask("SET a 1");
    assertThat(ask("EXEC")).isEqualTo("[+OK]");
  }

  @Test
  void detectsAKeyThatWasCreatedAndRemoved() throws IOException {
    ask("WATCH k");
    askOther("SET k v");
    assertThat(ask("GET k")).isEqualTo("v");
    askOther("DEL k");
    ask("MULTI");
    ask("SET copy v");

    assertThat(ask("EXEC")).isEqualTo("no array");
  }

  @Test
  void detectsAKeyThatExpires() throws IOException {
    ask("SET k v PX 100");
    ask("WATCH k");
    ask("MULTI");
    ask("SET a 1");
    store.passMillis(100);

    assertThat(ask("EXEC")).isEqualTo("no array");
  }

  @Test
  void appliesIfOnlyOtherKeysHaveChanged() throws IOException {
    ask("SET k v");
    ask("WATCH k absent");
    askOther("SET other w");
    ask("MULTI");
    ask("SET a 1");
    ask("GET k");

    assertThat(ask("EXEC")).isEqualTo("[+OK, v]");
  }

  @Test
  void stopsWatchingAfterUnwatchAndDiscard() throws IOException {
    for (String end : new String[] {"UNWATCH", "DISCARD"}) {
      ask("WATCH k");
      if (end.equals("DISCARD")) {
        ask("MULTI");
      }
      assertThat(ask(end)).isEqualTo("+OK");
      askOther("SET k v");
      ask("MULTI");
      ask("SET a 1");

      assertThat(ask("EXEC")).isEqualTo("[+OK]");
    }
  }

  /** Without a reply to {@code WATCH} it is unknown whether the keys have changed. */
  @Test
  void appliesNothingAfterAFailedWatch() throws IOException {
    store.failWith(new RejectedException(ErrorCodes.OVERLOADED, "busy"));
    assertThat(ask("WATCH k")).isEqualTo("-OVERLOADED busy");
    store.failWith(null);
    ask("MULTI");
    ask("SET a 1");

    assertThat(ask("EXEC")).isEqualTo("no array");
  }

  @Test
  void reportsAnUnknownOutcomeOfATransaction() throws IOException {
    ask("MULTI");
    ask("SET a 1");
    store.failWith(new OutcomeUnknownException(ErrorCodes.DEADLINE, "late"));

    assertThat(ask("EXEC"))
        .isEqualTo(
            "-UNKNOWN late; either all commands of the transaction are applied, now or later, or"
                + " none");
  }

  @Test
  void appliesATransactionOnceInASession() throws IOException {
    ask("SESSION OPEN");
    for (int attempt = 0; attempt < 3; attempt++) {
      ask("MULTI");
      ask("INCR n");
      ask("PING");
      ask("APPEND text x");

      assertThat(ask("SESSION EXEC 1-0 1 EXEC")).isEqualTo("[:1, +PONG, :1]");
    }
    assertThat(ask("SESSION EXEC 1-0 2 EXEC")).isEqualTo("-ERR EXEC without MULTI");
  }

  @Test
  void limitsTheSizeOfATransaction() throws IOException {
    String value = "x".repeat(LIMITS.requestBytes() / 2);
    ask("MULTI");
    assertThat(ask("SET a " + value)).isEqualTo("+QUEUED");
    assertThat(ask("SET b " + value)).startsWith("-ERR transaction too large");
    assertThat(ask("EXEC")).startsWith("-EXECABORT ");

    assertThat(ask("WATCH " + value)).isEqualTo("+OK");
    assertThat(ask("WATCH " + value)).startsWith("-ERR transaction too large");
  }

  @Test
  void answersAnAbortedTransactionInTheProtocolVersionOfTheClient() throws IOException {
    ask("HELLO 3");
    ask("WATCH k");
    askOther("SET k v");
    ask("MULTI");

    assertThat(ask("EXEC")).isEqualTo("_");
  }
}
