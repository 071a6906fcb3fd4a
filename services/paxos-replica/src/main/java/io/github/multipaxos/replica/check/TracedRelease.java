package io.github.multipaxos.replica.check;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.replay.ReplayedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.replica.types.ValueText;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.testkit.replay.LogReplay;
import io.github.multipaxos.testkit.replay.SavedDetails;
import io.github.multipaxos.testkit.replay.SavedDetails.Event;
import io.github.multipaxos.testkit.replay.SavedDetails.Outcome;
import io.github.multipaxos.testkit.replay.SavedRelease;
import io.github.multipaxos.testkit.replay.TestLog;
import io.github.multipaxos.wrapper.BoundedCodec;
import io.github.multipaxos.wrapper.LossyCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

  /**
   * From the start and from each milestone, states are saved until they have this size together.
   */
  private static final int MAX_STATE_BYTES = 512 << 10;

  /** Of a larger result or event, only the text is saved. */
  private static final int MAX_ANSWER_BYTES = 1 << 20;

  private static final int MAX_KEY_CHARS = 10_000;

  private final TestLog data;
  private final LogReplay<?, ?> log;
  private final List<String> calls = new ArrayList<>();
  private final List<Applied> applied = new ArrayList<>();
  private final Set<Class<?>> succeeded = new HashSet<>();
  private final Set<Class<?>> succeededWhenMigrated = new HashSet<>();
  private final MachineTypes<S, C, R> types;
  private final @Nullable Transactions<S> tables;
  private final TracedEvents events;
  private boolean isPassingOver;

  /**
   * A command and its outcome.
   *
   * @param request the stored name of its class
   * @param command the command as a text
   * @param result its result or failure as a text
   */
  record Applied(
      Class<?> type,
      String request,
      String command,
      Class<?> resultType,
      String result,
      Outcome outcome) {

    boolean hasSucceeded() {
      return outcome.code().isEmpty();
    }
  }

  TracedRelease(ReplicaMachine<S, C, R> machine, TestLog data) throws IOException {
    super(machine, null);
    types = MachineTypes.of(machine);
    tables = machine instanceof TableMachine<S, C, R> own ? Transactions.of(own) : null;
    this.data = data;
    log =
        LogReplay.of(
            data,
            place -> ReplicaHandle.startServing(this, SessionLimits.defaults(), place).close(),
            List.of(),
            this::commands);
    events = new TracedEvents(feed());
    MachineAccess.of(machine).observe(types, this::onEvent);
  }

  LogReplay<?, ?> log() {
    return log;
  }

  /** Applies the next slot. */
  void step() throws IOException, StateMachineFailure {
    calls.clear();
    applied.clear();
    events.beforeSlot();
    runner().setRunning(true);
    try {
      log.applyThrough(log.moment().slot() + 1);
    } finally {
      runner().setRunning(false);
    }
  }

  /**
   * Passes the slots through one for which the application's state is known, without calling the
   * application. The sessions, the clock and the versions follow the log as usual.
   */
  void resumeAfter(long slot, Bytes state) throws IOException, StateMachineFailure {
    isPassingOver = true;
    log.setWithoutCode(true);
    while (log.moment().slot() < slot) {
      step();
    }
    log.setWithoutCode(false);
    isPassingOver = false;
    restore(new ByteArrayInputStream(state.toArray()));
  }

  @Override
  public void onTime(Moment at) {
    if (!isPassingOver) {
      super.onTime(at);
    }
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    if (!isPassingOver) {
      super.onSessionEnd(session, hasExpired, at);
    }
  }

  private void onEvent(String key, @Nullable Object event) {
    events.add(
        new Event(
            key.substring(0, Math.min(key.length(), MAX_KEY_CHARS)),
            encoded(types.service().events(), event),
            ValueText.quote(textOf(event) + " with the key " + key)));
  }

  /** Is empty if the value is too large, or if no client would get it either. */
  @SuppressWarnings("NullAway") // the codecs of results and events take a null
  private static Bytes encoded(Codec<Object> codec, @Nullable Object value) {
    boolean isLossy = LossyCodec.beginIf(true); // The order may differ between two processes.
    try {
      byte[] bytes = BoundedCodec.tryEncode(codec, value, MAX_ANSWER_BYTES);
      return bytes == null ? Bytes.EMPTY : Bytes.wrap(bytes);
    } catch (RuntimeException e) {
      return Bytes.EMPTY;
    } finally {
      LossyCodec.end(isLossy);
    }
  }

  @Override
  public void after(String call, Object argument, Moment at) {
    calls.add(call + ValueText.quote(argument));
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    if (isPassingOver) {
      return new RefusedException("the code of this command has been deleted");
    }
    String before = ValueText.quote(command); // A RecordMachine may change its collections.
    Object reply = super.run(command, session, at);
    Object request = Keyed.inner(command);
    Class<?> type = request instanceof Enum<?> it ? it.getDeclaringClass() : request.getClass();
    RuntimeException failure = ApplyFailure.failureOf(reply);
    Object result = reply instanceof TypedReply typed ? typed.resultOf(command) : reply;
    Outcome outcome;
    if (failure != null) {
      RefusedException refusal =
          reply instanceof ApplyFailure undone ? undone.asRefusal() : (RefusedException) reply;
      outcome = new Outcome(refusal.code(), Bytes.EMPTY);
    } else if (request instanceof Removal || request instanceof MigrationStep) {
      outcome = new Outcome("", Bytes.EMPTY);
    } else {
      outcome = new Outcome("", encoded(types.results().codec(), reply));
      succeeded.add(type);
      if (tables != null && tables.migrations().due(Integer.MAX_VALUE).isEmpty()) {
        succeededWhenMigrated.add(type);
      }
    }
    applied.add(
        new Applied(
            type,
            MachineTypes.storedNameOf(type),
            before,
            result == null ? Void.class : result.getClass(),
            ValueText.quote(
                failure == null ? textOf(result) : ResultTexts.FAILURE + failure.getMessage()),
            outcome));
    return reply;
  }

  private static String textOf(@Nullable Object result) {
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

  /** Returns those of them that have succeeded after all declared migrations had finished. */
  Set<Class<?>> succeededWhenMigrated() {
    return succeededWhenMigrated;
  }

  /** Returns the events of the last slot. */
  List<Event> events() {
    return events.ofSlot();
  }

  /** Returns the names of the results, as {@link SavedDetails} has them. */
  Map<String, Set<String>> resultNames() {
    return types.results().namesByStoredName();
  }

  Set<String> eventNames() {
    return types.service().events().names();
  }

  /** Returns for the stored name of each table the indexes that are unique in a version. */
  Map<String, List<String>> uniqueIndexes(int commandVersion) {
    return tables == null ? Map.of() : tables.store().uniqueIndexes(commandVersion);
  }

  /** Returns what examines the indexes; empty if the state has no tables. */
  Optional<IndexSamples> indexSamples() {
    return Optional.ofNullable(tables).map(it -> new IndexSamples(it.store()));
  }

  boolean hasMigrations() {
    return tables != null && !tables.migrations().declared().isEmpty();
  }

  /** Returns the last slot in which a migration has finished, among all or the deleted ones. */
  long endOfMigrations(boolean onlyDeleted) {
    if (tables == null) {
      return 0;
    }
    var finished = new HashMap<>(tables.migrations().begun());
    if (onlyDeleted) {
      tables.migrations().declared().forEach(finished::remove);
    }
    return finished.values().stream().max(Long::compare).orElse(0L);
  }

  /** Applies the whole log, and returns what has happened. */
  SavedRelease record() throws IOException, StateMachineFailure {
    log.restore(0);
    List<SavedRelease.Step> steps = new ArrayList<>();
    Bytes state = null;
    long room = MAX_STATE_BYTES;
    List<SavedDetails.Answers> answers = new ArrayList<>();
    Optional<IndexSamples> indexes = indexSamples();
    for (Decree decree : data.decrees()) {
      int earlierVersion = log.moment().commandVersion();
      step();
      int version = log.moment().commandVersion();
      // A release that has deleted the earlier code begins its replay with the state of this slot.
      boolean isMilestone =
          version != earlierVersion
              || endOfMigrations(/* onlyDeleted= */ false) == log.moment().slot();
      if (isMilestone) {
        room = MAX_STATE_BYTES;
        indexes.ifPresent(IndexSamples::clear);
      }
      indexes.ifPresent(it -> it.collect(version));
      if (room >= 0) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        snapshot().writeTo(bytes);
        Bytes next = Bytes.wrap(bytes.toByteArray());
        room -= Objects.equals(next, state) ? 0 : bytes.size();
        state = room >= 0 || isMilestone ? next : null;
      } else {
        state = null;
      }
      answers.add(
          new SavedDetails.Answers(applied.stream().map(Applied::outcome).toList(), events()));
      List<String> results = applied.stream().map(Applied::result).toList();
      steps.add(new SavedRelease.Step(decree, log.hash(), results, state));
    }
    int last = log.moment().commandVersion();
    return new SavedRelease(
        machine().name(),
        newestCommandVersion(),
        uniqueIndexes(last),
        steps,
        log.snapshot(),
        new SavedDetails(
            resultNames(),
            eventNames(),
            answers,
            indexes.map(it -> it.samples(last)).orElse(List.of())));
  }
}
