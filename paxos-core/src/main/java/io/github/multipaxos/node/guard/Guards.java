package io.github.multipaxos.node.guard;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.state.AppliedCommands;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.DeletedCode;
import io.github.multipaxos.node.state.GrantOrder;
import io.github.multipaxos.node.state.MachineSnapshots;
import io.github.multipaxos.node.state.Outcomes;
import io.github.multipaxos.node.state.WatchedMachine;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.erase.Erasures;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.Comparisons;
import io.github.multipaxos.node.state.hash.StateHashes;
import io.github.multipaxos.node.state.names.Announcement;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.Misreadings;
import io.github.multipaxos.node.state.skip.BadCommands;
import io.github.multipaxos.node.state.skip.Skips;
import io.github.multipaxos.node.state.skip.SlotCursor;
import io.github.multipaxos.node.tables.KeyCensus;
import io.github.multipaxos.node.tables.KeyComparison;
import io.github.multipaxos.node.tables.ValueCensus;
import io.github.multipaxos.node.tables.ValueComparison;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.step.GrantMark;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.Wrapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The checks around the state machine: comparisons of states, skipped commands, readable types,
 * erasures and the size of tables. {@code ReplicatedState} calls the methods for a slot in the
 * order in which they stand here. That order is the same on every replica, and must not change. A
 * new guard with replicated state belongs here.
 *
 * @param <C> the command type
 */
public final class Guards<C> {

  private final NodeSettings<C, ?> settings;
  private final MachineSnapshots snapshots;
  private final Supplier<ClusterConfiguration> members;
  private final Comparisons comparisons;
  private final @Nullable Sampler sampler;
  private final AppliedResults results;
  private final KeyComparison keys;
  private final ValueComparison values;
  private final Dispute dispute;
  private final BadCommands<C> bad;
  private final RecordedKind kind;
  private final Fullness fullness;
  private volatile MemberNames names = MemberNames.NONE;
  private final Misreadings misreadings;
  private final DeletedCode deletedCode;
  private final Milestones milestones;
  private volatile Erasures erasures = Erasures.UNUSED;
  private volatile long storedThrough;

  public <R> Guards(
      NodeSettings<C, R> settings,
      UserCode userCode,
      WatchedMachine<C, R> machine,
      MachineSnapshots snapshots,
      BadCommands<C> bad,
      Supplier<ClusterConfiguration> members) {
    this.settings = settings;
    this.snapshots = snapshots;
    this.members = members;
    this.bad = bad;
    this.misreadings = new Misreadings(settings.self(), snapshots.names(), settings.codec());
    this.deletedCode = new DeletedCode(settings);
    this.milestones = new Milestones(settings);
    StateHashes hashes = new StateHashes(settings.machine(), settings.codec().names());
    this.results = hashes.results();
    this.dispute = new Dispute(results);
    this.sampler = Sampler.inside(settings.machine()).orElse(null);
    hashes.onState(snapshots.names().state());
    hashes.use(members.get().versions());
    this.kind = new RecordedKind(settings);
    this.keys = new KeyComparison(snapshots.names());
    this.values = new ValueComparison(snapshots.names(), sampler);
    this.comparisons =
        new Comparisons(settings.machine(), machine::watched, hashes, dispute::onHashed);
    Calls.Maker tables = settings.tables().map(MachineParts.Tables::calls).orElse(null);
    this.fullness = new Fullness(settings, userCode);
    if (tables != null) {
      tables.attach(
          new NodeCalls(settings, userCode, bad, () -> members.get().versions()), fullness);
    }
    bad.onMembers(members.get());
  }

  /** Begins a slot of any kind, with the replicated time before it. */
  public void beginSlot(long slot, long timeMillis) {
    results.begin(slot);
    comparisons.beginSlot(timeMillis);
  }

  /**
   * Takes the configuration of a stop sign, while the earlier one is still in use. Below level 10 a
   * restore forgets the erasures, so all replicas reset them when the cluster reaches that level.
   *
   * @param isUnused whether no command has been applied yet
   */
  public void onMembers(ClusterConfiguration next, long slot, boolean isUnused) {
    if (!isUnused && next.versions().commands() > members.get().versions().commands()) {
      milestones.onRisen(slot);
    }
    if (LevelRules.of(next.versions()).hasErasures()
        && !LevelRules.of(members.get().versions()).hasErasures()) {
      erasures = isUnused ? Erasures.UNUSED : Erasures.UNKNOWN;
    } else {
      erasures = erasures.within(next);
    }
    names = names.within(next);
    bad.onMembers(next);
    comparisons.use(next.versions());
  }

