/**
 * The frames of a segment. A frame contains records that were synced together.
 *
 * <p>Each sector begins with a stamp, and each checksum includes the position of the data. Data of
 * an earlier segment in the same file, of another position or of another log is therefore never
 * accepted, and a sector that was never written is recognized.
 *
 * <p>Read {@link io.github.multipaxos.log.frame.FrameHeader} first. {@link
 * io.github.multipaxos.log.frame.BatchEncoder} writes frames, and {@link
 * io.github.multipaxos.log.frame.LogFrameReader} reads them.
 */
@NullMarked
package io.github.multipaxos.log.frame;

import org.jspecify.annotations.NullMarked;
