package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Versioned;
import io.github.multipaxos.testkit.proxy.TcpProxy;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** What the tests of a class share: a lock cluster, and two databases with a table {@code t}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoDatabases {

  /** A client gives up closing its session after two seconds; a wait must outlast the ttl then. */
  static final ClientOptions PATIENT =
      ClientOptions.defaults().withTtl(Duration.ofSeconds(30)).withTimeout(Duration.ofSeconds(60));

  private final AtomicInteger rows = new AtomicInteger();
  private final List<Application> applications = new ArrayList<>();
  private final LockCluster.Mode mode;
  private final Supplier<Databases> servers;
  Databases databases;
  LockCluster cluster;
  Coordination observer;

  TwoDatabases(LockCluster.Mode mode, Supplier<Databases> servers) {
    this.mode = mode;
    this.servers = servers;
  }

  @BeforeAll
  void startServers() {
    databases = servers.get();
    both().forEach(it -> it.execute("CREATE TABLE t (id INT PRIMARY KEY)"));
    startCluster();
  }

  void startCluster() {
    cluster = new LockCluster(mode);
    observer = Coordination.over(cluster.client(3, PATIENT));
  }

  @AfterEach
  void stopApplications() {
    cluster.heal();
    applications.forEach(it -> it.faults.wake());
    applications.forEach(Application::close);
    applications.clear();
    Config<String> config = observer.config(Codec.strings());
    entries(InDoubt.PREFIX).keySet().forEach(key -> config.delete(key).join());
  }

  @AfterAll
  void stopServers() {
    try {
      observer.close();
      cluster.close();
    } finally {
      databases.close();
    }
  }

  List<Database> both() {
    return List.of(databases.first(), databases.second());
  }

  int newRow() {
    return rows.incrementAndGet();
  }

  Application start(
      int home,
      ClientOptions options,
      Pace pace,
      Faults faults,
      Consumer<AtomicCommit.Builder> resources) {
    Application application =
        new Application(cluster.client(home, options), pace, faults, resources);
    applications.add(application);
    return application;
  }

  Application start(int home, ClientOptions options, Pace pace, Faults faults) {
    return start(
        home,
        options,
        pace,
        faults,
        it ->
            it.resource("first", faults.wrap("first", databases.first().source()))
                .resource("second", faults.wrap("second", databases.second().source())));
  }

  /** Starts a process that only coordinates. */
  Application coordinator() {
    return coordinator(1, PATIENT);
  }

  Application coordinator(int home, ClientOptions options) {
    Application application = start(home, options, Application.NO_RESOLVER, new Faults());
    application.faults.await("first.recover.after");
    application.faults.await("second.recover.after");
    return application;
  }

  Application resolver() {
    return resolver(new Faults());
  }

  Application resolver(Faults faults) {
    return start(2, PATIENT, Application.QUICK, faults);
  }

  /** Has a transaction stall at a step, while its first branch gets as far as it can. */
  CompletableFuture<Application.Told> stall(Application coordinator, int row, String step) {
    coordinator.faults.stallAt(step);
    CompletableFuture<Application.Told> told = coordinator.write(row);
    coordinator.faults.await(step);
    coordinator.faults.await(
        step.contains("commit") ? "first.commit.after" : "first.prepare.after");
    return told;
  }

  SortedMap<String, Versioned<String>> entries(String prefix) {
    return observer.config(Codec.strings()).list(prefix).join();
  }

  List<InDoubt> inDoubt() {
    return AtomicCommit.inDoubt(observer).join();
  }

  /** Waits until a transaction is in doubt with a note, however young it is. */
  void awaitNote(String text) {
    eventually()
        .untilAsserted(
            () -> {
              Map<String, String> values = new HashMap<>();
              entries(InDoubt.PREFIX).forEach((key, entry) -> values.put(key, entry.value()));
              assertThat(InDoubt.parse(values, Instant.now().plusSeconds(3)))
                  .anyMatch(it -> it.note().contains(text));
            });
  }

  void awaitNonePrepared() {
    eventually().until(() -> both().stream().allMatch(it -> it.prepared() == 0));
  }

  /** Waits until all is finished, checks the outcome, and returns whether it is a commit. */
  boolean check(int row, Application.Told told) {
    awaitNonePrepared();
    eventually().untilAsserted(() -> assertThat(entries(Verdicts.OPEN)).isEmpty());
    long first = count(databases.first(), row);
    assertThat(count(databases.second(), row)).as("both databases agree").isEqualTo(first);
    assertThat(told)
        .isIn(
            Application.Told.UNKNOWN,
            first == 1 ? Application.Told.COMMITTED : Application.Told.ROLLED_BACK);
    return first == 1;
  }

  /** Lets the pooled connections to a database fall silent, and returns the rows of a write. */
  long writeAfterSilence(String url, boolean isInTransaction) throws Exception {
    Matcher port = Pattern.compile("(?<=127\\.0\\.0\\.1:)[0-9]+").matcher(url);
    assertThat(port.find()).isTrue();
    try (TcpProxy firewall = TcpProxy.to(Integer.parseInt(port.group()))) {
      var route = new AtomicReference<>(Database.source(port.replaceFirst("" + firewall.port())));
      XADataSource source =
          Proxies.of(XADataSource.class, (method, all) -> Proxies.call(route.get(), method, all));
      Application application =
          start(
              1, PATIENT, Application.NO_RESOLVER, new Faults(), it -> it.resource("far", source));
      var manager = new JakartaTransactions(application.commit, LockCluster.LONG);
      DataSource pool = new EnlistingDataSource(manager, "far", 2, Duration.ZERO);
      try (Connection one = pool.getConnection();
          Connection other = pool.getConnection()) {
        assertThat(one.isValid(0) && other.isValid(0)).isTrue();
      }
      firewall.drop(true, true);
      route.set(Database.source(url));

      int row = newRow();
      if (isInTransaction) {
        manager.begin();
      }
      try (Connection connection = pool.getConnection()) {
        connection.createStatement().execute("INSERT INTO t VALUES (" + row + ")");
      }
      if (isInTransaction) {
        manager.commit();
      }
      return both().stream().mapToLong(it -> count(it, row)).sum();
    }
  }

  static long count(Database database, int row) {
    return database.number("SELECT count(*) FROM t WHERE id = " + row);
  }
}
