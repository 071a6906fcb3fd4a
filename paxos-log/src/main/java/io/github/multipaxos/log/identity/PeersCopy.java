package io.github.multipaxos.log.identity;

import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The content of the peers file, which stores two copies of it.
 *
 * @param incarnation the random id of the data directory to which the file belongs
 * @param generation a counter that increases with each update; the copy with the higher value is
 *     current
 * @param isAdmitted whether every other member has confirmed that it recorded this data directory,
 *     so that the node may vote (rule N4)
 * @param isRejected whether a peer has permanently rejected this data directory
 * @param knownPeers the recorded identity of each peer's data directory
 */
public record PeersCopy(
    long incarnation,
    long generation,
    boolean isAdmitted,
    boolean isRejected,
    SortedMap<NodeId, KnownPeer> knownPeers)
    implements DualCopyFile.Copy {

  /** The maximum length of one copy in bytes, which is also the file offset of the second copy. */
  static final int MAX_BYTES = 1 << 14;

  private static final int MAGIC = 0x4D505850; // "MPXP"
  private static final short VERSION = 2;
  private static final int ADMITTED = 1;
  private static final int REJECTED = 2;
  private static final int HEADER_BYTES = 28;
  private static final int PEER_BYTES = 48;
  private static final int CHECKSUM_BYTES = 4;
  private static final int MAX_PEERS = (MAX_BYTES - HEADER_BYTES - CHECKSUM_BYTES) / PEER_BYTES;

  /** Makes an unmodifiable copy of {@code knownPeers}. */
  public PeersCopy {
    knownPeers = Collections.unmodifiableSortedMap(new TreeMap<>(knownPeers));
  }

  /** Returns the content for a new data directory. */
  static PeersCopy first(long incarnation) {
    return new PeersCopy(incarnation, 1, false, false, new TreeMap<>());
  }

  PeersCopy with(KnownPeer peer) {
    TreeMap<NodeId, KnownPeer> more = new TreeMap<>(knownPeers);
    more.put(peer.node(), peer);
    return new PeersCopy(incarnation, generation + 1, isAdmitted, isRejected, more);
  }

  /**
   * Returns a copy of this content with fewer peers, to make room for new ones. Removes peers that
   * match {@code isEvictable}, lowest id first, until at most half of {@code MAX_PEERS} remain or
   * no peer matches.
   */
  PeersCopy evicting(Predicate<NodeId> isEvictable) {
    TreeMap<NodeId, KnownPeer> fewer = new TreeMap<>(knownPeers);
    int excess = Math.max(0, knownPeers.size() - MAX_PEERS / 2);
    knownPeers.keySet().stream().filter(isEvictable).limit(excess).forEach(fewer::remove);
    return new PeersCopy(incarnation, generation, isAdmitted, isRejected, fewer);
  }

  PeersCopy admitted() {
    return new PeersCopy(incarnation, generation + 1, true, isRejected, knownPeers);
  }

  PeersCopy rejected() {
    return new PeersCopy(incarnation, generation + 1, isAdmitted, true, knownPeers);
  }

  @Override
  public ByteBuffer encode() throws IOException {
    if (knownPeers.size() > MAX_PEERS) {
      throw new IOException(
          "the file supports up to " + MAX_PEERS + " peers, but there are " + knownPeers.size());
    }
    int checksumAt = HEADER_BYTES + knownPeers.size() * PEER_BYTES;
    ByteBuffer to = ByteBuffer.allocate(checksumAt + CHECKSUM_BYTES);
    to.putInt(MAGIC)
        .putShort(VERSION)
        .putShort((short) ((isAdmitted ? ADMITTED : 0) | (isRejected ? REJECTED : 0)));
    to.putLong(incarnation).putLong(generation).putInt(knownPeers.size());
    for (KnownPeer peer : knownPeers.values()) {
      to.putInt(peer.node().value()).putLong(peer.incarnation());
      to.putLong(peer.boot()).putLong(peer.bootId());
      Ballot ballot = peer.reached().ballot();
      to.putLong(ballot.counter()).putInt(ballot.node().value()).putLong(peer.reached().slot());
    }
    return to.putInt(checksum(to, checksumAt)).flip();
  }

  private static int checksum(ByteBuffer copy, int bytes) {
    CRC32C crc = new CRC32C();
    crc.update(copy.slice(0, bytes));
    return (int) crc.getValue();
  }

  /** Reads copy 0 or 1 from the peers file. Returns null if it is damaged. */
  static @Nullable PeersCopy read(String path, StorageFile file, int copy) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(MAX_BYTES);
    int bytes = file.read(buffer, (long) copy * MAX_BYTES);
    return decode(buffer.clear().limit(bytes), path);
  }

  /** Decodes a copy. Returns null if it is damaged. */
  static @Nullable PeersCopy decode(ByteBuffer from, String path) throws IOException {
    if (from.remaining() < HEADER_BYTES + CHECKSUM_BYTES || from.getInt(0) != MAGIC) {
      return null;
    }
    int peers = from.getInt(HEADER_BYTES - 4);
    if (peers < 0 || peers > (from.remaining() - HEADER_BYTES - CHECKSUM_BYTES) / PEER_BYTES) {
      return null;
    }
    int checksumAt = HEADER_BYTES + peers * PEER_BYTES;
    if (from.getInt(checksumAt) != checksum(from, checksumAt)) {
      return null;
    }
    LogFormat.checkVersion(path, from.getShort(4), VERSION);
    boolean isAdmitted = (from.getShort(6) & ADMITTED) != 0;
    boolean isRejected = (from.getShort(6) & REJECTED) != 0;
    long incarnation = from.getLong(8);
    long generation = from.getLong(16);
    return new PeersCopy(
        incarnation, generation, isAdmitted, isRejected, peers(from.position(HEADER_BYTES), peers));
  }

  private static SortedMap<NodeId, KnownPeer> peers(ByteBuffer from, int count) {
    SortedMap<NodeId, KnownPeer> knownPeers = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      NodeId node = NodeId.of(from.getInt());
      long incarnation = from.getLong();
      long boot = from.getLong();
      long bootId = from.getLong();
      Ballot ballot = new Ballot(from.getLong(), NodeId.of(from.getInt()));
      LogPosition reached = new LogPosition(ballot, from.getLong());
      knownPeers.put(node, new KnownPeer(node, incarnation, boot, bootId, reached));
    }
    return knownPeers;
  }
}
