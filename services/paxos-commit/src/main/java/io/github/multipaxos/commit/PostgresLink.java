package io.github.multipaxos.commit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A connection to PostgreSQL. The mark of a receipt is the timeline, the transaction's id (0 if it
 * has written nothing), and the end of the log just before the prepare.
 */
final class PostgresLink extends JdbcLink {

  private static final String DATABASE =
      "SELECT system_identifier || ' ' || d.oid"
          + " FROM pg_control_system(), pg_database d WHERE datname = current_database()";
  private static final String TIMELINE =
      "('x' || substr(pg_walfile_name(pg_current_wal_insert_lsn()), 1, 8))::bit(32)::bigint";
  private static final String BEFORE_PREPARE =
      "SELECT %s || '.' || coalesce(txid_current_if_assigned(), 0) || '.' || %s || ' ' || current_user";
  private static final String END_OF_LOG = "(pg_current_wal_insert_lsn() - '0/0')";
  private static final String OF_OTHER_ROLES =
      "SELECT gid FROM pg_prepared_xacts WHERE database = current_database()"
          + " AND pg_has_role(current_user, owner, 'member') IS NOT TRUE";

  private static final Pattern GID = Pattern.compile(BranchId.FORMAT + "_([^_]+)_([^_]+)");
  private static final Pattern MARK = Pattern.compile("([0-9]{1,10})\\.([0-9]+)\\.([0-9]{1,18})");
  private static final String FORBIDDEN = "42501";

  private final String database;
  private final String user;
  private final String roleSetting;
  private final String beforePrepare;
  private final @Nullable Callable<Object> state;
  private String timeline;
  private boolean beginsLazily = true; // until the first start tells
  private boolean hasBegun;
  private @Nullable String owner;

  PostgresLink(Opened opened) throws SQLException {
    this(opened, databaseOf(opened.connection()), ask(opened.connection(), "SELECT current_user"));
  }

  private PostgresLink(Opened opened, String database, String user) throws SQLException {
    super(opened, database.isEmpty() ? describe(opened.connection()) : database + " " + user);
    this.database = database.isEmpty() ? identity() : Link.identityOf(database);
    this.user = user;
    this.roleSetting = ask(connection(), "SELECT current_setting('role')");
    this.timeline = askIfOffered(connection(), "SELECT " + TIMELINE);
    this.beforePrepare =
        timeline.isEmpty()
            ? BEFORE_PREPARE.formatted("0", "0")
            : BEFORE_PREPARE.formatted(TIMELINE, END_OF_LOG);
    this.state = stateOf(connection());
  }

  private static String databaseOf(Connection connection) throws SQLException {
    // A standby has the identifier of its primary, but may not have its branches yet.
    if (ask(connection, "SELECT pg_is_in_recovery()::text").equals("true")) {
      throw new SQLException("the server is a standby; connect to the primary", "25006");
    }
    return askIfOffered(connection, DATABASE);
  }

