package io.github.multipaxos;

import java.io.IOException;
import java.io.OutputStream;

/**
 * The state of a state machine at one point in the log, ready to be written. {@link
 * StateMachine#snapshot} creates it between two batches of commands. A background thread writes the
 * snapshot to disk while the state machine continues to apply commands.
 */
@FunctionalInterface
public interface Snapshot {

  /** What a state machine always returns if a {@link DiskState} holds all of its state. */
  Snapshot NONE = out -> {};

  /**
   * Writes the state as it was when this snapshot was created. The node buffers, checksums and
   * syncs the stream, and closes it. Called at most once.
   *
   * <p>If you wrap {@code out} in a stream with a buffer, such as a {@code BufferedOutputStream} or
   * an {@code ObjectOutputStream}, flush that stream before you return. Bytes left in its buffer
   * are missing from the snapshot, and cannot be recovered once the log has been compacted.
   *
   * @throws IOException if {@code out} throws it. The snapshot is then discarded, also if this
   *     method hides the exception; the log still holds the commands
   */
  void writeTo(OutputStream out) throws IOException;
}
