package io.github.multipaxos.replica.check;

import io.github.multipaxos.Moment;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.replay.ReplayedMachine;
import io.github.multipaxos.testkit.replay.HashCheck;
import io.github.multipaxos.testkit.replay.SavedNames;
import io.github.multipaxos.testkit.replay.SavedRelease;
import io.github.multipaxos.testkit.replay.TestLog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the running code against one saved release, and words a refusal (rule RL7).
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
final class ReleaseCheck<S, C, R> {

  private static final int SHOWN_CALLS = 3;

  /** Follows a refusal of what the code does, as opposed to what it declares. */
  private static final String IF_UNCHANGED =
      "\n  note:    if the code is unchanged, it is not deterministic";

  /**
   * What a check that has passed has covered.
   *
   * @param commands the classes of the commands that have succeeded
   * @param hasSameTypes whether the code has the saved types and versions
   * @param otherResults for each class of commands, the first result that has another text
   */
  record Passed(
      Set<Class<?>> commands,
      boolean hasSameTypes,
      boolean hasComparedResults,
      List<String> otherResults) {}

  private final Path file;
  private final SavedRelease saved;
  private final int freeVersion;
  private final TracedRelease<S, C, R> replayed;
  private final SavedNames names;

  /** Restores the last snapshot, as a member that restarts does. */
  private final TracedRelease<S, C, R> restarted;

  /** Restores the saved state of each slot. */
  private final ReplayedMachine<S, C, R> expected;

  private final Map<Class<?>, String> otherResults = new LinkedHashMap<>();
  private boolean hasComparedResults;

  /**
   * Prepares a check.
   *
   * @param freeVersion the lowest command version that no saved release has
   */
  ReleaseCheck(
      Path file,
      SavedRelease saved,
      Supplier<? extends RecordMachine<S, C, R>> machines,
      int freeVersion)
      throws IOException {
    this.file = file;
    this.saved = saved;
    this.freeVersion = freeVersion;
    TestLog data = TestLog.of(file, saved);
    replayed = new TracedRelease<>(machines.get(), data);
    restarted = new TracedRelease<>(machines.get(), data);
    expected = new ReplayedMachine<>(machines.get(), null);
    names = new SavedNames(saved, restarted.log());
  }

  /** Throws an {@link AssertionError} for the first harmful difference. */
  Passed run() throws IOException {
    checkName();
    checkTypes();
    checkUniqueness();
    try {
      replay();
    } catch (StateMachineFailure e) {
      throw stoppedBy(e);
    }
    boolean isSame = names.areEqual() && replayed.newestCommandVersion() == saved.newestVersion();
    return new Passed(
        replayed.succeeded(), isSame, hasComparedResults, List.copyOf(otherResults.values()));
  }

  private void checkName() {
    String name = replayed.machine().name();
    if (!name.equals(saved.name())) {
      throw refusal(
          "name() returns '%s' in place of '%s', which keeps members and clients out"
              .formatted(name, saved.name()),
          "keep the name. If the file is that of another state machine, give each its own directory",
          null);
    }
  }

  private void checkTypes() throws IOException {
    if (replayed.newestCommandVersion() < names.commandVersion()) {
      throw refusal(
          "newestCommandVersion() returns %d, but the saved release has used version %d"
              .formatted(replayed.newestCommandVersion(), names.commandVersion()),
          "keep that version and its behavior, because a cluster never goes back to a lower one. If you have deleted its migration, override oldestCommandVersion(), and return that version",
          null);
    }
    StateMachineFailure failure = null;
    try {
      restarted.log().restore(saved.steps().size());
    } catch (StateMachineFailure e) {
      failure = e;
    }
    // The names come after the restore, which shows whether the release converts the state.
    Optional<String> refusal;
    if (failure == null) {
      refusal = names.refusalOfMigrations().or(names::refusal);
    } else {
      refusal = restarted.log().need().isPresent() ? Optional.empty() : names.refusal();
    }
    if (refusal.isPresent()) {
      throw ofMember(refusal.get(), null);
    } else if (failure != null) {
      throw givenUp(failure).orElse(ofMember(failure.summary(), failure.getCause()));
    }
  }

  /** The saved test need not have a duplicate that shows the change. */
  private void checkUniqueness() {
    int version = names.commandVersion();
    for (var table : replayed.uniqueIndexes(version).entrySet()) {
      List<String> now = table.getValue();
      List<String> before = saved.uniqueIndexes().getOrDefault(table.getKey(), now);
      // An index may get another name, so only one that both releases have is compared by name.
      boolean hasMoved =
          Stream.concat(now.stream(), before.stream())
              .filter(it -> now.contains(it) != before.contains(it))
              .anyMatch(it -> names.bothHaveIndex(table.getKey(), it));
      if (now.size() != before.size() || hasMoved) {
        throw refusal(
            ("at command version %d, the table %s has the unique indexes %s in place of %s, so"
                    + " commands in the log can have another effect")
                .formatted(version, table.getKey(), now, before),
            "let newestCommandVersion() return %d, and declare the index with uniqueWhen(version -> version %s %d)"
                .formatted(freeVersion, now.size() >= before.size() ? ">=" : "<", freeVersion),
            null);
      }
    }
  }

