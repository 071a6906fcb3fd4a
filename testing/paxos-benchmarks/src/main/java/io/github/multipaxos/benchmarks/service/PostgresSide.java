package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A primary and two standbys of the installed PostgreSQL, and a process with their clients. */
final class PostgresSide implements Side {

  static final String NAME = "PostgreSQL";

  private static final String JDBC = "JDBC";
  private static final String PGBENCH = "pgbench";
  private static final String USER = "bank";
  private static final int STANDBYS = 2;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** A commit waits for the disks of two servers. No checkpoint falls into a measurement. */
  private static final List<String> SETTINGS =
      List.of(
          "synchronous_standby_names=ANY 1 (standby1, standby2)",
          "synchronous_commit=on",
          "shared_buffers=512MB",
          "checkpoint_timeout=1h",
          "max_wal_size=16GB",
          "min_wal_size=2GB",
          "wal_keep_size=32MB",
          "plan_cache_mode=force_generic_plan",
          "jit=off");

  /** The free space in each page lets an update leave both indexes alone. */
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE accounts (id bigint PRIMARY KEY, owner text COLLATE \"C\" NOT NULL,"
              + " cents bigint NOT NULL CHECK (cents >= 0), transfers bigint NOT NULL)"
              + " WITH (fillfactor = 80)",
          String.format(
              Locale.ROOT,
              "INSERT INTO accounts SELECT id, 'owner-' || id * %d %% %d, %d, 0"
                  + " FROM generate_series(0::bigint, %d) id",
              ServiceBank.OWNER_STEP,
              ServiceBank.OWNERS,
              ServiceBank.OPENING_CENTS,
              ServiceBank.ACCOUNTS - 1),
          "CREATE INDEX ON accounts (owner)",
          "CREATE TABLE keys (key text COLLATE \"C\" PRIMARY KEY, used timestamptz NOT NULL,"
              + " ids bigint[] NOT NULL, balances bigint[] NOT NULL)",
          "CREATE TABLE marks AS SELECT 0 AS mark",
          "VACUUM ANALYZE accounts");

  private static final String USED_SEGMENTS =
      "SELECT floor((pg_current_wal_lsn() - redo_lsn) / 16777216) FROM pg_control_checkpoint()";

  private final int segments;
  private final List<Cell> cells = new ArrayList<>();

  /** One connection to each server. The first is that to the primary. */
  private final List<Connection> servers = new ArrayList<>();

  private final ReplicaProcess clients;
  private final String version;
  private final Optional<Pgbench> pgbench;
  private final Set<Operation> byPgbench = EnumSet.noneOf(Operation.class);

  /**
   * Starts the servers. Their directories are beside the site's, because their owner differs.
   *
   * @param loads what the turns measure in any case
   * @param most the largest number of connections that a load may have
   * @param segments how many segments of its log each server gets to reuse
   */
  PostgresSide(
      Site site, ProcessOptions options, Path programs, List<Cell> loads, int most, int segments)
      throws IOException, InterruptedException, FailedRunException, SQLException {
    this.segments = segments;
    cells.addAll(loads);
    String password = UUID.randomUUID().toString();
    String login = "?user=" + USER + "&password=" + password;
    List<PostgresProcess> processes = new ArrayList<>();
    for (int i = 0; i <= STANDBYS; i++) {
      Path directory = site.newDirectory(options.directory());
      String name = i == 0 ? "primary" : "standby" + i;
      String[] settings =
          Stream.concat(
                  SETTINGS.stream(),
                  Stream.of("max_connections=" + (2 * most + 10), "cluster_name=" + name))
              .map(it -> "--" + it)
              .toArray(String[]::new);
      PostgresProcess process =
          site.own(
              () -> new PostgresProcess(programs, directory, settings), PostgresProcess::close);
      if (i == 0) {
        process.initialize(USER, password, "scram-sha-256");
      } else {
        process.initializeAsStandby(processes.get(0), USER, password);
      }
      process.start();
      processes.add(process);
      Connection connection = DriverManager.getConnection(process.url() + login);
      servers.add(site.own(() -> connection, Connection::close));
    }
    awaitStandbys(); // Without them, the first commit would wait forever.
    for (String sql : SCHEMA) {
      execute(servers.get(0), sql);
    }
    leaveSegments(segments);
    Path program = programs.resolve("initdb").toRealPath().resolveSibling("pgbench");
    String primary = processes.get(0).url().substring("jdbc:".length());
    pgbench =
        Optional.of(new Pgbench(site, program, primary, USER, password))
            .filter(it -> Files.isExecutable(program));
    version = servers.get(0).getMetaData().getDatabaseProductVersion();
    clients =
        site.start(
            "sql-clients",
            Jvm.with(options.jvm())
                .main(SqlProcess.class)
                .environment(Map.of(SqlProcess.URL, processes.get(0).url() + login))
                .add(site.directory()));
    clients.awaitReady();
    awaitReplay();
  }

