package io.github.multipaxos.node.client;

import io.github.multipaxos.Moment;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.wrapper.QuickRead;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A query that waits until the state machine is sufficiently up to date.
 *
 * @param <T> the result type
 */
public final class ReadOperation<T> extends PendingOperation<T> {

  private final Function<Moment, T> query;
  private final UserCode userCode;

  ReadOperation(
      Function<Moment, T> query,
      long beganNanos,
      Duration timeout,
      UserCode userCode,
      EndListener listener) {
    super(0, beganNanos, timeout, userCode, listener);
    this.query = query;
    this.userCode = userCode;
  }

  public boolean isQuick() {
    return query instanceof QuickRead;
  }

  /**
   * Runs the query, and returns a task that completes the future. An exception thrown by the query
   * is passed to the caller and does not stop the node, because a query does not change the state.
   */
  public Runnable run(Moment at) {
    @Nullable ClassLoader before = UserCode.contextClassLoader();
    Window window = measuredBy();
    long began = window == null ? 0 : window.nanos();
    userCode.queries().begin();
    try {
      T answer = query.apply(at);
      return () -> complete(answer);
    } catch (Throwable e) { // also an Error, or the caller would wait forever
      return () -> {
        fail(e);
        if (FailStop.isFatal(e)) {
          throw (Error) e;
        }
      };
    } finally {
      userCode.queries().end();
      userCode.clean(before);
      if (window != null) {
        window.onQuery(window.nanos() - began);
      }
    }
  }
}
