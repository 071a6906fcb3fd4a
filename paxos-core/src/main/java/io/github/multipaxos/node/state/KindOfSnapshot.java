package io.github.multipaxos.node.state;

import static io.github.multipaxos.node.state.MachineKind.PLAIN;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.retry.StoredResults;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;

/**
 * The stream from which a state machine is restored. Keeps its beginning, to notice that it is of
 * another {@link MachineKind}. Its looks stop nothing: the restore must also fail, lose a part, or
 * pass the wrapper by.
 */
final class KindOfSnapshot extends InputStream {

  private static final int HEAD_BYTES = 4096;

  private final NodeSettings<?, ?> settings;
  private final PushbackInputStream in;
  private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
  private final int restores = StoredResults.current().restores();
  private boolean hasForeignSessions;

  KindOfSnapshot(NodeSettings<?, ?> settings, InputStream in) {
    this.settings = settings;
    this.in = new PushbackInputStream(in, MachineKind.OWNING_BYTES);
  }

  /** Looks whether a plain state machine gets sessions that it would not write itself. */
  void beforeRestore(StateMachine<?, ?> machine) throws IOException {
    if (MachineKind.of(settings).orElse(null) == PLAIN) {
      byte[] start = in.readNBytes(MachineKind.OWNING_BYTES);
      in.unread(start);
      ByteBuffer bytes = ByteBuffer.wrap(start);
      if (MachineKind.isSurelyOwning(bytes)) {
        var unused = writesOnlyTheStartOf(bytes, machine);
        hasForeignSessions = bytes.position() < Integer.BYTES; // it lacks their mark
      }
    }
  }

  @Override
  public int read() throws IOException {
    int next = in.read();
    if (next >= 0 && head.hasRemaining()) {
      head.put((byte) next);
    }
    return next;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    int count = in.read(to, offset, length);
    head.put(to, offset, Math.min(Math.max(0, count), head.remaining()));
    return count;
  }

  @Override
  public int available() throws IOException {
    return in.available();
  }

  /** Leaves the stream open, as the node closes it: {@link #explain} may have to read on. */
  @Override
  public void close() {}

  /** Throws if another kind is why the restore has failed. */
  void explain(Throwable thrown) throws IOException, StateMachineFailure {
    MachineKind started = MachineKind.of(settings).orElse(null);
    if (started != null) {
      MachineKind data = MachineKind.ofSnapshot(wholeHead());
      if (data != started) {
        throw started.failure(settings, "snapshot", data.text, thrown);
      }
    }
  }

  /**
   * Throws if a plain state machine has taken a wrapper's header, or all of its bytes, for its
   * state.
   *
   * @param hasStore whether there is a store on disk, which has its own check of what is unread
   */
  void checkRestored(StateMachine<?, ?> machine, boolean hasStore)
      throws IOException, StateMachineFailure {
    boolean hasMissedMark = head.position() < Integer.BYTES && !hasStore;
    if ((hasMissedMark || MachineKind.isWrapperMark(head.getInt(0)))
        && MachineKind.of(settings).orElse(null) == PLAIN) {
      ByteBuffer bytes = wholeHead();
      MachineKind data = MachineKind.ofSnapshot(bytes);
      boolean isSwallowed =
          hasForeignSessions
              && StoredResults.current().restores() == restores; // or it converts them
      if (data != PLAIN && (hasMissedMark || isSwallowed || writesOnlyTheStartOf(bytes, machine))) {
        throw PLAIN.failure(settings, "snapshot", data.text, null);
      }
    }
  }

  private ByteBuffer wholeHead() throws IOException {
    return head.put(in.readNBytes(head.remaining())).slice(0, head.position());
  }

  private static boolean writesOnlyTheStartOf(ByteBuffer bytes, StateMachine<?, ?> machine) {
    OutputStream comparing =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            if (!bytes.hasRemaining() || bytes.get(bytes.position()) != (byte) value) {
              throw new IOException("the state is not the beginning of the snapshot");
            }
            bytes.position(bytes.position() + 1);
          }
        };
    try {
      machine.snapshot().writeTo(comparing);
      return bytes.position() > 0 && bytes.hasRemaining();
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }
}
