package io.github.multipaxos.log.segment;

/**
 * A position in the log.
 *
 * @param segment the segment number, starting at 1
 * @param offset the offset in the file of the segment
 */
public record SegmentOffset(long segment, long offset) implements Comparable<SegmentOffset> {

  /** Returns the position {@code bytes} later in the same segment. */
  public SegmentOffset plus(long bytes) {
    return new SegmentOffset(segment, offset + bytes);
  }

  @Override
  public int compareTo(SegmentOffset other) {
    int bySegment = Long.compare(segment, other.segment);
    return bySegment != 0 ? bySegment : Long.compare(offset, other.offset);
  }
}
