package io.github.multipaxos.commit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.NClob;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLXML;
import java.sql.Statement;
import java.sql.Struct;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The connection that an application gets, and all objects that come from it. Only {@code unwrap}
 * leads to the driver's. They cannot end the branch, and refuse to work once it is gone, so they
 * reach neither autocommit nor the next transaction that uses the physical connection.
 */
final class Handle {

  private static final int PRUNE_AT = 64;

  /** The types that lead to a connection, or that a driver may serve through it. */
  private static final List<Class<?>> TYPES =
      List.of(
          CallableStatement.class,
          PreparedStatement.class,
          Statement.class,
          ResultSet.class,
          DatabaseMetaData.class,
          ResultSetMetaData.class,
          ParameterMetaData.class,
          Array.class,
          Blob.class,
          NClob.class,
          Clob.class,
          SQLXML.class,
          Struct.class,
          Ref.class);

  private static final ClassValue<Class<?>[]> WRAPPED_AS =
      new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
          return TYPES.stream().filter(it -> it.isAssignableFrom(type)).toArray(Class<?>[]::new);
        }
      };

  private final JdbcLink link;
  private final Mode mode;
  private final Guard guard;
  private final Wrapper root;
  private final Queue<Statement> statements = new ConcurrentLinkedQueue<>();
  private int pruneAt = PRUNE_AT;
  private volatile boolean isEnded;
  private volatile boolean hasExecuted;

  Handle(JdbcLink link, Mode mode) {
    this.mode = mode;
    this.link = link;
    this.guard = new Guard(link);
    this.root = new Wrapper(link.connection(), null, "", Connection.class);
  }

  Connection connection() {
    return (Connection) root.proxy;
  }

  Guard guard() {
    return guard;
  }

  private final class Wrapper implements InvocationHandler {
    private final Object target;
    private final @Nullable Wrapper parent;
    private final Object proxy;

    /** The text of a prepared statement, or of the batch of a plain one. */
    private String sql;

    Wrapper(Object target, @Nullable Wrapper parent, String sql, Class<?>... types) {
      this.target = target;
      this.parent = parent;
      this.sql = sql;
      this.proxy = Proxy.newProxyInstance(Handle.class.getClassLoader(), types, this);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments)
        throws Throwable {
      String name = method.getName();
      Object first = arguments == null ? null : arguments[0];
      if (method.getDeclaringClass() == Object.class) {
        return name.equals("equals") ? (Object) (self == first) : call(method, null);
      } else if (isEnded || guard.loss() != null) {
        return refuse(name);
      } else if (name.equals("unwrap") || name.equals("isWrapperFor")) {
        if (first instanceof Class<?> type && type.isInstance(self)) {
          return name.equals("unwrap") ? self : (Object) true;
        } else if (name.equals("unwrap")) {
          Object own = call(method, arguments);
          guard.expose();
          return own;
        }
      } else if (parent == null) {
        return onConnection(method, arguments);
      } else if (name.startsWith("execute")) {
        return wrap(execute(method, arguments), method, arguments);
      } else if (name.equals("addBatch") && first instanceof String more && link.mayEnd(more)) {
        sql += "; " + more;
      } else if (name.equals("insertRow") || name.equals("updateRow") || name.equals("deleteRow")) {
        return execute(method, arguments);
      }
      return wrap(call(method, arguments), method, arguments);
    }

    /** Only cleaning up is allowed, and {@link #closeStatements} sees to that. */
    private @Nullable Object refuse(String name) throws SQLException {
      SQLException loss = guard.loss();
      return switch (name) {
        case "close", "free", "cancel", "clearWarnings", "getWarnings" -> null;
        case "isClosed" -> true;
        case "isValid" -> false;
        default ->
            throw loss == null
                ? new SQLException(
                    "the transaction of this connection has ended or timed out; begin another",
                    "08003")
                : new SQLException(
                    "the branch of this connection is gone; roll the transaction back: "
                        + loss.getMessage(),
                    loss.getSQLState(),
                    loss);
      };
    }

    private @Nullable Object onConnection(Method method, Object @Nullable [] arguments)
        throws Throwable {
      String name = method.getName();
      Object first = arguments == null ? null : arguments[0];
      if (name.equals("close") || (name.equals("setAutoCommit") && Objects.equals(first, false))) {
        return null;
      } else if ((name.equals("setTransactionIsolation") && Objects.equals(first, mode.isolation()))
          || (name.equals("setReadOnly") && mode.isReadOnly() && Objects.equals(first, true))) {
        return null; // that is so already, and drivers refuse the call within a transaction
      } else if (name.equals("isClosed") || name.equals("getAutoCommit")) {
        return false;
      } else if (name.equals("commit")
          || name.equals("setAutoCommit")
          || (name.equals("rollback") && arguments == null)) {
        throw new SQLException(
            name + "() would end one branch alone; call commit() or rollback() of the Transaction",
            "2D000");
      } else if (name.equals("abort")) {
        guard.onFailure(new SQLException("the application has aborted the connection", "08003"));
      } else if (name.equals("setTransactionIsolation") && hasExecuted) { // H2 would commit
        throw new SQLException(
            "set the isolation level in the data source, or when the transaction begins", "25001");
      } else if (name.startsWith("set") && !name.equals("setSavepoint")) {
        link.spoil();
      }
      Object result = call(method, arguments);
      if (result instanceof Statement statement) {
        track(statement);
      } else if (name.equals("rollback")) {
        guard.onRollbackToSavepoint();
      }
      return wrap(result, method, arguments);
    }

    private @Nullable Object execute(Method method, Object @Nullable [] arguments)
        throws Throwable {
      String text = arguments != null && arguments[0] instanceof String given ? given : sql;
      boolean isWatched = guard.before(text);
      hasExecuted = true;
      try {
        return call(method, arguments);
      } finally {
        if (!isEnded) {
          guard.after(text, isWatched);
        }
      }
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
      Object[] own = arguments;
      for (int i = 0; arguments != null && i < arguments.length; i++) {
        if (arguments[i] instanceof Proxy given
            && Proxy.getInvocationHandler(given) instanceof Wrapper wrapper) {
          own = Objects.requireNonNull(own).clone();
          own[i] = wrapper.target; // drivers expect their own arrays and large objects
        }
      }
      try {
        return method.invoke(target, own);
      } catch (InvocationTargetException e) {
        if (e.getTargetException() instanceof SQLException failure) {
          guard.onFailure(failure);
          if (isEnded && failure.getSQLState() == null) { // MySQL's driver, of a cancellation
            throw new SQLTimeoutException("the transaction has timed out", "70100", failure);
          }
        }
        throw e.getTargetException();
      }
    }

    private @Nullable Object wrap(
        @Nullable Object result, Method method, Object @Nullable [] arguments) throws SQLException {
      if (result == null || method.getReturnType().isPrimitive()) {
        return result;
      } else if (result instanceof Connection) {
        return root.proxy;
      } else if (result instanceof Statement && parent != null) {
        for (Wrapper above = parent; above != null; above = above.parent) {
          if (above.target instanceof Statement) {
            return above.proxy;
          }
        }
      } else if (result instanceof Object[] elements
          && (target instanceof Array || target instanceof Struct || target instanceof ResultSet)) {
        return wrapAll(elements, method);
      } else if (result instanceof AutoCloseable
          && (target instanceof Blob || target instanceof Clob)
          && link instanceof PostgresLink) {
        link.spoil(); // a stream of a large object works through the connection, also later
      }
      Class<?>[] types = WRAPPED_AS.get(result.getClass());
      if (types.length == 0) {
        return result;
      }
      boolean isPrepared = parent == null && method.getName().startsWith("prepare");
      String text = isPrepared && arguments != null ? String.valueOf(arguments[0]) : "";
      Object wrapped = new Wrapper(result, this, text, types).proxy;
      if (arguments != null
          && arguments[arguments.length - 1] instanceof Class<?> wanted
          && !wanted.isInstance(wrapped)) {
        guard.expose(); // getObject with a class of the driver
        return result;
      }
      return wrapped;
    }

    private Object[] wrapAll(Object[] elements, Method method) throws SQLException {
      Class<?> type = elements.getClass().getComponentType();
      if (type != Object.class && !TYPES.contains(type)) {
        return elements;
      }
      Object[] all = elements.clone();
      for (int i = 0; i < all.length; i++) {
        Object wrapped = wrap(all[i], method, null);
        if (wrapped != null) {
          all[i] = wrapped;
        }
      }
      return all;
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
      } catch (SQLException | RuntimeException e) {
        link.spoil();
      }
    }
    statements.clear();
  }
}
