package io.github.multipaxos.commit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The decisions whose branches are all committed. The next decision of their term deletes them,
 * which costs no command. Those that none has taken along for a whole tick get a command each.
 */
final class Deletions {

  /** As many as a member accepts with one write. */
  private static final int MAX_RIDING = 64;

  private final Verdicts verdicts;
  private final Deque<Finished> waiting = new ArrayDeque<>();
  private final Map<TransactionId, CompletableFuture<?>> sent = new ConcurrentHashMap<>();
  private long ticks;

  private record Finished(Term term, TransactionId id, long tick) {}

  Deletions(Verdicts verdicts) {
    this.verdicts = verdicts;
  }

  /** Keeps the term until the decision is deleted, or resolvers would remember it for weeks. */
  synchronized void add(Term term, TransactionId id) {
    term.stay();
    waiting.add(new Finished(term, id, ticks));
  }

  /** Takes some out for a decision, which must then call {@link #onDecided}. */
  synchronized List<TransactionId> take(Term term) {
    List<TransactionId> taken = new ArrayList<>();
    while (taken.size() < MAX_RIDING
        && !waiting.isEmpty()
        && waiting.getFirst().term().equals(term)) {
      taken.add(waiting.removeFirst().id());
    }
    return taken;
  }

  void onDecided(Term term, List<TransactionId> taken, boolean areDeleted) {
    for (TransactionId id : taken) {
      if (areDeleted) {
        term.leave();
      } else {
        send(term, id);
      }
    }
  }

  /** Never blocks. */
  synchronized void tick() {
    while (!waiting.isEmpty() && waiting.getFirst().tick() < ticks) {
      Finished next = waiting.removeFirst();
      send(next.term(), next.id());
    }
    ticks++;
  }

  private void send(Term term, TransactionId id) {
    CompletableFuture<Boolean> deletion = verdicts.delete(id);
    sent.put(id, deletion);
    var _ =
        deletion.whenComplete(
            (existed, failure) -> {
              if (failure != null) {
                term.retire();
              }
              term.leave();
              sent.remove(id);
            });
  }

  /** Sends all that are left, and waits for them. */
  void flush(long deadlineNanos) {
    tick();
    tick();
    sent.values().forEach(it -> Threads.await(it, deadlineNanos));
  }
}
