package io.github.multipaxos.examples.demo;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.examples.kv.KvNode;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.Update;
import io.github.multipaxos.logging.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Writes 100,000 keys through all nodes, with a bounded number of commands in flight, and retries
 * until every write is acknowledged.
 *
 * <p>A rejected command was not applied and is proposed again. If the outcome of a command is
 * unknown, a linearizable read looks for the key, and the command is proposed again only if the key
 * is missing. The first proposal may still be applied after that. This is harmless here because
 * setting a key to the same value twice is idempotent. Increments could not be retried this way.
 */
final class DemoLoad {

  private static final int WINDOW = 1000;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long PAUSE_MILLIS = 20;

  private final IntFunction<KvNode> route;
  private final Progress progress;
  private final Semaphore window = new Semaphore(WINDOW);
  private final Queue<Integer> rejected = new ConcurrentLinkedQueue<>();
  private final Queue<Integer> unknown = new ConcurrentLinkedQueue<>();
  private final AckStatistics statistics = new AckStatistics();
  private int rejections;
  private int unknownOutcomes;
  private int foundApplied;

  /**
   * Creates a load generator.
   *
   * @param route returns the node that receives the command with the given number
   * @param progress displays the number of acknowledged commands
   */
  DemoLoad(IntFunction<KvNode> route, Progress progress) {
    this.route = route;
    this.progress = progress;
  }

  static Blob key(int number) {
    return Blob.utf8("key-" + number);
  }

  static Blob value(int number) {
    return Blob.utf8("value-" + number);
  }

  /**
   * Proposes the commands numbered {@code first} to {@code through}. Returns when the last of them
   * has been proposed, which may be before it is acknowledged.
   */
  void propose(int first, int through) throws InterruptedException {
    for (int number = first; number <= through; number++) {
      propose(number);
    }
  }

  private void propose(int number) throws InterruptedException {
    if (!window.tryAcquire(DemoTimeout.limit().toMillis(), TimeUnit.MILLISECONDS)) {
      throw DemoTimeout.expired("a reply to any of " + WINDOW + " commands in flight");
    }
    route
        .apply(number)
        .propose(new Update.Set(key(number), value(number), Update.Condition.NONE, 0), TIMEOUT)
        .whenComplete((reply, failure) -> complete(number, failure));
  }

  private void complete(int number, Throwable failure) {
    if (failure == null) {
      progress.reached(statistics.acknowledge());
    } else if (unwrap(failure) instanceof OutcomeUnknownException) {
      unknown.add(number);
    } else {
      rejected.add(number);
    }
    window.release();
  }

  /** Waits for all replies and retries the commands that were not acknowledged. */
  void finish() throws InterruptedException {
    awaitReplies();
    while (!unknown.isEmpty() || !rejected.isEmpty()) {
      for (Integer number = unknown.poll(); number != null; number = unknown.poll()) {
        unknownOutcomes++;
        verify(number);
      }
      for (Integer number = rejected.poll(); number != null; number = rejected.poll()) {
        rejections++;
        propose(number);
      }
      awaitReplies();
      Thread.sleep(PAUSE_MILLIS); // there is no leader, or the nodes are overloaded: back off
    }
  }

  private void verify(int number) throws InterruptedException {
    Reply there;
    try {
      there = route.apply(number).read(List.of(new Query.Get(key(number))), TIMEOUT).join();
    } catch (CompletionException e) {
      unknown.add(number);
      unknownOutcomes--;
      return;
    }
    boolean applied = there.equals(new Reply.Array(List.of(new Reply.Bulk(value(number)))));
    if (applied) {
      foundApplied++;
      progress.reached(statistics.acknowledge());
    } else {
      propose(number);
    }
  }

  private void awaitReplies() throws InterruptedException {
    if (!window.tryAcquire(WINDOW, DemoTimeout.limit().toMillis(), TimeUnit.MILLISECONDS)) {
      throw DemoTimeout.expired("the replies to the last commands");
    }
    window.release(WINDOW);
  }

  private static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  int acknowledged() {
    return statistics.acknowledged();
  }

  /** Returns the longest time between two acknowledgements so far. */
  Duration longestGap() {
    return statistics.longestGap();
  }

  /** Returns one line that counts the commands that were not acknowledged at the first attempt. */
  String failureSummary() {
    return String.format(
        "retries: %d commands were rejected and proposed again; %d had an unknown outcome, of which"
            + " %d were found applied and %d were proposed again",
        rejections, unknownOutcomes, foundApplied, unknownOutcomes - foundApplied);
  }
}
