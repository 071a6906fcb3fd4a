package io.github.multipaxos.commit;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.NotHeldException;
import io.github.multipaxos.coordination.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;

/**
 * The rules by which prepared branches are finished. Each acts on a fact that stays true, so they
 * are safe in any number of processes, however long one is paused between two steps:
 *
 * <ul>
 *   <li>A recorded decision is followed.
 *   <li>A branch is rolled back if its coordinator's lock has ended, a later read finds no
 *       decision, and a still later one finds the history in which the transaction began.
 *   <li>While that lock is held, an overdue branch is rolled back after an abort is recorded.
 *   <li>A branch of a commit is done if its database says so, or if a scan of that very database,
 *       begun after the decision was read, does not list it.
 *   <li>A decision is deleted when the lock has ended, and for a commit all branches are done.
 * </ul>
 */
final class Recovery {

  private final Coordination coordination;
  private final String resource;
  private final Set<String> otherDatabases = ConcurrentHashMap.newKeySet();
  private final Verdicts verdicts;
  private final Threads threads;
  private final Pace pace;
  private final Map<BranchId, Seen> firstSeen = new ConcurrentHashMap<>();
  private volatile Set<TransactionId> decidedBefore = Set.of();

  /**
   * What a scan leaves.
   *
   * @param left the branches that are still prepared, and that no coordinator is about to finish
   */
  record Result(List<Sighting> left, boolean isLinkSound) {}

  private record Seen(long nanos, long millis, Set<String> logged) {
    boolean isOlderThan(Duration time) {
      return Threads.hasPassed(nanos + time.toNanos());
    }
  }

  Recovery(Coordination coordination, String resource, Threads threads, Pace pace) {
    this.resource = resource;
    this.coordination = coordination;
    this.verdicts = new Verdicts(coordination);
    this.threads = threads;
    this.pace = pace;
  }

  Result run(Link link) throws XAException {
    return new Pass(link).run();
  }

  private final class Pass {
    private final Link link;
    private final Map<Long, Boolean> held = new HashMap<>();
    private boolean isLinkSound = true;

    Pass(Link link) {
      this.link = link;
    }

    Result run() throws XAException {
      Map<TransactionId, Versioned<Verdict>> decided = verdicts.list();
      Set<BranchId> prepared = link.scan();
      firstSeen.keySet().retainAll(prepared);
      List<Sighting> left = new ArrayList<>();
      for (BranchId branch : prepared) {
        Seen seen =
            firstSeen.computeIfAbsent(
                branch,
                any ->
                    new Seen(
                        System.nanoTime(),
                        System.currentTimeMillis(),
                        ConcurrentHashMap.newKeySet()));
        if (!threads.isStopped()) {
          resolve(branch, seen)
              .map(
                  it ->
                      new Sighting(
                          it, branch.transaction().toString(), branch.resource(), seen.millis()))
              .ifPresent(left::add);
        }
      }
      Set<TransactionId> before = decidedBefore;
      decidedBefore = decided.keySet();
      Set<String> listed = prepared.stream().map(BranchId::toString).collect(Collectors.toSet());
      decided.forEach(
          (id, verdict) -> {
            // Most are gone by the next scan, and not worth a question about their lock.
            if (before.contains(id) && !threads.isStopped() && !isHeld(id)) {
              tidy(id, verdict, listed);
            }
          });
      return new Result(left, isLinkSound);
    }

    private boolean isHeld(TransactionId id) {
      return held.computeIfAbsent(id.token(), token -> Threads.join(coordination.isHeld(token)));
    }

    /** Returns why the branch stays prepared, if that is worth a report. */
    private Optional<Sighting.Kind> resolve(BranchId branch, Seen seen) {
      TransactionId id = branch.transaction();
      boolean isHeld = isHeld(id);
      if (isHeld && !seen.isOlderThan(pace.patience())) {
        return Optional.empty();
      }
      Optional<Verdict> verdict;
      try {
        verdict = verdicts.find(id);
      } catch (IllegalStateException unreadable) {
        return Optional.of(Sighting.Kind.UNDECIDED);
      }
      if (verdict.isPresent() && verdict.get().isCommit()) {
        note(branch, true, Verdict.State.RESOLVING);
        return finish(branch, seen, true);
      } else if (!History.of(coordination).equals(id.history())) {
        if (seen.isOlderThan(pace.patience()) && seen.logged().add("foreign")) {
          Threads.LOG.warn(
              "a branch was begun on another cluster, or before a restore, and is left alone id={}",
              branch);
        }
        return Optional.of(Sighting.Kind.FOREIGN).filter(any -> seen.isOlderThan(pace.patience()));
      } else if (verdict.isPresent() || !isHeld || abortIfOverdue(branch, seen)) {
        return finish(branch, seen, false);
      }
      return Optional.of(Sighting.Kind.UNDECIDED);
    }

