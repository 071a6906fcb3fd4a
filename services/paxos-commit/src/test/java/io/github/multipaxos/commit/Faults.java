package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.LockCluster.eventually;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * Stands between a process and its databases and cluster. Every call passes two steps, such as
 * {@code second.prepare.before} and {@code second.prepare.after}, at which a test can stall it or
 * make it fail. The calls to the cluster are {@code decide} (the write of a commit), {@code read}
 * (of a decision) and {@code delete}.
 */
final class Faults {

  interface Action {
    void run() throws Exception;
  }

  private final Map<String, Action> actions = new ConcurrentHashMap<>();
  private final Map<String, AtomicInteger> counts = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> woken = new CompletableFuture<>();
  private final Queue<Supplier<CompletableFuture<?>>> lost = new ConcurrentLinkedQueue<>();

  void at(String step, Action action) {
    actions.put(step, action);
  }

  void once(String step, Action action) {
    AtomicBoolean isSpent = new AtomicBoolean();
    at(
        step,
        () -> {
          if (!isSpent.getAndSet(true)) {
            action.run();
          }
        });
  }

  void stallAt(String step) {
    at(step, woken::join);
  }

  static Action error(int code) {
    return () -> {
      throw new XAException(code);
    };
  }

  static Action timeOut() {
    return () -> {
      throw new OutcomeUnknownException(ErrorCodes.DEADLINE, "no reply");
    };
  }

  /** Ends the stalls and the failures. */
  void wake() {
    actions.clear();
    woken.complete(null);
  }

  /** Lets the writes arrive that timed out before they were sent. */
  void deliverLost() {
    lost.forEach(write -> write.get().join());
  }

  int count(String step) {
    return counts.computeIfAbsent(step, any -> new AtomicInteger()).get();
  }

  void await(String step) {
    eventually().alias(step).until(() -> count(step) > 0);
  }

  /** Waits until a step has been reached several times more. */
  void awaitAgain(String step) {
    int before = count(step);
    eventually().alias(step).until(() -> count(step) > before + 12);
  }

  private void pass(String step) throws Exception {
    Action action = actions.get(step);
    counts.computeIfAbsent(step, any -> new AtomicInteger()).incrementAndGet();
    if (action != null) {
      action.run();
    }
  }

  private interface Around {
    Object call(Method method, Object[] arguments, Callable<Object> real) throws Exception;
  }

  @SuppressWarnings("unchecked")
  private static <T> T proxy(Class<?> type, T target, Around around) {
    return (T)
        Proxy.newProxyInstance(
            Faults.class.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) ->
                around.call(
                    method,
                    arguments,
                    () -> {
                      try {
                        return method.invoke(target, arguments);
                      } catch (InvocationTargetException e) {
                        throw (Exception) e.getCause();
                      }
                    }));
  }

  XADataSource wrap(String name, XADataSource source) {
    return proxy(
        XADataSource.class,
        source,
        (method, arguments, real) -> {
          pass(name + ".connect.before");
          return proxy(
              XAConnection.class,
              real.call(),
              (inner, none, result) ->
                  inner.getName().equals("getXAResource")
                      ? wrap(name, (XAResource) result.call())
                      : result.call());
        });
  }

  XAResource wrap(String name, XAResource resource) {
    return proxy(
        XAResource.class,
        resource,
        (method, arguments, real) -> {
          pass(name + "." + method.getName() + ".before");
          Object result = real.call();
          pass(name + "." + method.getName() + ".after");
          return result;
        });
  }

  @SuppressWarnings("unchecked")
  PaxosClient<Request, Reply, Event> wrap(PaxosClient<Request, Reply, Event> client) {
    Map<Object, Object> sessions = new ConcurrentHashMap<>();
    return proxy(
        PaxosClient.class,
        client,
        (method, arguments, real) ->
            switch (method.getName()) {
              case "on" -> wrap((PaxosClient<Request, Reply, Event>) real.call());
              case "session" -> sessions.computeIfAbsent(real.call(), this::wrapSession);
              case "query" -> send(arguments[0], real);
              default -> real.call();
            });
  }

  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  private Object wrapSession(Object session) {
    Object[] self = new Object[1];
    self[0] =
        proxy(
            ClientSession.class,
            session,
            (method, arguments, real) ->
                switch (method.getName()) {
                  case "exec" -> send(arguments[0], real);
                  case "equals" -> arguments[0] == self[0];
                  default -> real.call();
                });
    return self[0];
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the proxy returns it to the caller
  private Object send(Object argument, Callable<Object> real) throws Exception {
    if (!(argument instanceof Request request) || !request.getName().startsWith(Verdicts.OPEN)) {
      return real.call();
    }
    boolean isDecision =
        request.getPut().hasIfHeld()
            && request.getPut().getValue().toStringUtf8().startsWith("1 commit");
    String call =
        isDecision
            ? "decide"
            : request.hasGet() ? "read" : request.hasDelete() ? "delete" : "other";
    Supplier<CompletableFuture<?>> sender =
        () -> {
          try {
            return (CompletableFuture<?>) real.call();
          } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
          }
        };
    CompletableFuture<Object> result = new CompletableFuture<>();
    Thread thread =
        new Thread(
            () -> {
              boolean isSent = false;
              try {
                pass(call + ".before");
                isSent = true;
                Object reply = Threads.join(sender.get());
                pass(call + ".after");
                result.complete(reply);
              } catch (Exception e) {
                if (!isSent) {
                  lost.add(sender);
                }
                result.completeExceptionally(e);
              }
            });
    thread.setDaemon(true);
    thread.start();
    return result;
  }
}
