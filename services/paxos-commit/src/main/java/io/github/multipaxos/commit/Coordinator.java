package io.github.multipaxos.commit;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.retry.Failures;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Begins transactions under a lock, records their decisions, and ends those whose time is up. */
final class Coordinator {

  static final String LOCKS = "xa/coordinator/";

  private static final Duration RETRY = Duration.ofMillis(100);
  private static final Duration CLOSE = Duration.ofSeconds(2);
  private static final Duration CHECK_HISTORY = Duration.ofSeconds(5);
  private static final Duration RIDE_AGAIN = Duration.ofMinutes(1);
  private static final Duration ABORT = Duration.ofSeconds(2);

  private final Coordination coordination;
  private final Map<String, Resource> resources;
  private final Threads threads;
  private final Verdicts verdicts;
  private final Set<Transaction> open = ConcurrentHashMap.newKeySet();
  private final Set<Term> terms = ConcurrentHashMap.newKeySet();
  private final Deletions deletions;
  private @Nullable CompletableFuture<Term> current;
  private long checkNanos = Threads.after(CHECK_HISTORY);
  private volatile long rideNanos = System.nanoTime();

  Coordinator(Coordination coordination, Map<String, Resource> resources, Threads threads) {
    this.coordination = coordination;
    this.resources = resources;
    this.threads = threads;
    this.verdicts = new Verdicts(coordination);
    this.deletions = new Deletions(verdicts);
  }

  Threads threads() {
    return threads;
  }

  Verdicts verdicts() {
    return verdicts;
  }

  Collection<Resource> resources() {
    return resources.values();
  }

  Resource resource(String name) {
    Resource resource = resources.get(name);
    if (resource == null) {
      throw new IllegalArgumentException(
          "there is no resource '"
              + name
              + "'; use one of "
              + resources.keySet()
              + ", or add it to the builder (in Spring, as an XADataSource or XAConnectionFactory bean)");
    }
    return resource;
  }

  Transaction begin(Duration timeout) {
    long deadlineNanos = Threads.after(timeout);
    String problem = "the cluster did not answer; check that a majority of its members runs";
    PaxosException last = null;
    for (CompletableFuture<Term> spent = null; !threads.isStopped(); ) {
      CompletableFuture<Term> next = termAfter(spent);
      if (!Threads.await(next, deadlineNanos)
          || (spent != null && Threads.hasPassed(deadlineNanos))) {
        throw new RejectedException(
            Failures.exactCode(last, ErrorCodes.DEADLINE),
            "no transaction could begin in " + timeout.toMillis() + " ms: " + problem);
      }
      try {
        Term term = Threads.join(next);
        if (term.enter(deadlineNanos)) {
          Transaction transaction = new Transaction(this, term, timeout, deadlineNanos);
          open.add(transaction);
          return transaction;
        }
      } catch (RejectedException | OutcomeUnknownException e) {
        if (Failures.isRejected(e, ErrorCodes.STOPPED, ErrorCodes.MEMBERS_UNCHANGED)) {
          throw e;
        }
        last = e;
        problem = String.valueOf(e.getMessage());
        threads.awaitUnlessStopped(new CompletableFuture<>(), Threads.after(RETRY));
      }
      spent = next;
    }
    throw new RejectedException(ErrorCodes.STOPPED, "this AtomicCommit is closed");
  }

  @SuppressWarnings("ReferenceEquality") // of all who find one term spent, one opens the next
  private synchronized CompletableFuture<Term> termAfter(@Nullable CompletableFuture<Term> spent) {
    if (current == null || current == spent || current.isCompletedExceptionally()) {
      current = CompletableFuture.supplyAsync(this::openTerm, threads);
    }
    return current;
  }

  private Term openTerm() {
    // Its replies only wake the thread that waits, which needs no executor in between.
    PaxosClient<Request, Reply, Event> client = coordination.client().on(Runnable::run);
    ClientSession<Request, Reply> session = client.session();
    Permit permit =
        Threads.join(coordination.lock(LOCKS + UUID.randomUUID()).acquire(Duration.ZERO))
            .orElseThrow(
                () -> new RejectedException(ErrorCodes.DEADLINE, "the cluster did not answer"));
    try {
      Term term = new Term(permit, session, History.of(coordination));
      if (!session.equals(client.session())) { // the lock, or the history, may be of a later one
        throw new RejectedException(ErrorCodes.NO_SESSION, "the session has ended");
      }
      terms.add(term);
      if (threads.isStopped()) {
        permit.close();
      }
      return term;
    } catch (RuntimeException e) {
      permit.close();
      throw e;
    }
  }

