package io.github.multipaxos.node.state;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.node.state.erase.Erasures;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The replicated state in a {@link io.github.multipaxos.Backup}, from which a new cluster is
 * restored. Its format is that of a snapshot.
 */
public final class BackupContent {

  private final Checkpoint state;
  private final InputStream application;

  private BackupContent(Checkpoint state, InputStream application) {
    this.state = state;
    this.application = application;
  }

  /**
   * Reads the first part of a backup, which holds the library's metadata, such as the cluster
   * configuration. The application's state stays in the stream until {@link #writeTo} copies it.
   */
  public static BackupContent readFrom(InputStream in) throws IOException {
    return new BackupContent(Checkpoint.readFrom(new DataInputStream(in)), in);
  }

  /** Returns the members at the time of the backup. */
  public ClusterConfiguration members() {
    return state.configuration();
  }

  /** Returns the replicated clock at the time of the backup. */
  public long timeMillis() {
    return state.timeMillis();
  }

  /**
   * Returns the highest node id in the backup, among past and present members and the proposers of
   * applied commands.
   */
  public int highestId() {
    return Math.max(state.configuration().lastId(), state.applied().highestOrigin());
  }

  /**
   * Writes the backed-up state as a snapshot at {@code slot}, where the log of the restored cluster
   * begins. Call only once, because it consumes the backup stream.
   *
   * @param slot must be above the slot of the backup
   */
  public void writeTo(long slot, OutputStream out) throws IOException {
    state
        .at(slot)
        .with(state.names().withoutMembers(), state.written(), application::transferTo)
        .with(Erasures.UNKNOWN)
        .writeTo(new DataOutputStream(out));
  }
}
