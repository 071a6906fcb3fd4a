package io.github.multipaxos.replica.replay;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.ReplayError;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.testkit.replay.HashCheck;
import io.github.multipaxos.testkit.replay.LogReplay;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the end of a replay into a {@link Replay} or a {@link ReplayError}, and words it. */
final class ReplayReport {

  private static final String UNREADABLE = "This release cannot read the data";
  private static final int SHOWN_CHANGES = 100;

  private final StoredData data;
  private final long start;
  private final ReplayedMachine<?, ?, ?> machine;
  private final LogReplay<?, ?> log;
  private final List<String> lines = new ArrayList<>();

  ReplayReport(StoredData data, long start, ReplayedMachine<?, ?, ?> machine, LogReplay<?, ?> log) {
    this.data = data;
    this.start = start;
    this.machine = machine;
    this.log = log;
  }

  ReplayError unreadable(String reason, @Nullable Throwable cause) {
    begin(UNREADABLE);
    add("reason", reason);
    addUndone();
    if (start < data.newestSnapshot()) {
      addAdviceOnOldCommands(log.moment().slot() + 1);
    }
    return new ReplayError(replay(machine.firstUndone(), Replay.Hash.NOT_COMPARED, null), cause);
  }

  /**
   * Reports a failure that would stop a replica.
   *
   * @param unreadable why a command cannot be read; null if it was read
   */
  ReplayError stopped(Replay.Failure fatal, @Nullable String unreadable) {
    begin(unreadable == null ? "A command stops this release" : UNREADABLE);
    add("stopped", fatal.toString());
    if (unreadable != null) {
      add("reason", unreadable);
    }
    addUndone();
    Replay.Hash hash = addHash();
    if (unreadable == null && machine.machine() instanceof TableMachine) { // rule RL6
      add(
          "note",
          "a replay does not know the setting fail-calls. If production has failed this call with"
              + " it, take a snapshot there, copy the directory again, and use"
              + " ReplayOptions.fromNewestSnapshot()");
    }
    addAdviceOnOldCommands(fatal.slot());
    Replay.Failure first = machine.firstUndone() == null ? fatal : machine.firstUndone();
    return new ReplayError(replay(first, hash, null), fatal.exception());
  }

  /**
   * Reports a replay that has reached its end.
   *
   * @throws ReplayError if it contradicts the agreed hash
   */
  <S> Replay<S> finished(S state) {
    Moment end = log.moment();
    boolean differs = log.verdict().differs();
    begin(differs ? "This release reaches another state" : "This release reads the data");
    add(
        "replayed",
        "%s from %s through slot %d, %s, at command version %d"
            .formatted(
                count(machine.commands(), "command"),
                start == 0 ? "the initial state" : "the snapshot of slot " + start,
                end.slot(),
                Instant.ofEpochMilli(end.timeMillis()),
                end.commandVersion()));
    if (machine.undone() == 0) {
      add("failures", "none");
    }
    addUndone();
    Replay.Hash hash = addHash();
    if (differs) {
      add(
          "next",
          "let the effect and the result of an existing command change only from a new command"
              + " version on. If only digest() or the encoding of rows has changed, raise"
              + " digestOnlyVersion(). If the release is the same, apply() or restore() is not"
              + " deterministic");
      addAdviceOnOldCommands(start + 1);
    }
    Replay.Failure first = machine.firstUndone();
    Replay<S> replay = replay(first, hash, state);
    if (differs) {
      throw new ReplayError(replay, first == null ? null : first.exception());
    }
    return replay;
  }

  private void begin(String headline) {
    lines.add(headline + ".");
    add(
        "source",
        "%s, %s of node %s of cluster %s"
            .formatted(
                data.path(),
                data.backup().isPresent() ? "a backup" : "the directory",
                data.node(),
                data.cluster()));
  }

  private void add(String label, String text) {
    lines.add("  %-10s%s".formatted(label + ":", text));
  }

  private void addUndone() {
    Replay.Failure first = machine.firstUndone();
    if (first != null) {
      add("failures", count(machine.undone(), "call") + " undone. First, " + first);
    }
  }

  private Replay.Hash addHash() {
    HashCheck.Verdict verdict = log.verdict();
    long later = machine.commands() - verdict.commands();
    if (verdict.differs()) {
      add("hash", "differs: " + verdict.detail());
      return Replay.Hash.DIFFERS;
    } else if (!verdict.isCompared()) {
      add("hash", "not compared: " + verdict.detail());
      return Replay.Hash.NOT_COMPARED;
    } else if (machine.commands() == 0) {
      add(
          "hash",
          "not compared: the log has no command, as after an erasure, so apply() was not tried");
      return Replay.Hash.NOT_COMPARED;
    } else if (verdict.commands() == 0) {
      add("hash", "not compared: it is older than the first command that was replayed");
      return Replay.Hash.NOT_COMPARED;
    }
    add(
        "hash",
        "matches: "
            + verdict.detail()
            + (later == 0 ? "" : ". It does not cover " + count(later, "later command")));
    return Replay.Hash.MATCHES;
  }

  private void addAdviceOnOldCommands(long slot) {
    if (slot <= data.newestSnapshot()) {
      add(
          "note",
          "a restart of this member begins after slot "
              + data.newestSnapshot()
              + ". If the commands before it were meant for an earlier release, use"
              + " ReplayOptions.fromNewestSnapshot()");
    }
  }

  private <S> Replay<S> replay(
      Replay.@Nullable Failure first, Replay.Hash hash, @Nullable S state) {
    FollowedRow row = machine.followed();
    List<Replay.Change> changes = row == null ? List.of() : row.changes();
    if (row != null) {
      int left = Math.max(0, changes.size() - SHOWN_CHANGES);
      add(
          "row",
          count(changes.size(), "change")
              + " after slot "
              + start
              + (left == 0 ? "" : "; the first " + left + " are only in changes()"));
      changes.stream().skip(left).forEach(it -> add("change", it.toString()));
    }
    if (log.moment().slot() > data.chosenThrough()) {
      add(
          "note",
          "this member has voted for the slots after %d, but has not recorded that they were chosen"
              .formatted(data.chosenThrough()));
    }
    data.damage().forEach(it -> add("note", it));
    log.warnings().forEach(it -> add("warning", it));
    machine.runner().warnings().stream()
        .filter(
            it ->
                it.code().equals(NodeWarning.UNSAFE_STATE)
                    || it.code().equals(NodeWarning.OLD_DUPLICATES))
        .forEach(it -> add("warning", it.message()));
    if (data.isInUse()) {
      add("note", "a node is running on this directory, so its log may go further by now");
    }
    return new Replay<>(
        log.moment(), machine.commands(), first, hash, state, String.join("\n", lines), changes);
  }

  private static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
