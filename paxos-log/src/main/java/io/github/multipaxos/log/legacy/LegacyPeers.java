package io.github.multipaxos.log.legacy;

import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Decodes format 1 of the peers file, which does not say how far the log of a peer has got. */
final class LegacyPeers {

  private static final int MAGIC = 0x4D505850; // "MPXP"
  private static final short VERSION = 1;
  private static final int COPY_BYTES = 1 << 14;
  private static final int COUNT_AT = 24;
  private static final int HEADER_BYTES = 28;
  private static final int PEER_BYTES = 28;
  private static final int ADMITTED = 1;
  private static final int REJECTED = 2;

  private LegacyPeers() {}

  /** Reads copy 0 or 1. Returns null if it is damaged. */
  static @Nullable PeersCopy read(String path, StorageFile file, int copy) throws IOException {
    ByteBuffer from = ByteBuffer.allocate(COPY_BYTES);
    int room = file.read(from, (long) copy * COPY_BYTES) - HEADER_BYTES - Integer.BYTES;
    int count = from.clear().getInt(COUNT_AT);
    if (room < 0 || from.getInt(0) != MAGIC || count < 0 || count > room / PEER_BYTES) {
      return null;
    }
    int checksumAt = HEADER_BYTES + count * PEER_BYTES;
    CRC32C crc = new CRC32C();
    crc.update(from.slice(0, checksumAt));
    if (from.getInt(checksumAt) != (int) crc.getValue()) {
      return null;
    }
    LogFormat.checkVersion(path, from.getShort(4), VERSION);
    SortedMap<NodeId, KnownPeer> peers = new TreeMap<>();
    from.position(HEADER_BYTES);
    for (int i = 0; i < count; i++) {
      NodeId node = NodeId.of(from.getInt());
      peers.put(
          node,
          new KnownPeer(node, from.getLong(), from.getLong(), from.getLong(), LogPosition.NONE));
    }
    short flags = from.getShort(6);
    return new PeersCopy(
        from.getLong(8), from.getLong(16), (flags & ADMITTED) != 0, (flags & REJECTED) != 0, peers);
  }
}