  /** Begins a slot that has commands, with the hash of the decrees before it. */
  public void beginCommands(long slot, long logHash) throws StateMachineFailure {
    bad.beginSlot(slot, logHash);
  }

  /** Applies the library's own commands, and returns those that are left for the application. */
  public @Nullable CommandRun screen(
      CommandRun run, Moment at, AppliedCommands applied, NamesCheck check, Outcomes<?> outcomes)
      throws StateMachineFailure {
    if (ErasureNote.isIn(run)) {
      applyErasureNotes(run, at);
    } else if (ClusterNote.isIn(run)) {
      for (int index = 0; index < run.size(); index++) {
        onNote(run.origin(), ClusterNote.decode(run.payload(index)), at);
      }
    } else if (GrantMark.Note.isIn(run)) {
      applied.grants().onNote(GrantMark.Note.decode(run.id(0), run.payload(0)));
    } else if (Announcement.isIn(run)) { // rule C7
      for (int index = 0; index < run.size(); index++) {
        Announcement said = Announcement.decode(run.payload(index));
        names = names.after(run.id(index), said, at.slot(), members.get());
      }
      check.run(names);
    } else {
      CommandRun rest = names.hasFences() ? dropFenced(run, applied, outcomes) : run;
      return rest != null && applied.grants().hasNote()
          ? dropUngranted(rest, applied.grants(), outcomes)
          : rest;
    }
    return null;
  }

  /** Begins a run of the application's commands, unless this release could not apply them alike. */
  public void beginRun(CommandRun run, long timeMillis) throws StateMachineFailure {
    if (erasures.isUnchanged()) {
      erasures = erasures.changedAt(timeMillis);
    }
    deletedCode.beforeRun(names, members.get());
    Optional<String> problem = misreadings.of(run, names, members.get(), snapshots.converts());
    if (problem.isPresent()) {
      throw new StateMachineFailure(problem.get(), null);
    }
  }

  /** Notes that the store on disk already has the effects of the present run. */
  public void onHeldByStore(long slot) {
    bad.mark().onApplied(slot, slot);
  }

  /** Returns whether {@link #refuses} must be asked for each command of the present run. */
  public boolean mayRefuse(long slot, boolean isApplied) {
    return slot == bad.setting().nextSlot() || (isApplied && skips().lastSlot() > 0);
  }

  /** Notes the run whose commands follow, so that the report of a failure can name them. */
  public void enter(CommandRun run) {
    bad.cursor().enter(run);
  }

  /** Returns whether an operator has had the cluster skip a command. */
  public boolean refuses(CommandRun run, int index, long slot) throws StateMachineFailure {
    return bad.refuses(run, index, slot);
  }

  /** Begins a command once, however often it must be run. */
  public void beginRequest() {
    bad.calls().onRequest();
  }

  /** Begins one attempt to decode and apply a command. */
  public void beginCommand(int index) {
    bad.cursor().begin(index, 0);
  }

  /** Begins to decode a command early, so that a codec that hangs is reported with that one. */
  public void beginDecoding(int index, int next) {
    bad.cursor().begin(index, index - next);
  }

  public void onDecoded(C command) {
    bad.cursor().onDecoded(command);
  }

  /** Ends a command that has returned, and adds its result to the hash of the results. */
  public void endCommand(C command, @Nullable Object result) {
    SlotCursor<C> cursor = bad.cursor();
    results.add(command, cursor.isRepeated() && results.isSparse() ? null : result);
    cursor.pass();
    kind.onRead();
    fullness.measure();
  }

  /** Ends the commands of a slot of any kind, with the replicated time after it. */
  public void endCommands(long timeMillis) {
    comparisons.endSlot(timeMillis);
  }

