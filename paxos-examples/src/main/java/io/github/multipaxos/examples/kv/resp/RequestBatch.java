package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Batch;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Replies;
import io.github.multipaxos.examples.kv.store.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The requests of a connection that are in flight together and executed in order. A batch contains
 * all requests that were waiting when it started, up to a limit. A connection has at most one batch
 * in flight.
 *
 * <p>A batch that contains only reads becomes one read. If it contains a write, all its requests
 * are replicated as one command, including the reads. A read therefore sees the writes before it
 * and not those after it, although none of them was acknowledged when the client sent the read. The
 * next batch starts only after this one is complete, so the order also holds between batches. A
 * session command and a transaction each form their own batch. A read with a different consistency
 * level than the previous request starts a new batch.
 *
 * @param requests the requests in order; at least one, none of them answered
 */
record RequestBatch(List<PendingRequest> requests) {

  private static final int MAX_REQUESTS = 1024;
  private static final int MAX_BYTES = 256 << 10;

  /** Removes the next batch from the head of the queue. The queue must not be empty. */
  static RequestBatch take(Deque<PendingRequest> waiting) {
    List<PendingRequest> taken = new ArrayList<>();
    long bytes = 0;
    do {
      PendingRequest next = waiting.remove();
      taken.add(next);
      bytes += next.bytes();
    } while (joins(taken, bytes, waiting));
    return new RequestBatch(taken);
  }

  private static boolean joins(
      List<PendingRequest> taken, long bytes, Deque<PendingRequest> waiting) {
    return !waiting.isEmpty()
        && taken.size() < MAX_REQUESTS
        && bytes + waiting.element().bytes() <= MAX_BYTES
        && taken.get(0).action() instanceof RequestAction.UseStore first
        && waiting.element().action() instanceof RequestAction.UseStore next
        && first.consistency().equals(next.consistency());
  }

  /** Sends the batch to the store. Returns an array with one reply per request. */
  CompletableFuture<Reply> begin(KvStore store, Duration timeout) {
    RequestAction first = requests.get(0).action();
    if (!(first instanceof RequestAction.UseStore)) {
      return beginAlone(first, store, timeout).thenApply(reply -> new Reply.Array(List.of(reply)));
    }
    List<KvCommand> commands = requests.stream().map(each -> operation(each).command()).toList();
    boolean readsOnly = commands.stream().allMatch(Query.class::isInstance);
    if (readsOnly) {
      return store.read(
          commands.stream().map(Query.class::cast).toList(),
          operation(requests.get(0)).consistency(),
          timeout);
    }
    if (commands.size() == 1) {
      return store
          .propose(commands.get(0), timeout)
          .thenApply(reply -> new Reply.Array(List.of(reply)));
    }
    return store.propose(new Batch(commands), timeout);
  }

  private static CompletableFuture<Reply> beginAlone(
      RequestAction action, KvStore store, Duration timeout) {
    if (action instanceof RequestAction.UseSession use) {
      return store
          .propose(use.command().get(), timeout)
          .thenApply(SessionReplies::of)
          .thenApply(use.known()::addTo);
    } else if (action instanceof RequestAction.ExecuteTransaction execute) {
      return store.propose(execute.command().get(), timeout).thenApply(execute.known()::addTo);
    } else if (action instanceof RequestAction.ChangeMembers changing) {
      return store.changeMembers(changing.change(), timeout);
    } else if (action instanceof RequestAction.PreviewMembers preview) {
      return store.report().thenApply(it -> MemberCommands.preview(it.status(), preview.change()));
    } else if (action instanceof RequestAction.DescribeMembers) {
      return store
          .report()
          .thenApply(it -> new Reply.Text(MemberCommands.describe(it.status(), it.members())));
    }
    WatchedKeys keys = ((RequestAction.StartWatch) action).keys();
    return store
        .read(List.of(new Query.Version()), timeout)
        .thenApply(
            reply -> {
              Reply version = ((Reply.Array) reply).elements().get(0);
              keys.watchSince(((Reply.Number) version).value());
              return Replies.OK;
            });
  }

  private static RequestAction.UseStore operation(PendingRequest pending) {
    return (RequestAction.UseStore) pending.action();
  }

  /** Completes each request with its reply. */
  void complete(Reply reply) {
    List<Reply> replies = ((Reply.Array) reply).elements();
    for (int i = 0; i < requests.size(); i++) {
      requests.get(i).complete(replies.get(i));
    }
  }

  /** Completes each request with an error reply that states what is known about its outcome. */
  void fail(Throwable failure) {
    requests.forEach(each -> each.complete(FailureReplies.reply(failure, each.action())));
  }
}
