package io.github.multipaxos.commit.participant;

import static io.github.multipaxos.commit.participant.Bank.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.Transaction;
import io.github.multipaxos.commit.participant.ParticipantCommand.Kind;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transfers between two clusters of real nodes, and between one and a database. */
class ClusterTransferTest {

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final Bank eastBank = closeLater(new Bank());
  private final Bank westBank = closeLater(new Bank());
  private Endpoint<Request, Reply, Event> locks;

  private <T extends AutoCloseable> T closeLater(T resource) {
    open.push(resource);
    return resource;
  }

  @BeforeEach
  void start() throws IOException {
    locks = closeLater(CoordinationService.start(ClusterFixture::alone));
    eastBank.deposit("ann", 100);
  }

  @AfterEach
  void close() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  private static ConditionFactory eventually() {
    return Awaitility.await()
        .pollInSameThread()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10));
  }

  private Coordination connect() {
    // A client gives up closing its session after two seconds; a wait must outlast the ttl then.
    ClientOptions options =
        ClientOptions.defaults().withTimeout(PATIENCE).withTtl(Duration.ofSeconds(30));
    return closeLater(Coordination.over(locks.client(options)));
  }

  /** A process that coordinates and resolves. */
  private final class Application {
    final Coordination coordination = connect();
    final ClusterResource<Change> east;
    final ClusterResource<Change> west;
    final AtomicCommit commit;

    Application(Route route) {
      east = ClusterResource.over((it, time) -> route.send(eastBank, it, time), PATIENCE);
      west = ClusterResource.over((it, time) -> route.send(westBank, it, time), PATIENCE);
      commit =
          closeLater(
              AtomicCommit.builder(coordination)
                  .resource("east", east)
                  .resource("west", west)
                  .start());
    }

    void transfer(String to, long amount) {
      try (Transaction tx = commit.begin(PATIENCE)) {
        east.add(tx.enlist("east"), new Change("ann", -amount));
        west.add(tx.enlist("west"), new Change(to, amount));
        tx.commit();
      }
    }
  }

  private interface Route {
    CompletableFuture<ParticipantReply<Long>> send(
        Bank bank, ParticipantCommand<Change> command, Duration timeout);
  }

  private void awaitNothingPrepared() {
    eventually().until(() -> eastBank.prepared() + westBank.prepared() == 0);
  }

  /** The sample in the Javadoc of this package. */
  @Test
  void movesMoneyBetweenTwoClusters() {
    var eastNode = eastBank.node();
    var westNode = westBank.node();
    Coordination coordination = connect();
    Duration timeout = PATIENCE;

    var east = ClusterResource.of(eastNode, timeout);
    var west = ClusterResource.of(westNode, timeout);
    var commit =
        AtomicCommit.builder(coordination).resource("east", east).resource("west", west).start();
    closeLater(commit);
    try (Transaction tx = commit.begin(timeout)) {
      east.add(tx.enlist("east"), new Change("ann", -30));
      west.add(tx.enlist("west"), new Change("bob", 30));
      tx.commit();
    }

    try (Transaction tx = commit.begin(timeout)) {
      east.add(tx.enlist("east"), new Change("ann", -71));
      west.add(tx.enlist("west"), new Change("bob", 71));
      assertThatThrownBy(tx::commit)
          .isInstanceOf(RejectedException.class)
          .hasMessageContaining("insufficient funds")
          .hasRootCauseMessage("insufficient funds");
    }
    awaitNothingPrepared();
    assertThat(eastBank.balance("ann")).isEqualTo(70);
    assertThat(westBank.balance("bob")).isEqualTo(30);
  }

  @Test
  @Tag("full")
  void movesMoneyIntoADatabase() throws Exception {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:transfers");
    Connection reader = closeLater(database.getConnection());
    Statement sql = closeLater(reader.createStatement());
    sql.execute("create table credits (amount int)");
    var east = ClusterResource.of(eastBank.node(), PATIENCE);
    AtomicCommit commit =
        closeLater(
            AtomicCommit.builder(connect())
                .resource("east", east)
                .resource("db", database)
                .start());

    for (int amount : new int[] {30, 71}) {
      try (Transaction tx = commit.begin(PATIENCE);
          Statement insert = tx.connection("db").createStatement()) {
        insert.execute("insert into credits values (" + amount + ")");
        east.add(tx.enlist("east"), new Change("ann", -amount));
        tx.commit();
      } catch (RejectedException e) {
        assertThat(e).hasMessageContaining("insufficient funds");
      }
    }

    try (ResultSet sum = sql.executeQuery("select sum(amount) from credits")) {
      assertThat(sum.next()).isTrue();
      assertThat(sum.getLong(1)).isEqualTo(30);
    }
    assertThat(eastBank.balance("ann")).isEqualTo(70);
  }

  /** The coordinator reaches the east until a step, and the west until that step is done. */
  @ParameterizedTest
  @Tag("full")
  @CsvSource({"PREPARE, false, 0", "PREPARE, true, 0", "COMMIT, false, 30", "COMMIT, true, 30"})
  void anotherProcessFinishesAfterBothClustersRestarted(
      Kind last, boolean reachesWest, long moved) {
    Queue<Runnable> late = new ConcurrentLinkedQueue<>();
    Application dying =
        new Application(
            (bank, command, time) -> {
              if (command.kind() == Kind.PREPARE) {
                late.add(() -> bank.propose(command, PATIENCE).handle((reply, e) -> true).join());
              }
              if (command.kind() == Kind.PREPARE && last != Kind.PREPARE) {
                return bank.propose(command, time);
              } else if (command.kind() == last && reachesWest && bank.equals(westBank)) {
                bank.propose(command, time).join();
              }
              return CompletableFuture.failedFuture(new IllegalStateException("dead"));
            });
    if (moved == 0) {
      assertThatThrownBy(() -> dying.transfer("bob", 30)).isInstanceOf(RejectedException.class);
    } else {
      dying.transfer("bob", 30);
    }
    dying.coordination.close();
    late.forEach(Runnable::run);
    eastBank.restartAllFromSnapshots();
    westBank.restartAllFromSnapshots();
    assertThat(eastBank.prepared()).isEqualTo(1);

    Application survivor = new Application(Bank::propose);
    awaitNothingPrepared();
    late.forEach(Runnable::run);

    assertThat(eastBank.prepared() + westBank.prepared()).isZero();
    assertThat(eastBank.balance("ann")).isEqualTo(100 - moved);
    assertThat(westBank.balance("bob")).isEqualTo(moved);
    eventually().until(() -> AtomicCommit.inDoubt(survivor.coordination).join().isEmpty());
  }

  @Test
  @Tag("full")
  void theSumHoldsWhileLeadersAndCoordinatorsFailAndRequestsAreRepeated() {
    eastBank.deposit("ann", 1_000_000 - 100);
    Random random = new Random(1);
    Queue<Runnable> copies = new ConcurrentLinkedQueue<>();
    Route unreliable =
        (bank, command, time) -> {
          if (command.kind() != Kind.LIST) {
            copies.add(() -> bank.propose(command, PATIENCE).handle((reply, e) -> true).join());
          }
          CompletableFuture<ParticipantReply<Long>> reply = bank.propose(command, time);
          return random.nextInt(8) > 0
              ? reply
              : CompletableFuture.failedFuture(
                  new OutcomeUnknownException(ErrorCodes.DEADLINE, "lost"));
        };
    AtomicInteger begun = new AtomicInteger();
    Map<String, Long> told = new ConcurrentHashMap<>();

    for (int round = 0; round < 4; round++) {
      Application application = new Application(unreliable);
      AtomicBoolean isOver = new AtomicBoolean();
      List<CompletableFuture<Void>> workers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        Runnable work = () -> transferUntil(isOver, application, begun, told);
        workers.add(CompletableFuture.runAsync(work, task -> new Thread(task).start()));
      }
      try {
        awaitCommits(told);
        (round % 2 == 0 ? eastBank : westBank).restartLeader();
        awaitCommits(told);
        application.coordination.close();
      } finally {
        isOver.set(true);
      }
      workers.forEach(CompletableFuture::join);
      application.commit.close();
      copies.stream().limit(200).forEach(Runnable::run);
      copies.clear();
    }
    var _ = new Application(Bank::propose);

    eventually()
        .untilAsserted(
            () -> {
              assertThat(eastBank.prepared() + westBank.prepared()).isZero();
              long sum = 0;
              for (int i = 0; i < begun.get(); i++) {
                long credited = westBank.balance("t" + i);
                assertThat(credited).isEqualTo(told.getOrDefault("t" + i, credited)).isLessThan(2);
                sum += credited;
              }
              assertThat(sum + eastBank.balance("ann")).isEqualTo(1_000_000);
            });
  }

  private static void transferUntil(
      AtomicBoolean isOver, Application application, AtomicInteger begun, Map<String, Long> told) {
    while (!isOver.get()) {
      String account = "t" + begun.getAndIncrement();
      try {
        application.transfer(account, 1);
        told.put(account, 1L);
      } catch (RejectedException e) {
        told.put(account, 0L);
        if (e.code().equals(ErrorCodes.STOPPED)) {
          return; // or a slow close would leave thousands of accounts to check
        }
      } catch (OutcomeUnknownException e) {
        told.remove(account); // either balance is right
      }
    }
  }

  private static void awaitCommits(Map<String, Long> told) {
    long before = commits(told);
    eventually().until(() -> commits(told) >= before + 10);
  }

  private static long commits(Map<String, Long> told) {
    return told.values().stream().mapToLong(Long::longValue).sum();
  }
}
