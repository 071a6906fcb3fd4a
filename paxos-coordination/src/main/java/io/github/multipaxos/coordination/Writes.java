package io.github.multipaxos.coordination;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Sends the writes of one key in the order of the calls, because a session does not order them. */
final class Writes {

  static final Reply NOT_HELD = Reply.newBuilder().setStatus(Reply.Status.NOT_HELD).build();

  private static final int MAX_WAITING = 10_000;
  private static final long MAX_WAITING_BYTES = 128 << 20;

  private final Calls calls;
  private final Map<String, Queue<Write>> byKey = new HashMap<>();
  private int count;
  private long bytes;

  private record Write(
      Request request,
      BooleanSupplier isLost,
      long deadlineNanos,
      CompletableFuture<Reply> result) {}

  Writes(Calls calls) {
    this.calls = calls;
  }

  /**
   * Writes within the default timeout. Called by any thread.
   *
   * @param isLost tells whether the permit that the write needs is lost
   */
  CompletableFuture<Reply> add(Request request, BooleanSupplier isLost) {
    long deadlineNanos = calls.nanos() + calls.timeout().toNanos();
    Write write = new Write(request, isLost, deadlineNanos, new CompletableFuture<>());
    calls.serial().execute(() -> accept(write));
    return write.result();
  }

  private void accept(Write write) {
    if (count >= MAX_WAITING || bytes >= MAX_WAITING_BYTES) {
      reject(
          write,
          RejectionReason.OVERLOADED,
          count + " writes with " + (bytes >> 20) + " MiB are in flight; retry later");
      return;
    }
    Request request = write.request();
    if (request.getPut().hasIfHeld()) {
      calls.onWriteIfHeld(request.getPut().getIfHeld(), write.result());
    } else if (request.getDelete().hasIfHeld()) {
      calls.onWriteIfHeld(request.getDelete().getIfHeld(), write.result());
    }
    Queue<Write> queue =
        byKey.computeIfAbsent(write.request().getName(), key -> new ArrayDeque<>());
    queue.add(write);
    count++;
    bytes += write.request().getSerializedSize();
    if (queue.size() == 1) {
      send(write, queue);
    }
  }

  private static void reject(Write write, RejectionReason reason, String message) {
    write.result().completeExceptionally(new RejectedException(reason, message));
  }

  private void send(Write write, Queue<Write> queue) {
    long leftNanos = write.deadlineNanos() - calls.nanos();
    if (leftNanos <= 0 || write.result().isDone()) {
      reject(write, RejectionReason.DEADLINE, "the write timed out behind others of the same key");
      calls.serial().execute(() -> next(queue));
      return;
    }
    // The session first: if the permit is not lost after that, both are of one cluster.
    ClientSession<Request, Reply> session = calls.client().session();
    if (write.isLost().getAsBoolean()) {
      write.result().complete(NOT_HELD);
      calls.serial().execute(() -> next(queue));
      return;
    }
    CompletableFuture<Answer<Reply>> sent =
        session.exec(write.request(), Duration.ofNanos(leftNanos));
    Futures.when(
        sent,
        calls.serial(),
        answer -> {
          write.result().complete(answer.value());
          next(queue);
        },
        failure -> {
          write.result().completeExceptionally(failure);
          next(queue);
        });
  }

  private void next(Queue<Write> queue) {
    Write done = queue.remove();
    count--;
    bytes -= done.request().getSerializedSize();
    if (queue.isEmpty()) {
      byKey.remove(done.request().getName());
    } else {
      send(queue.element(), queue);
    }
  }
}
