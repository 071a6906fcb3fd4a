package io.github.multipaxos.log.legacy;

import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.identity.IdentityCopy;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Decodes format 2 of the identity file, which lists no voters. */
final class LegacyIdentity {

  private static final int MAGIC = 0x4D505849; // "MPXI"
  private static final short VERSION = 2;
  private static final int DISTANCE_BYTES = 1 << 14;
  private static final int COUNT_AT = 120;
  private static final int CHECKSUM_AT = 124;
  private static final int HEADER_BYTES = 128;
  private static final int MAX_BOOT_IDS = 256;

  private LegacyIdentity() {}

  /** Reads copy 0 or 1. Returns null if it is damaged. */
  static @Nullable IdentityCopy read(String path, StorageFile file, int copy) throws IOException {
    ByteBuffer from = ByteBuffer.allocate(HEADER_BYTES + MAX_BOOT_IDS * Long.BYTES);
    file.read(from, (long) copy * DISTANCE_BYTES);
    int count = from.clear().getInt(COUNT_AT);
    if (from.getInt(0) != MAGIC || count < 0 || count > MAX_BOOT_IDS) {
      return null;
    }
    CRC32C crc = new CRC32C();
    crc.update(from.slice(0, CHECKSUM_AT));
    crc.update(from.slice(HEADER_BYTES, count * Long.BYTES));
    if (from.getInt(CHECKSUM_AT) != (int) crc.getValue()) {
      return null;
    }
    LogFormat.checkVersion(path, from.getShort(4), VERSION);
    from.position(8);
    long generation = from.getLong();
    long incarnation = from.getLong();
    long boot = from.getLong();
    long firstSegment = from.getLong();
    long lastSegment = from.getLong();
    NodeId node = NodeId.of(from.getInt());
    LogOwner owner = new LogOwner(LogFormat.getCluster(from), node, incarnation);
    List<Long> bootIds = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      bootIds.add(from.getLong(HEADER_BYTES + i * Long.BYTES));
    }
    Boots boots = new Boots(boot, bootIds);
    return new IdentityCopy(
        owner, Epoch.first(List.of()), generation, boots, firstSegment, lastSegment);
  }
}
