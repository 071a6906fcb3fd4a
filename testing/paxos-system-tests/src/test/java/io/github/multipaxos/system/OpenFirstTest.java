package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.FurtherGroup;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status port and a further group, while the restore of the main group waits (rule E15). */
@Tag("full")
class OpenFirstTest {

  private static volatile Runnable onRow = () -> {};

  record Row(int value) {
    Row {
      onRow.run();
    }
  }

  record State(Table<Integer, Row> rows) {}

  static final class Opening extends TableMachine<State, Integer, Integer> {
    @Override
    public String name() {
      return "opening";
    }

    @Override
    public Integer apply(Integer key, Moment at) {
      state().rows().put(key, new Row(key));
      return state().rows().size();
    }
  }

  private final String status = "127.0.0.1:" + Loopback.freePort();
  private final String members = "1=127.0.0.1:" + Loopback.freePort();
  private final CompletableFuture<Void> latch = new CompletableFuture<>();
  private final CompletableFuture<Replica<?, Long, Long>> startedSum = new CompletableFuture<>();
  private final FutureTask<Replica<State, Integer, Integer>> restart =
      new FutureTask<>(
          () ->
              start(
                  FurtherGroup.of(
                      "sum",
                      (name, group) ->
                          startedSum.complete(
                              Replica.builder(new ReplicaStatusTest.Sum()).node(group).start()))));
  @TempDir private Path data;

  private Replica<State, Integer, Integer> start(FurtherGroup<?>... groups) throws IOException {
    Map<String, Object> settings =
        Map.of(
            "id",
            1,
            "members",
            members,
            "data",
            data,
            "segment-bytes",
            "1m",
            "operation-timeout",
            "60s",
            "status.listen",
            status);
    var builder = Replica.builder(new Opening()).settings(Settings.of(settings));
    List.of(groups).forEach(builder::group);
    return builder.start();
  }

  private String get(String path) throws IOException {
    var http = (HttpURLConnection) URI.create("http://" + status + path).toURL().openConnection();
    int code = http.getResponseCode();
    try (InputStream in = code == 200 ? http.getInputStream() : http.getErrorStream()) {
      return code + " " + new String(in.readAllBytes(), UTF_8);
    }
  }

  @BeforeEach
  void restartFromASnapshot() throws Exception {
    var sum =
        FurtherGroup.of(
            "sum",
            (name, group) -> Replica.builder(new ReplicaStatusTest.Sum()).node(group).start());
    try (var main = start(sum)) {
      main.propose(1).join();
      main.node().snapshot().join();
      sum.get().propose(5L).join();
    }
    var isRestoring = new CountDownLatch(1);
    onRow =
        () -> {
          isRestoring.countDown();
          latch.join();
        };
    new Thread(restart).start();
    isRestoring.await();
  }

  @AfterEach
  void release() {
    onRow = () -> {};
    latch.complete(null);
  }

  @Test
  void bothWorkWhileTheStartBlocks() throws Exception {
    assertThat(startedSum.join().propose(1L).join()).isEqualTo(6);
    assertThat(get("/live")).startsWith("200");
    assertThat(get("/ready")).startsWith("503").contains("group main: this node restores", "% of");
    assertThat(get("/status.txt")).contains("% of").doesNotContain("has not started");
    assertThat(get("/groups/main/status")).startsWith("200").contains("% of");
    assertThat(restart).isNotDone();

    latch.complete(null);
    try (var main = restart.get()) {
      assertThat(main.propose(2).join()).isEqualTo(2);
      await().atMost(Duration.ofMinutes(1)).until(() -> get("/ready").startsWith("200"));
    }
  }

  @Test
  void aFailedRestoreLeavesNoPortAndNoThread() throws Exception {
    startedSum.join();
    latch.completeExceptionally(new IllegalStateException("a bad row"));

    assertThatThrownBy(restart::get)
        .cause()
        .isInstanceOf(IOException.class)
        .hasMessageContaining("could not be restored");
    assertThatThrownBy(() -> get("/live")).isInstanceOf(ConnectException.class);
    await()
        .untilAsserted(
            () ->
                assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(it -> it.getName().startsWith("paxos-opening")));
    onRow = () -> {};
    start().close();
  }
}
