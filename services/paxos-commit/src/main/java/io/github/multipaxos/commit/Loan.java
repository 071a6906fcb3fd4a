package io.github.multipaxos.commit;

import java.lang.reflect.Method;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * What one {@code getConnection()} returns. Closing it closes its own statements, and not the
 * connection, which other loans share or take over.
 */
final class Loan {

  /** The owner of the connection. */
  interface Lender {
    /** Sees each call on the connection and on what came from it, and may refuse it. */
    default void beforeCall(Object target, String method) throws SQLException {}

    /** Is called once. */
    default void takeBack() {}
  }

  /** The types from which a way leads back to the connection. */
  private static final Set<Class<?>> CHILDREN =
      Set.of(
          Statement.class,
          PreparedStatement.class,
          CallableStatement.class,
          ResultSet.class,
          DatabaseMetaData.class);

  private final Lender lender;
  private final Part connection;
  private final Set<Statement> statements = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private Loan(Connection target, Lender lender) {
    this.lender = lender;
    this.connection = new Part(Connection.class, target, null);
  }

  static Connection of(Connection target, Lender lender) {
    return (Connection) new Loan(target, lender).connection.proxy;
  }

  private void close() {
    if (!isClosed.compareAndSet(false, true)) {
      return;
    }
    try {
      for (Statement statement : statements) {
        try {
          statement.close();
        } catch (SQLException e) {
          Threads.LOG.debug("could not close a statement", e);
        }
      }
    } finally {
      lender.takeBack();
    }
  }

  private final class Part {
    private final Object target;
    private final @Nullable Part parent;
    private final Object proxy;

    Part(Class<?> type, Object target, @Nullable Part parent) {
      this.target = target;
      this.parent = parent;
      this.proxy = Proxies.of(type, this::call);
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
      String name = method.getName();
      if (name.equals("close") && (parent == null || isClosed.get())) {
        close();
        return null;
      } else if (isClosed.get()) {
        return switch (name) {
          case "isClosed" -> true;
          case "isValid" -> false;
          case "abort" -> null;
          default -> throw new SQLException("the connection is closed; get another", "08003");
        };
      } else if (name.equals("unwrap") && ((Class<?>) arguments[0]).isInstance(proxy)) {
        return proxy;
      } else if (name.equals("close") && target instanceof Statement statement) {
        statements.remove(statement);
      }
      lender.beforeCall(target, name);
      Object result = Proxies.call(target, method, arguments);
      if (name.equals("abort")) {
        close();
      }
      return result == null ? null : wrap(method.getReturnType(), result);
    }

    private Object wrap(Class<?> type, Object result) {
      if (type == Connection.class) {
        return connection.proxy;
      } else if (!CHILDREN.contains(type)) {
        return result;
      } else if (type == Statement.class && parent != null && parent.target instanceof Statement) {
        return parent.proxy;
      } else if (result instanceof Statement statement) {
        statements.add(statement);
      }
      return new Part(type, result, this).proxy;
    }
  }
}
