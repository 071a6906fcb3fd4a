package io.github.multipaxos.log.inspect;

/**
 * An intact frame that an inspection found.
 *
 * @param file the path of the segment
 * @param offset the offset in the file at which the frame begins
 * @param bytes the length of the frame in the file, with its padding
 * @param sequence the frame's sequence number in the log, starting at 1
 * @param recordCount the number of records; 0 in a fence (a durability marker)
 */
public record LogFrame(String file, long offset, long bytes, long sequence, int recordCount) {}
