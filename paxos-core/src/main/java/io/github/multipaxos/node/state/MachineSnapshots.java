package io.github.multipaxos.node.state;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.node.state.names.RemovedTables;
import io.github.multipaxos.node.state.names.StateNames;
import io.github.multipaxos.node.state.names.TableForms;
import io.github.multipaxos.node.state.names.TypeGaps.Gap;
import io.github.multipaxos.node.state.names.TypeGaps.Kind;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.wrapper.Sampler;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Captures and restores the state machine's part of a snapshot, so that the releases of a
 * deployment can take each other's (rule C7).
 */
public final class MachineSnapshots {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final NodeId self;
  private final WatchedMachine<?, ?> machine;
  private final @Nullable Sampler sampler;
  private final int digestVersion;
  private final boolean hasStore;
  private final ReleaseNames own;
  private final NodeSettings<?, ?> settings;
  private volatile boolean needsRoom;
  private volatile boolean converts;
  private volatile @Nullable NodeWarning otherDigest;
  private volatile @Nullable NodeWarning droppedRows;

  /** What a member cannot read of the newest snapshot, so that waiting no longer helps. */
  private volatile @Nullable String overruled;

  /** Says that no snapshot is taken now, for the sake of another release. */
  public static final class PutOff extends RuntimeException {
    private static final long serialVersionUID = 1;

    private PutOff(String why) {
      super(why, null, false, false);
    }
  }

  public MachineSnapshots(
      NodeSettings<?, ?> settings, WatchedMachine<?, ?> machine, boolean hasStore) {
    this.settings = settings;
    this.self = settings.self();
    this.machine = machine;
    this.sampler = Sampler.inside(settings.machine()).orElse(null);
    this.digestVersion = settings.machine().digestOnlyVersion();
    this.hasStore = hasStore;
    Set<String> commands = settings.isWitness() ? Set.of() : settings.codec().names();
    // A store may expect restoreFrom() before any other call.
    this.own = new ReleaseNames(commands, commands.isEmpty() || hasStore ? Set.of() : probe());
  }

  /** Learns the names of the state from a snapshot of the machine, which is still empty. */
  private Set<String> probe() {
    SnapshotContext context = SnapshotContext.ofCapture(/* needsUses= */ false);
    try {
      write(context.around(machine::snapshot), context, OutputStream.nullOutputStream());
      return context.parts().isEmpty() ? Set.of() : namesWith(context, machine.digest());
    } catch (IOException | RuntimeException | Error e) {
      if (FailStop.isFatal(e)) {
        throw (Error) e;
      }
      LOG.warn(
          "cannot capture the empty state, so changes of its types are not checked cause={}",
          e.toString());
      return Set.of();
    }
  }

  /** Returns the names of a state, given the digest that it has just returned. */
  private Set<String> namesWith(SnapshotContext context, long digest) {
    boolean hasDigest = digest != StateMachine.NO_DIGEST || sampler != null || isSampled();
    return StateNames.of(
        context.parts(), hasDigest ? Optional.of(digestVersion) : Optional.empty());
  }

  /** Returns whether the last digest is of an earlier state, which no restore can confirm. */
  private boolean isSampled() {
    return settings.machine().digestOnlyVersion() != digestVersion;
  }

  private static void write(Snapshot snapshot, SnapshotContext context, OutputStream out)
      throws IOException {
    var _ =
        context.around(
            () -> {
              snapshot.writeTo(out);
              return snapshot;
            });
  }

  /** Returns what this release can read. */
  public ReleaseNames names() {
    return own;
  }

  /**
   * Returns whether a restore has shown that the application chooses among several types of the
   * state, of which the names have only that of an empty one. Called by any thread.
   */
  public boolean converts() {
    return converts;
  }

  /** Returns whether a member has announced other names of the state. Called by any thread. */
  public boolean isMixed(MemberNames members) {
    return members.releases().values().stream()
        .anyMatch(it -> !it.state().isEmpty() && !it.state().equals(own.state()));
  }

  /** Says whether the next snapshot must free the log, even if a member cannot read it. */
  public void setNeedsRoom(boolean needsRoom) {
    this.needsRoom = needsRoom;
  }

