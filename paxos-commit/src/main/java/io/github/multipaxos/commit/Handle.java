package io.github.multipaxos.commit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The connection that an application gets. It cannot end the branch, and neither it nor its
 * statements reach the next transaction that uses the physical connection.
 */
final class Handle implements InvocationHandler {

  private static final int PRUNE_AT = 64;

  private final JdbcLink link;
  private final Connection proxy;
  private final List<Statement> statements = new ArrayList<>();
  private int pruneAt = PRUNE_AT;
  private volatile boolean isEnded;

  Handle(JdbcLink link) {
    this.link = link;
    this.proxy =
        (Connection)
            Proxy.newProxyInstance(
                Handle.class.getClassLoader(), new Class<?>[] {Connection.class}, this);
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
          "the transaction of this connection has ended; begin another", "08003");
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
    } else if (name.startsWith("set") && !name.equals("setSavepoint")) {
      link.spoil();
    }
    try {
      Object result = method.invoke(link.connection(), arguments);
      if (result instanceof Statement statement) {
        track(statement);
      }
      return result;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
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
