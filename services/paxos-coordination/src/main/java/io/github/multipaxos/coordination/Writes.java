package io.github.multipaxos.coordination;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.logic.CallQueue;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.retry.Shedding;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Sends the writes of one key in the order of the calls, because a session does not order them. */
final class Writes {

  static final Reply NOT_HELD = Reply.newBuilder().setStatus(Reply.Status.NOT_HELD).build();

  private static final int MAX_WAITING = 10_000;
  private static final long MAX_WAITING_BYTES = 128 << 20;
  private static final String TIMED_OUT = "the write timed out behind others of the same key";

  private final Calls calls;
  private final Map<String, Line> byKey = new HashMap<>();

  // Guarded by this, so that callers pay for their own rejections and the serial tasks stay few.
  private int count;
  private long bytes;

  /** The writes of one key, of which one is sent at a time. Used in serial tasks. */
  private final class Line {
    final CallQueue queue = new CallQueue(timer, () -> TIMED_OUT);
    int size;
    boolean isSending;
    boolean hasShed;
    Registration removal = () -> {};
  }

  private final RetryTimer timer =
      new RetryTimer() {
        @Override
        public long nanos() {
          return calls.nanos();
        }

        @Override
        public void after(long nanos, Runnable task) {
          // All writes have one timeout, so the one that is sent ends before any that waits is due.
        }
      };

  Writes(Calls calls) {
    this.calls = calls;
  }

  /**
   * Writes within the default timeout. Called by any thread.
   *
   * @param isLost tells whether the permit that the write needs is lost
   */
  CompletableFuture<Reply> add(Request request, BooleanSupplier isLost) {
    long deadlineNanos = calls.nanos() + ClientClock.bounded(calls.timeout());
    int size = request.getSerializedSize();
    synchronized (this) {
      if (count >= MAX_WAITING || bytes >= MAX_WAITING_BYTES) {
        return CompletableFuture.failedFuture(
            new RejectedException(
                ErrorCodes.OVERLOADED,
                count
                    + " writes of this client wait, and its limit is "
                    + (count >= MAX_WAITING
                        ? MAX_WAITING + " writes"
                        : (MAX_WAITING_BYTES >> 20) + " MiB")
                    + "; this one was not sent; retry after a pause",
                Duration.ofNanos(Shedding.SHORT_WAIT_NANOS)));
      }
      count++;
      bytes += size;
    }
    CompletableFuture<Reply> result = new CompletableFuture<>();
    calls.serial().execute(() -> accept(request, isLost, deadlineNanos, result));
    return result;
  }

  private void accept(
      Request request,
      BooleanSupplier isLost,
      long deadlineNanos,
      CompletableFuture<Reply> result) {
    if (request.getPut().hasIfHeld()) {
      calls.onWriteIfHeld(request.getPut().getIfHeld(), result);
    } else if (request.getDelete().hasIfHeld()) {
      calls.onWriteIfHeld(request.getDelete().getIfHeld(), result);
    }
    Line line = byKey.computeIfAbsent(request.getName(), key -> new Line());
    line.size++;
    line.removal.close();
    line.queue.add(new Write(line, request, isLost, deadlineNanos - calls.nanos(), result));
  }

  private void removeIfIdle(String key) {
    byKey.computeIfPresent(key, (any, line) -> line.size == 0 ? null : line);
  }

  private synchronized void free(Request request) {
    count--;
    bytes -= request.getSerializedSize();
  }

  private final class Write extends CallQueue.Call {
    private final Line line;
    private final Request request;
    private final BooleanSupplier isLost;
    private final CompletableFuture<Reply> result;

    Write(
        Line line,
        Request request,
        BooleanSupplier isLost,
        long timeoutNanos,
        CompletableFuture<Reply> result) {
      super(line.queue, Math.max(0, timeoutNanos), false);
      this.line = line;
      this.request = request;
      this.isLost = isLost;
      this.result = result;
    }

    @Override
    protected boolean takeRoom() {
      boolean isFree = !line.isSending;
      line.isSending = true;
      return isFree;
    }

    @Override
    protected void start(long leftNanos) {
      if (leftNanos <= 0 || result.isDone()) {
        fail(new RejectedException(ErrorCodes.DEADLINE, TIMED_OUT));
        return;
      }
      // The session first: if the permit is not lost after that, both are of one cluster.
      ClientSession<Request, Reply> session = calls.client().session();
      if (isLost.getAsBoolean()) {
        leave();
        result.complete(NOT_HELD);
        next(new CancellationException()); // no success, whose time would count
        return;
      }
      Futures.when(
          session.exec(request, Duration.ofNanos(leftNanos)),
          calls.serial(),
          answer -> {
            leave();
            result.complete(answer.value());
            next(null);
          },
          this::fail);
    }

    @Override
    protected void reject(RuntimeException why) {
      line.hasShed = true;
      leave();
      result.completeExceptionally(why);
    }

    private void fail(Throwable failure) {
      leave();
      result.completeExceptionally(failure);
      next(failure);
    }

    private void leave() {
      free(request);
      String key = request.getName();
      if (--line.size > 0) {
        return;
      }
      if (line.hasShed) { // an overload outlasts a moment in which nothing waits
        line.removal = calls.after(Duration.ofNanos(Shedding.CALM_NANOS), () -> removeIfIdle(key));
      } else {
        removeIfIdle(key);
      }
    }

    private void next(@Nullable Throwable failure) {
      line.isSending = false;
      line.queue.onEnd(this, failure);
    }
  }
}
