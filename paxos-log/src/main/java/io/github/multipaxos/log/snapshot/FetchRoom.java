package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.util.List;

/** Keeps a fetch that cannot complete from taking the room that the log needs. */
final class FetchRoom {

  private final StorageDirectory directory;
  private long segmentBytes;

  FetchRoom(StorageDirectory directory) {
    this.directory = directory;
  }

  /**
   * Throws unless the disk has room for the rest of a snapshot and for another segment. A snapshot
   * that is smaller than a segment leaves only its own size, since it lets the log shrink.
   */
  void require(SnapshotId snapshot, long missingBytes) throws IOException {
    long usable = directory.usableBytes();
    if (missingBytes <= 0 || usable - missingBytes >= snapshot.bytes()) {
      return;
    }
    long forLog = Math.min(snapshot.bytes(), segmentBytes());
    if (usable - missingBytes < forLog) {
      throw new ShortageException(
          "the snapshot of slot "
              + snapshot.slot()
              + " needs "
              + missingBytes
              + " more bytes in "
              + directory
              + " and the log "
              + forLog
              + ", but only "
              + usable
              + " are free; free at least "
              + (missingBytes + forLog - usable)
              + " bytes, and the node continues",
          null);
    }
  }

  private long segmentBytes() throws IOException {
    List<Long> segments =
        segmentBytes > 0 ? List.of() : DataDirectoryFiles.segmentsIn(directory.list());
    if (!segments.isEmpty()) {
      String name = LogFormat.segmentName(segments.get(segments.size() - 1));
      try (StorageFile file = directory.openToRead(name)) {
        segmentBytes = file.size();
      }
    }
    return segmentBytes;
  }
}
