package io.github.multipaxos.node.replicated;

import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.guard.Guards;
import io.github.multipaxos.node.guard.RecordedKind;
import io.github.multipaxos.node.state.AttachedStore;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.DeletedCode;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.node.state.MachineSnapshots;
import io.github.multipaxos.node.state.RestoreInput;
import io.github.multipaxos.node.state.StartedMachines;
import io.github.multipaxos.node.state.WatchedMachine;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.wrapper.LossyCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that this node can use a snapshot, and passes its content to the state machine and to the
 * store on disk. Used by one thread at a time.
 */
final class SnapshotReader {

  private final NodeSettings<?, ?> settings;
  private final boolean isWitness;
  private final boolean isWrapped;
  private final WatchedMachine<?, ?> machine;
  private final MachineSnapshots snapshots;
  private final RecordedKind kind;
  private final DeletedCode deleted;
  private final Activity activity;
  private final StartProgress start;
  private final @Nullable AttachedStore store;

  SnapshotReader(
      NodeSettings<?, ?> settings,
      WatchedMachine<?, ?> machine,
      MachineSnapshots snapshots,
      Guards<?> guards,
      Activity activity,
      @Nullable AttachedStore store) {
    this.isWitness = settings.isWitness();
    this.isWrapped = store != null && store.isWrapped();
    this.settings = settings;
    this.machine = machine;
    this.snapshots = snapshots;
    this.kind = guards.kind();
    this.deleted = guards.deletedCode();
    this.activity = activity;
    this.start = settings.attachments().start();
    this.store = store;
  }

  /**
   * Reads a snapshot, and returns the library's part; null if its files are needed and not given.
   *
   * @param configuration that of the state which the snapshot replaces
   */
  @Nullable Checkpoint read(
      InputStream in, long bytes, @Nullable Path files, ClusterConfiguration configuration)
      throws StateMachineFailure, ShortageException {
    boolean isTouched = false;
    try (in) {
      OpenedSnapshot snapshot = OpenedSnapshot.of(in);
      requireStore(snapshot);
      CountingInput counted =
          new CountingInput(files == null ? snapshot.skipFiles() : snapshot.extractFiles(files));
      PushbackInputStream rest = new PushbackInputStream(counted);
      isTouched = true;
      DataInputStream data = new DataInputStream(rest);
      Checkpoint from = readHeader(data, configuration);
      if (store != null) {
        store.requireNothingBeyond(from);
      }
      StartedMachines.touch(machine.innermost());
      long left = snapshot.manifest().isEmpty() ? Math.max(0, bytes - counted.bytes()) : 0;
      if (store == null) {
        restoreMachine(from, data, left, () -> false);
      } else if (!store.isKeptOver(from.slot(), hasMore(rest)) && !store.spareOver(from.slot())) {
        if (files == null) {
          return null;
        }
        store.restoreFrom(files);
        long before = counted.bytes();
        restoreMachine(from, data, left, () -> false);
        if (snapshot.manifest().isEmpty()) {
          requireHeapRead(counted.bytes() > before, rest);
        }
      }
      return from;
    } catch (Throwable e) {
      if (e instanceof ShortageException shortage && !isTouched) {
        throw shortage;
      }
      throw failure(e);
    }
  }

  /**
   * A snapshot of which only the library's part has been read.
   *
   * @param rest the state machine's part, which has {@code bytes} bytes
   */
  record Begun(Checkpoint header, InputStream rest, long bytes) {}

  /** Reads and checks the library's part. Leaves the stream open unless it throws. */
  Begun begin(InputStream in, long bytes, ClusterConfiguration configuration)
      throws StateMachineFailure {
    try {
      OpenedSnapshot snapshot = OpenedSnapshot.of(in);
      requireStore(snapshot);
      CountingInput rest = new CountingInput(snapshot.skipFiles());
      Checkpoint header = readHeader(new DataInputStream(rest), configuration);
      return new Begun(header, rest, bytes - rest.bytes());
    } catch (Throwable e) {
      abandon(in);
      throw failure(e);
    }
  }

