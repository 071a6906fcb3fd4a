package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.TransactionsTest.assertApplyFailed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules BD1, BD2 and BD11. */
class BoundedCallsTest {

  private static final Pattern WORDS = Pattern.compile("(\\w|\\s)*");

  private static boolean isSecondRun() {
    return Thread.currentThread().getName().endsWith("stack");
  }

  private static void overflowOnce() {
    if (!isSecondRun()) {
      throw new IllegalArgumentException(new StackOverflowError());
    }
  }

  private static void recurse(int levels, Runnable atEach) {
    atEach.run();
    if (levels > 0) {
      recurse(levels - 1, atEach);
    }
  }

  @Test
  void anAssertionFailsOnlyItsCommand() {
    Scripted.Script script =
        (it, step, at) -> {
          it.count(step);
          assertThat(step).isEqualTo("good");
        };
    try (var cluster = new ScriptedCluster(3, script)) {
      assertApplyFailed(cluster.propose("bad"));
      cluster.propose("good").join();

      assertThat(cluster.state(3).rows()).containsOnlyKeys("good");
    }
  }

  @Test
  void anAssertionRefusesTheQueryOfAClient() {
    class Asserting extends Ledger {
      @Override
      public Long query(Ledger.Command query, Moment at) {
        throw new AssertionError("broken");
      }
    }
    try (var cluster = new Replicas(1, id -> new Asserting())) {
      assertThatThrownBy(cluster.replica(1).client().query(new Ledger.Add("ann", 1))::join)
          .hasCauseInstanceOf(RefusedException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWrappedLinkageErrorIsUndoneOnlyInsideAnException(boolean isInException) {
    Scripted machine =
        new Scripted(
            (it, step, at) -> {
              if (isInException) {
                throw new IllegalStateException(new NoClassDefFoundError());
              }
              throw new AssertionError(new NoClassDefFoundError());
            });
    var served = new ServedMachine<>(machine, MachineTypes.of(machine));

    if (isInException) {
      assertThat(served.apply("any", new Moment(1, 1)))
          .asString()
          .contains("IllegalStateException");
    } else {
      assertThatThrownBy(() -> served.apply("any", new Moment(1, 1)))
          .isInstanceOf(NoClassDefFoundError.class);
    }
  }

  @Test
  void aLongTextPassesARegularExpressionOnceAndAlsoInAReplay() {
    Scripted.Script script =
        (it, step, at) -> {
          it.count("checked");
          it.count(WORDS.matcher(step).matches() + " " + isSecondRun());
        };
    try (var cluster = new ScriptedCluster(3, script)) {
      var results =
          List.of(
              cluster.propose("a"), cluster.propose("word ".repeat(2000)), cluster.propose("!"));
      results.forEach(CompletableFuture::join);
      cluster.start(3, Map.of());

      assertThat(cluster.state(3).rows())
          .isEqualTo(
              Map.of("checked", "3", "true false", "1", "true true", "1", "false false", "1"));
      assertThat(cluster.events(1))
          .containsExactly(
              "checked", "true false", "checked", "true true", "checked", "false false");
    }
  }

  /**
   * The number of frames before the recursion moves the overflow through the store and the feed.
   */
  @Test
  void anEndlessRecursionIsUndoneWhereverItOverflows() {
    Scripted.Script script =
        (it, step, at) -> {
          AtomicInteger left = new AtomicInteger(Integer.parseInt(step));
          recurse(
              left.get(),
              () -> {
                if (left.getAndDecrement() == 0) {
                  recurse(
                      Integer.MAX_VALUE, () -> it.count("row " + it.state().ids().next(at) % 8));
                }
              });
        };
    try (var cluster = new ScriptedCluster(1, script)) {
      cluster.start(1, Map.of("tables.stack", "1MiB"));
      Scripted.State before = cluster.state(1);

      for (int frames = 0; frames < 28; frames += Integer.getInteger("tests.oneIn", 1)) {
        var result = cluster.propose(String.valueOf(frames));

        assertApplyFailed(result);
        assertThatThrownBy(result::join).hasMessageContaining("1 MiB of tables.stack");
        assertThat(cluster.state(1)).isEqualTo(before);
      }
      assertThat(cluster.events(1)).isEmpty();
    }
  }

  @Test
  void aRowThatNeededTheLargeStackCanBeReturnedRestoredReadAndProposedButIsNotAdmitted()
      throws IOException {
    record Note(String text) {
      Note {
        assertThat(text).matches(WORDS);
      }
    }
    record Notes(Table<Integer, Note> all) {}
    record Page(Map<Integer, Note> all) {}
    class Noting extends TableMachine<Notes, Note, Page> {
      @Override
      public Page apply(Note note, Moment at) {
        state().all().put(note.text().length(), new Note("word ".repeat(2000)));
        return new Page(state().all());
      }
    }
    try (var cluster = new Replicas(1, id -> new Noting())) {
      cluster.propose(new Note(""));
      cluster.restartFromSnapshot(1);

      Note note = cluster.<Notes>replica(1).read(it -> it.all().get(0)).join();

      assertThat(((Page) cluster.propose(note)).all().keySet()).containsExactly(0, 10_000);

      var endpoint = cluster.replica(1).endpoint();
      String address = "127.0.0.1:" + Loopback.freePort();
      cluster.own(
          ClientServer.builder(endpoint)
              .settings(Settings.of(Map.of("serve.listen", address)))
              .start());
      var patient =
          ClientOptions.defaults()
              .withTimeout(Duration.ofMinutes(1))
              .withTtl(Duration.ofMinutes(1));
      var remote =
          cluster.own(
              RemoteClient.builder(endpoint.service()).options(patient).seeds(address).start());
      assertThatThrownBy(remote.exec(note)::join).hasCauseInstanceOf(RefusedException.class);
    }
  }

  @Test
  void eachKindOfCallTakesEffectOnceAfterAnOverflow() {
    Scripted.Script script =
        (it, step, at) -> {
          it.count(step);
          if (step.equals("set")) {
            it.state().timers().schedule("first", at.timeMillis());
            it.state().timers().schedule("second", at.timeMillis());
          }
          overflowOnce();
        };
    try (var cluster = new ScriptedCluster(3, script)) {
      SessionId session = cluster.open(60_000);
      cluster.open(1000);
      cluster.open(1000);

      var reply = cluster.send(2, new SessionCommand.Exec<>(session, 1, 0, "set"));
      var closed = cluster.send(2, new SessionCommand.Close<>(session));
      cluster.rest(3);

      assertThat(reply).isEqualTo(new SessionReply.Applied<>("set"));
      assertThat(closed).isInstanceOf(SessionReply.Closed.class);
      assertThat(cluster.state(3).rows())
          .isEqualTo(Map.of("set", "1", "first", "1", "second", "1", "end", "3"));
    }
  }

  /** A member whose compiled code needs no second run must fire the same timers. */
  @Test
  void anOverflowDoesNotChangeHowManyTimersARequestFires() {
    Scripted.Script script =
        (it, step, at) -> {
          if (step.equals("set")) {
            for (int i = 1000; i < 3500; i++) {
              it.state().timers().schedule("t" + i, 0);
            }
          } else if (step.equals("t1016") || step.equals("look")) {
            overflowOnce();
            it.count(step + " " + it.state().timers().size());
          }
        };
    try (var cluster = new ScriptedCluster(1, script)) {
      List.of(cluster.propose("set"), cluster.propose("look")).forEach(CompletableFuture::join);

      assertThat(cluster.state(1).rows()).containsKeys("t1016 2483", "look 2468");
    }
  }

  @Test
  void theSecondRunGetsAnUntouchedCommandMayNotProposeAndLeavesTheProtocolThreadFree() {
    record Nothing(Tokens ids) {}
    CompletableFuture<Replicas> started = new CompletableFuture<>();
    CompletableFuture<CompletableFuture<?>> inside = new CompletableFuture<>();
    CompletableFuture<Thread> secondRun = new CompletableFuture<>();
    Semaphore goOn = new Semaphore(0);
    class Changing extends TableMachine<Nothing, byte[], Integer> {
      @Override
      public Integer apply(byte[] command, Moment at) {
        if (command[0]++ > 0) {
          overflowOnce();
          secondRun.complete(Thread.currentThread());
          inside.complete(started.join().replica(1).propose(new byte[1]));
          goOn.acquireUninterruptibly();
        }
        return (int) command[0];
      }
    }
    try (var cluster = new Replicas(1, id -> new Changing())) {
      started.complete(cluster);
      for (int i = 0; i < 20; i++) { // A new node applies its first commands on the apply thread.
        cluster.propose(new byte[1]);
      }
      var result = cluster.replica(1).propose(new byte[] {1});
      try {
        assertThat(inside.join()).isCompletedExceptionally();
        assertThat(secondRun.join().getStackTrace()).as("what the watchdog would walk").hasSize(1);
        long chosen = cluster.node(1).details().appliedSlot() + 1;
        var _ = cluster.replica(1).propose(new byte[1]);
        Awaitility.await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> cluster.node(1).details().chosenSlot() > chosen);
      } finally {
        goOn.release();
      }

      assertThat(result.join()).isEqualTo(2);
    }
  }

  @Test
  void aTestClusterPassesAnOverflowInACommandAndInATimer() {
    Scripted.Script script =
        (it, step, at) -> {
          it.count(step);
          if (step.equals("set")) {
            it.state().timers().schedule("first", 0);
            it.state().timers().schedule("second", 0);
          }
          overflowOnce();
        };
    try (var cluster = TestCluster.start(() -> new Scripted(script))) {
      cluster.propose("set").join();
      cluster.propose("next").join();

      assertThat(cluster.read(Scripted.State::rows).join().values())
          .containsExactly("1", "1", "1", "1");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "second, fail-calls=, a timer of State.timers",
    "end, fail-calls=, onSessionEnd()",
    "last, 'call ', skip-commands"
  })
  void theNameInAnErrorFailsExactlyThatCall(String fatal, String beforeName, String words) {
    Scripted.Script script =
        (it, step, at) -> {
          it.count(step);
          if (step.equals("set")) {
            List.of("first", "second", "third")
                .forEach(key -> it.state().timers().schedule(key, 0));
          }
          overflowOnce();
          if (step.equals(fatal)) {
            throw new NoClassDefFoundError("Missing");
          }
        };
    try (var cluster = new ScriptedCluster(1, script)) {
      cluster.process(1).onFailure(why -> {});
      cluster.open(1000);
      var _ = List.of(cluster.propose("set"), cluster.propose("last"));
      cluster.rest(3);
      String error = cluster.node(1).details().failure().orElseThrow();
      String name = error.replaceFirst("(?s).*" + beforeName + "(\\d+-\\w+-\\d+).*", "$1");

      cluster.start(1, Map.of("fail-calls", name));
      cluster.rest(5);

      assertThat(error).contains(words);
      assertThat(cluster.state(1).rows()).hasSize(5).doesNotContainKey(fatal);
      assertThat(cluster.state(1).timers().parked())
          .isEqualTo(fatal.equals("second") ? List.of(fatal) : List.of());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "tables.stack, 16, 1MiB to 1GiB",
    "tables.max-bytes, 70%, a size",
    "fail-calls, 812-3f9c01d2a47be650, copy the value"
  })
  void aBadSettingIsRefusedByItsName(String key, String value, String advice) {
    assertThatThrownBy(() -> PaxosNode.witness().settings(Settings.of(Map.of(key, value))))
        .hasMessageContainingAll(key, advice);
  }
}
