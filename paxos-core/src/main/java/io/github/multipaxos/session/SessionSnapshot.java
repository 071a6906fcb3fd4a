package io.github.multipaxos.session;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;

/**
 * The snapshot of all sessions. Replicas that have applied the same commands write the same bytes.
 *
 * @param limits the limits under which the sessions were created
 * @param counters the counters of the session table
 * @param sessions copies of the sessions, in the order of their ids
 */
record SessionSnapshot(
    SessionLimits limits, SessionTable.Counters counters, List<SessionState> sessions) {

  private static final int FORMAT = 1;

  /** Adds the forgotten commands to each session. Only wide requests, of level 8, lead to it. */
  private static final int WIDE_FORMAT = 2;

  private static final int NO_BYTES = -1;

  static SessionSnapshot of(SessionTable table, SessionLimits limits) {
    return new SessionSnapshot(limits, table.counters(), table.copies());
  }

  void writeTo(DataOutputStream out) throws IOException {
    boolean isWide = sessions.stream().anyMatch(it -> it.forgotten().length > 0);
    out.writeInt(isWide ? WIDE_FORMAT : FORMAT);
    out.writeLong(limits.maxBytes());
    out.writeInt(limits.maxResultBytes());
    out.writeInt(limits.maxInFlightCommands());
    out.writeLong(limits.maxTtlMillis());
    out.writeLong(counters.lastSlot());
    out.writeInt(counters.openedInSlot());
    out.writeLong(counters.lastNumber());
    out.writeInt(sessions.size());
    for (SessionState session : sessions) {
      write(session, out);
      if (isWide) {
        byte[] forgotten = session.forgotten();
        out.writeInt(forgotten.length);
        out.write(forgotten);
      }
    }
  }

  private static void write(SessionState session, DataOutputStream out) throws IOException {
    out.writeLong(session.id().slot());
    out.writeInt(session.id().index());
    out.writeLong(session.ttlMillis());
    out.writeLong(session.deadlineMillis());
    out.writeLong(session.acknowledgedThrough());
    SessionResults results = session.results();
    out.writeInt(results.size());
    for (int index = 0; index < results.size(); index++) {
      out.writeLong(results.sequence(index));
      out.writeLong(results.number(index));
      byte[] bytes = results.bytes(index);
      out.writeInt(bytes == null ? NO_BYTES : bytes.length);
      out.write(bytes == null ? new byte[0] : bytes);
    }
  }

  /** Reads a session table without consuming any bytes after it. */
  static SessionTable read(DataInputStream in, SessionLimits limits) throws IOException {
    int format = in.readInt();
    if (format != FORMAT && format != WIDE_FORMAT) {
      throw new IOException(
          "session snapshot has format " + format + ", but this release reads only 1 and 2");
    }
    requireEqual(limitsFrom(in), limits);
    SessionTable table =
        new SessionTable(
            limits, new SessionTable.Counters(in.readLong(), in.readInt(), in.readLong()));
    for (int left = in.readInt(); left > 0; left--) {
      SessionState session = readSession(in, table);
      if (format == WIDE_FORMAT) {
        session.setForgotten(readBytes(in, in.readInt()));
      }
    }
    return table;
  }

  private static SessionLimits limitsFrom(DataInputStream in) throws IOException {
    return new SessionLimits(in.readLong(), in.readInt(), in.readInt(), in.readLong());
  }

  private static void requireEqual(SessionLimits found, SessionLimits limits) throws IOException {
    if (!found.equals(limits)) {
      throw new IOException(
          "the sessions in the snapshot were created with "
              + found
              + ", but this node is configured with "
              + limits
              + "; configure every node with the limits that the cluster was started with");
    }
  }

  private static SessionState readSession(DataInputStream in, SessionTable table)
      throws IOException {
    SessionState session =
        new SessionState(
            new SessionId(in.readLong(), in.readInt()),
            in.readLong(),
            in.readLong(),
            in.readLong());
    table.add(session);
    for (int left = in.readInt(); left > 0; left--) {
      long sequence = in.readLong();
      long number = in.readLong();
      int size = in.readInt();
      table.add(session, sequence, number, size == NO_BYTES ? null : readBytes(in, size));
    }
    return session;
  }

  private static byte[] readBytes(DataInputStream in, int size) throws IOException {
    byte[] bytes = in.readNBytes(size);
    if (bytes.length < size) {
      throw new EOFException("session snapshot is truncated");
    }
    return bytes;
  }
}
