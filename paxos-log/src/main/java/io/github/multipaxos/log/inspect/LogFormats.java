package io.github.multipaxos.log.inspect;

import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.log.identity.DualCopyFile;
import io.github.multipaxos.log.identity.IdentityCopy;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.log.identity.PeersFile;
import io.github.multipaxos.record.LogRecord;
import java.nio.ByteBuffer;

/**
 * The decoders with which an inspection reads the parts of a data directory whose formats differ
 * between releases.
 *
 * @param identity the layout of the identity file
 * @param hasVoters whether the identity file lists the initial voters
 * @param peers the layout of the peers file
 * @param oldestRecords the lowest format version that frames may state for their records
 * @param newestRecords the highest such version
 * @param records decodes records of those versions
 */
public record LogFormats(
    DualCopyFile.Layout<IdentityCopy> identity,
    boolean hasVoters,
    DualCopyFile.Layout<PeersCopy> peers,
    short oldestRecords,
    short newestRecords,
    RecordReader records) {

  /** The formats that this release writes. */
  public static final LogFormats CURRENT =
      new LogFormats(
          IdentityFile.LAYOUT,
          true,
          PeersFile.LAYOUT,
          RecordCodec.OLDEST_VERSION,
          RecordCodec.VERSION,
          RecordCodec::read);

  /** Decodes the records of a frame. */
  @FunctionalInterface
  public interface RecordReader {
    /** Reads one record and leaves {@code from} positioned after it. */
    LogRecord read(ByteBuffer from) throws MalformedRecordException;
  }
}
