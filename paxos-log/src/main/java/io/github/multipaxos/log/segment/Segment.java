package io.github.multipaxos.log.segment;

import io.github.multipaxos.log.file.StorageFile;
import java.io.Closeable;
import java.io.IOException;

/**
 * An open segment.
 *
 * @param header the segment header
 * @param file the open file
 * @param path the path of the file, for log lines and error messages
 */
public record Segment(SegmentHeader header, StorageFile file, String path) implements Closeable {

  /** Returns the segment number. */
  public long number() {
    return header.segment();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
