package io.github.multipaxos.log.inspect;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.format.UnsupportedFormatException;
import io.github.multipaxos.log.segment.SegmentHeader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads and checks the header of one segment for {@link LogInspection}. */
final class SegmentHeaderInspection {

  private final StorageFile file;
  private final String path;
  private final LogVisitor visitor;

  SegmentHeaderInspection(StorageFile file, String path, LogVisitor visitor) {
    this.file = file;
    this.path = path;
    this.visitor = visitor;
  }

  /**
   * The segment header that the inspection uses to locate and verify frames. Its segment length is
   * capped at the size of the file, which may have been truncated.
   *
   * @param header the header of the segment, or a header with assumed values if the stored header
   *     is damaged
   * @param isOwn true if the header was read from the file, false if its values are assumed
   * @param cut the problem to report once the frames have been inspected, if the file is truncated;
   *     otherwise null
   */
  record UsableHeader(SegmentHeader header, boolean isOwn, @Nullable LogFinding cut) {}

  /**
   * Returns the header to use for reading the frames; null if they cannot be read.
   *
   * @param owner the node and data directory to which the log belongs; null if it is unknown
   * @param number the segment number in the file name
   * @param sequence the sequence number of the first frame, used if the header is damaged
   */
  @Nullable UsableHeader inspect(@Nullable LogOwner owner, long number, long sequence)
      throws IOException {
    SegmentHeader header;
    try {
      header = SegmentHeader.parse(file, path);
    } catch (UnsupportedFormatException e) {
      visitor.finding(LogFinding.unreadable(path, 0, SegmentHeader.BYTES, e.problem()));
      return null;
    } catch (DamagedLogException e) {
      return assumeHeader(owner, number, sequence, e.problem());
    }
    return checkHeader(header, owner, number) ? fitToFile(header) : null;
  }

  private boolean checkHeader(SegmentHeader header, @Nullable LogOwner owner, long number) {
    if (!header.owner().equals(owner) || header.segment() != number) {
      visitor.finding(
          LogFinding.damaged(
              path,
              0,
              SegmentHeader.BYTES,
              "the file is segment "
                  + header.segment()
                  + " of "
                  + header.owner()
                  + ", and was moved or copied here"));
      return false;
    }
    int blockBytes = header.blockBytes();
    if (Integer.bitCount(blockBytes) != 1 || blockBytes < LogFormat.SECTOR_BYTES) {
      String what =
          "its block size is " + blockBytes + " bytes, which this release does not support";
      visitor.finding(LogFinding.unreadable(path, 0, SegmentHeader.BYTES, what));
      return false;
    }
    return true;
  }

  private @Nullable UsableHeader assumeHeader(
      @Nullable LogOwner owner, long number, long sequence, String what) throws IOException {
    String next =
        owner == null
            ? ", and no intact file says to which node this log belongs, so the frames cannot be"
                + " checked"
            : "; frames are searched for at every sector";
    visitor.finding(LogFinding.damaged(path, 0, SegmentHeader.BYTES, what + next));
    return owner == null
        ? null
        : new UsableHeader(
            new SegmentHeader(
                owner, number, wholeSectors(file.size()), LogFormat.SECTOR_BYTES, 0, sequence),
            false,
            null);
  }

  private UsableHeader fitToFile(SegmentHeader header) throws IOException {
    long bytes = file.size();
    if (bytes >= header.segmentBytes()) {
      return new UsableHeader(header, true, null);
    }
    LogFinding cut =
        LogFinding.damaged(
            path,
            bytes,
            header.segmentBytes() - bytes,
            "the file is " + bytes + " bytes long, but was " + header.segmentBytes());
    return new UsableHeader(header.withSegmentBytes(wholeSectors(bytes)), true, cut);
  }

  private static long wholeSectors(long bytes) {
    return bytes & -LogFormat.SECTOR_BYTES;
  }
}
