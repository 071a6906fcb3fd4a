package io.github.multipaxos.node.replicated;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.guard.Guards;
import io.github.multipaxos.node.state.AppliedCommands;
import io.github.multipaxos.node.state.AttachedStore;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.MachineSnapshots;
import io.github.multipaxos.node.state.Outcomes;
import io.github.multipaxos.node.state.SlotJump;
import io.github.multipaxos.node.state.Turn;
import io.github.multipaxos.node.state.WatchedMachine;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.hash.RollingHash;
import io.github.multipaxos.node.state.skip.AppliedMark;
import io.github.multipaxos.node.state.skip.BadCommands;
import io.github.multipaxos.node.tables.KeyCensus;
import io.github.multipaxos.node.tables.ValueCensus;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.wrapper.LossyCodec;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.Rerun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a node: the application's state machine, the {@linkplain
 * Moment#timeMillis() replicated clock}, the ids of applied commands, and the hashes that detect
 * divergence. Changes only when a log entry is applied or a snapshot is restored. Used by one
 * thread at a time. On a witness, there is no state machine.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class ReplicatedState<C, R> {

  private final NodeSettings<C, R> settings;
  private final UserCode userCode;
  private final WatchedMachine<C, R> machine;
  private final boolean isWitness;
  private final NextCommands<C> commands;
  private final RollingHash hash = new RollingHash();
  private final SnapshotReader reader;
  private final Guards<C> guards;
  private final MachineSnapshots snapshots;
  private final @Nullable AttachedStore store;
  private final ClusterConfiguration first;
  private final Turn endless = Turn.endless();
  private AppliedCommands applied = new AppliedCommands();
  private ClusterConfiguration configuration;
  private volatile PrefixHashes prefixes = new PrefixHashes();
  private long timeMillis;
  private volatile long slot;
  private long previewedThrough;
  private SlotJump jump = SlotJump.NONE; // set before any other thread has this state
  private @Nullable OpenSlot unfinished;
  private SnapshotReader.@Nullable Begun begun;

  /**
   * Creates the initial state. Calls into application code are tracked by {@code userCode}.
   *
   * @param first the cluster's initial configuration, from the node's settings; {@link
   *     ClusterConfiguration#UNKNOWN} if the membership has changed since then, in which case the
   *     log supplies the members
   */
  public ReplicatedState(
      NodeSettings<C, R> settings, UserCode userCode, ClusterConfiguration first) {
    this(settings, userCode, first, null);
  }

  /** Creates the initial state of a state machine that may have a store on disk. */
  public ReplicatedState(
      NodeSettings<C, R> settings,
      UserCode userCode,
      ClusterConfiguration first,
      @Nullable AttachedStore store) {
    this(settings, userCode, first, store, new BadCommands<>(settings, new AppliedMark(), false));
  }

  /** Creates the initial state of a node that may know what it has applied before. */
  public ReplicatedState(
      NodeSettings<C, R> settings,
      UserCode userCode,
      ClusterConfiguration first,
      @Nullable AttachedStore store,
      BadCommands<C> bad) {
    this(settings, userCode, first, store, bad, null);
  }

  /** Creates a state; with {@code snapshots} if the state machine is not new. */
  private ReplicatedState(
      NodeSettings<C, R> settings,
      UserCode userCode,
      ClusterConfiguration first,
      @Nullable AttachedStore store,
      BadCommands<C> bad,
      @Nullable MachineSnapshots snapshots) {
    this.settings = settings;
    this.userCode = userCode;
    this.store = store;
    this.isWitness = settings.isWitness();
    this.machine = new WatchedMachine<>(settings.machine(), userCode);
    this.snapshots =
        snapshots != null ? snapshots : new MachineSnapshots(settings, machine, store != null);
    this.first = first;
    this.configuration = first;
    this.guards =
        new Guards<>(settings, userCode, machine, this.snapshots, bad, () -> configuration);
    this.commands =
        new NextCommands<>(
            settings.codec(),
            guards,
            settings.tables().map(MachineParts.Tables::calls).orElse(null));
    this.reader =
        new SnapshotReader(settings, machine, this.snapshots, guards, userCode.restores(), store);
    if (store != null) {
      progress().expectStore();
      store.keepOnlyFrom(bad.setting().lastSlotDespite(store.heldThrough()));
    }
  }

  /** Returns the last slot applied. Called by any thread. */
  public long slot() {
    return slot;
  }

  /** Has the snapshot of the last slot of the log stand for a later slot. */
  public void plan(SlotJump due) {
    jump = due;
  }

  /** Returns whether the snapshot of a jump has yet to be restored. Called by any thread. */
  public boolean awaitsJump() {
    return slot < jump.to();
  }

  /** Returns whether a snapshot of this state makes the jump. */
  public boolean isAtJump() {
    return awaitsJump() && slot == jump.from();
  }

  /** Returns the cluster configuration as of the last slot applied. */
  public ClusterConfiguration configuration() {
    return configuration;
  }

  /** Returns whether the last slot applied has a level at which this node serves (rule M12). */
  public boolean hasServedLevel() {
    return configuration.versions().level() >= settings.levels().lowest();
  }

  /** Returns the checks around this state. Called by any thread. */
  public Guards<C> guards() {
    return guards;
  }

  /**
   * Returns a state on the same state machine that also skips the commands that have failed. It
   * must be restored before it is used.
   */
  public ReplicatedState<C, R> trial() {
    return new ReplicatedState<>(settings, userCode, first, store, guards.bad().trial(), snapshots);
  }

  /** Returns whether the next decree has a command that is skipped unless a peer has applied it. */
  public boolean maySkipIn(Decree next) {
    return !isWitness && guards.bad().maySkipIn(slot + 1, hash.value(), next) && !isBehindStore();
  }

  public LookAhead lookAhead() {
    return new LookAhead(this, hash.value());
  }

  /** Returns past values of the rolling hash. Called by any thread. */
  public PrefixHashes prefixes() {
    return prefixes;
  }

  /** Returns the store on disk, if the state machine has one. */
  public Optional<AttachedStore> store() {
    return Optional.ofNullable(store);
  }

  /** Returns the slot that must be applied before the state machine may be read (rule L16). */
  public long readableFrom() {
    if (store == null) {
      return 0;
    }
    return store.isSpared() ? Math.max(slot + 1, store.sparedUntil()) : store.heldThrough();
  }

  /**
   * Returns whether the store on disk has not been restored to this state yet. Nothing is applied
   * until it is, and the state machine is not called.
   */
  public boolean isSpared() {
    return store != null && store.isSpared();
  }

  /** Returns the slot through which the log must be complete before a spared store is restored. */
  public long sparedUntil() {
    return store == null ? 0 : store.sparedUntil();
  }

  /** Returns the last slot that was applied or {@linkplain #preview previewed}. */
  public long previewedThrough() {
    return Math.max(slot, previewedThrough);
  }

  /**
   * Hashes the next decree while the store is spared: the node fetches a snapshot only after it has
   * compared its history with the peer's. The restore undoes this.
   */
  public void preview(Decree decree) {
    previewedThrough = previewedThrough() + 1;
    if (decree instanceof Decree.StopSign sign) {
      configuration = sign.next();
    }
    hash.add(previewedThrough, decree, configuration.versions());
    prefixes.add(previewedThrough, hash.value());
  }

  /** Returns whether the store on disk has the effects of the next slot already. */
  public boolean isBehindStore() {
    return slot < readableFrom();
  }

  public Moment moment() {
    return at(slot);
  }

  private Moment at(long at) {
    return new Moment(at, timeMillis, configuration.versions().commands());
  }

  /** Applies the decree of the next slot. */
  public void apply(long next, Decree decree, Outcomes<R> outcomes) throws StateMachineFailure {
    apply(next, decree, outcomes, endless);
  }

  /**
   * Applies the decree of the next slot until the turn is over. If the slot is then {@linkplain
   * #isInSlot unfinished}, the state must not be read, captured, hashed or restored before {@link
   * #resume} has finished it. A store on disk gets each slot in one turn, because it may have a
   * transaction open that belongs to the thread.
   */
  public void apply(long next, Decree decree, Outcomes<R> outcomes, Turn turn)
      throws StateMachineFailure {
    guards.beginSlot(next, timeMillis);
    applied.grants().beginSlot(next, decree);
    if (decree instanceof CommandBatch batch) {
      timeMillis = Math.max(timeMillis + batch.elapsedMillis(), batch.clockMillis()); // rule T2
      guards.beginCommands(next, hash.value());
      new OpenSlot(batch, at(next), outcomes, store == null ? turn : endless).proceed();
      return;
    } else if (decree instanceof Decree.StopSign sign) {
      reader.requireSupport(sign.next());
      guards.onMembers(sign.next(), next, applied.highestOrigin() == 0);
      configuration = sign.next();
    }
    endSlot(next, decree);
  }

  /** Returns whether a turn has ended between two commands of a slot. */
  public boolean isInSlot() {
    return unfinished != null;
  }

  /** Continues the unfinished slot in a new turn, which may be that of another thread. */
  public void resume() throws StateMachineFailure {
    OpenSlot open = Objects.requireNonNull(unfinished);
    unfinished = null;
    guards.moveToCurrentThread();
    open.proceed();
  }

  private void endSlot(long next, Decree decree) throws StateMachineFailure {
    guards.endCommands(timeMillis);
    hash.add(next, decree, configuration.versions());
    prefixes.add(next, hash.value());
    if (store != null) {
      store.endSlot(next, hash.value(), guards.results(), guards.hasUnstoredSkip());
    }
    guards.endSlot(next, timeMillis);
    slot = next;
  }

  /**
   * A slot whose commands are being applied. A run is recorded as applied when it begins, so what
   * was found out about it then is kept for the next turn.
   */
  private final class OpenSlot {
    private final CommandBatch batch;
    private final Moment at;
    private final Outcomes<R> outcomes;
    private final Turn turn;
    private int nextRun;
    private @Nullable CommandRun interrupted;
    private int nextIndex;
    private boolean isApplied;
    private boolean mayRefuse;
    private boolean areAllNew;
    private boolean isRerunDue;

    OpenSlot(CommandBatch batch, Moment at, Outcomes<R> outcomes, Turn turn) {
      this.batch = batch;
      this.at = at;
      this.outcomes = outcomes;
      this.turn = turn;
    }

    void proceed() throws StateMachineFailure {
      CommandRun rest = interrupted;
      if (rest != null) {
        interrupted = null;
        applyFrom(rest, nextIndex);
      }
      List<CommandRun> runs = batch.commandList().runs();
      while (interrupted == null && nextRun < runs.size()) {
        CommandRun run =
            guards.screen(runs.get(nextRun++), at, applied, reader::requireSameClass, outcomes);
        if (run != null) {
          begin(run);
        }
      }
      if (interrupted == null) {
        endSlot(at.slot(), batch);
      } else {
        unfinished = this;
      }
    }

    private void begin(CommandRun run) throws StateMachineFailure {
      guards.beginRun(run, timeMillis);
      isApplied = !isWitness;
      if (store != null && isBehindStore()) {
        store.onSkipped(run);
        guards.onHeldByStore(at.slot());
        isApplied = false;
      }
      mayRefuse = guards.mayRefuse(at.slot(), isApplied);
      areAllNew = applied.addIfNewest(run);
      commands.begin(areAllNew && at.slot() != guards.bad().nextNamedSlot());
      applyFrom(run, 0);
    }

    private void applyFrom(CommandRun run, int first) throws StateMachineFailure {
      guards.enter(run);
      for (int index = first; index < run.size(); index++) {
        if (turn.isOverBeforeCommand()) {
          interrupted = run;
          nextIndex = index;
          return;
        }
        if (isRerunDue) {
          applyOne(run, index);
        } else if (!areAllNew && !applied.add(run.id(index))) { // rule C6
          outcomes.skipped(run, index);
        } else if (mayRefuse && guards.refuses(run, index, at.slot())) {
          outcomes.refused(run, index);
        } else if (isApplied) {
          guards.beginRequest();
          applyOne(run, index);
        }
        if (isRerunDue) { // The protocol thread never continues a slot (rule BD2).
          interrupted = run;
          nextIndex = index;
          return;
        }
      }
    }

    private void applyOne(CommandRun run, int index) throws StateMachineFailure {
      do {
        try {
          isRerunDue = false;
          outcomes.applied(run, index, apply(run, index, at));
        } catch (Rerun e) {
          isRerunDue = true;
        }
      } while (isRerunDue && turn.equals(endless));
    }
  }

  private R apply(CommandRun run, int index, Moment at) throws StateMachineFailure {
    C decoded;
    try {
      decoded = commands.take(run, index);
    } catch (Throwable e) {
      throw guards.undecodable(e);
    }
    guards.onDecoded(decoded);
    boolean isLossy = LossyCodec.beginIf(!LevelRules.of(configuration.versions()).isLossless());
    try {
      R result;
      ClassLoader loader = machine.beginCommand();
      try {
        result = settings.machine().apply(decoded, at);
      } finally {
        machine.endCommand(loader);
      }
      guards.endCommand(decoded, result);
      return result;
    } catch (Rerun e) {
      throw e;
    } catch (Throwable e) {
      throw guards.threw(e);
    } finally {
      LossyCodec.end(isLossy);
    }
  }

  /**
   * Returns the hash of the state, if the last applied slot is one at which replicas compare their
   * states (rule L10).
   */
  public Optional<StateHash> hashed() throws StateMachineFailure {
    return hashed(false);
  }

  /**
   * Takes the sample of a large state, if {@link #hashed(boolean)} needs one. That is work of the
   * library, so the watchdog does not report it as a slow call of the application.
   *
   * @param mayTakeTime false on the thread that sends heartbeats
   * @return false if it must be called again on another thread, before anything else is applied
   */
  public boolean prepareHash(boolean isWanted, boolean mayTakeTime) {
    return !isHashDue(isWanted) || guards.comparisons().prepare(slot, isWanted, mayTakeTime);
  }

  private boolean isHashDue(boolean isWanted) {
    return guards.comparisons().isDue(slot, configuration.versions(), isWanted)
        && !isWitness
        && !isBehindStore();
  }

  /** Returns the hash as {@link #hashed()} does, and from level 7 on also if it is wanted. */
  public Optional<StateHash> hashed(boolean isWanted) throws StateMachineFailure {
    return isHashDue(isWanted) ? Optional.of(guards.hash(slot, hash.value())) : Optional.empty();
  }

  /** Returns the keys of the tables, from level 12 on (rule RL4). Called between two slots. */
  public Optional<KeyCensus> census() {
    return guards.census(slot, hash.value());
  }

  /** Returns the present values of the state. Without tables, that takes as long as a sample. */
  public ValueCensus values() {
    return guards.valuesAt(slot, hash.value());
  }

  /**
   * Returns whether this node is a witness. A witness has no state machine, so it downloads
   * snapshots from peers instead of creating them.
   */
  public boolean isWitness() {
    return isWitness;
  }

  /**
   * Returns whether a command would be skipped: it has already been applied, or is too old to be
   * checked for duplicates.
   */
  public boolean hasApplied(CommandId id) {
    return applied.contains(id);
  }

  /** Captures the current state. Exceptions from the state machine propagate to the caller. */
  public Checkpoint capture() {
    Checkpoint library =
        new Checkpoint(
            configuration,
            slot,
            timeMillis,
            hash.value(),
            prefixes.copy(),
            guards.results().mark(),
            applied.copy(),
            guards.skips(),
            guards.names(),
            guards.erasures(),
            Checkpoint.Written.UNKNOWN,
            Snapshot.NONE);
    return snapshots.capture(isAtJump() ? library.at(jump.to()) : library);
  }

  /** Returns the state machine's part in snapshots. */
  public MachineSnapshots snapshots() {
    return snapshots;
  }

  /** Returns whether the application's own snapshot, without that of any wrapper, has no bytes. */
  public boolean hasEmptyStream() throws IOException {
    return reader.hasEmptyStream();
  }

  /**
   * Clears the store on disk, unless it is kept or spared, because there is no snapshot to start
   * from. Returns false if that takes an empty directory, and none is given.
   */
  public boolean restoreNothing(@Nullable Path empty)
      throws StateMachineFailure, ShortageException {
    if (store != null && !store.isKeptOver(0, false) && !store.spareOver(0)) {
      if (empty == null) {
        return false;
      }
      try {
        store.restoreFrom(empty);
      } catch (StateMachineFailure e) {
        store.retryIfFull(e);
        throw e;
      }
      configuration = first;
      hash.reset(0);
      prefixes = new PrefixHashes();
    }
    return true;
  }

  /** Has the next restore replace the store on disk, which shares files with a damaged snapshot. */
  public void onDamagedSnapshot() {
    if (store != null) {
      store.distrust();
    }
  }

  /**
   * Replaces the state of a node without a store on disk; see {@link #restore(InputStream, Path)}.
   */
  public void restore(InputStream in) throws StateMachineFailure {
    try {
      restore(in, null);
    } catch (ShortageException e) {
      throw new AssertionError("no files are written", e);
    }
  }

  /**
   * Replaces the state with that of a snapshot whose checksum has been verified.
   *
   * @param files a directory with the snapshot's files that the stream lacks; null if none are
   *     expected to be needed
   * @return false if they are needed after all. Nothing has changed then
   * @throws ShortageException if the files cannot be written. The call can be repeated then
   */
  public boolean restore(InputStream in, @Nullable Path files)
      throws StateMachineFailure, ShortageException {
    return restore(in, 0, files);
  }

  /**
   * Restores as {@link #restore(InputStream, Path)} does, and logs the progress of so many bytes.
   */
  public boolean restore(InputStream in, long bytes, @Nullable Path files)
      throws StateMachineFailure, ShortageException {
    try {
      Checkpoint from = reader.read(in, bytes, files, configuration);
      if (from != null) {
        adopt(from);
        guards.onRestoreFinished(timeMillis);
      }
      return from != null;
    } catch (StateMachineFailure e) {
      if (store != null && files != null) {
        store.retryIfFull(e);
      }
      throw e;
    } catch (RuntimeException | Error e) {
      throw SnapshotReader.failure(e);
    }
  }

  /**
   * Takes the library's part of a verified snapshot, which is all that the protocol needs (rule
   * E15). The state machine must not be used before {@link #finishRestore}, and must have no store
   * on disk.
   */
  public void beginRestore(InputStream in, long bytes) throws StateMachineFailure {
    begun = reader.begin(in, bytes, configuration);
    adopt(begun.header());
  }

  /** Returns whether {@link #finishRestore} has yet to be called. */
  public boolean isRestoreBegun() {
    return begun != null;
  }

  /** Has the state machine read the rest of the snapshot. Its stream fails once it is cancelled. */
  public void finishRestore(BooleanSupplier isCancelled) throws StateMachineFailure {
    SnapshotReader.Begun open = Objects.requireNonNull(begun);
    begun = null;
    reader.finish(open, isCancelled);
    guards.onRestoreFinished(timeMillis);
    guards.kind().onReached(slot);
  }

  /** Returns what follows the restores of this state. Called by any thread. */
  public StartProgress progress() {
    return settings.attachments().start();
  }

  /** Closes the snapshot of a restore that was begun, if there is one. */
  public void abandonRestore() {
    if (begun != null) {
      SnapshotReader.abandon(begun.rest());
      begun = null;
    }
  }

  private void adopt(Checkpoint from) throws StateMachineFailure {
    configuration = from.configuration();
    applied = from.applied();
    timeMillis = from.timeMillis();
    hash.reset(from.hash());
    prefixes = from.prefixes();
    guards.adopt(from);
    if (store != null && !store.isSpared()) {
      store.endSlot(from.slot(), hash.value(), guards.results(), false);
    }
    slot = from.slot();
  }
}