    private boolean abortIfOverdue(BranchId branch, Seen seen) {
      try {
        return seen.isOlderThan(Duration.ofSeconds(branch.timeoutSeconds()))
            && verdicts.decide(
                branch.transaction(),
                Verdict.now(false, List.of(part(branch, Verdict.State.PREPARED))));
      } catch (NotHeldException | RejectedException e) {
        return false; // the lock has just ended, or the store is full
      }
    }

    private Optional<Sighting.Kind> finish(BranchId branch, Seen seen, boolean isCommit) {
      Verdict.State end = Verdict.State.DONE;
      boolean isRemembered = false;
      Optional<Sighting.Kind> failing =
          Optional.of(isCommit ? Sighting.Kind.COMMITTING : Sighting.Kind.ABORTING);
      try {
        if (isCommit) {
          link.xa().commit(branch, false);
        } else {
          link.rollBackListed(branch);
        }
      } catch (XAException | RuntimeException e) {
        isLinkSound = false;
        Optional<Verdict.State> told = XaErrors.endOf(e, isCommit);
        if (told.isEmpty()) {
          if (XaErrors.isMissing(e)) {
            noteRolledBack(branch, isCommit);
            return Optional.empty(); // somebody was faster
          } else if (seen.logged().add("failing")) {
            Threads.LOG.warn(
                "could not finish a branch, and keeps trying id={} cause={}",
                branch,
                XaErrors.describe(e));
          }
          return failing;
        }
        end = told.get();
        isRemembered = XaErrors.isHeuristic(e);
      }
      if (!end.isHeuristic()) {
        Threads.LOG.info(
            "resolved a branch id={} decision={}", branch, isCommit ? "commit" : "abort");
      } else if (seen.logged().add("heuristic")) {
        Threads.LOG.error(
            "a branch has a heuristic outcome id={} cause=it {}", branch, end.damage());
      }
      try {
        // Damage is recorded before the resource forgets it. A branch is done only after that.
        if (end.isHeuristic()) {
          note(branch, isCommit, end);
        }
        if (isRemembered) {
          link.xa().forget(branch);
        }
      } catch (XAException | RejectedException e) {
        return failing;
      }
      if (isCommit && !end.isHeuristic()) {
        note(branch, true, end);
      } else if (!end.isHeuristic()) {
        noteRolledBack(branch, isCommit);
      }
      return Optional.empty();
    }

    /**
     * Keeps an abort from being listed as in doubt. Its entry lasts as long as the lock, also if a
     * paused resolver has recorded it for a transaction that has ended meanwhile.
     */
    private void noteRolledBack(BranchId branch, boolean isCommit) {
      try {
        if (!isCommit) {
          note(branch, false, Verdict.State.DONE);
        }
      } catch (RejectedException e) {
        Threads.LOG.debug("a finished branch stays listed for now id={}", branch, e);
      }
    }

    private Verdict.Part part(BranchId branch, Verdict.State state) {
      return new Verdict.Part(branch.resource(), link.identity(), state);
    }

    private void note(BranchId branch, boolean isCommit, Verdict.State state) {
      verdicts.note(branch.transaction(), isCommit, part(branch, state));
    }

    private void warnIfElsewhere(TransactionId id, Verdict.Part part) {
      if (part.state().isPending()
          && part.resource().equals(resource)
          && !part.identity().equals(link.identity())
          && otherDatabases.add(part.identity())) {
        Threads.LOG.warn(
            "a branch was prepared in another database, or by another user, than this process has under that name; check its address resource={} id={}",
            resource,
            id);
      }
    }

    private void tidy(TransactionId id, Versioned<Verdict> verdict, Set<String> listed) {
      if (verdict.value().isFinished()) {
        try {
          verdicts.close(id, verdict);
        } catch (RejectedException e) {
          Threads.LOG.debug("a finished decision stays for now id={}", id, e);
        }
      } else if (verdict.value().isCommit()) {
        for (Verdict.Part part : verdict.value().parts()) {
          warnIfElsewhere(id, part);
          if (part.state().isPending()
              && part.identity().equals(link.identity())
              && !listed.contains(id + "/" + part.resource())) {
            verdicts.note(
                id, true, new Verdict.Part(part.resource(), part.identity(), Verdict.State.DONE));
          }
        }
      }
    }
  }
}
