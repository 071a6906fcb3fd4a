package io.github.multipaxos.system.loaders;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Threads that serve all applications run the code of each with its context class loader. */
class ContextLoaderTest {

  private static final ClassLoader LIBRARY = Replica.class.getClassLoader();
  private static final ClassLoader APPLICATION = new ClassLoader(LIBRARY) {};
  private static final Set<String> THREADS = ConcurrentHashMap.newKeySet();
  private static final Set<String> BLIND_THREADS = ConcurrentHashMap.newKeySet();

  private final ClassLoader before = Thread.currentThread().getContextClassLoader();
  private final int status = Loopback.freePort();

  @TempDir private Path data;

  /** Notes each thread that makes or reads one. */
  record Row(int number) {
    Row {
      note();
    }

    @Override
    public int number() {
      note();
      return number;
    }

    private static void note() {
      Thread thread = Thread.currentThread();
      if (!APPLICATION.equals(thread.getContextClassLoader())) {
        BLIND_THREADS.add(thread.getName());
      }
      THREADS.add(thread.getName());
    }
  }

  static final class OnTables extends TableMachine<OnTables.State, OnTables.Put, Object> {
    record State(Table<Integer, Row> rows) {}

    record Put(Row row) implements Command<OnTables, Boolean> {
      @Override
      public Boolean applyTo(OnTables machine, Moment at) {
        return machine.state().rows().put(row.number(), row) == null;
      }
    }
  }

  static final class OnRecords extends RecordMachine<OnRecords.State, Row, Integer> {
    record State(SortedMap<Integer, Row> rows) {}

    OnRecords() {
      super(new State(new TreeMap<>()));
    }

    @Override
    public Integer apply(Row last, Moment at) {
      for (int i = 0; i < last.number(); i++) {
        state().rows().put(i, last);
      }
      return state().rows().size();
    }
  }

  @BeforeEach
  void enterTheApplication() {
    Thread.currentThread().setContextClassLoader(APPLICATION);
    THREADS.clear();
    BLIND_THREADS.clear();
  }

  @AfterEach
  void leaveIt() {
    Thread.currentThread().setContextClassLoader(before);
    assertThat(BLIND_THREADS).isEmpty();
  }

  private Settings settings() {
    return Settings.of(
        Map.of("id", 1, "members", Loopback.members(1), "data", data, "operation-timeout", "1m"));
  }

  @Test
  void readsRowsForTheStatusPort() throws Exception {
    var port = Settings.of(Map.of("status.listen", "127.0.0.1:" + status, "status.rows", true));
    try (var member = Replica.start(new OnTables(), port.or(settings()))) {
      member.whenReady().get();
      member.propose(new OnTables.Put(new Row(7))).get();

      assertThat(RedeploymentIT.get(status, "/tables/rows/rows?format=plain")).contains(" 200 ");

      assertThat(THREADS).contains("paxos-queries");
    }
  }

  /** The client's timer is such a thread when it repeats a request. */
  @Test
  void sendsTheRequestsOfAnEmbeddedClientFromAnyThread() throws Exception {
    try (var member = Replica.start(new OnTables(), settings())) {
      member.whenReady().get();
      var client = member.client();
      var put = new OnTables.Put(new Row(7));

      assertThat(Daemons.callWith(LIBRARY, () -> client.call(put)).get()).isTrue();
    }
  }

  @Test
  void readsBackALargeState() throws Exception {
    try (var member = Replica.start(new OnRecords(), settings())) {
      member.whenReady().get();

      Wait.await("a check in the background")
          .until(
              () ->
                  member.propose(new Row(1000)).get() > 0
                      && THREADS.contains("paxos-client-callbacks"));
    }
  }

  @Test
  void retriesACall() throws Exception {
    CompletableFuture<Row> retried = new CompletableFuture<>();
    CompletableFuture<Row> expired = new CompletableFuture<>();

    RetryTimer.SYSTEM.after(1, () -> retried.complete(new Row(1)));
    var _ = RetryTimer.SYSTEM.schedule(1_000_000, () -> expired.complete(new Row(2)));

    CompletableFuture.allOf(retried, expired).get();
  }
}
