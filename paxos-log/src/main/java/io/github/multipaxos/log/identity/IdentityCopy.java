package io.github.multipaxos.log.identity;

import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.Advice;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.format.UnsupportedFormatException;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The content of the identity file, which stores two copies of it.
 *
 * @param owner the node and data directory to which the log belongs
 * @param epoch the initial configuration: the epoch and the voters with which the log was created
 * @param generation a counter that increases with each update; the copy with the higher value is
 *     current
 * @param boots the boot count, and the random ids of the latest boots
 * @param firstSegment the oldest segment that must exist
 * @param lastSegment the newest segment that must exist; 0 before the first one is created
 */
public record IdentityCopy(
    LogOwner owner, Epoch epoch, long generation, Boots boots, long firstSegment, long lastSegment)
    implements DualCopyFile.Copy {

  private static final int HEADER_BYTES = 128;

  /** The maximum number of voters that fit into the identity file. */
  static final int MAX_VOTERS = 127;

  /**
   * The maximum number of 8-byte words after the header: the random ids of the latest boots, the
   * number of the initial configuration, and its voters.
   */
  private static final int MAX_WORDS = Boots.MAX_BOOT_IDS + 1 + MAX_VOTERS;

  /** The maximum length of one encoded copy of the identity, in bytes. */
  static final int MAX_BYTES = HEADER_BYTES + MAX_WORDS * Long.BYTES;

  /**
   * The distance between the two copies in the identity file, in bytes. It is large enough that no
   * disk writes both copies in one operation.
   */
  static final int DISTANCE_BYTES = 1 << 14;

  private static final int MAGIC = 0x4D505849; // "MPXI"
  private static final short VERSION = 3;
  private static final short MIGRATED_VERSION = 2; // read by paxos migrate
  private static final int VOTERS_AT = 118;
  private static final int WORDS_AT = 120;
  private static final int CHECKSUM_AT = 124;

  /** Returns the identity of a new data directory. */
  static IdentityCopy first(LogOwner owner, Epoch epoch) {
    return new IdentityCopy(owner, epoch, 1, Boots.NONE, 1, 0);
  }

  @Override
  public ByteBuffer encode() {
    int words = boots.bootIds().size() + 1 + epoch.voters().size();
    ByteBuffer to = ByteBuffer.allocate(HEADER_BYTES + words * Long.BYTES);
    to.putInt(MAGIC).putShort(VERSION).putShort((short) 0);
    to.putLong(generation).putLong(owner.incarnation()).putLong(boots.boot());
    to.putLong(firstSegment).putLong(lastSegment).putInt(owner.node().value());
    LogFormat.putCluster(to, owner.cluster());
    to.putShort(VOTERS_AT, (short) epoch.voters().size());
    to.putInt(WORDS_AT, words).position(HEADER_BYTES);
    boots.bootIds().forEach(to::putLong);
    to.putLong(epoch.number());
    epoch.voters().forEach(voter -> to.putLong(voter.value()));
    return to.putInt(CHECKSUM_AT, checksum(to, words)).clear();
  }

  private static int checksum(ByteBuffer copy, int words) {
    CRC32C crc = new CRC32C();
    crc.update(copy.slice(0, CHECKSUM_AT));
    crc.update(copy.slice(HEADER_BYTES, words * Long.BYTES));
    return (int) crc.getValue();
  }

  /** Reads copy 0 or 1 from the identity file. Returns null if it is damaged. */
  static @Nullable IdentityCopy read(String path, StorageFile file, int copy) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(MAX_BYTES);
    file.read(buffer, (long) copy * DISTANCE_BYTES);
    return decode(buffer.clear(), path);
  }

  /** Decodes a copy. Returns null if it is damaged. */
  static @Nullable IdentityCopy decode(ByteBuffer from, String path) throws IOException {
    int words = from.getInt(WORDS_AT);
    if (from.getInt(0) != MAGIC || words < 0 || words > MAX_WORDS) {
      return null;
    }
    if (from.getInt(CHECKSUM_AT) != checksum(from, words)) {
      return null;
    }
    if (from.getShort(4) == MIGRATED_VERSION) {
      throw new UnsupportedFormatException(path, MIGRATED_VERSION, VERSION, Advice.MIGRATE);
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
    int voters = from.getShort(VOTERS_AT);
    Boots boots = new Boots(boot, words(from.position(HEADER_BYTES), words - 1 - voters));
    Epoch epoch = new Epoch(from.getLong(), ids(words(from, voters)));
    return new IdentityCopy(owner, epoch, generation, boots, firstSegment, lastSegment);
  }

  private static List<Long> words(ByteBuffer from, int count) {
    List<Long> words = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      words.add(from.getLong());
    }
    return words;
  }

  private static SortedSet<NodeId> ids(List<Long> words) {
    SortedSet<NodeId> ids = new TreeSet<>();
    words.forEach(word -> ids.add(NodeId.of(Math.toIntExact(word))));
    return ids;
  }

  IdentityCopy withBoot(long bootId, long newLastSegment) {
    return new IdentityCopy(
        owner, epoch, generation + 1, boots.opened(bootId), firstSegment, newLastSegment);
  }

  IdentityCopy withLastSegment(long newLastSegment) {
    return new IdentityCopy(owner, epoch, generation + 1, boots, firstSegment, newLastSegment);
  }

  IdentityCopy withFirstSegment(long newFirstSegment) {
    return new IdentityCopy(owner, epoch, generation + 1, boots, newFirstSegment, lastSegment);
  }
}
