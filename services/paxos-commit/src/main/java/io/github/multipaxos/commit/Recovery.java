package io.github.multipaxos.commit;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.NotHeldException;
import io.github.multipaxos.coordination.Versioned;
import java.sql.SQLException;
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
 *   <li>Neither holds for a branch that its server has {@linkplain Failovers taken over}: only its
 *       coordinator's own abort rolls that back.
 *   <li>A branch is done if its database says so, or if a scan of that very database, begun after
 *       the decision was read, does not list it, and its {@link Fate} does not contradict a commit.
 *   <li>A decision is deleted when the lock has ended, and all branches are done.
 * </ul>
 */
final class Recovery {

  private final Coordination coordination;
  private final String resource;
  private final Set<String> otherDatabases = ConcurrentHashMap.newKeySet();
  private final Verdicts verdicts;
  private final Failovers failovers;
  private final Resource ofTransactions;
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

  Recovery(Coordination coordination, Resource ofTransactions, Threads threads, Pace pace) {
    this.resource = ofTransactions.name();
    this.ofTransactions = ofTransactions;
    this.failovers = new Failovers(coordination, resource);
    this.coordination = coordination;
    this.verdicts = new Verdicts(coordination);
    this.threads = threads;
    this.pace = pace;
  }

  Result run(Link link) throws SQLException, XAException {
    return new Pass(link).run();
  }

  private final class Pass {
    private final Link link;
    private final Map<Long, Boolean> held = new HashMap<>();
    private final List<Sighting> left = new ArrayList<>();
    private List<String> inherited = List.of();
    private boolean isLinkSound = true;

    Pass(Link link) {
      this.link = link;
    }

