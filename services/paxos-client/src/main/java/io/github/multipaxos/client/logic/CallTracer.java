package io.github.multipaxos.client.logic;

import org.jspecify.annotations.Nullable;

/**
 * Records requests as spans. It stands between the clients and a tracing library, which may be
 * absent. Thread-safe. No method throws, whatever the application's handlers do.
 */
public interface CallTracer {

  /**
   * Begins the span of a client's call, in the trace of the calling thread.
   *
   * @return null if the request is not recorded
   */
  @Nullable Span beginCall(Object request, boolean isRemote);

  /**
   * Begins the span in which a member serves one attempt of a remote client.
   *
   * @param caller the client's span, if it has sent one
   * @return null if the request is not recorded
   */
  @Nullable Span beginServing(Object request, @Nullable TraceHeaders caller);

  /** One request. */
  interface Span {

    /** Returns what names this span to a member in another process; null if nothing does. */
    @Nullable TraceHeaders headers();

    /** Ends the span. Called once. */
    void end(@Nullable Throwable failure);

    /** Runs a task in the caller's trace, and then gives the thread its former context back. */
    void runInTrace(Runnable task);
  }
}
