package io.github.multipaxos.node.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule L16: when the state that a store has at the start is kept. */
class AttachedStoreTest {

  private static final long DIRECTORY = 77;
  private static final Path FILES = Path.of("unused");

  private final Counter counter = new Counter();

  /** Stands for a store that outlives its node. */
  private static final class Counter implements StateMachine<String, Long>, DiskState {
    long count;
    byte[] mark;
    byte[] otherState;
    int restores;

    @Override
    public Long apply(String command, Moment at) {
      return ++count;
    }

    @Override
    public long digest() {
      return count;
    }

    @Override
    public Snapshot snapshot() {
      byte[] copy = otherState;
      return copy == null ? Snapshot.NONE : out -> out.write(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.readAllBytes();
    }

    @Override
    public void linkInto(Path directory) {}

    @Override
    public void restoreFrom(Path directory) {
      restores++;
      count = 0;
      mark = null;
    }

    @Override
    public Optional<byte[]> open() {
      return Optional.ofNullable(mark);
    }

    @Override
    public void endSlot(long slot, byte[] next) {
      mark = next;
    }
  }

  private ReplicatedState<String, Long> open(long directory, long boot) throws StateMachineFailure {
    NodeSettings<String, Long> settings = Pages.settings("1=a:1", counter);
    UserCode userCode = new UserCode(settings);
    Identity self =
        new Identity(
            settings.cluster(), settings.self(), directory, new Boots(boot, List.of(boot)));
    counter.restores = 0;
    return new ReplicatedState<>(
        settings,
        userCode,
        settings.firstConfiguration(),
        AttachedStore.open(counter, counter, self, userCode));
  }

  private ReplicatedState<String, Long> start(long boot) throws StateMachineFailure, IOException {
    ReplicatedState<String, Long> state = open(DIRECTORY, boot);
    state.restoreNothing(FILES);
    return state;
  }

  /** Applies slots of two commands, which node 1 has proposed in that boot. */
  private static void advance(
      ReplicatedState<String, Long> state, long through, String text, long boot)
      throws StateMachineFailure {
    for (long slot = state.slot() + 1; slot <= through; slot++) {
      List<Command> commands =
          List.of(
              new Command(new CommandId(NodeId.of(1), boot, 2 * slot), Bytes.utf8(text)),
              new Command(new CommandId(NodeId.of(1), boot, 2 * slot + 1), Bytes.utf8(text)));
      state.apply(
          slot,
          new Decree.CommandBatch(slot, 0, commands),
          new Outcomes<>() {
            @Override
            public void applied(CommandRun run, int index, Long result) {}

            @Override
            public void skipped(CommandRun run, int index) {}
          });
    }
  }

  private static void advance(ReplicatedState<String, Long> state, long through)
      throws StateMachineFailure {
    advance(state, through, "add", 1);
  }

  private byte[] snapshotAt(long slot) throws StateMachineFailure, IOException {
    Counter other = new Counter();
    other.otherState = counter.otherState == null ? new byte[0] : counter.otherState;
    ReplicatedState<String, Long> state = Pages.stateOf(Pages.settings("1=a:1", other));
    advance(state, slot);
    return CheckpointTest.written(state.capture());
  }

  @Test
  void aKeptStoreGetsEachCommandOnceAndComparesLikeAnyReplica() throws Exception {
    ReplicatedState<String, Long> uninterrupted =
        Pages.stateOf(Pages.settings("1=a:1", new Counter()));
    advance(uninterrupted, 128);
    advance(start(1), 100);

    ReplicatedState<String, Long> state = start(2);
    advance(state, 64);
    assertThat(state.hashed()).as("the digest is that of slot 100").isEmpty();
    assertThat(state.readableFrom()).isEqualTo(100);
    advance(state, 128);

    assertThat(counter.restores).isZero();
    assertThat(counter.count).isEqualTo(256);
    assertThat(state.hashed()).isEqualTo(uninterrupted.hashed()).isPresent();
  }

  @Test
  void aStoreIsKeptOnlyAboveTheSnapshot() throws Exception {
    advance(start(1), 10);

    open(DIRECTORY, 2).restore(new ByteArrayInputStream(snapshotAt(9)), FILES);
    assertThat(counter.restores).isZero();
    open(DIRECTORY, 3).restore(new ByteArrayInputStream(snapshotAt(10)), FILES);
    assertThat(counter.restores).isOne();
    assertThat(SlotMark.decode(counter.mark).orElseThrow().slot()).isEqualTo(10);
  }

  @Test
  void aKeptStoreNeedsNoDirectoryWhichAFullDiskWouldRefuse() throws Exception {
    advance(start(1), 10);

    ReplicatedState<String, Long> state = open(DIRECTORY, 2);

    assertThat(state.store().orElseThrow().mayStayOver(9)).isTrue();
    assertThat(state.restore(new ByteArrayInputStream(snapshotAt(9)), null)).isTrue();
    assertThat(open(DIRECTORY, 3).restore(new ByteArrayInputStream(snapshotAt(10)), null))
        .isFalse();
    assertThat(counter.count).isEqualTo(20);
  }

  @Test
  void aSparedStoreIsReplacedByWhateverSnapshotComesNext() throws Exception {
    advance(start(1), 10);
    counter.otherState = new byte[] {1};
    byte[] withOtherState = snapshotAt(5);
    counter.otherState = null;
    ReplicatedState<String, Long> state = open(DIRECTORY, 2);
    state.store().orElseThrow().spareBelow(7, 10);

    state.restore(new ByteArrayInputStream(withOtherState), FILES);
    assertThat(counter.restores).isZero();
    state.restore(new ByteArrayInputStream(snapshotAt(8)), FILES);

    assertThat(counter.restores).isOne();
    assertThat(state.isSpared()).isFalse();
  }