  void leave(Transaction transaction, Term term) {
    open.remove(transaction);
    term.leave();
  }

  /** Works like {@link Verdicts#commit}, and takes along the deletions that wait. */
  boolean commit(Term term, TransactionId id, Verdict verdict) {
    List<TransactionId> riding = Threads.hasPassed(rideNanos) ? deletions.take(term) : List.of();
    boolean isRecorded = false;
    try {
      isRecorded = verdicts.commit(term, id, verdict, riding);
      return isRecorded;
    } catch (RefusedException e) {
      if (riding.isEmpty()) {
        throw e;
      }
      rideNanos = Threads.after(RIDE_AGAIN); // the members may be upgraded by then
      return verdicts.commit(term, id, verdict, List.of());
    } finally {
      deletions.onDecided(term, riding, isRecorded);
    }
  }

  /** Returns whether the cluster is still the one in which a transaction began. */
  boolean hasHistoryOf(TransactionId id) {
    return History.of(coordination).equals(id.history());
  }

  /** Returns whether a decision of unknown outcome is to commit; empty if that stays unknown. */
  Optional<Boolean> settle(TransactionId id) {
    try {
      boolean isAborted;
      try {
        isAborted = verdicts.decide(id, Verdict.now(false, List.of()));
      } catch (PaxosException e) {
        isAborted = false;
      }
      Optional<Boolean> isCommit =
          isAborted ? Optional.of(false) : verdicts.find(id).map(Verdict::isCommit);
      // A restored cluster may have lost a commit that a resolver has followed.
      return isCommit.filter(it -> it || hasHistoryOf(id));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  void deleteLater(Term term, TransactionId id) {
    deletions.add(term, id);
  }

  /** Retires the term. Lets resolvers roll back without waiting for its other transactions. */
  void abortLater(Term term, TransactionId id, List<Branch> left) {
    List<Verdict.Part> parts = left.stream().flatMap(it -> it.parts().stream()).toList();
    term.stayUntil(Threads.after(ABORT));
    term.retire();
    tryLater(
        () -> {
          try {
            verdicts.decide(id, Verdict.now(false, parts));
          } finally {
            term.leave();
          }
        });
  }

  /** Spares resolvers the scan for branches that are committed. */
  void noteLater(TransactionId id, List<Branch> committed) {
    for (Branch branch : committed) {
      Verdict.Part part = branch.part();
      tryLater(
          () ->
              verdicts.note(
                  id,
                  true,
                  new Verdict.Part(part.resource(), part.identity(), Verdict.State.DONE)));
    }
  }

  private void tryLater(Runnable shortcut) {
    threads.execute(
        () -> {
          try {
            shortcut.run();
          } catch (RuntimeException e) {
            Threads.LOG.debug("resolvers must do without a hint", e);
          }
        });
  }

  /** Never blocks. One thread calls it. */
  void tick() {
    open.forEach(Transaction::checkTime);
    deletions.tick();
    for (Term term : List.copyOf(terms)) {
      if (term.isOver() && terms.remove(term)) {
        var _ = term.release();
      }
    }
    if (Threads.hasPassed(checkNanos) && !terms.isEmpty()) {
      checkNanos = Threads.after(CHECK_HISTORY);
      List<Term> known = List.copyOf(terms);
      tryLater(
          () -> {
            String history = History.of(coordination);
            known.stream().filter(it -> !it.history().equals(history)).forEach(Term::retire);
          });
    }
  }

  /** Takes over from {@link #tick}, because a caller may still hang in a driver. */
  private void checkTimeAfterClose() {
    open.forEach(Transaction::checkTime);
    if (open.stream().anyMatch(Transaction::isEnding)) {
      threads.execute(
          () -> {
            Threads.await(new CompletableFuture<>(), Threads.after(RETRY));
            checkTimeAfterClose();
          });
    }
  }

  void close() {
    long deadlineNanos = Threads.after(CLOSE);
    open.forEach(Transaction::expire);
    checkTimeAfterClose();
    deletions.flush(deadlineNanos);
    terms.stream().map(Term::release).toList().forEach(it -> Threads.await(it, deadlineNanos));
  }
}
