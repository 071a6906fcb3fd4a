package io.github.multipaxos.replica.check;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.replay.ReplayedMachine;
import io.github.multipaxos.replica.run.Transactions;
import io.github.multipaxos.replica.types.ValueText;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.testkit.replay.LogReplay;
import io.github.multipaxos.testkit.replay.SavedRelease;
import io.github.multipaxos.testkit.replay.TestLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The running code on the log of a test, one slot at a time. Saving a release and checking against
 * it use this same replay, so only the code can make them differ (rule RL7).
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
final class TracedRelease<S, C, R> extends ReplayedMachine<S, C, R> {

  /** The states after the first slots are saved until they have this size together. */
  private static final int MAX_STATE_BYTES = 512 << 10;

  private final TestLog data;
  private final LogReplay<?, ?> log;
  private final List<String> calls = new ArrayList<>();
  private final List<Applied> applied = new ArrayList<>();
  private final Set<Class<?>> succeeded = new HashSet<>();

  /** The class of a command, and the command and its result as texts. */
  record Applied(Class<?> type, String command, String result, boolean hasSucceeded) {}

  TracedRelease(RecordMachine<S, C, R> machine, TestLog data) throws IOException {
    super(machine, null);
    this.data = data;
    log =
        LogReplay.of(
            data,
            place -> start(SessionLimits.defaults(), place).close(),
            List.of(),
            this::commands);
  }

  LogReplay<?, ?> log() {
    return log;
  }

  /** Applies the next slot. */
  void step() throws IOException, StateMachineFailure {
    calls.clear();
    applied.clear();
    runner().setRunning(true);
    try {
      log.applyThrough(log.moment().slot() + 1);
    } finally {
      runner().setRunning(false);
    }
  }

  @Override
  public void after(String call, Object argument, Moment at) {
    calls.add(call + ValueText.quote(argument));
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    String before = ValueText.quote(command); // A RecordMachine may change its collections.
    Object reply = super.run(command, session, at);
    RuntimeException failure = ApplyFailure.failureOf(reply);
    if (failure == null) {
      succeeded.add(Keyed.inner(command).getClass());
    }
    String result = failure == null ? textOf(reply, command) : "a failure: " + failure.getMessage();
    applied.add(
        new Applied(
            Keyed.inner(command).getClass(), before, ValueText.quote(result), failure == null));
    return reply;
  }

  private static String textOf(@Nullable Object reply, Object command) {
    Object result = reply instanceof TypedReply typed ? typed.resultOf(command) : reply;
    String inBrackets = Arrays.deepToString(new Object[] {result}); // It may be an array.
    return inBrackets.substring(1, inBrackets.length() - 1);
  }

  /** Describes the commands, timers and ends of sessions in the last slot. */
  List<String> calls() {
    return calls;
  }

  /** Returns the commands in the last slot. */
  List<Applied> applied() {
    return applied;
  }

  /** Returns the classes of the commands that have neither thrown nor been refused. */
  Set<Class<?>> succeeded() {
    return succeeded;
  }

  /** Returns for the stored name of each table the indexes that are unique in a version. */
  Map<String, List<String>> uniqueIndexes(int commandVersion) {
    return machine() instanceof TableMachine<S, C, R> tables
        ? Transactions.of(tables).store().uniqueIndexes(commandVersion)
        : Map.of();
  }

  /** Applies the whole log, and returns what has happened. */
  SavedRelease record() throws IOException, StateMachineFailure {
    log.restore(0);
    List<SavedRelease.Step> steps = new ArrayList<>();
    Bytes state = null;
    long room = MAX_STATE_BYTES;
    for (Decree decree : data.decrees()) {
      step();
      if (room >= 0) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        snapshot().writeTo(bytes);
        Bytes next = Bytes.wrap(bytes.toByteArray());
        room -= Objects.equals(next, state) ? 0 : bytes.size();
        state = room >= 0 ? next : null;
      }
      List<String> results = applied.stream().map(Applied::result).toList();
      steps.add(new SavedRelease.Step(decree, log.hash(), results, state));
    }
    return new SavedRelease(
        machine().name(),
        newestCommandVersion(),
        uniqueIndexes(log.moment().commandVersion()),
        steps,
        log.snapshot());
  }
}
