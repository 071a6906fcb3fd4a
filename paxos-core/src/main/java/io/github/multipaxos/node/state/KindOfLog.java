package io.github.multipaxos.node.state;

import static io.github.multipaxos.node.state.MachineKind.OWNING;
import static io.github.multipaxos.node.state.MachineKind.PARTICIPANT;
import static io.github.multipaxos.node.state.MachineKind.PLAIN;
import static io.github.multipaxos.node.state.MachineKind.SESSIONS;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.state.SlotCursor.Running;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the log is of another {@link MachineKind} than the node. Its looks stop nothing: the
 * codec must also fail, or lose a part of a command. Only the commands up to the first one of the
 * application are checked, so no later input can be mistaken.
 *
 * @param <C> the command type
 */
final class KindOfLog<C> {

  private final NodeSettings<C, ?> settings;
  private final MachineKind started;
  private volatile boolean isOpen;
  private volatile boolean isNewcomer;
  private boolean isFirst = true;
  private @Nullable CommandId last;

  KindOfLog(NodeSettings<C, ?> settings) {
    Optional<MachineKind> kind = MachineKind.of(settings);
    this.settings = settings;
    this.started = kind.orElse(PLAIN);
    this.isOpen = kind.isPresent();
    this.isNewcomer = settings.isJoining();
  }

  boolean isOpen() {
    return isOpen;
  }

  void close() {
    isOpen = false;
  }

  boolean isInDoubt() {
    return isOpen && isNewcomer;
  }

  void onMembers(ClusterConfiguration applied) {
    if (applied.members().containsKey(settings.self())) {
      isNewcomer = false;
    }
  }

  void check(Decree decree) throws StateMachineFailure {
    if (decree instanceof Decree.CommandBatch batch) {
      for (CommandRun run : batch.commandList().runs()) {
        for (int index = 0; isOpen && !Announcement.isIn(run) && index < run.size(); index++) {
          last = run.id(index);
          check(run.payload(index));
        }
      }
    }
  }

  void check(ByteBuffer command) throws StateMachineFailure {
    ByteBuffer bytes = command.slice();
    MachineKind data = MachineKind.ofCommand(bytes);
    if (isOpen && (data != started || isAroundParticipant(bytes))) {
      requireReadable(data, bytes);
    }
    // The commands that only keep sessions say nothing of the application.
    isOpen = isOpen && data.inner(bytes).isEmpty() && (data == started || isFirst);
    isFirst = false;
  }

  private void requireReadable(MachineKind data, ByteBuffer bytes) throws StateMachineFailure {
    C decoded;
    try {
      decoded = settings.codec().decode(bytes.slice());
    } catch (RuntimeException | OutOfMemoryError e) { // it may take any bytes for a length
      if (data != started && (started != PLAIN || isDistinct(data, bytes))) {
        throw started.failure(settings, "log", writerOf(bytes), e);
      }
      return;
    }
    if (isMisread(data, bytes, decoded)) {
      throw started.failure(settings, "log", writerOf(bytes), null);
    }
  }

  /** Many an application's format begins with 1 and 0, so the codec must read what follows. */
  private boolean isDistinct(MachineKind data, ByteBuffer bytes) {
    try {
      if (bytes.get(0) == 1 && bytes.get(1) == 0) {
        var unused = data.inner(bytes).map(settings.codec()::decode);
      }
      return true;
    } catch (RuntimeException | OutOfMemoryError e) {
      return false;
    }
  }

  /** Returns whether the codec has taken a wrapper's bytes for a text, or only their beginning. */
  private boolean isMisread(MachineKind data, ByteBuffer bytes, C decoded) {
    ByteBuffer again;
    try {
      again = ByteBuffer.wrap(settings.codec().encode(decoded));
    } catch (RuntimeException e) { // a codec may read more than it still writes
      return false;
    }
    String text = Codec.strings().decode(bytes.slice());
    if (again.equals(bytes)) { // one command could be a text, but not a session and its use
      return !isFirst && data == SESSIONS && bytes.get(1) > 1 && text.equals(decoded);
    } else if (again.mismatch(bytes) == again.limit()) {
      // A release may drop the last fields of its own format, which may begin like a wrapper's.
      boolean mayBeOwn = started == PLAIN ? data != OWNING : data == started;
      boolean isNumber =
          data != PLAIN
              && (started != PLAIN || decoded instanceof Long)
              && started.inner(again).filter(it -> it.limit() == Long.BYTES).isPresent();
      return isNumber || (!mayBeOwn && !writerOf(again).equals(writerOf(bytes)));
    }
    return again.equals(ByteBuffer.wrap(Codec.strings().encode(text)));
  }

  /**
   * Returns the failure for a command that has passed the check and thrown, if its kind explains
   * that. It cannot unless some replica has got past the command.
   */
  Optional<StateMachineFailure> explain(Running<C> command, boolean wasPassed, Throwable thrown) {
    if (!command.run().id(command.index()).equals(last) || !(wasPassed || isNewcomer)) {
      return Optional.empty();
    }
    ByteBuffer bytes = command.bytes().slice();
    C decoded = command.decoded();
    boolean isRaw = decoded == null || decoded instanceof String || decoded instanceof byte[];
    if (MachineKind.ofCommand(bytes) != started && isRaw) {
      return Optional.of(started.failure(settings, "log", writerOf(bytes), thrown));
    } else if (decoded != null || started == PLAIN) {
      return Optional.empty();
    }
    String inner = isAroundParticipant(bytes) ? "" : " whose commands this codec cannot read";
    return Optional.of(started.failure(settings, "log", writerOf(bytes) + inner, thrown));
  }

  private static boolean isAroundParticipant(ByteBuffer bytes) {
    MachineKind outer = MachineKind.ofCommand(bytes);
    return outer != PLAIN
        && outer.inner(bytes).filter(it -> MachineKind.ofCommand(it) == PARTICIPANT).isPresent();
  }

  private static String writerOf(ByteBuffer bytes) {
    return MachineKind.ofCommand(bytes).text
        + (isAroundParticipant(bytes) ? " around " + PARTICIPANT.text : "");
  }
}
