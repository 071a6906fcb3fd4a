package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.watch.Update;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts with the least that works, on a real directory, and then adds all that the manual lists.
 */
class LaterAdditionsTest {

  @TempDir private Path directory;

  static final class First extends RecordMachine<First.Total, Long, Long> {
    record Total(long sum) {}

    First() {
      super(new Total(0));
    }

    @Override
    public Long apply(Long amount, Moment at) {
      setState(new Total(state().sum() + amount));
      return state().sum();
    }
  }

  record Rung(long sum) {}

  static final class Second extends RecordMachine<Second.Timed, Long, Long> {
    @StoredName("Total")
    record Timed(long sum, Timers<Long> bells) {}

    Second() {
      super(new Timed(0, new Timers<>()));
    }

    @Override
    public Long apply(Long amount, Moment at) {
      if (at.commandVersion() > 1) {
        state().bells().schedule(amount, at.timeMillis() + 10);
      }
      setState(new Timed(state().sum() + amount, state().bells()));
      return state().sum();
    }

    @Override
    public int newestCommandVersion() {
      return 2;
    }

    @Override
    public Long query(Long factor, Moment at) {
      return factor * state().sum();
    }

    @Override
    protected Class<?> eventType() {
      return Rung.class;
    }

    @Override
    public long nextDeadlineMillis() {
      return state().bells().nextDeadlineMillis();
    }

    @Override
    public void onTime(Moment at) {
      state().bells().pollDue(at).ifPresent(it -> publish("bell", new Rung(state().sum())));
    }
  }

  @Test
  void aClusterWithDataGainsQueriesTimersEventsLocksAndGroups() throws Exception {
    String members = Loopback.members(1).toString();
    try (var first = Replica.start(new First(), 1, members, directory)) {
      first.whenReady().get();
      first.propose(5L).get();
      first.node().snapshot().get();
      assertThat(first.propose(2L).get()).isEqualTo(7);
    }

    Map<String, String> variables =
        Map.of(
            "PAXOS_ID",
            "1",
            "PAXOS_MEMBERS",
            members,
            "PAXOS_DATA",
            directory.toString(),
            "PAXOS_EXISTING",
            "true");
    try (var second = Replica.start(new Second(), Settings.of(variables, "PAXOS_"));
        Coordination locks = Coordination.start(second.host().group("coordination"));
        var other = Replica.builder(new First()).node(second.host().group("other")).start()) {
      second.host().whenReady().get();
      second.node().changeMembers(it -> it.upgrade()).get();
      var answer = second.client().query(10L).get();
      CompletableFuture<Update.Events<Rung>> rung = new CompletableFuture<>();
      second.client(Rung.class).watch("", answer.slot()).subscribe(firstEvents(rung));

      assertThat(answer.value()).isEqualTo(70);
      assertThat(second.propose(1L).get()).isEqualTo(8);
      assertThat(rung.get().events()).containsExactly(new Rung(8));
      assertThat(other.propose(3L).get()).isEqualTo(3);
      assertThat(locks.lock("printer").acquire(Duration.ofMinutes(1)).get().orElseThrow().token())
          .isPositive();
      assertThatThrownBy(other::host).hasMessageContaining("has not started a host");
    }
  }

  @Test
  void settingsOpenAPortForClientsBehindItsPassword() throws Exception {
    String address = "127.0.0.1:" + Loopback.freePort();
    Map<String, String> variables = new HashMap<>();
    Callable<Replica<First.Total, Long, Long>> start =
        () -> Replica.start(new First(), Settings.of(variables, "PAXOS_"));
    variables.put("PAXOS_ID", "1");
    variables.put("PAXOS_MEMBERS", Loopback.members(1).toString());
    variables.put("PAXOS_SERVE_PASSWORD", "a long password");
    assertThatThrownBy(start::call)
        .hasMessageContainingAll("needs the setting PAXOS_DATA", "PAXOS_ID");
    variables.put("PAXOS_DATA", directory.toString());
    assertThatThrownBy(start::call).hasMessageContaining("PAXOS_SERVE_PASSWORD has no effect");
    variables.put("PAXOS_SERVE_LISTEN", address);
    Settings known = Settings.of(Map.of("servers", address, "password", "a long password"));

    try (var replica = start.call();
        var stranger = RemoteClient.builder(new First().service()).seeds(address).start();
        var client = RemoteClient.builder(new First().service()).settings(known).start()) {
      replica.whenReady().get();

      assertThatThrownBy(() -> stranger.exec(1L, Duration.ofMinutes(1)).get())
          .hasCauseInstanceOf(RefusedException.class);
      assertThat(client.exec(2L, Duration.ofMinutes(1)).get()).isEqualTo(2);
    }
  }

  @Test
  void aFleetDoesNotStartWithoutTheProbesThatItAsksFor() throws Exception {
    Files.createFile(directory.resolve(".volume"));
    Map<String, Object> fleet = Map.of("address", Loopback.fleetAddress(1), "self", 0, "size", 1);
    Settings settings =
        Settings.of(Map.of("fleet", fleet, "data", directory, "status.listen", "127.0.0.1:0"));

    assertThatThrownBy(() -> Replica.start(new First(), settings))
        .hasMessageContainingAll("status.listen", "paxos-operations; add that dependency");
  }

  @Test
  @Tag("full")
  void aStartThatFailsFreesThePortAndTheDirectory() throws Exception {
    String members = Loopback.members(1).toString();
    First used = new First();
    Replica.start(used, 1, members, directory).close();

    assertThatThrownBy(() -> Replica.start(used, 1, members, directory))
        .hasMessageContaining("create a new state machine");

    try (var again = Replica.start(new First(), 1, members, directory)) {
      again.whenReady().get();
      assertThat(again.propose(4L).get()).isEqualTo(4);
    }
  }

  private static <E> Flow.Subscriber<Update<E>> firstEvents(
      CompletableFuture<Update.Events<E>> to) {
    return new Flow.Subscriber<>() {
      @Override
      public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
      }

      @Override
      public void onNext(Update<E> update) {
        if (update instanceof Update.Events<E> events) {
          to.complete(events);
        }
      }

      @Override
      public void onError(Throwable failure) {
        to.completeExceptionally(failure);
      }

      @Override
      public void onComplete() {
        to.cancel(false);
      }
    };
  }
}