    Result run() throws SQLException, XAException {
      Map<TransactionId, Versioned<Verdict>> decided = verdicts.list();
      String timeline = link.timeline();
      Set<BranchId> prepared = link.scan();
      inherited = failovers.inherited(link.identity(), timeline, prepared);
      firstSeen.keySet().retainAll(prepared);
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
          resolve(branch, seen).ifPresent(it -> report(it, branch, seen));
        }
      }
      Set<TransactionId> before = decidedBefore;
      decidedBefore = decided.keySet();
      Set<String> listed = prepared.stream().map(BranchId::toString).collect(Collectors.toSet());
      for (var decision : decided.entrySet()) {
        TransactionId id = decision.getKey();
        // Most are gone by the next scan, and not worth a question about their lock.
        if (before.contains(id) && !threads.isStopped() && !isHeld(id)) {
          tidy(id, decision.getValue(), listed);
        }
      }
      checkLastCommits(timeline);
      return new Result(left, isLinkSound);
    }

    /** The decisions of these commits are long deleted, so nothing else would tell of the loss. */
    private void checkLastCommits(String timeline) throws SQLException {
      for (var last : ofTransactions.lastCommitsBefore(link.database(), timeline).entrySet()) {
        Fate fate = link.fateOf(last.getValue());
        if (fate == Fate.LOST || fate == Fate.ROLLED_BACK) {
          Threads.LOG.error(
              "a failover has lost a committed branch, and perhaps earlier ones id={}",
              last.getKey());
          note(last.getKey(), true, fate.ofCommit());
        }
      }
    }

    private void report(Sighting.Kind kind, BranchId branch, Seen seen) {
      left.add(
          new Sighting(kind, branch.transaction().toString(), branch.resource(), seen.millis()));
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
      } else if (inherited.contains(branch.toString())
          && verdict.flatMap(it -> Receipt.in(it, branch.resource())).isEmpty()) {
        if (seen.logged().add("failover")) {
          Threads.LOG.warn(
              "a branch without a decision was prepared before a failover, and is left alone id={}",
              branch);
        }
        report(Sighting.Kind.FAILOVER, branch, seen);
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
                Verdict.now(false, List.of(part(branch, Verdict.State.PREPARED))))
            // A restore since the last read may have revived the lock, and lost a commit.
            && History.of(coordination).equals(branch.transaction().history());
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
          link.commit(branch);
        } else {
          link.rollBackListed(branch);
        }
      } catch (XAException | RuntimeException e) {
        Optional<Verdict.State> told = XaErrors.endOf(e, isCommit);
        Optional<Sighting.Kind> obstacle = link.obstacle(e);
        isLinkSound &= obstacle.isPresent();
        if (told.isEmpty() && XaErrors.mayBeGone(e) && isGone(branch)) {
          if (XaErrors.isMissing(e) || !isCommit || isCommitted(branch)) {
            noteRolledBack(branch, isCommit);
            return Optional.empty(); // somebody was faster, and tidy() finds out what they did
          }
          told = Optional.of(Verdict.State.HEURISTIC_HAZARD);
        } else if (told.isEmpty()) {
          if (seen.logged().add("failing")) {
            Threads.LOG.warn(
                "could not finish a branch, and keeps trying id={} cause={}",
                branch,
                XaErrors.describe(e));
          }
          obstacle.ifPresent(it -> report(it, branch, seen));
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

    private boolean isGone(BranchId branch) {
      try {
        return !link.scan().contains(branch);
      } catch (XAException | RuntimeException e) {
        isLinkSound = false;
        return false;
      }
    }

    /** Returns whether another resolver is known to have committed a branch. */
    private boolean isCommitted(BranchId branch) {
      Optional<Verdict> verdict = verdicts.get(branch.transaction()).map(Versioned::value);
      if (verdict.isEmpty() || verdict.get().has(branch.resource(), Verdict.State.DONE::equals)) {
        return true;
      }
      Optional<Receipt> receipt = Receipt.in(verdict.get(), branch.resource());
      try {
        return receipt.isPresent() && link.fateOf(receipt.get()) == Fate.COMMITTED;
      } catch (SQLException e) {
        return false;
      }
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

    private void tidy(TransactionId id, Versioned<Verdict> decision, Set<String> listed)
        throws SQLException {
      Verdict verdict = decision.value();
      // An abort stays too: it shows a branch that nobody can scan, and outlasts a failover.
      List<Verdict.Part> pending =
          verdict.parts().stream().filter(it -> it.state().isPending()).toList();
      if (verdict.isFinished() && pending.isEmpty()) {
        try {
          verdicts.close(id, decision);
        } catch (RejectedException e) {
          Threads.LOG.debug("a finished decision stays for now id={}", id, e);
        }
      }
      for (Verdict.Part part : pending) {
        Optional<Receipt> receipt = Receipt.in(verdict, part.resource());
        if (!link.isKnownAs(part.identity())
            && receipt.filter(it -> it.database().equals(link.database())).isEmpty()) {
          warnIfElsewhere(id, part);
        } else if (!listed.contains(id + "/" + part.resource())) {
          Fate fate =
              verdict.isCommit() && receipt.isPresent()
                  ? link.fateOf(receipt.get())
                  : Fate.UNRECORDED;
          noteAbsent(id, verdict.isCommit(), part, fate.ofCommit());
        }
      }
    }

    private void noteAbsent(
        TransactionId id, boolean isCommit, Verdict.Part part, Verdict.State end) {
      if (end.isHeuristic()) {
        Threads.LOG.error(
            "a branch of a commit is gone, by a failover or by hand id={}/{} cause=it {}",
            id,
            part.resource(),
            end.damage());
      }
      try {
        if (!end.isPending()) {
          verdicts.note(id, isCommit, new Verdict.Part(part.resource(), part.identity(), end));
        }
      } catch (RejectedException e) {
        Threads.LOG.debug("a branch that is gone stays listed for now id={}", id, e);
      }
    }

    private void warnIfElsewhere(TransactionId id, Verdict.Part part) {
      if (part.resource().equals(resource) && otherDatabases.add(part.identity())) {
        Threads.LOG.warn(
            "a branch was prepared in another database, or by another user, than this process has under that name; check its address resource={} id={}",
            resource,
            id);
      }
    }
  }
}
