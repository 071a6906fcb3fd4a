package io.github.multipaxos.cli.file;

import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.MachineKind;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Passes over what {@code OwningSessions} and {@code SessionMachine} write before the state of the
 * application. Unlike their {@code restore}, it keeps no session and no result in memory.
 */
final class StoredSessions {

  /** The word of {@code OwningSessions} in a kind. */
  static final String OWNING = "owning-sessions/";

  /** The word of {@code SessionMachine} in a kind. */
  static final String PLAIN = "sessions/";

  private static final int OWNING_FORMAT = 0x4f574e31;
  private static final int HELD_BACK_FORMAT = 0x4f574e32;
  private static final int WIDE_FORMAT = 2;
  private static final int ID_BYTES = Long.BYTES + Integer.BYTES;
  private static final int LIMITS_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;
  private static final int COUNTERS_BYTES = 2 * Long.BYTES + Integer.BYTES;

  private StoredSessions() {}

  /**
   * Returns the kind of a snapshot. Below level 9 it records none, but {@code OwningSessions} has
   * always begun its part with a mark, which this method then reads from the stream.
   */
  static MachineKind kindOf(Checkpoint head, InputStream rest) throws IOException {
    if (!head.written().kind().equals(MachineKind.UNKNOWN)) {
      return head.written().kind();
    }
    byte[] first = rest.readNBytes(Integer.BYTES);
    return first.length == Integer.BYTES && ByteBuffer.wrap(first).getInt() == OWNING_FORMAT
        ? new MachineKind(OWNING)
        : MachineKind.UNKNOWN;
  }

  /** Returns whether the application's commands and state lie in nothing but sessions, if that. */
  static boolean isOnlyWrapper(MachineKind kind) {
    return kind.words().matches("(" + OWNING + "|" + PLAIN + ")?(plain)?");
  }

  /** Skips the sessions of a snapshot of this kind, if it has any. */
  static void skip(MachineKind kind, DataInputStream in) throws IOException {
    if (kind.words().startsWith(OWNING)) {
      int format = in.readInt();
      if (format != OWNING_FORMAT && format != HELD_BACK_FORMAT) {
        throw unknownFormat();
      }
      in.skipNBytes(2 * Long.BYTES); // the clocks
      in.skipNBytes((long) in.readInt() * (ID_BYTES + Long.BYTES)); // the keys, which are secret
      skipTable(in);
    } else if (kind.words().startsWith(PLAIN)) {
      skipTable(in);
    }
  }

  private static void skipTable(DataInputStream in) throws IOException {
    int format = in.readInt();
    if (format < 1 || format > WIDE_FORMAT) {
      throw unknownFormat();
    }
    in.skipNBytes(LIMITS_BYTES + COUNTERS_BYTES);
    for (int sessions = in.readInt(); sessions > 0; sessions--) {
      in.skipNBytes(ID_BYTES + 3 * Long.BYTES);
      for (int results = in.readInt(); results > 0; results--) {
        in.skipNBytes(2 * Long.BYTES);
        in.skipNBytes(in.readInt()); // it is -1 for a result that was dropped
      }
      if (format == WIDE_FORMAT) {
        in.skipNBytes(in.readInt());
      }
    }
  }

  private static IOException unknownFormat() {
    return new IOException("its sessions have a format that this release does not read");
  }
}
