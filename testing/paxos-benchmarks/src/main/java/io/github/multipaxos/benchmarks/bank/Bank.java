package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two databases with accounts, a lock cluster of three synced members, and the instances of an
 * application. Closing it, or Ctrl-C, removes every process, file and table that it has made.
 */
public final class Bank implements AutoCloseable {

  /** The accounts below this number are those of {@link Instance#load}. */
  public static final int MOST_CLIENTS = 16;

  /** JVM options for a quick start of many small processes. */
  public static final List<String> SMALL_JVMS =
      List.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  private static final int ACCOUNTS = 500;
  private static final int MEMBERS = 3;
  private static final int ATTEMPTS = 5;
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** Differs in each run, so that no table or transaction is taken for that of another run. */
  private final String name =
      "paxos_bank_" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());

  private final Site site;
  private final List<Database> databases = new ArrayList<>();
  private final List<Jvm> members = new ArrayList<>();
  private final List<Integer> clientPorts =
      Stream.generate(Loopback::freePort).limit(MEMBERS).toList();
  private int nextAccount = MOST_CLIENTS;
  private int instances;

  /** Something to wait for. */
  public interface Condition {
    /** Returns whether it has happened. */
    boolean holds() throws SQLException, InterruptedException, FailedRunException;
  }

  private Bank(Site site) {
    this.site = site;
  }

  /**
   * Starts the databases and the lock cluster.
   *
   * @param prepared how many transactions each database must be able to keep prepared
   * @param parent where the directories of the servers are made
   */
  public static Bank open(
      DatabaseOptions options,
      int prepared,
      Path parent,
      List<String> jvmOptions,
      Consumer<String> progress)
      throws IOException, InterruptedException, FailedRunException, SQLException {
    Bank bank = new Bank(Site.in(parent, jvmOptions));
    try {
      progress.accept("opening two databases");
      for (int index = 0; index < 2; index++) {
        Database database = options.open(bank.site, parent, index, bank.name + "_" + (index + 1));
        database.check(prepared);
        bank.databases.add(database);
      }
      for (Database database : bank.databases) {
        bank.site.own(() -> database.createTable(ACCOUNTS), Database::dropTable);
        progress.accept(database + ": " + database.product() + ", table " + database.table());
      }
      progress.accept("starting a lock cluster of " + MEMBERS + " members");
      bank.startMembers();
      return bank;
    } catch (Exception e) {
      bank.close();
      throw e;
    }
  }

  private void startMembers() throws InterruptedException, FailedRunException, SQLException {
    List<Integer> peerPorts = Stream.generate(Loopback::freePort).limit(MEMBERS).toList();
    for (int id = 1; id <= MEMBERS; id++) {
      Line serve =
          Line.of("member")
              .with("name", name)
              .with("id", id)
              .with("members", addresses(peerPorts))
              .with("port", clientPorts.get(id - 1))
              .with("clientAddresses", addresses(clientPorts));
      members.add(new Jvm(site, "member-" + id, List.of(serve)));
    }
    Jvm.startAll(members);
    leader();
  }

  private static String addresses(List<Integer> ports) {
    return IntStream.range(0, ports.size())
        .mapToObj(i -> (i + 1) + "=127.0.0.1:" + ports.get(i))
        .collect(Collectors.joining(","));
  }

  /** Returns the database that is debited, and then the one that is credited. */
  public List<Database> databases() {
    return List.copyOf(databases);
  }

  /** Returns the products of the databases. */
  public String products() throws SQLException {
    String first = databases.get(0).product();
    String second = databases.get(1).product();
    return first.equals(second) ? first : first + " and " + second;
  }

  /** Returns the members of the lock cluster. */
  public List<Jvm> members() {
    return List.copyOf(members);
  }

  /** Waits for a leader of the lock cluster. All members must be running. */
  public Jvm leader() throws InterruptedException, FailedRunException, SQLException {
    List<Jvm> leaders = new ArrayList<>();
    await(
        "the lock cluster has a leader",
        () -> {
          for (Jvm member : members) {
            if (member.ask(Line.of("leads"))) {
              leaders.add(member);
            }
          }
          return !leaders.isEmpty();
        });
    return leaders.get(0);
  }

  /**
   * Starts an instance that uses plain two-phase commit. Each restart recovers from its log.
   *
   * @param isParallel whether a phase calls both databases at once, as paxos-commit does
   */
  public Instance startPlain(boolean isParallel)
      throws IOException, InterruptedException, FailedRunException {
    return start(
        Line.of("plain").with("name", name + "_" + instances).with("parallel", isParallel));
  }

  /** Starts an instance that uses paxos-commit through the remote client. */
  public Instance startRemote(Duration ttl, Duration timeout)
      throws IOException, InterruptedException, FailedRunException {
    return start(paxos(ttl, timeout));
  }

  /** Makes a member an instance that uses paxos-commit embedded. */
  public Instance embedIn(Jvm member, Duration ttl, Duration timeout)
      throws InterruptedException, FailedRunException {
    member.call(useDatabases());
    member.call(paxos(ttl, timeout));
    return new Instance(member);
  }

  private Instance start(Line coordinate)
      throws IOException, InterruptedException, FailedRunException {
    Jvm process = new Jvm(site, "instance-" + ++instances, List.of(useDatabases(), coordinate));
    process.start();
    return new Instance(process);
  }

  private Line useDatabases() {
    return Line.of("databases")
        .with(Teller.FIRST, databases.get(0).url())
        .with(Teller.SECOND, databases.get(1).url())
        .with("firstTable", databases.get(0).table())
        .with("secondTable", databases.get(1).table());
  }

  private Line paxos(Duration ttl, Duration timeout) {
    String seeds =
        clientPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    return Line.of("paxos")
        .with("seeds", seeds)
        .with("ttl", ttl.toMillis())
        .with("timeout", timeout.toMillis());
  }

  /**
   * Begins a transfer on an unused account, pauses it after a step, and returns the account. Tries
   * again if the transfer fails before the step, as when a busy machine lets a session expire.
   */
  public int pause(Instance instance, Step step) throws InterruptedException, FailedRunException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int account = nextAccount++;
      if (instance.begin(account, step)) {
        return account;
      }
      instance.told(account); // throws if the failure is none that a transfer may have
      Thread.sleep(500L << attempt);
    }
    throw new FailedRunException(
        ATTEMPTS
            + " transfers in a row failed before "
            + step.text()
            + "; is the machine too busy?");
  }

  /** Returns whether the row of an account is locked in either database. */
  public boolean isLocked(int account) throws SQLException {
    return databases.get(0).isLocked(account) || databases.get(1).isLocked(account);
  }

  /** Returns whether the one transfer of an account has committed; fails if only half of it has. */
  public boolean hasCommitted(int account) throws SQLException, FailedRunException {
    long debited = -databases.get(0).gain(account);
    long credited = databases.get(1).gain(account);
    if (debited != credited) {
      throw new FailedRunException(
          "account " + account + " was debited " + debited + " but credited " + credited);
    }
    return credited != 0;
  }

  /** Returns the sum of all accounts once no transfer is under way, and fails if it has changed. */
  public long checkSum() throws SQLException, FailedRunException, InterruptedException {
    for (int client = 0; client < MOST_CLIENTS; client++) {
      int account = client;
      await("account " + account + " is free", () -> !isLocked(account));
    }
    long expected = 2 * ACCOUNTS * Database.OPENING_BALANCE;
    long sum = databases.get(0).sum() + databases.get(1).sum();
    if (sum != expected) {
      throw new FailedRunException(
          "the sum of all accounts is " + sum + ", but was " + expected + " at the start");
    }
    return sum;
  }

  /** Polls a condition, and fails if it does not hold within 90 s. */
  public static void await(String what, Condition condition)
      throws SQLException, InterruptedException, FailedRunException {
    long startNanos = System.nanoTime();
    while (!condition.holds()) {
      if (System.nanoTime() - startNanos > PATIENCE.toNanos()) {
        throw new FailedRunException("waited " + PATIENCE.toSeconds() + " s in vain until " + what);
      }
      Thread.sleep(25);
    }
  }

  @Override
  public void close() {
    site.close();
  }
}