  private void replay() throws IOException, StateMachineFailure {
    replayed.log().restore(0);
    Bytes restored = null;
    AssertionError withoutValues = null;
    for (SavedRelease.Step step : saved.steps()) {
      replayed.step();
      Bytes state = step.state();
      if (state != null) {
        if (!Objects.equals(state, restored)) {
          restoreExpected(state);
          restored = state;
        }
        compareRows(expected, afterSlot());
      }
      noteOtherResults(step);
      StateHash own = replayed.log().hash();
      hasComparedResults |= HashCheck.comparesResults(own, step.hash());
      if (withoutValues == null && HashCheck.resultsDiffer(own, step.hash())) {
        throw otherResult(step);
      } else if (withoutValues == null) {
        withoutValues =
            HashCheck.adviceOn(own, step.hash())
                .map(it -> otherHash(it, /* hasSameValues= */ state != null))
                .orElse(null);
      }
    }
    compareRows(restarted, "at the end of the saved test");
    if (withoutValues != null) {
      throw withoutValues;
    }
  }

  private void restoreExpected(Bytes state) throws StateMachineFailure {
    try {
      expected.restore(new ByteArrayInputStream(state.toArray()));
    } catch (IOException | RuntimeException e) {
      throw new StateMachineFailure("a snapshot could not be restored: " + e.getMessage(), e);
    }
  }

  private void compareRows(ReplayedMachine<S, C, R> restored, String when) {
    Optional<String> difference = replayed.differenceFrom(restored);
    if (difference.isPresent() && replayed.log().moment().slot() == 1) {
      throw refusal(
          "the initial state has changed: " + difference.get(),
          "keep the initial state, and make the change with a new command" + IF_UNCHANGED,
          null);
    } else if (difference.isPresent()) {
      Replay.Failure undone = replayed.firstUndone();
      boolean isCause = undone != null && undone.slot() == replayed.log().moment().slot();
      throw refusal(
          when + ", " + difference.get() + (isCause ? ". Also, " + undone : ""),
          newVersion("behavior") + IF_UNCHANGED,
          undone != null && isCause ? undone.exception() : null);
    }
  }

  private AssertionError otherResult(SavedRelease.Step step) {
    List<TracedRelease.Applied> applied = replayed.applied();
    String problem = afterSlot() + ", the members' hash of the results has changed";
    for (int i = Math.min(applied.size(), step.results().size()) - 1; i >= 0; i--) {
      if (!applied.get(i).result().equals(step.results().get(i))) {
        problem = atSlot() + ", " + difference(applied.get(i), step.results().get(i));
      }
    }
    return refusal(problem, newVersion("result") + IF_UNCHANGED, null);
  }

  /** Another text is no reason to refuse, because a harmless new name or component has one too. */
  private void noteOtherResults(SavedRelease.Step step) {
    List<TracedRelease.Applied> applied = replayed.applied();
    for (int i = 0; i < Math.min(applied.size(), step.results().size()); i++) {
      TracedRelease.Applied now = applied.get(i);
      if (now.hasSucceeded() && !now.result().equals(step.results().get(i))) {
        otherResults.putIfAbsent(now.type(), difference(now, step.results().get(i)));
      }
    }
  }

  private static String difference(TracedRelease.Applied now, String savedResult) {
    return "the command %s returns %s, where the saved release has returned %s"
        .formatted(now.command(), now.result(), savedResult);
  }

  private AssertionError otherHash(String advice, boolean hasSameValues) {
    return ofMember(
        afterSlot()
            + ", the hash of the state has changed"
            + (hasSameValues ? ", although the values that this code reads are the same: " : ": ")
            + advice
            + IF_UNCHANGED,
        null);
  }

  private AssertionError stoppedBy(StateMachineFailure failure) {
    Replay.Failure thrown = replayed.fatal();
    if (thrown != null) {
      return refusal(
          thrown + ", which stops a member",
          "correct that call. If it is to fail, " + newVersion("behavior") + IF_UNCHANGED,
          thrown.exception());
    }
    return givenUp(failure).orElse(ofMember(failure.summary(), failure.getCause()));
  }

  private Optional<AssertionError> givenUp(StateMachineFailure failure) {
    return restarted
        .log()
        .givenUp()
        .or(replayed.log()::givenUp)
        .or(() -> names.givenUpIn(failure.summary() + " " + failure.getCause()))
        .map(
            it ->
                refusal(
                    "this release has given up " + it + ", which the saved release has used",
                    "make sure that no state, log or backup in production has it any more; of a"
                        + " migration, 'paxos status' says when its code may be deleted. Then"
                        + " save this release under a new name, and delete "
                        + file,
                    failure.getCause()));
  }

  private String newVersion(String subject) {
    return "let newestCommandVersion() return %d, and use the new %s only if at.commandVersion() >= %d"
        .formatted(freeVersion, subject, freeVersion);
  }

  private String atSlot() {
    Moment at = replayed.log().moment();
    return "at slot " + at.slot() + " and command version " + at.commandVersion();
  }

  private String afterSlot() {
    List<String> calls = replayed.calls();
    return atSlot()
        + (calls.isEmpty() ? "" : ", after ")
        + String.join(" and ", calls.subList(0, Math.min(calls.size(), SHOWN_CALLS)))
        + (calls.size() > SHOWN_CALLS ? " and further calls" : "");
  }

  /** The message of a member has the remedy. */
  private AssertionError ofMember(String message, @Nullable Throwable cause) {
    return error("  problem: a member would stop: " + message, cause);
  }

  private AssertionError refusal(String problem, String remedy, @Nullable Throwable cause) {
    return error("  problem: " + problem + "\n  remedy:  " + remedy, cause);
  }

  private AssertionError error(String lines, @Nullable Throwable cause) {
    return new AssertionError(
        "This code must not be deployed after the release in "
            + file
            + ".\n"
            + lines
            + "\n  note:    delete the file only if no member, log or backup has data of its release",
        cause);
  }
}