  /**
   * Adds the state of the application to that of the library.
   *
   * @throws PutOff if the log should stay for another release. Writing may throw it too
   */
  @SuppressWarnings("ReferenceEquality") // NONE is a marker.
  public Checkpoint capture(Checkpoint library) {
    boolean isMixed = isMixed(library.names());
    SnapshotContext context = SnapshotContext.ofCapture(isMixed);
    Snapshot application = context.around(machine::snapshot);
    if (application == Snapshot.NONE && !hasStore) { // the log would be compacted for nothing
      throw new IllegalStateException(
          "snapshot() returns Snapshot.NONE, but the node has no store on disk; pass it to"
              + " diskState(…) of the builder");
    }
    Checkpoint.Written written = describe(context);
    if (isMixed) {
      requireReadable(library, written, context);
    } else {
      overruled = null;
    }
    return library.with(
        library.names(),
        written.by(MachineKind.of(settings), sampler == null ? "" : sampler.hazard()),
        out -> {
          write(application, context, out);
          if (isMixed) { // the application may have captured only now
            requireReadable(library, written, context);
          }
          if (sampler != null) {
            sampler.onSnapshotWritten();
          }
        });
  }

  private Checkpoint.Written describe(SnapshotContext context) {
    if (context.parts().isEmpty() && own.state().isEmpty()) {
      return Checkpoint.Written.UNKNOWN;
    }
    long digest = machine.digest();
    Set<String> names = context.parts().isEmpty() ? own.state() : namesWith(context, digest);
    return new Checkpoint.Written(
        StateNames.withPresentNames(names, context.parts()),
        isSampled() ? StateMachine.NO_DIGEST : digest);
  }

  private void requireReadable(
      Checkpoint library, Checkpoint.Written written, SnapshotContext context) {
    Optional<String> problem =
        obstacle(library.names(), written, context)
            .or(() -> own.refusal(self, library.names(), library.configuration(), converts));
    if (problem.isPresent() && !problem.get().equals(overruled)) {
      if (!needsRoom) {
        throw new PutOff(problem.get());
      }
      LOG.warn("takes a snapshot that was put off, because the log needs room: {}", problem.get());
    }
    overruled = problem.orElse(null);
  }

  /** Returns why a member could not restore the state that was captured. */
  private static Optional<String> obstacle(
      MemberNames members, Checkpoint.Written written, SnapshotContext context) {
    Set<String> uses = context.uses();
    for (var member : members.releases().entrySet()) {
      ReleaseNames other = member.getValue();
      boolean mayDrop = mayDrop(other, members, written);
      for (Gap gap : StateNames.gaps(written.names(), other.state())) {
        boolean isUsed = uses != null && uses.contains(gap.use());
        if (gap.kind() == Kind.EMPTIED
            || (isUsed && !(mayDrop && gap.kind() == Kind.NEW_OPTIONAL))) {
          return Optional.of(
              "the release of member "
                  + member.getKey()
                  + (gap.kind() == Kind.EMPTIED ? " still needs " : " cannot read ")
                  + gap.what()
                  + " of the state; complete the deployment or roll it back, and start or remove"
                  + " the members that are down");
        }
      }
    }
    return Optional.empty();
  }

  /**
   * A release may leave out new components if it would have reached the same state from the log: it
   * could have applied every command, and its digest can confirm that nothing has moved into them.
   */
  private static boolean mayDrop(
      ReleaseNames reader, MemberNames members, Checkpoint.Written written) {
    return members.hasStayedWithin(reader)
        && written.digest() != StateMachine.NO_DIGEST
        && StateNames.haveOneDigest(written.names(), reader.state());
  }

  /** Restores the state of the application, which follows that of the library. */
  public void restore(Checkpoint library, RestoreInput in, DeletedCode deleted)
      throws IOException, StateMachineFailure {
    Checkpoint.Written written = library.written();
    SnapshotContext context = SnapshotContext.ofRestore(mayDrop(own, library.names(), written));
    WatchedMachine<?, ?> reader =
        MachineKind.gainsSessions(settings, library) ? machine.insideClearedWrapper() : machine;
    DataInputStream unclosable =
        new DataInputStream(in) {
          @Override
          public void close() {} // the node may still look for bytes that were not read
        };
    var _ =
        context.around(
            () -> {
              try {
                reader.restore(unclosable);
              } catch (IOException e) {
                throw explained(e, written, context);
              } finally {
                in.rethrowFailure();
              }
              return in;
            });
    deleted.afterRestore(library); // The other checks would advise to discard its rows.
    Set<String> read = StateNames.of(context.parts(), Optional.empty());
    var members = library.names().releases().values();
    Set<String> ofWriter = StateNames.withoutPresentNames(written.names());
    converts =
        !own.state().containsAll(read)
            || (!written.names().isEmpty()
                && members.stream().noneMatch(it -> it.state().equals(ofWriter)));
    for (Gap gap : StateNames.gaps(written.names(), read)) {
      if (gap.kind() == Kind.EMPTIED) {
        throw new IOException(
            "the release that wrote the snapshot has removed "
                + gap.what()
                + ", which would be empty; start this node with that release or a later one, or "
                + gap.repair());
      }
    }
    requireSameMeaning(written, context);
    requireRows(library, context);
    if (sampler != null) {
      sampler.onRestored(written.hazard());
    }
    if (context.dropped() != null) {
      if (reader.digest() != written.digest()) {
        throw new IOException(
            "this release lacks the component "
                + context.dropped()
                + " of the snapshot, and has another digest without it; start this node with the"
                + " release that wrote the snapshot, or a later one");
      }
      LOG.info(
          "leaves out what a later release has added to the state, such as {}", context.dropped());
    } else if (!converts
        && (StateNames.haveOneDigest(written.names(), own.state())
            || (context.removed().isEmpty()
                && TableForms.hashAlike(written.names(), own.state())))) {
      requireDigest(library);
    }
  }

