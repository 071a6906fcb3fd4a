package io.github.multipaxos.system.quickstart;

import io.github.multipaxos.system.processes.BankReleases;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies the changes that the guides make to the tutorial's bank, and runs their snippets. */
class BankPagesTest {

  private static final String TESTING = "testing-your-application.md";
  private static final Path WATCHER = Path.of("src/test/resources/manual/BalanceWatcher.java");
  private static final String IMPORTS =
      """
      import static org.awaitility.Awaitility.await;
      import static org.junit.jupiter.api.Assertions.*;
      import io.github.multipaxos.*;
      import io.github.multipaxos.replica.*;
      import io.github.multipaxos.testkit.simulation.Simulation;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;
      import org.junit.jupiter.params.ParameterizedTest;
      import org.junit.jupiter.params.provider.ValueSource;
      """;

  @TempDir private Path directory;

  @Test
  void aRangeHasTheHistoryOfOneAccount() throws Throwable {
    String noting =
        """
         public Long applyTo(Bank bank, Moment at) {
        -  return bank.add(account, positive(amount));
        +  bank.state().history().put(new EntryKey(account, at.slot()), (long) amount);
        +  return (long) bank.state().historyOf(account).size();
        """;
    run(
        bankWith(block("replica.md", "diff", 0), noting),
        "",
        """
        try (var cluster = TestCluster.start(Bank::new)) {
          var bank = cluster.replica(1).client();
          bank.call(new Bank.Deposit("ann", 5)).join();
          bank.call(new Bank.Deposit("anna", 6)).join();

          assertEquals(2, bank.call(new Bank.Deposit("ann", 7)).join());
        }
        """);
  }

  @Test
  void aTimerReturnsTheMoneyOfAHold() throws Throwable {
    run(bankWith(block("timers.md", "diff", 0)), "", block(TESTING, "java", 0));
  }

  @Test
  void aUnitTestAppliesCommandsWithoutACluster() throws Throwable {
    run(bankWith(), "", block(TESTING, "java", 1));
  }

  @Test
  void theBankPassesTheSimulation() throws Throwable {
    run(
        bankWith(),
        "static " + block(TESTING, "java", 2),
        "for (long seed : List.of(1, 2, 3)) new BankSimulationTest().isTheSameOnEveryReplica(seed);");
  }

  @Test
  void theOutboxDeliversAndRemovesTheBookings() throws Throwable {
    run(
        bankWith(block("outbox.md", "diff", 0)),
        """
        final Map<Long, Bank.Booking> stored = new ConcurrentSkipListMap<>();
        void store(Map<Long, Bank.Booking> batch) { stored.putAll(batch); }
        """,
        """
        try (var cluster = TestCluster.start(Bank::new)) {
          var client = cluster.replica(1).client();
          client.call(new Bank.Deposit("ann", 50)).join();
          client.call(new Bank.Transfer("ann", "bob", 30)).join();
          client.call(new Bank.Transfer("bob", "eve", 7)).join();
          for (int id = 1; id <= 3; id++) { var bank = cluster.replica(id); %s }

          await().atMost(Duration.ofSeconds(90))
              .until(() -> cluster.read(state -> state.outbox().isEmpty()).join());
          assertEquals(
              List.of(new Bank.Booking("ann", "bob", 30), new Bank.Booking("bob", "eve", 7)),
              List.copyOf(stored.values()));
        }
        """
            .formatted(block("outbox.md", "java", 0)));
  }

  @Test
  void theWatcherFollowsOneAccountAcrossAGap() throws Throwable {
    String lostEvent =
        """
         sealed interface Request {}
        +record UnseenDeposit() implements Request, Command<Bank, Long> {
        +  public Long applyTo(Bank bank, Moment at) {
        +    bank.feed().publishGap();
        +    return bank.state().balances().merge("ann", 1L, Math::addExact);
        +  }
        +}
        """;
    run(
        bankWith(block("watches.md", "diff", 0), lostEvent),
        "",
        """
        try (var cluster = TestCluster.start(Bank::new)) {
          var bank = cluster.replica(1).client(Bank.Changed.class);
          var seen = new LinkedBlockingQueue<Long>();
          var done = new CompletableFuture<Void>();
          bank.call(new Bank.Deposit("ann", 50)).join();
          new BalanceWatcher(bank, "ann", seen::add, done).start();

          assertEquals(50, seen.take());
          bank.call(new Bank.Transfer("ann", "anna", 30)).join();
          assertEquals(20, seen.take());
          bank.call(new Bank.UnseenDeposit()).join();
          assertEquals(21, seen.take());
          bank.call(new Bank.Deposit("ann", 2)).join();
          assertEquals(23, seen.take());
          assertFalse(done.isDone());
        }
        """,
        WATCHER);
  }

  @Test
  void theEndOfASessionReturnsItsReservation() throws Throwable {
    run(
        bankWith(block("watches.md", "diff", 1)),
        "",
        """
        try (var cluster = TestCluster.start(Bank::new)) {
          var bank = cluster.replica(1).client();
          bank.call(new Bank.Deposit("ann", 50)).join();
          try (var other = cluster.replica(2).endpoint().client()) {
            assertEquals(20, other.call(new Bank.Reserve("ann", 30)).join());
            assertThrows(CompletionException.class, other.call(new Bank.Reserve("ann", 1))::join);
          }

          await().atMost(Duration.ofSeconds(90))
              .until(() -> bank.call(new Bank.Balance("ann")).join() == 50);
        }
        """);
  }

  @Test
  void aLeaderTaskProposesWithItsGrant() throws Throwable {
    run(
        bankWith(),
        """
        final BlockingQueue<Integer> interest = new LinkedBlockingQueue<>(List.of(3, 4));
        Bank.Deposit awaitInterest() throws InterruptedException {
          return new Bank.Deposit("ann", interest.take());
        }
        """,
        """
        try (var cluster = TestCluster.start(Bank::new)) {
          for (int id = 1; id <= 3; id++) { var bank = cluster.replica(id); %s }

          await().atMost(Duration.ofSeconds(90))
              .until(() -> cluster.read(state -> state.balance("ann")).join() == 7);
        }
        """
            .formatted(block("watches.md", "java", 0)));
  }

  /** Returns one of the blocks that a guide marks for this test. */
  private static String block(String guide, String language, int index) throws IOException {
    return Pattern.compile("(?s)BankPagesTest -->\\s*```" + language + "\n(.*?)```")
        .matcher(Files.readString(QuickStart.root().resolve("docs/use").resolve(guide)))
        .results()
        .toList()
        .get(index)
        .group(1);
  }

  private static String bankWith(String... diffs) throws IOException {
    String bank = QuickStart.block("docs/use/tutorial.md", "java");
    for (String diff : diffs) {
      bank = BankReleases.patch(bank, diff);
    }
    return bank;
  }

  /** Runs statements in a class that has these further members. */
  private void run(String bank, String members, String statements, Path... further)
      throws Throwable {
    Files.writeString(directory.resolve("Bank.java"), bank);
    Files.writeString(
        directory.resolve("Snippet.java"),
        "%s public class Snippet { %s%n public void run() throws Exception { %s%n } }"
            .formatted(IMPORTS, members, statements));
    for (Path file : further) {
      Files.copy(file, directory.resolve(file.getFileName()));
    }
    try (Stream<Path> files = Files.list(directory)) {
      QuickStart.compile(directory, files.map(Path::toString).toArray(String[]::new));
    }
    try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      Class<?> snippet = loader.loadClass("Snippet");
      snippet.getMethod("run").invoke(snippet.getConstructor().newInstance());
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
