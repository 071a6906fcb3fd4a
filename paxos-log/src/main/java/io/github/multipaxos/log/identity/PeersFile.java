package io.github.multipaxos.log.identity;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import java.io.Closeable;
import java.io.IOException;

/**
 * Stores the identity of each peer's data directory, to detect a peer that has lost its data. Also
 * stores whether all other members have recorded the identity of this node's data directory, and
 * whether a peer has permanently rejected that directory.
 */
public final class PeersFile implements Closeable {

  /**
   * The instructions for the operator if both copies in the peers file are damaged. The file
   * contains no promises or votes, so the node can create it again if the peers files of the other
   * members are intact.
   */
  private static final String REMEDY =
      "check the disk, then delete this file and start the node while all other members are"
          + " running: it creates a new one, and votes again when every other member has confirmed"
          + " its data directory";

  public static final DualCopyFile.Layout<PeersCopy> LAYOUT =
      new DualCopyFile.Layout<>(
          LogFormat.PEERS, "the peers file", PeersCopy.MAX_BYTES, 0, REMEDY, PeersCopy::read);

  private final DualCopyFile<PeersCopy> copies;

  private PeersFile(DualCopyFile<PeersCopy> copies) {
    this.copies = copies;
  }

  /** Creates the file durably, without any peers, and opens it. */
  public static PeersFile create(StorageDirectory directory, LogOwner owner) throws IOException {
    DualCopyFile.create(directory, LAYOUT, PeersCopy.first(owner.incarnation()));
    return new PeersFile(DualCopyFile.open(directory, LAYOUT));
  }

  /**
   * Opens the file and checks that it belongs to this data directory. The content is written again
   * and synced before it is used (rule D3).
   */
  public static PeersFile open(StorageDirectory directory, LogOwner owner) throws IOException {
    DualCopyFile<PeersCopy> copies = DualCopyFile.open(directory, LAYOUT);
    try {
      if (copies.newest().incarnation() != owner.incarnation()) {
        throw new IOException(
            copies.path()
                + " belongs to another data directory than the identity file next to it; restore"
                + " both files and the segments from the same copy");
      }
      copies.rewrite();
      return new PeersFile(copies);
    } catch (IOException | RuntimeException e) {
      copies.close();
      throw e;
    }
  }

  /**
   * Returns the content of the last synced write; before the first synced write, the content that
   * was read when the file was opened.
   */
  PeersCopy newest() {
    return copies.newest();
  }

  /** Writes the content durably. */
  void write(PeersCopy copy) throws IOException {
    copies.write(copy);
  }

  /** Writes the content without a sync. A power cut may undo the write. */
  void writeUnsynced(PeersCopy copy) throws IOException {
    copies.writeUnsynced(copy);
  }

  @Override
  public void close() throws IOException {
    copies.close();
  }
}
