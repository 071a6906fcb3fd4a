package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.replica.capacity.Stall;
import io.github.multipaxos.replica.outbox.Outbox;
import io.github.multipaxos.replica.outbox.Outboxes;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule TB12: {@link Replica#deliver}. */
class OutboxTest {

  private static final int NEVER = -1;

  record State(Table<Long, Integer> mails, Table<Long, Integer> bills, Tokens keys) {}

  sealed interface Command {}

  record Add(int from, int to) implements Command {}

  record Late(long key) implements Command {}

  record Sent(long lastKey) implements Command {}

  record Billed(long lastKey) implements Command {}

  static final class Office extends TableMachine<State, Command, Boolean> {
    private final int forgottenNumber;

    Office(boolean isDeclared, int forgottenNumber) {
      this.forgottenNumber = forgottenNumber;
      if (isDeclared) {
        declareOutbox(State::mails, State::keys);
        declareOutbox(State::bills, State::keys);
      }
    }

    @Override
    public Boolean apply(Command command, Moment at) {
      if (command instanceof Add add) {
        for (int number = add.from(); number < add.to(); number++) {
          if (number == forgottenNumber) {
            continue; // a bug of one release, which the results do not show
          }
          state().mails().put(state().keys().next(at), number);
          state().bills().put(state().keys().next(at), number);
        }
      } else if (command instanceof Late late) {
        state().mails().put(late.key(), -1);
      } else if (command instanceof Sent sent) {
        state().mails().headMap(sent.lastKey(), true).clear();
      } else if (command instanceof Billed billed) {
        state().bills().headMap(billed.lastKey(), true).clear();
      }
      return true;
    }
  }

  /** Drops the keys that are not above its highest, and notes every batch. */
  private static final class Receiver implements Delivery<Integer> {
    final List<NavigableMap<Long, Integer>> batches = new CopyOnWriteArrayList<>();

    @Override
    public void deliver(NavigableMap<Long, Integer> batch, Grant grant) {
      batches.add(new TreeMap<>(batch));
    }

    void assertHasStored(List<Integer> expected) {
      List<Integer> stored = new ArrayList<>();
      Map<Long, Integer> seen = new TreeMap<>();
      long highest = 0;
      for (var batch : batches) {
        batch.forEach(
            (key, row) ->
                assertThat(seen.computeIfAbsent(key, any -> row)).as("key %d", key).isEqualTo(row));
        stored.addAll(batch.tailMap(highest, false).values());
        highest = Math.max(highest, batch.lastKey());
      }
      assertThat(stored).isEqualTo(expected);
    }
  }

  private final Replicas cluster = new Replicas(3, id -> new Office(true, NEVER));
  private final Receiver receiver = new Receiver();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void onlyTheLeaderDeliversInOrderAndInBatchesOfAtMost100() {
    cluster.propose(new Add(0, 201));
    List.of(3, 2, 1).forEach(id -> deliver(id, receiver));
    awaitEmpty(1);
    cluster.propose(new Add(201, 301));
    awaitEmpty(1);

    assertThat(receiver.batches.stream().map(Map::size)).containsExactly(100, 100, 1, 100);
    receiver.assertHasStored(numbers(0, 301));
  }

  @Test
  void aConsumerThatThrowsIsRetriedAndShowsInTheStatusUntilItSucceeds() {
    AtomicBoolean isDown = new AtomicBoolean(true);
    cluster.propose(new Add(0, 3));
    deliver(
        1,
        (batch, grant) -> {
          receiver.deliver(batch, grant);
          if (isDown.get()) {
            throw new IOException("a secret");
          }
        });
    cluster.restUntil(() -> receiver.batches.size() >= 2);

    assertThat(warningsOfMails())
        .singleElement()
        .asString()
        .startsWith(NodeWarning.DELIVERY_FAILED)
        .contains("mails", "3 rows", "its consumer", "IOException")
        .doesNotContain("a secret");

    isDown.set(false);
    awaitEmpty(1);
    cluster.restUntil(() -> warningsOfMails().isEmpty());
    assertThat(receiver.batches.get(1).values()).containsExactly(0);
    receiver.assertHasStored(numbers(0, 3));
  }

  @Test
  void anInterruptWithinTheTermDoesNotEndTheDelivery() {
    cluster.propose(new Add(0, 3));
    deliver(
        1,
        (batch, grant) -> {
          receiver.deliver(batch, grant);
          if (receiver.batches.size() == 1) {
            throw new InterruptedException();
          } else if (receiver.batches.size() == 2) {
            Thread.currentThread().interrupt(); // as a library does after a timeout of its own
            throw new IOException();
          }
        });

    awaitEmpty(1);
    assertThat(receiver.batches.stream().map(Map::size)).containsExactly(3, 1, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"IllegalStateException", "Throwable"})
  void aConsumerThatClosesItsGrantOrThrowsAPlainThrowableFailsOnlyItsBatch(String thrown) {
    try (var driven = new DrivenReplicas(1, () -> new Office(true, NEVER))) {
      AtomicBoolean isWrong = new AtomicBoolean(true);
      Delivery<Integer> consumer =
          (batch, grant) -> {
            if (!isWrong.get()) {
              receiver.deliver(batch, grant);
            } else if (thrown.equals("Throwable")) {
              OutboxTest.<RuntimeException>sneak(new Throwable());
            } else {
              grant.close();
            }
          };
      driven.propose(1, new Add(0, 3));
      var _ = driven.<State>replica(1).deliver(State::mails, Sent::new, consumer);
      driven.rest();
      assertThat(warningsAboutMails(driven))
          .singleElement()
          .asString()
          .contains("keeps 3 rows", "its consumer", "java.lang." + thrown);

      isWrong.set(false);
      driven.rest();
      assertThat(warningsAboutMails(driven)).isEmpty();
      receiver.assertHasStored(numbers(0, 3));
    }
  }

  @SuppressWarnings("unchecked") // Kotlin throws any Throwable without declaring it.
  private static <T extends Throwable> void sneak(Throwable any) throws T {
    throw (T) any;
  }

  /** The log gets only the first message of a warning, so that one must have the right cause. */
  @Test
  void theFirstWarningNamesAConsumerThatHangsSinceTheRowsWereConfirmed() {
    Office office = new Office(true, NEVER);
    office.apply(new Add(0, 3), new Moment(1, 0));
    Table<Long, Integer> all = Transactions.of(office).store().version().mails();
    AtomicLong seconds = new AtomicLong();
    Outboxes outboxes = new Outboxes();
    Supplier<List<NodeWarning>> warnings =
        () ->
            outboxes.warnings(
                Optional.of(NodeHandle.of(replica(1).node()).status()), List.of("State.mails"));
    CompletableFuture<Outbox.Version<Integer>> read = new CompletableFuture<>();
    CompletableFuture<List<NodeWarning>> first = new CompletableFuture<>();
    var outbox =
        new Outbox<Integer>(
            new Outbox.Source(
                "State.mails", "mails", () -> Stall.Steps.NONE, () -> 1, new HashSet<>()),
            new Outbox.Node<>(
                () -> all,
                () -> read,
                key -> new CompletableFuture<>(),
                () -> Duration.ofSeconds(seconds.get()).toNanos()),
            (batch, grant) -> {
              seconds.set(60);
              first.complete(warnings.get());
            },
            100);
    var _ = outboxes.start(outbox, replica(1).node());
    assertThat(warnings.get()).isEmpty();

    seconds.set(2);
    read.complete(new Outbox.Version<>(all, 1));
    cluster.restUntil(first::isDone);

    assertThat(first.join()).singleElement().asString().contains("its consumer", "a timeout");
  }

  @Test
  void aCommandThatRemovesNothingShowsInTheStatus() {
    cluster.propose(new Add(0, 3));
    Registration delivery = replica(1).deliver(State::mails, Billed::new, receiver);
    cluster.restUntil(() -> !warningsOfMails().isEmpty());

    assertThat(warningsOfMails())
        .singleElement()
        .asString()
        .startsWith(NodeWarning.DELIVERY_FAILED)
        .contains("3 rows", "the check that the command has removed them");
    delivery.close();
    assertThat(warningsOfMails()).singleElement().asString().contains("has no consumer");
  }

  @Test
  void aKeyThatWasNotDrawnInItsCommandFailsThatCommand() {
    cluster.propose(new Add(0, 2));
    long drawn = replica(1).read(it -> it.keys().last()).join();

    for (long key : List.of(1L, drawn - 1, drawn, drawn + 1)) {
      assertThatThrownBy(() -> cluster.propose(new Late(key)))
          .rootCause()
          .hasMessageContainingAll("State.mails is an outbox", "State.keys");
    }

    deliver(1, receiver);
    awaitEmpty(1);
    receiver.assertHasStored(numbers(0, 2));
  }

  @Test
  void aLeaderThatHasDivergedRemovesNoRowThatOnlyTheOthersHave() {
    restart(1, new Office(true, 1));
    List.of(2, 3).forEach(id -> deliver(id, receiver));
    Runnable awaitTurn = deliverWatched();
    add(1, 0, 1);
    awaitEmpty(1);

    cluster.propose(new Add(0, 0)); // the first slot of a second is compared
    cluster.propose(new Add(1, 3));
    awaitTurn.run(); // no digest is compared while the clock stands
    cluster.restUntil(() -> !cluster.failures().isEmpty());
    cluster.kill(1);
    awaitEmpty(cluster.leader());

    receiver.assertHasStored(numbers(0, 3));
  }

  /** The leader alone has had the row 0, which was cancelled before the states were compared. */
  @Test
  void deliversTheRowsOfTheComparedSlotAndOfNoOther() throws InterruptedException {
    Office office = new Office(true, NEVER);
    office.apply(new Add(0, 3), new Moment(1, 0));
    Table<Long, Integer> all = Transactions.of(office).store().version().mails();
    Table<Long, Integer> later = all.tailMap(all.firstKey(), false);
    Set<LongConsumer> hashListeners = new HashSet<>();
    AtomicLong confirmedSlot = new AtomicLong();
    AtomicInteger reads = new AtomicInteger();
    Supplier<CompletableFuture<Outbox.Version<Integer>>> reader =
        () -> {
          if (reads.incrementAndGet() == 1) {
            return CompletableFuture.completedFuture(new Outbox.Version<>(all, 1));
          }
          hashListeners.forEach(it -> it.accept(2));
          confirmedSlot.set(2);
          return CompletableFuture.completedFuture(new Outbox.Version<>(later, 3));
        };
    Grant grant = new Term(new CompletableFuture<>());

    new Outbox<Integer>(
            new Outbox.Source(
                "State.mails", "mails", () -> Stall.Steps.NONE, confirmedSlot::get, hashListeners),
            new Outbox.Node<>(
                () -> later.headMap(later.lastKey()),
                reader,
                key -> CompletableFuture.completedFuture(true),
                System::nanoTime),
            (batch, same) -> {
              receiver.deliver(batch, same);
              grant.close();
            },
            100)
        .run(grant);

    receiver.assertHasStored(List.of(1));
  }

  private record Term(CompletableFuture<Void> lost) implements Grant {
    @Override
    public long token() {
      return 1;
    }

    @Override
    public boolean isValid() {
      return !lost.isDone();
    }

    @Override
    public void close() {
      lost.complete(null);
    }
  }

  @Test
  void aConsumerThatReturnsBecauseItsTermHasEndedLosesNoRow() {
    cluster.propose(new Add(0, 3));
    CountDownLatch isCalled = new CountDownLatch(1);
    CountDownLatch hasReturned = new CountDownLatch(1);
    Registration first =
        replica(1)
            .deliver(
                State::mails,
                Sent::new,
                (batch, grant) -> {
                  isCalled.countDown();
                  try {
                    new CountDownLatch(1).await();
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    hasReturned.countDown();
                  }
                });
    cluster.restUntil(() -> isCalled.getCount() == 0);

    cluster.elect(2);
    cluster.restUntil(() -> hasReturned.getCount() == 0);
    first.close();
    add(1, 3, 4);
    deliver(2, receiver);
    awaitEmpty(2);

    receiver.assertHasStored(numbers(0, 4));
  }

  @Test
  void aLeaderWithoutAConsumerWarnsWhileRowsWait() {
    assertThat(cluster.warnings(1)).isEmpty();

    cluster.propose(new Add(0, 1));
    cluster.caughtUp(2);

    assertThat(cluster.warnings(2)).isEmpty();
    assertThat(cluster.warnings(1))
        .hasSize(2)
        .allMatch(it -> it.startsWith("DELIVERY_FAILED") && it.contains("call deliver()"));
  }

  @Test
  void aTableThatIsNotDeclaredIsRefusedAlsoWithACommandOfTheApplication() {
    restart(3, new Office(false, NEVER));

    assertThatThrownBy(() -> replica(3).deliver(State::mails, Sent::new, receiver))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("State.mails", "declareOutbox");
  }

  /** A sole member cannot hand the leadership over. */
  @Test
  void aLeaderWhoseTermHasNotBegunWarnsAfterAMinute() {
    try (var driven = new DrivenReplicas(1, () -> new Office(true, NEVER))) {
      driven.propose(1, new Add(0, 3));
      driven.node(1).snapshot().join();
      driven.start(1, () -> new Office(true, NEVER));
      driven.process(1).holdStateMachine(true);
      var _ = driven.<State>replica(1).deliver(State::mails, Sent::new, receiver);

      assertWarnsAfterAMinute(driven, "none has been delivered for a minute");

      driven.process(1).holdStateMachine(false);
      driven.rest();
      assertThat(warningsAboutMails(driven)).isEmpty();
      receiver.assertHasStored(numbers(0, 3));
    }
  }

  @Test
  void aLeaderWhoseReplayHasYetToReachTheRowsWarnsAfterAMinute() {
    try (var driven = new DrivenReplicas(1, () -> new Office(true, NEVER))) {
      driven.propose(1, new Add(0, 3));
      driven.start(1, () -> new Office(true, NEVER));
      driven.process(1).holdStateMachine(true);
      var _ = driven.<State>replica(1).deliver(State::mails, Sent::new, receiver);

      assertWarnsAfterAMinute(driven, "none has been delivered for a minute");

      driven.process(1).holdStateMachine(false);
      driven.rest();
      driven.assertQuietFor(70, () -> String.join("\n", warningsAboutMails(driven)));
      receiver.assertHasStored(numbers(0, 3));
    }
  }

  @Test
  void rowsThatNoMajorityConfirmsCauseAWarningAfterAMinute() {
    try (var driven = new DrivenReplicas(3, () -> new Office(true, NEVER))) {
      driven.rest();
      List.of(2, 3).forEach(id -> driven.process(id).holdStateMachine(true));
      driven.propose(1, new Add(0, 3));
      var _ = driven.<State>replica(1).deliver(State::mails, Sent::new, receiver);

      assertWarnsAfterAMinute(driven, "keeps 3 rows, because no majority");

      List.of(2, 3).forEach(id -> driven.process(id).holdStateMachine(false));
      driven.rest();
      assertThat(warningsAboutMails(driven)).isEmpty();
      receiver.assertHasStored(numbers(0, 3));
    }
  }

  @Test
  void aNewLeaderCountsTheTimeThatTheRowsHaveWaitedBeforeItsElection() {
    try (var driven = new DrivenReplicas(5, () -> new Office(true, NEVER))) {
      driven.rest();
      List.of(3, 4, 5).forEach(id -> driven.process(id).holdStateMachine(true));
      driven.propose(1, new Add(0, 3));
      var _ = driven.<State>replica(2).deliver(State::mails, Sent::new, receiver);
      Supplier<String> ofSecond =
          () -> String.join("\n", driven.warnings(2, NodeWarning.DELIVERY_FAILED));
      driven.assertQuietFor(70, ofSecond);

      var unusedTransfer = driven.node(1).transferLeadership(NodeId.of(2));
      driven.rest();

      assertThat(ofSecond.get()).contains("State.mails keeps 3 rows");
    }
  }

  private void assertWarnsAfterAMinute(DrivenReplicas driven, String cause) {
    driven.assertQuietFor(59, () -> String.join("\n", warningsAboutMails(driven)));
    driven.rest();
    assertThat(receiver.batches).isEmpty();
    assertThat(warningsAboutMails(driven)).singleElement().asString().contains(cause);
  }

  private static List<String> warningsAboutMails(DrivenReplicas driven) {
    return driven.warnings(1, NodeWarning.DELIVERY_FAILED).stream()
        .filter(it -> it.contains("mails"))
        .toList();
  }

  /** The end of a term interrupts the task before it completes {@link Grant#lost}. */
  @Test
  void anInterruptEndsATaskWhoseStepsNeedNotWait() {
    Office office = new Office(true, NEVER);
    office.apply(new Add(0, 3), new Moment(1, 0));
    Table<Long, Integer> all = Transactions.of(office).store().version().mails();
    Grant term = new Term(new CompletableFuture<>());
    var outbox =
        new Outbox<Integer>(
            new Outbox.Source(
                "State.mails", "mails", () -> Stall.Steps.NONE, () -> 1, new HashSet<>()),
            new Outbox.Node<>(
                () -> all,
                () -> {
                  Thread.currentThread().interrupt();
                  return CompletableFuture.completedFuture(new Outbox.Version<>(all, 1));
                },
                key -> new CompletableFuture<>(),
                System::nanoTime),
            (batch, grant) -> {
              receiver.deliver(batch, grant);
              term.close();
            },
            100);

    assertThatThrownBy(() -> outbox.run(term)).isInstanceOf(InterruptedException.class);
    assertThat(receiver.batches).isEmpty();
  }

  @Test
  void aTableHasOneConsumerAtATime() {
    Receiver closed = new Receiver();
    Receiver accountant = new Receiver();
    Registration delivery = replica(1).deliver(State::mails, Sent::new, closed);
    assertThatThrownBy(() -> deliver(1, receiver))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("mails", "a table of its own");
    delivery.close();
    deliver(1, receiver);
    cluster.own(replica(1).deliver(State::bills, Billed::new, accountant));

    cluster.propose(new Add(0, 3));
    awaitEmpty(1);
    cluster.restUntil(() -> !accountant.batches.isEmpty());

    receiver.assertHasStored(numbers(0, 3));
    accountant.assertHasStored(numbers(0, 3));
    assertThat(closed.batches).isEmpty();
  }

  @Test
  void theSuccessorOfAKilledLeaderRepeatsItsLastBatch() {
    cluster.propose(new Add(0, 250));
    deliver(
        1,
        (batch, grant) -> {
          receiver.deliver(batch, grant);
          if (receiver.batches.size() == 2) {
            new CountDownLatch(1).await();
          }
        });
    deliver(2, receiver);
    deliver(3, receiver);
    cluster.restUntil(() -> receiver.batches.size() == 2);
    cluster.restUntil(
        () -> replica(1).read(Consistency.LOCAL, it -> it.mails().size() == 150).join());

    cluster.kill(1);
    int next = cluster.leader();
    add(next, 250, 260);
    awaitEmpty(next);

    assertThat(receiver.batches.get(2)).isEqualTo(receiver.batches.get(1));
    receiver.assertHasStored(numbers(0, 260));
  }

  @Test
  void aPausedLeaderDeliversAfterItsSuccessorAndRemovesNoNewerRow() {
    CompletableFuture<Grant> paused = new CompletableFuture<>();
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    cluster.propose(new Add(0, 150));
    deliver(
        1,
        (batch, grant) -> {
          paused.complete(grant);
          resumed.join(); // ignores the interrupt, as a paused process does
          receiver.deliver(batch, grant);
        });
    try {
      cluster.restUntil(paused::isDone);
      cluster.isolate(1);
      cluster.elect(2);
      Registration delivery = replica(2).deliver(State::mails, Sent::new, receiver);
      awaitEmpty(2);
      delivery.close();
      add(2, 150, 160);
      cluster.heal();
      cluster.restUntil(() -> paused.join().lost().isDone());
    } finally {
      resumed.complete(true);
    }
    cluster.restUntil(() -> receiver.batches.size() >= 3);
    cluster.elect(1);
    awaitEmpty(1);

    assertThat(receiver.batches.get(2)).isEqualTo(receiver.batches.get(0));
    receiver.assertHasStored(numbers(0, 160));
    assertThat(cluster.failures()).isEmpty();
  }

  @Test
  void aRestoredBackupRepeatsItsRowsAndUsesNoKeyAgain(@TempDir Path directory) throws IOException {
    cluster.propose(new Add(0, 5));
    cluster.node(1).backup(directory.resolve("backup")).join();
    cluster.propose(new Add(5, 10));
    deliver(1, receiver);
    awaitEmpty(1);

    cluster.stepClocks(Duration.ofSeconds(1));
    cluster.restore(directory.resolve("backup"), directory.resolve("data"));
    add(4, 10, 15);
    deliver(4, receiver);
    awaitEmpty(4);

    assertThat(receiver.batches.get(1).values()).containsExactly(0, 1, 2, 3, 4, 10, 11, 12, 13, 14);
    receiver.assertHasStored(numbers(0, 15));
    cluster.stop(4);
  }

  @Test
  void theLibraryRemovesDeliveredRowsAlsoAfterTheLeaderIsKilled() {
    cluster.propose(new Add(0, 2500));
    cluster.own(
        replica(1)
            .deliver(
                State::mails,
                (batch, grant) -> {
                  receiver.deliver(batch, grant);
                  new CountDownLatch(receiver.batches.size() - 1).await();
                }));
    List.of(2, 3).forEach(id -> cluster.own(replica(id).deliver(State::mails, receiver)));
    cluster.restUntil(() -> receiver.batches.size() == 2);

    cluster.kill(1);
    awaitEmpty(cluster.leader());

    assertThat(receiver.batches.get(0)).hasSize(1000);
    receiver.assertHasStored(numbers(0, 2500));
  }

  @Test
  @Tag("full")
  void aRejectedRowIsNamedAndTheRowsBeforeItAreNotSentAgain() {
    cluster.propose(new Add(0, 4));
    long stuck = replica(1).read(it -> List.copyOf(it.mails().keySet()).get(2)).join();
    cluster.own(
        replica(1)
            .deliver(
                State::mails,
                (batch, grant) -> {
                  if (batch.containsKey(stuck)) {
                    throw new IOException();
                  }
                  receiver.deliver(batch, grant);
                }));

    cluster.restUntil(
        () ->
            warningsOfMails()
                .toString()
                .contains("keeps 2 rows, because its consumer, at the key " + stuck));

    assertThat(receiver.batches)
        .singleElement()
        .satisfies(it -> assertThat(it.values()).containsExactly(0, 1));
  }

  @Test
  @Tag("full")
  void onlyTheRemovalIsRetriedWhileAMemberCannotReadIt() {
    restart(3, new Office(false, NEVER));
    add(3, 0, 3);
    assertThatThrownBy(() -> replica(3).deliver(State::mails, receiver))
        .hasMessageContaining("declareOutbox");
    cluster.caughtUp(1);
    cluster.own(replica(1).deliver(State::mails, receiver));

    cluster.restUntil(
        () ->
            warningsOfMails()
                .toString()
                .contains(
                    "removes its delivered rows fails with a "
                        + RejectedException.class.getName()));
    restart(3, new Office(true, NEVER));
    awaitEmpty(1);

    assertThat(receiver.batches).hasSize(1);
  }

  @Test
  void deliversBoundedBatchesAheadOfARemovalThatIsUnderWay() {
    assertThat(batchesDuringOneRemoval(100_000)).hasSize(17).startsWith(1, 2, 2);
  }

  @Test
  void leavesNoMoreLargeRowsToOneRemovalThanSmallOnesWouldWeigh() {
    assertThat(batchesDuringOneRemoval(1_000_000)).containsExactly(1, 1, 1, 1, 1);
  }

  private static List<Integer> batchesDuringOneRemoval(int rowBytes) {
    record Files(Table<Long, byte[]> all) {}
    Table<Long, byte[]> all = new Store<Files>(Store.schemaOf(Files.class)).state().all();
    LongStream.range(0, 40).forEach(it -> all.put(it, new byte[it == 0 ? 300_000 : rowBytes]));
    List<Integer> sizes = new ArrayList<>();
    Grant grant = new Term(new CompletableFuture<>());
    CompletableFuture<Object> endless =
        new CompletableFuture<>() {
          @Override
          public Object get() throws InterruptedException {
            grant.close();
            throw new InterruptedException();
          }
        };
    var outbox =
        new Outbox<byte[]>(
            new Outbox.Source("all", "all", () -> Stall.Steps.NONE, () -> 1, new HashSet<>()),
            new Outbox.Node<>(
                () -> all,
                () -> CompletableFuture.completedFuture(new Outbox.Version<>(all, 1)),
                key -> endless,
                System::nanoTime),
            (batch, same) -> sizes.add(batch.size()),
            100);

    assertThatThrownBy(() -> outbox.run(grant)).isInstanceOf(InterruptedException.class);
    return sizes;
  }

  private void restart(int id, Office release) {
    cluster.deploy(any -> release);
    cluster.stop(id);
    cluster.start(id);
    cluster.elect(1);
  }

  private Replica<State, Object, Object> replica(int id) {
    return cluster.replica(id);
  }

  private void deliver(int id, Delivery<Integer> consumer) {
    Registration _ = replica(id).deliver(State::mails, Sent::new, consumer);
  }

  /** Delivers on member 1, and returns what waits for a whole turn of that delivery. */
  private Runnable deliverWatched() {
    AtomicInteger looks = new AtomicInteger();
    Function<State, Table<Long, Integer>> counting =
        state -> {
          looks.incrementAndGet();
          return state.mails();
        };
    Registration _ = replica(1).deliver(counting, Sent::new, receiver);
    return () -> {
      looks.set(0);
      await().until(() -> looks.get() >= 3 || !cluster.failures().isEmpty());
    };
  }

  /** Leaves out the warning that the bills have no consumer. */
  private List<String> warningsOfMails() {
    return cluster.warnings(1).stream().filter(it -> !it.contains("State.bills")).toList();
  }

  private void add(int id, int from, int to) {
    var added = replica(id).propose(new Add(from, to));
    cluster.restUntil(added::isDone);
    assertThat(added.join()).isEqualTo(true);
  }

  private void awaitEmpty(int id) {
    var caughtUp = replica(id).read(it -> true);
    cluster.restUntil(
        () ->
            caughtUp.isDone()
                && replica(id).read(Consistency.LOCAL, it -> it.mails().isEmpty()).join());
  }

  private static List<Integer> numbers(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }
}