  /** Returns empty if a function is not allowed, or not there, as in some hosted services. */
  private static String askIfOffered(Connection connection, String query) throws SQLException {
    try {
      return ask(connection, query);
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).matches("42...|0A...|55000")) {
        return "";
      }
      throw e;
    }
  }

  /** Finds pgjdbc's own record of the transaction's state, which saves a round trip. */
  private static @Nullable Callable<Object> stateOf(Connection connection) {
    try {
      Class<?> type =
          Class.forName(
              "org.postgresql.core.BaseConnection",
              false,
              connection.getMetaData().getClass().getClassLoader());
      Object driver = connection.unwrap(type);
      Method state = type.getMethod("getTransactionState");
      state.invoke(driver);
      return () -> state.invoke(driver);
    } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
      return null;
    }
  }

  private boolean isKnown(String expected) {
    try {
      return state != null && state.call().toString().equals(expected);
    } catch (Exception e) {
      return false;
    }
  }

  @Override
  public String database() {
    return database;
  }

  @Override
  public String timeline() throws SQLException {
    if (!timeline.isEmpty()) {
      // Behind a pooler, a connection outlives a failover.
      timeline = ask(connection(), "SELECT " + TIMELINE);
    }
    return timeline;
  }

  @Override
  public void start(BranchId branch, Mode mode, long deadlineNanos)
      throws SQLException, XAException {
    // Older drivers send nothing for a start, so the application would find the connection stale.
    if (beginsLazily && !connection().isValid(0)) {
      throw new SQLException("the connection has broken while it was idle", "08006");
    }
    owner = null;
    // Newer drivers leave autocommit on in a branch, and then refuse large objects.
    setAutoCommit(connection(), false);
    xa().start(branch, XAResource.TMNOFLAGS);
    hasBegun = !isKnown("IDLE");
    beginsLazily = !hasBegun;
    mode.declare(connection());
  }

  /** The start is its own probe, which saves a round trip. */
  @Override
  void startPooled(Exchange start, Duration limit, Executor threads)
      throws SQLException, XAException {
    probe(start, limit, threads);
  }

  /** The socket's timeout saves two changes of thread. */
  @Override
  void probe(Exchange first, Duration limit, Executor threads) throws SQLException, XAException {
    int usual = connection().getNetworkTimeout();
    int millis = (int) Math.max(1, limit.toMillis());
    connection().setNetworkTimeout(Runnable::run, usual == 0 ? millis : Math.min(usual, millis));
    first.run();
    connection().setNetworkTimeout(Runnable::run, usual);
  }

  @Override
  boolean hasEnded() {
    boolean isIdle = isKnown("IDLE");
    hasBegun |= !isIdle;
    return hasBegun && isIdle;
  }

  /** A rollback to a savepoint also ends a deadlock. */
  @Override
  boolean maySurvive(SQLException failure) {
    return "40P01".equals(failure.getSQLState());
  }

  @Override
  boolean mayEnd(String sql) {
    return SqlText.hasEnd(sql);
  }

  @Override
  @Nullable String transactionId() throws SQLException {
    if (isKnown("FAILED")) {
      return null;
    }
    hasBegun = true;
    return ask(connection(), "SELECT txid_current()");
  }

  @Override
  Fate fateOfOwn(String transactionId) throws SQLException {
    return switch (ask(connection(), "SELECT txid_status(?::bigint)", transactionId)) {
      case "committed" -> Fate.COMMITTED;
      case "aborted" -> Fate.ROLLED_BACK;
      case "in progress" -> Fate.OPEN;
      default -> Fate.UNRECORDED; // too long ago
    };
  }

  /** After a failed statement PostgreSQL takes COMMIT for ROLLBACK, without an error. */
  @Override
  public void checkCommittable() throws SQLException {
    if (!isKnown("OPEN")) {
      ask(connection(), "SELECT 1");
    }
  }

  /** Its query also fails after a failed statement. */
  @Override
  public Optional<Receipt> beforePrepare() throws SQLException {
    String answer = ask(connection(), beforePrepare);
    int space = answer.indexOf(' ');
    owner = answer.substring(space + 1);
    Receipt receipt = new Receipt(database, answer.substring(0, space));
    if (!timeline.isEmpty()) {
      timeline = receipt.timeline();
    }
    return Optional.of(receipt);
  }

  @Override
  public int prepare(BranchId branch) throws SQLException, XAException {
    int vote = super.prepare(branch);
    setAutoCommit(connection(), true); // a prepared branch cannot be ended inside a transaction
    return vote;
  }

  @Override
  public Fate fateOf(Receipt receipt) throws SQLException {
    Matcher mark = MARK.matcher(receipt.mark());
    if (!mark.matches()) {
      return Fate.UNRECORDED;
    } else if (mark.group(2).equals("0")) {
      return Fate.COMMITTED; // it had nothing to lose
    }
    long then = Long.parseLong(mark.group(1));
    long now = timeline.isEmpty() ? 0 : Long.parseLong(timeline);
    if (then != now && then != 0 && now != 0) {
      // A server gives the ids that it never saw to other transactions. It knows where its log
      // forked only until it is restarted.
      String fork = askIfOffered(connection(), "SELECT pg_last_wal_replay_lsn() - '0/0'");
      if (fork.isEmpty() || now < then) {
        return Fate.DOUBTFUL;
      } else if (Long.parseLong(fork) < Long.parseLong(mark.group(3))) {
        return Fate.LOST;
      } else if (now != then + 1) {
        return Fate.DOUBTFUL;
      }
    }
    try {
      return fateOfOwn(mark.group(2));
    } catch (SQLException e) {
      if ("22023".equals(e.getSQLState())) { // the id is in the future
        return Fate.LOST;
      }
      throw e;
    }
  }

  /** The driver leaves out the branches of roles to which the user does not belong. */
  @Override
  public Set<BranchId> scan() throws XAException {
    Set<BranchId> found = super.scan();
    try (Statement statement = connection().createStatement();
        ResultSet rows = statement.executeQuery(OF_OTHER_ROLES)) {
      while (rows.next()) {
        branchOf(rows.getString(1)).ifPresent(found::add);
      }
    } catch (SQLException e) {
      throw XaErrors.failure(e);
    }
    return found;
  }

  private static Optional<BranchId> branchOf(String gid) {
    Matcher parts = GID.matcher(gid);
    try {
      return parts.matches()
          ? BranchId.of(decode(parts.group(1)), decode(parts.group(2)))
          : Optional.empty();
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  private static String decode(String base64) {
    return new String(Base64.getMimeDecoder().decode(base64), ISO_8859_1);
  }

  private static String gidOf(BranchId branch) {
    Base64.Encoder base64 = Base64.getEncoder();
    return BranchId.FORMAT
        + "_"
        + base64.encodeToString(branch.getGlobalTransactionId())
        + "_"
        + base64.encodeToString(branch.getBranchQualifier());
  }

  @Override
  public void commit(BranchId branch) throws XAException {
    asOwner(branch, () -> xa().commit(branch, false));
  }

  @Override
  public void rollBack(BranchId branch) throws XAException {
    owner = null; // it may not be prepared, and a failed transaction takes no change of role
    asOwner(branch, () -> xa().rollback(branch));
  }

  private interface End {
    void run() throws XAException;
  }

  /** A branch belongs to the role that was current at its prepare, and no other may end it. */
  private void asOwner(BranchId branch, End end) throws XAException {
    String role = owner;
    owner = null;
    try {
      if (role == null || role.equals(user)) {
        try {
          end.run();
          return;
        } catch (XAException e) {
          if (!XaErrors.sqlStateOf(e).equals(FORBIDDEN)) {
            throw e;
          }
          role =
              ask(connection(), "SELECT owner FROM pg_prepared_xacts WHERE gid = ?", gidOf(branch));
          if (role.isEmpty()) {
            throw e;
          }
        }
      }
      setRole(role);
    } catch (SQLException e) {
      throw XaErrors.failure(e);
    }
    try {
      end.run();
    } finally {
      try {
        setRole(roleSetting);
      } catch (SQLException e) {
        spoil();
      }
    }
  }

  private void setRole(String role) throws SQLException {
    ask(connection(), "SELECT set_config('role', ?, false)", role);
  }

  @Override
  public Optional<Sighting.Kind> obstacle(Exception failure) {
    return Optional.of(Sighting.Kind.FORBIDDEN)
        .filter(any -> XaErrors.sqlStateOf(failure).equals(FORBIDDEN));
  }
}
