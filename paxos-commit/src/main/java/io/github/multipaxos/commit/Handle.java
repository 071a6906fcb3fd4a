package io.github.multipaxos.commit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The connection that an application gets. It cannot end the branch, and neither it nor its
 * statements reach the next transaction that uses the physical connection.
 */
final class Handle implements InvocationHandler {

  private static final int PRUNE_AT = 64;

  private final JdbcLink link;
  private final Connection proxy;
  private final Queue<Statement> statements = new ConcurrentLinkedQueue<>();
  private int pruneAt = PRUNE_AT;
  private volatile boolean isEnded;
  private volatile boolean hasExecuted;
  private volatile @Nullable SQLException rolledBack;

  Handle(JdbcLink link) {
    this.link = link;
    this.proxy = (Connection) proxy(Connection.class, this);
  }

  private static Object proxy(Class<?> type, InvocationHandler handler) {
    return Proxy.newProxyInstance(Handle.class.getClassLoader(), new Class<?>[] {type}, handler);
  }

  Connection connection() {
    return proxy;
  }

  @Override
  public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments)
      throws Throwable {
    String name = method.getName();
    Object first = arguments == null ? null : arguments[0];
    if (method.getDeclaringClass() == Object.class) {
      return name.equals("equals") ? (Object) (self == first) : method.invoke(this);
    } else if (name.equals("close")) {
      return null;
    } else if (name.equals("isClosed")) {
      return isEnded;
    } else if (isEnded) {
      throw new SQLException(
          "the transaction of this connection has ended or timed out; begin another", "08003");
    } else if (name.equals("getAutoCommit")) {
      return false;
    } else if (name.equals("setAutoCommit") && Objects.equals(first, false)) {
      return null;
    } else if (name.equals("commit")
        || name.equals("setAutoCommit")
        || (name.equals("rollback") && arguments == null)) {
      throw new SQLException(
          name + "() would end one branch alone; call commit() or rollback() of the Transaction",
          "2D000");
    } else if (name.equals("setTransactionIsolation") && hasExecuted) { // H2 would commit
      throw new SQLException("set the isolation level in the data source", "25001");
    } else if (name.startsWith("set") && !name.equals("setSavepoint")) {
      link.spoil();
    }
    Object result = call(link.connection(), method, arguments);
    if (result instanceof Statement statement) {
      track(statement);
    }
    boolean isChild = result instanceof Statement || result instanceof DatabaseMetaData;
    return result != null && isChild ? child(method.getReturnType(), result) : result;
  }

  /** Wraps a statement or the metadata, which would give the driver's connection away. */
  private Object child(Class<?> type, Object target) {
    return proxy(
        type,
        (self, method, arguments) -> {
          if (method.getName().equals("getConnection")) {
            return proxy;
          } else if (method.getName().equals("equals") && arguments != null) {
            return self == arguments[0];
          }
          if (method.getName().startsWith("execute") && !method.getName().endsWith("Batch")) {
            hasExecuted = true;
          }
          return call(target, method, arguments);
        });
  }

  private @Nullable Object call(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      // After a deadlock H2 begins another transaction, and would prepare that one.
      if (e.getTargetException() instanceof SQLException sql
          && String.valueOf(sql.getSQLState()).startsWith("40")) {
        rolledBack = sql;
      }
      throw e.getTargetException();
    }
  }

  /** Throws if the database has dropped work that the application has done. */
  void checkWorkIsThere() throws SQLException {
    SQLException earlier = rolledBack;
    if (earlier != null) {
      throw earlier;
    } else if (hasExecuted && link.isKnownIdle()) {
      throw new SQLException(
          "a statement has ended the database's transaction; leave that to the Transaction",
          "2D000");
    }
  }

  /**
   * Cancels a running statement: a server that waits for a lock does not notice a closed socket.
   */
  void cancelStatements() {
    link.spoil(); // the request may reach the server late
    for (Statement statement : statements) {
      try {
        statement.cancel();
      } catch (SQLException | RuntimeException e) {
        Threads.LOG.debug("could not cancel a statement", e);
      }
    }
  }

  private synchronized void track(Statement statement) throws SQLException {
    if (statements.size() >= pruneAt) {
      for (var each = statements.iterator(); each.hasNext(); ) {
        if (each.next().isClosed()) {
          each.remove();
        }
      }
      pruneAt = PRUNE_AT + 2 * statements.size();
    }
    statements.add(statement);
  }

  /** Refuses further calls. Never blocks. */
  void end() {
    isEnded = true;
  }

  synchronized void closeStatements() {
    for (Statement statement : statements) {
      try {
        statement.close();
      } catch (SQLException e) {
        link.spoil();
      }
    }
    statements.clear();
  }
}