  private static void execute(Connection server, String sql) throws SQLException {
    try (Statement statement = server.createStatement()) {
      statement.execute(sql);
    }
  }

  /** A server that has run for a while reuses the segments of its log, and creates none. */
  private void leaveSegments(int count)
      throws InterruptedException, FailedRunException, SQLException {
    for (int i = 0; i < count; i++) {
      execute(servers.get(0), "SELECT pg_switch_wal()");
      awaitReplay();
    }
    recycleSegments();
  }

  private void recycleSegments() throws InterruptedException, FailedRunException {
    for (Connection server : servers) {
      try {
        execute(server, "CHECKPOINT");
      } catch (SQLException e) {
        throw new FailedRunException("PostgreSQL failed: " + e.getMessage());
      }
      awaitReplay();
    }
  }

  /** Returns the programs that can send the requests. */
  List<String> drivers() {
    return pgbench.isPresent() ? List.of(JDBC, PGBENCH) : List.of(JDBC);
  }

  void use(String driver, Operation operation) {
    var _ = driver.equals(PGBENCH) ? byPgbench.add(operation) : byPgbench.remove(operation);
  }

  @Override
  public Optional<Turns.Result> runOutside(Cell cell, double settleSeconds, double seconds)
      throws InterruptedException, FailedRunException {
    return byPgbench.contains(cell.operation())
        ? Optional.of(pgbench.orElseThrow().run(cell, settleSeconds, seconds))
        : Optional.empty();
  }

  @Override
  public long transfersOutside() {
    return pgbench.map(Pgbench::transfers).orElse(0L);
  }

  /** Waits until both standbys count for commits. */
  private void awaitStandbys() throws InterruptedException, FailedRunException {
    await(
        servers.get(0),
        "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'",
        STANDBYS);
  }

  /** Commits a mark, and waits until both standbys have replayed it. */
  private void awaitReplay() throws InterruptedException, FailedRunException {
    long mark = row(servers.get(0), "UPDATE marks SET mark = mark + 1 RETURNING mark").get(0);
    for (Connection standby : servers.subList(1, servers.size())) {
      await(standby, "SELECT count(*) FROM pg_tables WHERE tablename = 'marks'", 1);
      await(standby, "SELECT mark FROM marks", mark);
    }
  }

  private static void await(Connection server, String sql, long expected)
      throws InterruptedException, FailedRunException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (row(server, sql).get(0) != expected) {
      if (System.nanoTime() - deadline > 0) {
        throw new FailedRunException(
            "a standby of PostgreSQL does not follow its primary; run nothing else on this"
                + " machine, and check that --directory has free space");
      }
      Thread.sleep(10);
    }
  }

  private static List<Long> row(Connection server, String sql) throws FailedRunException {
    try (Statement statement = server.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      List<Long> values = new ArrayList<>();
      for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
        values.add(rows.getLong(column));
      }
      return values;
    } catch (SQLException e) {
      throw new FailedRunException("PostgreSQL failed: " + e.getMessage());
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String settings() {
    return version + ", a primary and two standbys; " + String.join("; ", SETTINGS);
  }

  @Override
  public List<ReplicaProcess> processes() {
    return List.of(clients);
  }

  @Override
  public List<Long> pids() throws FailedRunException {
    List<Long> pids = new ArrayList<>(List.of(clients.pid()));
    for (Connection server : servers) {
      try (Statement statement = server.createStatement();
          ResultSet rows = statement.executeQuery("SELECT pid FROM pg_stat_activity")) {
        while (rows.next()) {
          pids.add(rows.getLong(1));
        }
      } catch (SQLException e) {
        throw new FailedRunException("PostgreSQL failed: " + e.getMessage());
      }
    }
    return pids;
  }

  /** Lets the turns measure a further load, unless they already do. */
  void add(Cell cell) {
    if (!cells.contains(cell)) {
      cells.add(cell);
    }
  }

  @Override
  public List<Cell> cells() {
    return cells;
  }

  @Override
  public List<Cell> warmupCells() {
    return cells;
  }

  @Override
  public ReplicaProcess caller(Cell cell) {
    return clients;
  }

  @Override
  public Duration delay(Operation operation) {
    return Duration.ZERO;
  }

  @Override
  public void awaitRest(Operation operation) throws InterruptedException, FailedRunException {
    awaitReplay();
    if (row(servers.get(0), USED_SEGMENTS).get(0) > segments / 4) {
      recycleSegments();
    }
  }

  @Override
  public List<Sums> sums() throws InterruptedException, FailedRunException {
    awaitReplay();
    List<Sums> sums = new ArrayList<>();
    for (Connection server : servers) {
      List<Long> row = row(server, "SELECT count(*), sum(cents), sum(transfers) FROM accounts");
      sums.add(new Sums(row.get(0), row.get(1), row.get(2)));
    }
    return sums;
  }
}