  /** Ends a slot that has been hashed, and has been committed to a store on disk. */
  public void endSlot(long slot, long timeMillis) throws StateMachineFailure {
    // Only a Replica has a sampler. The lock service needs its results, which quote no data.
    if (sampler != null && comparisons.notedSlot() == slot && erasures.slot() == slot) {
      Wrapper.of(settings.machine()).ifPresent(it -> it.onErasure().run());
      settings.tables().map(MachineParts.Tables::calls).ifPresent(Calls.Maker::onErasure);
    }
    fullness.onState(timeMillis, members.get());
    bad.endSlot(slot);
  }

  /** Returns the hash that replicas compare, given that of the decrees up to a slot. */
  public StateHash hash(long slot, long decrees) throws StateMachineFailure {
    StateHash hash =
        comparisons.hash(slot, decrees, skips().hash(), values.scopeAmong(names, members.get()));
    if (LevelRules.of(members.get().versions()).hasReleaseChecks()) {
      values.onHashed(hash, comparisons.digested());
    }
    return HashPart.DIGEST.isIn(hash)
        ? census(slot, decrees).map(it -> keys.addTo(hash, it, names)).orElse(hash)
        : hash;
  }

  /** Returns the keys of the tables after a slot, if there are tables and the level allows it. */
  public Optional<KeyCensus> census(long slot, long decrees) {
    return Optional.ofNullable(
            sampler != null && LevelRules.of(members.get().versions()).hasReleaseChecks()
                ? sampler.keys()
                : null)
        .map(it -> new KeyCensus(slot, decrees ^ skips().hash(), it));
  }

  /** Returns the values of the tables at the moment of a census of their keys. */
  public ValueCensus valuesAt(KeyCensus census) {
    return values.census(census.slot(), census.commands());
  }

  /** Returns the values of the state after a slot, if the level allows it. */
  public ValueCensus valuesAt(long slot, long decrees) {
    return LevelRules.of(members.get().versions()).hasReleaseChecks()
        ? values.census(slot, decrees ^ skips().hash())
        : ValueCensus.NONE;
  }

  /** Returns the failure with which the node stops if the present command cannot be decoded. */
  public StateMachineFailure undecodable(Throwable cause) {
    return bad.undecodable(cause, names);
  }

  /** Returns the failure of a replay, after the change of a type that is its likely cause. */
  public StateMachineFailure explained(StateMachineFailure failure) {
    return snapshots
        .names()
        .refusalOfState(settings.self(), names, members.get(), snapshots.converts())
        .map(it -> it + ". That is probably why " + failure.getMessage())
        .or(
            () ->
                snapshots
                    .names()
                    .adviceOnUnfilled(names)
                    .map(it -> failure.getMessage() + ". " + it))
        .map(it -> new StateMachineFailure(it, failure.getCause()))
        .orElse(failure);
  }

  /** Returns the failure with which the node stops if the present command throws. */
  public StateMachineFailure threw(Throwable cause) {
    return bad.threw(cause);
  }

  /** Notes that the calling thread continues the present slot. */
  public void moveToCurrentThread() {
    bad.cursor().moveToCurrentThread();
  }

  /** Takes the guards' state from a snapshot. */
  public void adopt(Checkpoint from) throws StateMachineFailure {
    comparisons.use(from.configuration().versions());
    results.reset(from.results());
    names = from.names();
    erasures = from.erasures();
    dispute.onRestored(from.slot());
    onStored(from.slot());
    bad.onRestored(from.slot(), from.skips());
    bad.onMembers(from.configuration());
  }

  /** Notes that the state machine has read its part of the snapshot. */
  public void onRestoreFinished(long timeMillis) {
    fullness.onState(timeMillis, members.get());
  }

  public AppliedResults results() {
    return results;
  }

  /** Returns the commands that operators have had the cluster skip. Called by any thread. */
  public Skips skips() {
    return bad.skips();
  }

  /** Returns what decides about commands that fail. Called by any thread. */
  public BadCommands<C> bad() {
    return bad;
  }

  /** Returns what knows whether a member's tables are full. Called by any thread. */
  public Fullness fullness() {
    return fullness;
  }

  /** Returns what checks and records the kind of state machine. */
  public RecordedKind kind() {
    return kind;
  }

  /** Returns what knows whether this release lacks code that the data needs. */
  public DeletedCode deletedCode() {
    return deletedCode;
  }

  /** Returns what knows after which slots the log needs no code of earlier versions. */
  public Milestones milestones() {
    return milestones;
  }

  /** Returns what the members can read. Called by any thread. */
  public MemberNames names() {
    return names;
  }

