/**
 * A durable, segmented and checksummed write-ahead log in files, with group commit.
 *
 * <p>Applications use {@link io.github.multipaxos.log.FileLog} and {@link
 * io.github.multipaxos.log.FileLogOptions}. Everything else is in packages that applications cannot
 * use. Each package may use only those above it:
 *
 * <dl>
 *   <dt>{@code file}
 *   <dd>the file system operations that the log needs
 *   <dt>{@code format}
 *   <dd>file names, and what all file formats share
 *   <dt>this package, except for {@code FileLog}
 *   <dd>settings, exceptions, and the interface to threads
 *   <dt>{@code identity}
 *   <dd>to which node the log belongs, and which peers the node knows
 *   <dt>{@code snapshot}
 *   <dd>snapshots next to the log
 *   <dt>{@code record}
 *   <dd>records as bytes
 *   <dt>{@code segment}
 *   <dd>segment files, and which slots they contain
 *   <dt>{@code frame}
 *   <dd>frames: records that were synced together, with checksums and sector stamps
 *   <dt>{@code recovery}
 *   <dd>what happens when a log is opened; distinguishes a torn write from damage
 *   <dt>{@code engine}
 *   <dd>the open log: appends, reading back, compaction
 *   <dt>{@code inspect}
 *   <dd>reads logs that may be damaged or in use
 *   <dt>{@code tool}
 *   <dd>the command line tool for that
 * </dl>
 *
 * <p>Three rules hold throughout. Durable records are never truncated or changed. A block of a file
 * that contains durable bytes is never overwritten with other bytes. After a failed write or sync,
 * the log stops, because the content of the disk is unknown. The page {@code docs/storage.md}
 * describes the file formats.
 *
 * <p>Read {@code engine.LogOpening} first, which connects all parts, then {@code
 * engine.GroupCommit}, the path of every append.
 */
@NullMarked
package io.github.multipaxos.log;

import org.jspecify.annotations.NullMarked;
