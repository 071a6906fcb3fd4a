package io.github.multipaxos.coordination;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Sends the writes of one key in the order of the calls, because a session does not order them. */
final class Writes {

  private static final int MAX_WAITING = 10_000;

  private final Calls calls;
  private final Map<String, Queue<Write>> byKey = new HashMap<>();
  private int count;

  private record Write(Request request, long deadlineNanos, CompletableFuture<Reply> result) {}

  Writes(Calls calls) {
    this.calls = calls;
  }

  /** Writes within the default timeout. Called by any thread. */
  CompletableFuture<Reply> add(Request request) {
    long deadlineNanos = calls.nanos() + calls.timeout().toNanos();
    Write write = new Write(request, deadlineNanos, new CompletableFuture<>());
    calls.serial().execute(() -> accept(write));
    return write.result();
  }

  private void accept(Write write) {
    if (count >= MAX_WAITING) {
      reject(write, RejectionReason.OVERLOADED, MAX_WAITING + " writes are in flight; retry later");
      return;
    }
    Queue<Write> queue =
        byKey.computeIfAbsent(write.request().getName(), key -> new ArrayDeque<>());
    queue.add(write);
    count++;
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
    CompletableFuture<Answer<Reply>> sent =
        calls.client().session().exec(write.request(), Duration.ofNanos(leftNanos));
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
    if (queue.isEmpty()) {
      byKey.remove(done.request().getName());
    } else {
      send(queue.element(), queue);
    }
  }
}
