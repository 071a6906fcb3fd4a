package io.github.multipaxos.benchmarks.bank;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** Wraps data sources so that transactions, and a resolver, can be held between their XA calls. */
final class Pauses {

  private interface Interceptor {
    @Nullable Object around(String method, @Nullable Object argument, Pause.Call call)
        throws Throwable;
  }

  private static final ThreadLocal<@Nullable Pause> OF_THREAD = new ThreadLocal<>();

  private volatile CountDownLatch resolving = new CountDownLatch(0);
  private volatile boolean isResolverHeld;

  /** Applies a pause to the transactions that the calling thread begins. */
  static void applyToThisThread(Pause pause) {
    OF_THREAD.set(pause);
  }

  /** Holds each commit or rollback of a branch that was begun elsewhere, before it is sent. */
  void holdResolver() {
    isResolverHeld = false;
    resolving = new CountDownLatch(1);
  }

  boolean isResolverHeld() {
    return isResolverHeld;
  }

  void resumeResolver() {
    resolving.countDown();
  }

  XADataSource wrap(XADataSource source) {
    return proxy(
        XADataSource.class,
        source,
        (method, argument, call) -> {
          Object result = call.make();
          return result instanceof XAConnection connection ? wrap(connection) : result;
        });
  }

  private XAConnection wrap(XAConnection connection) throws SQLException {
    XAResource resource = proxy(XAResource.class, connection.getXAResource(), new Branches());
    return proxy(
        XAConnection.class,
        connection,
        (method, argument, call) -> method.equals("getXAResource") ? resource : call.make());
  }

  /** Follows the branches of one connection. */
  private final class Branches implements Interceptor {
    private volatile @Nullable Object started;
    private volatile @Nullable Pause pause;

    @Override
    public @Nullable Object around(String method, @Nullable Object argument, Pause.Call call)
        throws Throwable {
      if (method.equals("start")) {
        started = argument;
        pause = OF_THREAD.get();
      }
      if (argument instanceof Xid xid && xid.equals(started)) {
        Pause own = pause;
        return own == null ? call.make() : own.around(method, call);
      }
      CountDownLatch gate = resolving;
      if (gate.getCount() > 0 && (method.equals("commit") || method.equals("rollback"))) {
        isResolverHeld = true;
        gate.await();
      }
      return call.make();
    }
  }

  private static <T> T proxy(Class<T> type, T target, Interceptor interceptor) {
    InvocationHandler handler =
        (self, method, args) ->
            interceptor.around(
                method.getName(),
                args == null ? null : args[0],
                () -> {
                  try {
                    return method.invoke(target, args);
                  } catch (InvocationTargetException e) {
                    throw Objects.requireNonNullElse(e.getCause(), e);
                  }
                });
    return type.cast(
        Proxy.newProxyInstance(Pauses.class.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
