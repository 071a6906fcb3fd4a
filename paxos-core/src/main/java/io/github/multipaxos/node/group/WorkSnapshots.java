package io.github.multipaxos.node.group;

import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.guard.ClusterNote;
import io.github.multipaxos.node.guard.Milestones;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.storage.SnapshotSchedule;
import io.github.multipaxos.node.storage.Snapshots;
import io.github.multipaxos.protocol.ProtocolCore;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Has a snapshot taken when a restart would repeat much work, or would need code that the next
 * release may delete (rule RL11). Called by the protocol thread, unless a method says otherwise.
 */
final class WorkSnapshots {

  /** Keeps a witness that cannot store a snapshot from fetching one without a rest. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private static final long NOT_DUE = -1;

  /** A snapshot that must copy more than this would outlast the usual close timeout. */
  private static final long MAX_BYTES_AT_STOP = 256L << 20;

  private final HostResources host;
  private final ReplicatedState<?, ?> state;
  private final Applier<?, ?> applier;
  private final Snapshots snapshots;
  private final SnapshotSchedule schedule;
  private final Milestones milestones;
  private final BooleanSupplier isAnnounced;
  private final Consumer<ClusterNote> propose;
  private final int repeatTicks;
  private long dueSlot = NOT_DUE;
  private long snapshotTick;
  private long noteTick;
  private @Nullable MemberNames seenNames;
  private boolean isMixed;

  /** Whether this process has seen all members with its own names of the state. */
  private boolean hasSeenOnlyItsNames;

  /**
   * Creates the duty of a group that has not taken a step yet.
   *
   * @param isAnnounced says whether this release has passed its checks, and is known to the cluster
   * @param propose has this node propose a note as the leader
   */
  WorkSnapshots(
      HostResources host,
      Duties.Storage<?, ?> storage,
      BooleanSupplier isAnnounced,
      Consumer<ClusterNote> propose,
      int repeatTicks) {
    this.host = host;
    this.state = storage.state();
    this.applier = storage.applier();
    this.snapshots = storage.snapshots();
    this.schedule = storage.schedule();
    this.milestones = state.guards().milestones();
    this.isAnnounced = isAnnounced;
    this.propose = propose;
    this.repeatTicks = repeatTicks;
    milestones.open(host.log().facts().orElse(null), state.configuration().versions());
  }

  void onTick(ProtocolCore core, long tick) {
    if (applier.isRestoring()) {
      return;
    }
    Versions used = core.configuration().versions();
    milestones.update(used, snapshots.newest().slot());
    tellWitnesses(core, tick);
    followNames();
    if (!isDue(used)) {
      dueSlot = NOT_DUE;
      return;
    }
    dueSlot = Math.max(dueSlot == NOT_DUE ? applier.appliedThrough() : dueSlot, milestones.last());
    if (tick >= snapshotTick && (state.isWitness() || isChecked(core))) {
      dueSlot = NOT_DUE;
      snapshotTick = tick + host.ticks().of(PAUSE);
      schedule.suggest();
      host.scheduler().applyReady();
    }
  }

  private boolean isDue(Versions used) {
    if (!schedule.mayTakeSuggestion()) {
      return false;
    }
    boolean isPastMilestone =
        milestones.last() > snapshots.newest().slot() && !milestones.isMigrating(used);
    // Work alone is no reason for a new release to make a rollback harder. The release that it
    // replaces goes on, or each restart of a deployment would repeat the work of all earlier ones.
    boolean hasWorked =
        !state.isWitness()
            && schedule.hasWorkedLong(snapshots.lastWriteNanos())
            && (!isMixed || hasSeenOnlyItsNames);
    // SnapshotRetry repeats a snapshot that has failed.
    return (isPastMilestone || hasWorked) && snapshots.failure().isEmpty();
  }

  /** Comparing the names at each tick would take longer than the rest of the tick. */
  @SuppressWarnings("ReferenceEquality") // the names are replaced when they change
  private void followNames() {
    MemberNames names = state.guards().names();
    if (names != seenNames) {
      seenNames = names;
      isMixed = state.snapshots().isMixed(names);
      hasSeenOnlyItsNames |=
          !isMixed && names.releases().values().stream().anyMatch(it -> !it.state().isEmpty());
    }
  }

  /** A snapshot of a wrong state would outlast the return to the previous release (rule L10). */
  private boolean isChecked(ProtocolCore core) {
    return Math.max(core.comparedSlot(), core.confirmedSlot()) >= dueSlot
        && isAnnounced.getAsBoolean()
        && applier.replayCheck().hasPassedAt(applier.appliedThrough());
  }

  /**
   * Returns whether a snapshot can quickly spare the next start a replay onto a store on disk,
   * whose mark is of no use inside a wrapper (rule L16). Called by the thread that closes the node.
   */
  boolean paysAtStop() {
    return state.store().filter(it -> it.isWrapped() && !it.isOnOtherMount()).isPresent()
        && schedule.expectedGrowth() > 0 // Otherwise snapshots are taken only on request.
        && !schedule.isShort()
        && snapshots.expectedBytes() <= MAX_BYTES_AT_STOP
        && state.hasServedLevel()
        && !state.isBehindStore()
        && isAnnounced.getAsBoolean()
        && applier.replayCheck().hasPassedAt(applier.appliedThrough());
  }

  /** A witness has no tables, so it does not see that a migration has finished. */
  private void tellWitnesses(ProtocolCore core, long tick) {
    long covered = milestones.coveredBy(snapshots.newest().slot());
    if (covered > milestones.notedSlot()
        && tick >= noteTick
        && core.role() == Role.LEADER
        && core.configuration().members().values().stream().anyMatch(it -> it.isWitness())) {
      noteTick = tick + repeatTicks;
      propose.accept(new ClusterNote(ClusterNote.Kind.MILESTONE, covered, 0));
    }
  }
}
