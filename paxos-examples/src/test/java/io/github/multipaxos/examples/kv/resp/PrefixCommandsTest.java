package io.github.multipaxos.examples.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.examples.kv.store.KvSessions;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands {@code SESSION} and {@code READ}. */
class PrefixCommandsTest {

  private static final int MAX_IN_FLIGHT = KvSessions.LIMITS.maxInFlightCommands();

  @RegisterExtension private final StoreServer server = new StoreServer();
  private final FakeStore store = server.store;

  private String ask(String request) throws IOException {
    return server.ask(request);
  }

  @Test
  void returnsTheOriginalReplyToARetry() throws IOException {
    String id = ask("SESSION OPEN");

    assertThat(id).isEqualTo("1-0");
    assertThat(ask("session exec 1-0 1 INCR n")).isEqualTo(":1");
    assertThat(ask("SESSION EXEC 1-0 1 INCR n")).isEqualTo(":1");
    assertThat(ask("SESSION EXEC 1-0 3 APPEND n x")).isEqualTo(":2");
    assertThat(ask("SESSION EXEC 1-0 2 GETSET n y")).isEqualTo("1x");
    assertThat(ask("SESSION EXEC 1-0 3 APPEND n x")).isEqualTo(":2");
    assertThat(ask("SESSION EXEC 1-0 2 GETSET n y")).isEqualTo("1x");
    assertThat(ask("GET n")).isEqualTo("y");
    assertThat(ask("SESSION EXEC 1-0 4 INCR n"))
        .isEqualTo("-ERR value is not an integer or out of range");
    assertThat(ask("SET n 1")).isEqualTo("+OK");
    assertThat(ask("SESSION EXEC 1-0 4 INCR n"))
        .isEqualTo("-ERR value is not an integer or out of range");
  }

  @Test
  void acceptsRetriesWithinTheWindowWithoutAcknowledgements() throws IOException {
    ask("SESSION OPEN");
    for (int i = 1; i <= MAX_IN_FLIGHT + 1; i++) {
      assertThat(ask("SESSION EXEC 1-0 " + i + " INCR n")).isEqualTo(":" + i);
    }

    assertThat(ask("SESSION EXEC 1-0 2 INCR n")).isEqualTo(":2");
    assertThat(ask("SESSION EXEC 1-0 1 INCR n")).startsWith("-ALREADY_ACKNOWLEDGED ");
    assertThat(ask("GET n")).isEqualTo(Integer.toString(MAX_IN_FLIGHT + 1));
  }

  @Test
  void dropsRepliesThatAClientAcknowledges() throws IOException {
    ask("SESSION OPEN");
    ask("SESSION EXEC 1-0 1 INCR n");

    assertThat(ask("SESSION EXEC 1-0 2 ACK 1 INCR n")).isEqualTo(":2");

    assertThat(ask("SESSION EXEC 1-0 1 INCR n")).startsWith("-ALREADY_ACKNOWLEDGED ");
    assertThat(ask("SESSION EXEC 1-0 " + (MAX_IN_FLIGHT + 2) + " ACK 1 INCR n"))
        .startsWith("-TOO_MANY_IN_FLIGHT ");
    assertThat(ask("GET n")).isEqualTo("2");
  }

  @Test
  void doesNotStoreLargeReplies() throws IOException {
    ask("SESSION OPEN");
    String value = "x".repeat(KvSessions.LIMITS.maxResultBytes());
    ask("SET k " + value);

    assertThat(ask("SESSION EXEC 1-0 1 GETSET k y")).isEqualTo(value);
    assertThat(ask("SESSION EXEC 1-0 1 GETSET k y")).startsWith("-DROPPED ");
    assertThat(ask("GET k")).isEqualTo("y");
  }

  @Test
  void expiresAfterItsTime() throws IOException {
    ask("SESSION OPEN 10");
    ask("SESSION OPEN 20");
    store.passMillis(9_999);
    assertThat(ask("SESSION KEEPALIVE 1-0")).isEqualTo("+OK");
    store.passMillis(9_999);
    assertThat(ask("SESSION EXEC 1-0 1 INCR n")).isEqualTo(":1");
    store.passMillis(10_000);

    assertThat(ask("SESSION EXEC 1-0 1 INCR n")).startsWith("-EXPIRED ");
    assertThat(ask("SESSION KEEPALIVE 2-0")).startsWith("-EXPIRED ");
    assertThat(ask("GET n")).isEqualTo("1");
  }

  @Test
  void closes() throws IOException {
    ask("SESSION OPEN");

    assertThat(ask("SESSION CLOSE 1-0")).isEqualTo("+OK");
    assertThat(ask("SESSION CLOSE 1-0")).startsWith("-EXPIRED ");
    assertThat(ask("SESSION EXEC 1-0 1 INCR n")).startsWith("-EXPIRED ");
  }