  /**
   * Checks that no rows were dropped with a removed table (rule RL3). Releases below level 12 could
   * not declare that they discard one, so their snapshots and backups still open.
   */
  private void requireRows(Checkpoint library, SnapshotContext context) throws IOException {
    String loss = RemovedTables.loss(context.removed(), library.written().names()).orElse(null);
    if (loss == null) {
      return;
    } else if (LevelRules.of(library.configuration().versions()).hasReleaseChecks()) {
      throw new IOException("the data is intact, but " + loss);
    }
    NodeWarning warning =
        NodeWarning.of(
            NodeWarning.UNSAFE_STATE, "rows of the snapshot are dropped, because " + loss);
    droppedRows = warning;
    LOG.warn("{}", warning.message());
  }

  /**
   * Checks that the restored state has the digest that the snapshot has recorded, if both exist.
   */
  private void requireDigest(Checkpoint library) throws IOException {
    long recorded = library.written().digest();
    long digest = recorded == StateMachine.NO_DIGEST ? recorded : machine.digest();
    if (digest == recorded || digest == StateMachine.NO_DIGEST || isSampled()) {
      return;
    }
    String problem =
        "the restored state has another digest, so it differs from the state of slot "
            + library.slot()
            + " that the snapshot was taken of. The snapshot is intact. If this is a new release,"
            + " go back to the previous one. Otherwise a constructor, a converter or restore()"
            + " changes what it reads: correct it. If only digest() has changed or differs between"
            + " processes, or to accept the"
            + " restored state, raise digestOnlyVersion()";
    if (!settings.isDevelopment()) {
      throw new IOException(problem);
    }
    NodeWarning warning = NodeWarning.of(NodeWarning.UNSAFE_STATE, problem);
    otherDigest = warning;
    LOG.warn("{}", warning.message());
  }

  /** Returns the failure of a restore with the change of a type that may have caused it. */
  private IOException explained(
      IOException failure, Checkpoint.Written written, SnapshotContext context) throws IOException {
    requireSameMeaning(written, context);
    List<Gap> gaps =
        StateNames.gaps(written.names(), StateNames.of(context.parts(), Optional.empty()));
    return gaps.stream()
        .filter(it -> it.kind() == Kind.UNFILLED && it.use().equals(context.missing()))
        .findFirst()
        .or(
            () ->
                gaps.stream()
                    .filter(it -> it.kind() == Kind.UNREADABLE || it.kind() == Kind.NEW_OPTIONAL)
                    .min(
                        Comparator.comparing(
                            Gap::kind))) // An optional component is the less likely cause.
        .map(
            it ->
                "%s. This release cannot read %s: %s"
                    .formatted(failure.getMessage(), it.what(), it.repair()))
        .map(it -> new IOException(it, failure))
        .orElse(failure);
  }

  /** Checks that the types of a restore give the stored bytes their meaning (rule RL1). */
  private void requireSameMeaning(Checkpoint.Written written, SnapshotContext context)
      throws IOException {
    Set<String> read = StateNames.of(context.parts(), Optional.of(digestVersion));
    for (Gap gap : StateNames.gaps(written.names(), read)) {
      if (gap.kind() == Kind.MISREAD) {
        throw new IOException(
            "this release would misread "
                + gap.what()
                + ". The data is intact: start this node with the previous release, or "
                + gap.repair());
      }
    }
  }

  /** Returns how a restore has changed the state, if it has. Called by any thread. */
  public Optional<String> otherDigest() {
    return Optional.ofNullable(otherDigest).map(NodeWarning::message);
  }

  /** Returns the warning of a node that goes on with a changed state. Called by any thread. */
  public Optional<NodeWarning> warning() {
    return Optional.ofNullable(otherDigest != null ? otherDigest : droppedRows);
  }
}
