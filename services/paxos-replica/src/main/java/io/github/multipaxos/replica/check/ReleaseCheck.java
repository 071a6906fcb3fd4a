package io.github.multipaxos.replica.check;

import io.github.multipaxos.Moment;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.replay.ReplayedMachine;
import io.github.multipaxos.testkit.replay.HashCheck;
import io.github.multipaxos.testkit.replay.SavedDetails;
import io.github.multipaxos.testkit.replay.SavedDetails.Event;
import io.github.multipaxos.testkit.replay.SavedDetails.IndexSample;
import io.github.multipaxos.testkit.replay.SavedDetails.Outcome;
import io.github.multipaxos.testkit.replay.SavedNames;
import io.github.multipaxos.testkit.replay.SavedRelease;
import io.github.multipaxos.testkit.replay.TestLog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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

  /**
   * What a check that has passed has covered.
   *
   * @param commands the classes of the commands that have succeeded
   * @param hasSameTypes whether the code has the saved types and versions
   * @param otherResults for each class of commands, the first result that has another text
   * @param isResumed whether the replay has left out slots whose code has been deleted
   * @param isOfThisCode whether the file may be one that the running code has saved itself
   * @param doubts what the file could not decide
   */
  record Passed(
      Set<Class<?>> commands,
      boolean hasSameTypes,
      boolean hasComparedResults,
      List<String> otherResults,
      boolean isResumed,
      boolean isOfThisCode,
      List<String> doubts) {}

  private final Supplier<? extends ReplicaMachine<S, C, R>> machines;
  private final TestLog data;
  private final SavedRelease saved;
  private final int freeVersion;
  private final SavedNames names;
  private final Remedies remedies;
  private TracedRelease<S, C, R> replayed;

  /** Null for a file of format 1. */
  private final @Nullable AnswerCheck answers;

  /** Restores the last snapshot, as a member that restarts does. */
  private final TracedRelease<S, C, R> restarted;

  /** Restores the saved state of each slot. */
  private final ReplayedMachine<S, C, R> expected;

  private final Map<Class<?>, String> otherResults = new LinkedHashMap<>();
  private final List<String> doubts = new ArrayList<>();
  private boolean hasComparedResults;
  private boolean isResumed;

  /**
   * Prepares a check.
   *
   * @param freeVersion the lowest command version that no saved release has
   */
  ReleaseCheck(
      Path file,
      SavedRelease saved,
      Supplier<? extends ReplicaMachine<S, C, R>> machines,
      int freeVersion)
      throws IOException {
    this.machines = machines;
    this.saved = saved;
    this.freeVersion = freeVersion;
    data = TestLog.of(file, saved);
    replayed = new TracedRelease<>(machines.get(), data);
    restarted = new TracedRelease<>(machines.get(), data);
    expected = new ReplayedMachine<>(machines.get(), null);
    names = new SavedNames(saved, restarted.log());
    int oldest = replayed.machine().oldestCommandVersion();
    boolean statesOldest = replayed.machine() instanceof TableMachine;
    remedies = new Remedies(freeVersion, statesOldest && oldest > names.oldestCommandVersion());
    SavedDetails details = saved.details();
    answers =
        details == null
            ? null
            : new AnswerCheck(
                details, replayed.resultNames(), replayed.eventNames(), names.unfilled());
    hasComparedResults = details != null;
  }

  /** Throws an {@link Objection} for the first harmful difference. */
  Passed run() throws IOException, Objection {
    checkName();
    checkTypes();
    if (answers != null) {
      answers.checkTypes(names::bothHaveRequest);
      doubts.addAll(answers.doubts());
    }
    checkUniqueness();
    try {
      replayWhatIsPossible();
    } catch (StateMachineFailure e) {
      throw stoppedBy(e);
    }
    SavedDetails details = saved.details();
    boolean isSame =
        names.areEqual()
            && replayed.newestCommandVersion() == saved.newestVersion()
            && (details == null
                || (details.resultNames().equals(replayed.resultNames())
                    && details.eventNames().equals(replayed.eventNames())));
    // Only the names of a TableMachine show whether it has given up a version since.
    return new Passed(
        replayed.succeeded(),
        isSame,
        hasComparedResults,
        List.copyOf(otherResults.values()),
        isResumed,
        isSame
            && !isResumed
            && (replayed.machine() instanceof TableMachine
                || replayed.machine().oldestCommandVersion() == 1),
        doubts);
  }

  private void checkName() throws Objection {
    String name = replayed.machine().name();
    if (!name.equals(saved.name())) {
      throw Objection.of(
          "name() returns '%s' in place of '%s', which keeps members and clients out"
              .formatted(name, saved.name()),
          "keep the name. If the file is that of another state machine, give each its own directory",
          null);
    }
  }

  private void checkTypes() throws IOException, Objection {
    if (replayed.newestCommandVersion() < names.commandVersion()) {
      throw Objection.of(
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
      throw Objection.ofMember(refusal.get(), null);
    } else if (failure != null) {
      throw givenUp(failure).orElse(Objection.ofMember(failure.summary(), failure.getCause()));
    }
  }

  /** The saved test need not have a duplicate that shows the change. */
  private void checkUniqueness() throws Objection {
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
        throw Objection.of(
            ("at command version %d, the table %s has the unique indexes %s in place of %s, so"
                    + " commands in the log can have another effect")
                .formatted(version, table.getKey(), now, before),
            "let newestCommandVersion() return %d, and declare the index with uniqueWhen(version -> version %s %d)"
                .formatted(freeVersion, now.size() >= before.size() ? ">=" : "<", freeVersion),
            null);
      }
      for (String index : before) {
        checkValues(table.getKey(), index, now);
      }
    }
  }

  /** Checks that one of the unique indexes has the values that a saved one had. */
  private void checkValues(String table, String index, List<String> unique) throws Objection {
    IndexSample sample =
        Stream.ofNullable(saved.details())
            .flatMap(it -> it.indexes().stream())
            .filter(it -> it.table().equals(table) && it.index().equals(index))
            .findFirst()
            .orElse(null);
    if (sample == null || sample.rows().isEmpty()) {
      if (!unique.contains(index)) {
        doubts.add(
            ("the unique index %s of the table %s is gone, and %s has no row that shows whether one"
                    + " of %s has the same values. If none has, keep it, and switch with uniqueWhen(…)")
                .formatted(index, table, data.path(), unique));
      }
      return;
    }
    IndexSamples own = replayed.indexSamples().orElseThrow();
    List<String> differences =
        unique.stream().flatMap(it -> own.difference(sample, it).stream()).toList();
    if (differences.size() == unique.size()) {
      throw Objection.of(
          ("the unique index %s of the table %s is replaced by one on other values, so commands in"
                  + " the log can have another effect: %s")
              .formatted(index, table, String.join(", and ", differences)),
          ("let newestCommandVersion() return %d. Keep the function of %s, and declare it with"
                  + " uniqueWhen(version -> version < %d). Declare the new index under another name"
                  + " with uniqueWhen(version -> version >= %d)")
              .formatted(freeVersion, index, freeVersion, freeVersion),
          null);
    }
  }

  /** Replays the whole log, or else the part that needs no deleted code (rule RL10). */
  private void replayWhatIsPossible() throws IOException, StateMachineFailure, Objection {
    replayed.log().restore(0);
    try {
      replay(0);
    } catch (StateMachineFailure e) {
      if (replayed.log().givenUp().isEmpty()) {
        throw e;
      }
      int slot = endOfDeletedCode();
      while (slot < saved.steps().size() && saved.steps().get(slot - 1).state() == null) {
        slot++;
      }
      Bytes state = saved.steps().get(slot - 1).state();
      isResumed = true;
      replayed = new TracedRelease<>(machines.get(), data);
      if (state != null) { // A file of format 1 may have had no room for it.
        replayed.log().restore(0);
        replayed.resumeAfter(slot, state);
        replay(slot);
      }
    }
  }

  /** Returns the slot after which the version is supported, and no deleted migration is left. */
  private int endOfDeletedCode() {
    int oldest = replayed.machine().oldestCommandVersion();
    int slot = 1;
    while (slot < saved.steps().size()
        && !(saved.steps().get(slot - 1).decree() instanceof Decree.StopSign sign
            && sign.next().versions().commands() >= oldest)) {
      slot++;
    }
    return Math.max(slot, Math.toIntExact(restarted.endOfMigrations(/* onlyDeleted= */ true)));
  }

  private void replay(int afterSlot) throws IOException, StateMachineFailure, Objection {
    Bytes restored = null;
    Objection withoutValues = null;
    for (SavedRelease.Step step : saved.steps().subList(afterSlot, saved.steps().size())) {
      replayed.step();
      Bytes state = step.state();
      if (state != null) {
        if (!Objects.equals(state, restored)) {
          restoreExpected(state);
          restored = state;
        }
        compareRows(expected, afterSlot());
      }
      compareResults(step);
      compareEvents();
      if (isResumed) { // The hash also covers the results of the slots that were left out.
        continue;
      }
      StateHash own = replayed.log().hash();
      // The hashes may be comparable only until the first command with another type of result.
      hasComparedResults = answers != null || HashCheck.comparesResults(own, step.hash());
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

  private void compareRows(ReplayedMachine<S, C, R> restored, String when) throws Objection {
    Optional<String> difference = replayed.differenceFrom(restored);
    if (difference.isPresent() && replayed.log().moment().slot() == 1) {
      throw Objection.of(
          "the initial state has changed: " + difference.get(),
          "keep the initial state, and make the change with a new command" + Remedies.IF_UNCHANGED,
          null);
    } else if (difference.isPresent()) {
      Replay.Failure undone = replayed.firstUndone();
      boolean isCause = undone != null && undone.slot() == replayed.log().moment().slot();
      throw Objection.of(
          when + ", " + difference.get() + (isCause ? ". Also, " + undone : ""),
          replayed.machine() instanceof TableMachine
              ? remedies.ofChangedRows(/* hasOtherTypes= */ !names.haveOneState())
              : remedies.ofChanged("behavior"),
          undone != null && isCause ? undone.exception() : null);
    }
  }

  private Objection otherResult(SavedRelease.Step step) {
    List<TracedRelease.Applied> applied = replayed.applied();
    String problem = afterSlot() + ", the members' hash of the results has changed";
    for (int i = Math.min(applied.size(), step.results().size()) - 1; i >= 0; i--) {
      if (!applied.get(i).result().equals(step.results().get(i))) {
        problem = atSlot() + ", " + difference(applied.get(i), step.results().get(i));
      }
    }
    return Objection.of(problem, remedies.ofChanged("result"), null);
  }

  private void compareResults(SavedRelease.Step step) throws Objection {
    List<TracedRelease.Applied> applied = replayed.applied();
    for (int i = 0; i < Math.min(applied.size(), step.results().size()); i++) {
      TracedRelease.Applied now = applied.get(i);
      String text = step.results().get(i);
      if (answers != null) {
        Outcome before = answers.outcomesOf(step.hash().slot()).get(i);
        if (!answers.isSame(before, now)) {
          throw otherOutcome(now, before, text);
        }
      } else if (ResultTexts.provesChange(text, now)) {
        throw Objection.of(
            atSlot() + ", " + difference(now, text), remedies.ofChanged("result"), null);
      } else if (now.hasSucceeded() && !now.result().equals(text)) {
        otherResults.putIfAbsent(now.type(), difference(now, text));
      }
    }
  }

  private Objection otherOutcome(TracedRelease.Applied now, Outcome before, String text) {
    if (now.hasSucceeded() || before.code().isEmpty()) {
      return Objection.of(
          atSlot() + ", " + difference(now, text), remedies.ofChanged("result"), null);
    }
    return Objection.of(
        "%s, the command %s fails with the code %s, where the saved release had the code %s"
            .formatted(atSlot(), now.command(), now.outcome().code(), before.code()),
        remedies.ofChanged("code"),
        null);
  }

  private void compareEvents() throws Objection {
    List<Event> own = replayed.events();
    Optional<Event> missing =
        answers == null
            ? Optional.empty()
            : answers.missingEvent(replayed.log().moment().slot(), own);
    if (missing.isPresent()) {
      throw Objection.of(
          "%s, watches miss the event %s. This code publishes %s"
              .formatted(
                  afterSlot(),
                  missing.get().text(),
                  own.isEmpty()
                      ? "none"
                      : own.stream().limit(SHOWN_CALLS).map(Event::text).toList()),
          remedies.ofChanged("events"),
          null);
    }
  }

  private static String difference(TracedRelease.Applied now, String savedResult) {
    return "the command %s returns %s, where the saved release has returned %s"
        .formatted(now.command(), now.result(), savedResult);
  }

  private Objection otherHash(String advice, boolean hasSameValues) {
    return Objection.ofMember(
        afterSlot()
            + ", the hash of the state has changed"
            + (hasSameValues ? ", although the values that this code reads are the same: " : ": ")
            + advice
            + Remedies.IF_UNCHANGED,
        null);
  }

  private Objection stoppedBy(StateMachineFailure failure) {
    Replay.Failure thrown = replayed.fatal();
    if (thrown != null) {
      return Objection.of(
          thrown + ", which stops a member",
          "correct that call. If it is to fail, " + remedies.ofChanged("behavior"),
          thrown.exception());
    }
    return givenUp(failure).orElse(Objection.ofMember(failure.summary(), failure.getCause()));
  }

  private Optional<Objection> givenUp(StateMachineFailure failure) {
    return restarted
        .log()
        .givenUp()
        .or(replayed.log()::givenUp)
        .or(() -> names.givenUpIn(failure))
        .map(it -> Objection.givenUp(it, failure.getCause()));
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
}
