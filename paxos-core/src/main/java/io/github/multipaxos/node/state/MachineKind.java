package io.github.multipaxos.node.state;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outermost wrapper of a state machine. No data records it, so it is told from the first bytes
 * of a command or snapshot. Those of an application may look alike: this is a suspicion, no proof.
 */
enum MachineKind {
  PLAIN("a plain StateMachine", "", ""),
  SESSIONS("a SessionMachine", "session.SessionMachine", "session.SessionCodec"),
  OWNING(
      "OwningSessions (a RecordMachine, a ServiceMachine or Coordination)",
      "session.OwningSessions",
      "session.SessionRequest"),
  PARTICIPANT(
      "a ParticipantMachine",
      "commit.participant.ParticipantMachine",
      "commit.participant.ParticipantCommand");

  /** What {@link #isSurelyOwning} needs. */
  static final int OWNING_BYTES = 32;

  private static final String LIBRARY = "io.github.multipaxos.";
  private static final int SESSIONS_MARK = 1;
  private static final int OWNING_MARK = 0x4f574e31;
  private static final int PARTICIPANT_MARK = 0x50415231;
  private static final int KEY_BYTES = 1 + Long.BYTES;
  private static final int OPEN_BYTES = 2 + Long.BYTES;
  private static final int RENEWAL_BYTES = OPEN_BYTES + Integer.BYTES;
  private static final int EXEC_BYTES = RENEWAL_BYTES + 2 * Long.BYTES;
  private static final int MAX_XID_PART = 64;

  final String text;

  // By name, because the node depends on none of the wrappers.
  private final String machine;
  private final String codec;

  MachineKind(String text, String machine, String codec) {
    this.text = text;
    this.machine = LIBRARY + machine;
    this.codec = LIBRARY + codec;
  }

  /** Returns the kind of a node; empty if the application has put a wrapper of its own around. */
  @SuppressWarnings("ReferenceEquality") // a wrapper returns another object
  static Optional<MachineKind> of(NodeSettings<?, ?> node) {
    StateMachine<?, ?> machine = node.machine();
    if (node.isWitness()) {
      return Optional.empty();
    }
    for (MachineKind kind : values()) {
      boolean hasMachine = machine.getClass().getName().equals(kind.machine);
      boolean hasCodec = node.codec().getClass().getNestHost().getName().equals(kind.codec);
      if (hasMachine || hasCodec) {
        return hasMachine && hasCodec ? Optional.of(kind) : Optional.empty();
      }
    }
    return machine.innermost() == machine ? Optional.of(PLAIN) : Optional.empty();
  }

  /** Returns the failure of a node of this kind, whose log or snapshot has another. */
  StateMachineFailure failure(
      NodeSettings<?, ?> node, String place, String writer, @Nullable Throwable cause) {
    return new StateMachineFailure(
        "the data is of another kind of state machine: the "
            + place
            + " was written by "
            + writer
            + ", but this node was started with "
            + text
            + ", of the class "
            + node.machine().innermost().getClass().getName()
            + ". Nothing is lost: start it with the state machine, the codec and the release that"
            + " the cluster has had. Another kind needs a new cluster with empty data directories,"
            + " or a new group (docs/use/plain.md)",
        cause);
  }

  /** Returns the kind that a command looks like. Its position must be 0. */
  static MachineKind ofCommand(ByteBuffer in) {
    int size = in.limit();
    boolean hasKey = size > KEY_BYTES && (in.get(0) == -2 || in.get(0) == -3);
    if ((size == 1 && in.get(0) == -1) || (hasKey && isOfSessions(after(KEY_BYTES, in)))) {
      return OWNING;
    } else if (isOfParticipant(in)) {
      return PARTICIPANT;
    }
    return isOfSessions(in) ? SESSIONS : PLAIN;
  }

  private static boolean isOfSessions(ByteBuffer in) {
    int size = in.limit();
    return switch (size >= 2 && in.get(0) == 1 ? in.get(1) : -1) {
      case 0 -> true;
      case 1 -> size == OPEN_BYTES && in.getLong(2) > 0;
      case 2 -> size >= EXEC_BYTES && isSmall(in.getLong(2)) && isSmall(in.getLong(RENEWAL_BYTES));
      case 3, 4 -> size == RENEWAL_BYTES && isSmall(in.getLong(2));
      default -> false;
    };
  }

  private static boolean isOfParticipant(ByteBuffer in) {
    int size = in.limit();
    return switch (size >= 2 && in.get(0) == 1 ? in.get(1) : -1) {
      case 0 -> size >= 6 && in.getInt(2) == size - 6;
      case 1 -> size == 2;
      case 2, 3, 4, 5 ->
          size > 14 && in.getInt(2) != 0 && in.getInt(6) > 0 && in.getInt(6) <= MAX_XID_PART;
      default -> false;
    };
  }

  /** Returns the application's command in one of this kind; empty if there is not just one. */
  Optional<ByteBuffer> inner(ByteBuffer in) {
    return switch (this) {
      case PLAIN -> Optional.of(in);
      case OWNING -> in.limit() == 1 ? Optional.empty() : SESSIONS.inner(after(KEY_BYTES, in));
      case PARTICIPANT -> in.get(1) == 0 ? Optional.of(after(6, in)) : Optional.empty();
      case SESSIONS ->
          in.get(1) == 0 || in.get(1) == 2
              ? Optional.of(after(in.get(1) == 0 ? 2 : EXEC_BYTES, in))
              : Optional.empty();
    };
  }

  /** Returns whether the snapshot of some wrapper begins with these four bytes. */
  static boolean isWrapperMark(int first) {
    return first == OWNING_MARK || first == PARTICIPANT_MARK || first == SESSIONS_MARK;
  }

  /** Returns the kind that the beginning of a snapshot looks like. */
  static MachineKind ofSnapshot(ByteBuffer in) {
    return switch (in.limit() >= 16 ? in.getInt(0) : 0) {
      case OWNING_MARK -> OWNING;
      case PARTICIPANT_MARK -> PARTICIPANT;
      case SESSIONS_MARK -> hasSessionLimits(in) ? SESSIONS : PLAIN;
      default -> PLAIN;
    };
  }

  /** Checks more than the mark: the two clocks, and the first session or the format after them. */
  static boolean isSurelyOwning(ByteBuffer in) {
    return in.limit() >= OWNING_BYTES
        && in.getInt(0) == OWNING_MARK
        && in.getLong(4) >= 0
        && in.getLong(4) <= Math.min(in.getLong(12), 1L << 44)
        && isSmall(in.getInt(20) == 0 ? in.getInt(24) : in.getLong(24));
  }

  private static boolean hasSessionLimits(ByteBuffer in) {
    return in.limit() >= 52
        && in.getInt(12) >= 0
        && in.getLong(4) / 2 >= Math.max(in.getInt(12), in.getInt(16))
        && in.getInt(16) > 0
        && in.getInt(16) <= 1 << 16
        && isSmall(in.getLong(20));
  }

  private static boolean isSmall(long value) {
    return value > 0 && value < 1L << 40;
  }

  private static ByteBuffer after(int bytes, ByteBuffer in) {
    return in.slice(bytes, in.limit() - bytes);
  }
}