  /** Returns what knows whether this state is disputed. Called by any thread. */
  public Dispute dispute() {
    return dispute;
  }

  /** Returns who has yet to erase old data. Called by any thread. */
  public Erasures erasures() {
    return erasures;
  }

  /** Returns whether a restart would reach a skipped command again. Called by any thread. */
  public boolean hasUnstoredSkip() {
    return skips().lastSlot() > storedThrough;
  }

  /** Notes that a snapshot of this slot is durable. Called by any thread. */
  public void onStored(long through) {
    storedThrough = Math.max(storedThrough, through);
  }

  /** Returns what decides when the state is compared. Called by any thread. */
  public Comparisons comparisons() {
    return comparisons;
  }

  /** Returns what compares the keys of the tables. Called by any thread. */
  public KeyComparison keys() {
    return keys;
  }

  /** Returns what compares the values of the tables. Called by any thread. */
  public ValueComparison values() {
    return values;
  }

  /** Says whether the results have long not been compared with a majority. Called by any thread. */
  public void setResultsUncompared(boolean areUncompared) {
    results.setUncompared(areUncompared);
  }

  /** Returns what the state machine counts about its state. Called by any thread. */
  public StateStatistics statistics() {
    return sampler == null ? StateStatistics.empty() : sampler.statistics();
  }

  /** Returns what an operator should know about the commands. Called by any thread. */
  public List<NodeWarning> warnings() {
    List<NodeWarning> warnings = new ArrayList<>(bad.warnings());
    snapshots.warning().ifPresent(warnings::add);
    fullness.warning().ifPresent(warnings::add);
    values.warning().ifPresent(warnings::add);
    dispute.reason().ifPresent(it -> warnings.add(NodeWarning.of(NodeWarning.STATE_DISPUTED, it)));
    if (hasUnstoredSkip()) {
      warnings.add(
          NodeWarning.of(
              NodeWarning.SKIP_NOT_STORED,
              "no snapshot records the skipped command yet; keep the setting skip-commands"));
    }
    return warnings;
  }

  private void onNote(NodeId origin, ClusterNote note, Moment at) {
    if (note.kind() == ClusterNote.Kind.FULL) {
      fullness.onNote(origin, note, at.timeMillis());
    }
    dispute.onNote(note, at.slot());
    milestones.onNote(note);
    if (note.demandsSample()) {
      comparisons.demandSample(at.slot());
    }
  }

  private void applyErasureNotes(CommandRun run, Moment at) {
    for (int index = 0; index < run.size(); index++) {
      ErasureNote note = ErasureNote.decode(run.payload(index));
      erasures = erasures.after(run.origin(), note, at.slot(), members.get());
      if (note.kind() == ErasureNote.Kind.SAMPLE && note.slot() >= comparisons.demandedSlot()) {
        comparisons.demandSample(at.slot());
      }
    }
    comparisons.onErasureNote(at.slot());
    if (erasures.slot() == at.slot()) {
      bad.onErasure();
    }
  }

  /** Returns the commands that no fence drops (rule C8). */
  private @Nullable CommandRun dropFenced(
      CommandRun run, AppliedCommands applied, Outcomes<?> outcomes) {
    int index = 0;
    for (;
        index < run.size() && names.drops(run.origin(), run.boot(), run.firstSequence() + index);
        index++) {
      if (applied.contains(run.id(index))) {
        outcomes.skipped(run, index);
      } else {
        names = names.afterDropping(run.id(index));
        outcomes.dropped(run, index);
      }
    }
    return index < run.size() ? run.slice(index, run.size()) : null;
  }

  /** Returns the commands that have no grant, or one that still counts (rule C12). */
  private static @Nullable CommandRun dropUngranted(
      CommandRun run, GrantOrder grants, Outcomes<?> outcomes) {
    for (int index = 0; index < run.size(); index++) {
      if (!grants.drops(run.id(index))) {
        grants.onPassed(run.id(index), run.size() - index);
        return index == 0 ? run : run.slice(index, run.size());
      }
      outcomes.ungranted(run, index);
    }
    return null;
  }

  /** Stops the node if it must not go on with the names that have just been announced. */
  public interface NamesCheck {
    /** Throws to stop the node. */
    void run(MemberNames names) throws StateMachineFailure;
  }
}