  @Test
  void aStoreBesideOtherStateIsRestored() throws Exception {
    advance(start(1), 10);
    counter.otherState = new byte[0]; // empty now, but perhaps not after the commands
    advance(start(2), 10);
    assertThat(counter.restores).isOne();

    counter.otherState = new byte[] {1};

    byte[] withOtherState = snapshotAt(5);
    counter.otherState = null;
    open(DIRECTORY, 3).restore(new ByteArrayInputStream(withOtherState), FILES);
    assertThat(counter.restores).isOne();
  }

  @Test
  void aStoreInsideSessionsIsRestoredBecauseOfThem() throws Exception {
    advance(start(1), 10);
    NodeSettings<String, Long> settings = Pages.settings("1=a:1", counter);
    Identity self =
        new Identity(settings.cluster(), settings.self(), DIRECTORY, new Boots(2, List.of(2L)));
    var sessions = new SessionMachine<>(counter, Codec.longs(), SessionLimits.defaults());

    AttachedStore store = AttachedStore.open(counter, sessions, self, new UserCode(settings));

    assertThat(store.isKeptOver(9, true)).isFalse();
    assertThat(store.whyNotKept(9, true)).contains("sessions").doesNotContain("Snapshot.NONE");
  }

  @Test
  void aStoreIsRestoredAfterDamageToItsMarkOrASnapshot() throws Exception {
    advance(start(1), 10);
    counter.mark[12] ^= 1;
    advance(start(2), 10);
    assertThat(counter.restores).isOne();

    ReplicatedState<String, Long> state = open(DIRECTORY, 3);
    state.onDamagedSnapshot();
    state.restoreNothing(FILES);
    assertThat(counter.restores).isOne();
  }

  @Test
  void theStoreOfAnotherDataDirectoryIsNeitherUsedNorErased() throws Exception {
    advance(start(1), 10);

    assertThatThrownBy(() -> open(DIRECTORY + 1, 1).restoreNothing(FILES))
        .hasMessageContaining("written with another data directory");
    assertThat(counter.count).isEqualTo(20);
  }

  @Test
  void aRestoredBackupErasesNoLaterStore() throws Exception {
    ByteArrayOutputStream restored = new ByteArrayOutputStream();
    BackupContent.readFrom(new ByteArrayInputStream(snapshotAt(10))).writeTo(1L << 50, restored);
    ReplicatedState<String, Long> old = start(1);
    advance(old, 10);
    byte[] ofBackup = counter.mark;
    advance(old, 11);

    assertThatThrownBy(
            () ->
                open(DIRECTORY + 1, 1)
                    .restore(new ByteArrayInputStream(restored.toByteArray()), FILES))
        .hasMessageContaining("move the store's files away");
    counter.mark = ofBackup; // as after an interrupted restore
    open(DIRECTORY + 1, 2).restore(new ByteArrayInputStream(restored.toByteArray()), FILES);
    assertThat(counter.restores).isOne();
  }

  @Test
  void aStoreWithAnotherHistoryStopsTheNode() throws Exception {
    advance(start(1), 10);

    assertThatThrownBy(() -> advance(start(2), 10, "other", 1))
        .hasMessageContaining("other commands");
    assertThatThrownBy(() -> advance(start(3), 1, "add", 3)).hasMessageContaining("other commands");
  }

  @Test
  void aStoreThatTheNodeWasNotToldOfIsNoticed() {
    NodeSettings<String, Long> settings = Pages.settings("1=a:1", counter);
    PaxosNode.Builder<String, Long> builder =
        PaxosNode.builder(counter, settings.codec())
            .self(1)
            .members(settings.members())
            .log(settings.log())
            .transport(settings.transport());

    assertThatThrownBy(builder::start).hasMessageContaining("pass it to diskState(…)");
    assertThatThrownBy(Pages.stateOf(settings)::capture)
        .hasMessageContaining("pass it to diskState(…)");
  }

  /** Its accessor shows that an optional method takes no name that stores commonly have. */
  private record Wrapper(DiskState inner, Path directory) implements DiskState {
    @Override
    public void linkInto(Path files) throws IOException {
      inner.linkInto(files);
    }

    @Override
    public void restoreFrom(Path files) throws IOException {
      inner.restoreFrom(files);
    }

    @Override
    public Optional<byte[]> open() throws IOException {
      return inner.open();
    }
  }

  @Test
  void aWrapperThatDropsAnOptionalMethodIsNoticed() {
    assertThat(StoreWrappers.droppedBy(new Wrapper(counter, FILES))).containsExactly("endSlot");
    assertThat(StoreWrappers.droppedBy(counter)).isEmpty();
  }

  @Test
  void aStoreServesOneNode() {
    StartedMachines.add(counter, new Pages());

    assertThatThrownBy(() -> StartedMachines.add(counter, new Pages()))
        .hasMessageContaining("started before");
  }

  @Test
  void aStoreThatHasErasedTheDataDirectoryStopsTheNode(@TempDir Path directory) {
    assertThatThrownBy(() -> open(DIRECTORY, 1).restoreNothing(directory.resolve("erased/work")))
        .hasMessageContaining("cannot contain the data directory");
  }

  @Test
  void aNodeWithoutAStoreRefusesASnapshotWithFiles() throws IOException {
    byte[] snapshot =
        Manifest.of(List.of(new FileEntry("a", 0, 0, "00".repeat(32)))).encode(Manifest.Form.WHOLE);
    ReplicatedState<String, Long> state = Pages.stateOf(Pages.settings("1=a:1", counter));

    assertThatThrownBy(() -> state.restore(new ByteArrayInputStream(snapshot)))
        .hasMessageContaining("start it with diskState(…)");
  }
}