  @Test
  void rejectsTooManySessions() throws IOException {
    for (long i = 0; i < KvSessions.LIMITS.maxSessions(); i++) {
      server.client().send(RawClient.request("SESSION", "OPEN"));
    }
    for (long i = 0; i < KvSessions.LIMITS.maxSessions(); i++) {
      assertThat(server.client().reply()).isEqualTo(i + 1 + "-0");
    }

    assertThat(ask("SESSION OPEN")).startsWith("-TOO_MANY_SESSIONS ");
  }

  @Test
  void advisesARetryAfterAnUnknownOutcome() throws IOException {
    store.failWith(new OutcomeUnknownException(ErrorCodes.DEADLINE, "late"));

    assertThat(ask("SESSION EXEC 1-0 1 INCR n"))
        .isEqualTo("-UNKNOWN late; send the same command again, to any node, to get its result");
    assertThat(ask("SESSION OPEN")).isEqualTo("-UNKNOWN late");
  }

  @Test
  void readsWithTheRequestedConsistencyLevel() throws IOException {
    ask("SET k v");

    assertThat(ask("READ LINEARIZABLE GET k")).isEqualTo("v");
    assertThat(ask("read local mget k absent")).isEqualTo("[v, nil]");
    assertThat(ask("READ LEASE GET k")).isEqualTo("v");
    assertThat(ask("READ STALE 250 GET k")).isEqualTo("v");
    assertThat(ask("GET k")).isEqualTo("v");

    assertThat(store.consistencies())
        .containsExactly(
            Consistency.LINEARIZABLE,
            Consistency.LOCAL,
            Consistency.LEASE,
            Consistency.atMostStale(Duration.ofMillis(250)),
            Consistency.LINEARIZABLE);
    assertThat(store.proposals()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET k",
        "TTL k",
        "PING",
        "SESSION OPEN",
        "SESSION EXEC 1-0 2 INCR n",
        "READ LOCAL GET k",
        "NONSENSE",
        "INCR",
        "INFO",
        "QUIT",
        "ACK"
      })
  void acceptsOnlyWritesInASession(String inner) throws IOException {
    ask("SESSION OPEN");

    assertThat(ask("SESSION EXEC 1-0 1 " + inner)).startsWith("-ERR ");

    assertThat(store.proposals()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k v",
        "INCR n",
        "TTL k",
        "PING",
        "READ LOCAL GET k",
        "SESSION OPEN",
        "NONSENSE",
        "GET"
      })
  void acceptsOnlyReadsWithAConsistencyLevel(String inner) throws IOException {
    assertThat(ask("READ LOCAL " + inner)).startsWith("-ERR ");

    assertThat(store.proposals()).isZero();
    assertThat(store.consistencies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "SESSION, wrong number of arguments",
    "SESSION DANCE, unknown subcommand",
    "SESSION OPEN 0, invalid expire time",
    "SESSION OPEN x, not an integer",
    "SESSION OPEN 1 2, unknown subcommand",
    "SESSION EXEC 1-0 1, unknown subcommand",
    "SESSION EXEC 1-0 x INCR n, not an integer",
    "SESSION EXEC 1-0 0 INCR n, invalid sequence: it must be at least 1",
    "SESSION EXEC 1-0 2 ACK 2 INCR n, invalid sequence: it must be at least 1",
    "SESSION EXEC 1-0 2 ACK -1 INCR n, invalid sequence: it must be at least 1",
    "SESSION EXEC 1-0 2 ACK 1, wrong number of arguments",
    "SESSION EXEC one 1 INCR n, session id must look like 1841-0",
    "SESSION CLOSE, unknown subcommand",
    "SESSION CLOSE 0-0, session id must have a slot of at least 1",
    "READ, wrong number of arguments",
    "READ SOMETIME GET k, 'unknown consistency level; READ supports LEASE, LINEARIZABLE, LOCAL,"
        + " STALE'",
    "READ LOCAL, wrong number of arguments",
    "READ STALE 250, wrong number of arguments",
    "READ STALE GET k, not an integer",
    "READ STALE soon GET k, not an integer",
    "READ STALE -1 GET k, READ STALE requires a maximum age in milliseconds",
  })
  void rejectsInvalidRequests(String request, String message) throws IOException {
    assertThat(ask(request)).startsWith("-ERR ").contains(message);
  }

  /** Nested prefixes would need one recursive call each, so nesting is not supported. */
  @Test
  void rejectsNestedPrefixes() throws IOException {
    String[] words = new String[10_001];
    Arrays.fill(words, "READ");
    for (int i = 1; i < words.length; i += 2) {
      words[i] = "LOCAL";
    }

    assertThat(server.client().ask(words))
        .startsWith("-ERR 'READ' requires a command about keys and values");
  }
}
