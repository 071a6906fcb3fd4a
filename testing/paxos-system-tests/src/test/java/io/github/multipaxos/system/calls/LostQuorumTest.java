package io.github.multipaxos.system.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.calls.Caller.Answer;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A flood of calls waits for a majority that is gone (rule SV14). */
@Tag("full")
class LostQuorumTest {
  private final String members = Loopback.members(2).toString();
  private final int port = Loopback.freePort();
  private final int statusPort = Loopback.freePort();
  private final List<AutoCloseable> open = new ArrayList<>();

  @TempDir Path data;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private Replica<?, ?, ?> start(int id) throws IOException {
    Settings own =
        Settings.of(
            Map.of(
                "id",
                id,
                "members",
                members,
                "data",
                data.resolve("" + id),
                "segment-bytes",
                "1m"));
    Settings status =
        Settings.of(
            Map.of(
                "status.listen",
                "127.0.0.1:" + statusPort,
                "serve.http.listen",
                "127.0.0.1:" + port));
    var replica = Replica.start(new Credits(), id == 1 ? own.or(status) : own);
    open.add(replica);
    return replica;
  }

  private Caller connect() throws IOException {
    Caller caller = new Caller(port);
    open.add(caller);
    return caller;
  }

  private static String topUp(int number) {
    String json = "{'tenant':'t" + number + "','credit':1}";
    return Caller.post("/requests/TopUp", json, "Idempotency-Key: k" + number);
  }

  @Test
  void theProbeAnswersAndNoCallerIsMisled() throws IOException {
    Replica<?, ?, ?> first = start(1);
    try (Replica<?, ?, ?> second = start(2)) {
      first.whenReady().join();
      second.whenReady().join();
      connect().call("Clear", "").result(); // opens the session
    }
    List<Caller> callers = new ArrayList<>();
    for (int number = 0; number < 300; number++) {
      callers.add(connect().send(topUp(number)));
      connect().send(topUp(-1).replace("}", "")); // Its body never ends.
      try (Caller probe = new Caller(statusPort)) {
        assertThat(probe.ask("GET /live").status()).isEqualTo(200);
      }
    }
    List<Answer> answers = new ArrayList<>();
    for (Caller caller : callers) {
      answers.add(caller.read());
    }

    start(2);
    Wait.await().until(() -> connect().call("Label", "{'limits':{},'tags':[]}").status() == 200);
    String balances = connect().call("Balances", "").result();
    for (int number = 0; number < answers.size(); number++) {
      Answer answer = answers.get(number);
      assertThat(answer.status()).isIn(503, 504);
      assertThat(answer.body()).contains("'mayBeApplied':" + (answer.status() == 504));
      if (answer.status() == 503) {
        assertThat(balances).doesNotContain("'t" + number + "'");
      }
      try (Caller again = new Caller(port)) {
        assertThat(again.send(topUp(number)).read().result()).isEqualTo("'1'");
      }
    }
  }
}