  /** Has the state machine read its part, and closes the stream. */
  void finish(Begun begun, BooleanSupplier isCancelled) throws StateMachineFailure {
    try (InputStream rest = begun.rest()) {
      StartedMachines.touch(machine.innermost());
      restoreMachine(begun.header(), rest, begun.bytes(), isCancelled);
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /** Closes the snapshot of a start that has failed. */
  static void abandon(InputStream in) {
    try {
      in.close();
    } catch (IOException e) {
      // It was only read, and the caller reports the failure of the start.
    }
  }

  private Checkpoint readHeader(DataInputStream data, ClusterConfiguration configuration)
      throws StateMachineFailure {
    Checkpoint from = readCheckpoint(data);
    requireSameMembers(from.configuration(), configuration);
    requireSupport(from.configuration());
    if (!MachineKind.gainsSessions(settings, from)) {
      kind.require(from.written().kind(), "snapshot");
    }
    requireSameClass(from.names());
    deleted.beforeRestore(from);
    return from;
  }

  private void restoreMachine(
      Checkpoint from, InputStream in, long bytes, BooleanSupplier isCancelled)
      throws IOException, StateMachineFailure {
    activity.begin();
    boolean isLossy =
        LossyCodec.beginIf(!LevelRules.of(from.configuration().versions()).isLossless());
    try {
      snapshots.restore(
          from, new RestoreInput(in, from.slot(), bytes, activity, start, isCancelled), deleted);
    } finally {
      LossyCodec.end(isLossy);
      activity.end();
    }
    kind.onRead();
  }

  /** Returns the failure with which a node stops if its restore has thrown. */
  static StateMachineFailure failure(Throwable e) {
    return e instanceof StateMachineFailure known
        ? known
        : new StateMachineFailure(
            "a snapshot could not be restored, and the state machine's state is unknown; fix the"
                + " cause, then restart the node: "
                + e
                + (e instanceof OutOfMemoryError
                    ? ". The stored data is intact; raise -Xmx, or for tables set tables.store=disk"
                    : ""),
            e);
  }

  void requireSameClass(MemberNames announced) throws StateMachineFailure {
    Optional<String> problem = snapshots.names().otherClass(announced);
    if (problem.isPresent()) {
      throw new StateMachineFailure(problem.get(), null);
    }
  }

  /**
   * Checks that this node supports the feature level and command version of the next configuration.
   * The check can fail if this node has been downgraded, or was offline when the cluster was
   * upgraded.
   */
  void requireSupport(ClusterConfiguration next) throws StateMachineFailure {
    Optional<String> problem = settings.whyTooOld(next.versions());
    if (problem.isPresent()) {
      throw new StateMachineFailure(new Stop(Stop.Kind.TOO_OLD, problem.get()));
    }
  }

  /**
   * Checks that a snapshot taken before the first configuration change lists the same members as
   * this node's settings. After a configuration change, the log and the snapshots define the
   * members, so there is nothing to check.
   */
  private static void requireSameMembers(
      ClusterConfiguration from, ClusterConfiguration configuration) throws StateMachineFailure {
    boolean isFirstEpoch = from.epoch() == 0 && configuration.epoch() == 0;
    boolean isKnown = !from.members().isEmpty() && !configuration.members().isEmpty();
    if (isFirstEpoch
        && isKnown
        && !from.members().keySet().equals(configuration.members().keySet())) {
      throw new StateMachineFailure(
          "the snapshot belongs to a cluster with the members "
              + from.members().keySet()
              + ", but this node is configured with "
              + configuration.members().keySet()
              + "; start the node with the members of the snapshot",
          null);
    }
  }

  private void requireStore(OpenedSnapshot snapshot) throws StateMachineFailure {
    if (snapshot.manifest().isPresent() && store == null && !isWitness) {
      throw new StateMachineFailure(
          "the snapshot has the files of a store on disk, but this node has none; start it with"
              + " diskState(…), like the member that took the snapshot",
          null);
    }
  }

  /**
   * Stops a changeover from the heap to a store on disk that would drop the old state: the next
   * snapshots would take the place of the only ones that have it.
   */
  private void requireHeapRead(boolean hasRead, PushbackInputStream rest)
      throws IOException, StateMachineFailure {
    if ((isWrapped || !hasRead) && hasMore(rest) && hasEmptyStream()) {
      throw new StateMachineFailure(
          "the snapshot has state from before the store on disk, which restore() has not read."
              + " Make restore() load that stream into the store, then restart the node",
          null);
    }
  }

  /** Returns whether the application's own snapshot, without that of any wrapper, has no bytes. */
  boolean hasEmptyStream() throws IOException {
    boolean[] hasBytes = {false};
    OutputStream probe =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            hasBytes[0] = true;
            throw new IOException("the first byte is enough"); // commands wait
          }
        };
    try {
      machine.innermost().snapshot().writeTo(probe);
    } catch (IOException | RuntimeException e) {
      if (!hasBytes[0]) {
        throw e;
      }
    }
    return !hasBytes[0];
  }

  private static boolean hasMore(PushbackInputStream in) throws IOException {
    int next = in.read();
    if (next >= 0) {
      in.unread(next);
    }
    return next >= 0;
  }

  /**
   * Reads the library's own state from a snapshot, and stops where the application's state begins.
   * Fails if the snapshot has a format that only a later release can read.
   */
  private static Checkpoint readCheckpoint(DataInputStream data) throws StateMachineFailure {
    try {
      return Checkpoint.readFrom(data);
    } catch (IOException | RuntimeException e) {
      throw new StateMachineFailure("a snapshot could not be restored: " + e.getMessage(), e);
    }
  }
}
