/**
 * A durable, segmented and checksummed write-ahead log in files, with group commit.
 *
 * <p>Applications use {@link io.github.multipaxos.log.FileLog} and {@link
 * io.github.multipaxos.log.FileLogOptions}. Everything else is in internal packages. Each package
 * may depend only on those listed before it:
 *
 * <dl>
 *   <dt>{@code file}
 *   <dd>the file system operations and the threads that the log needs
 *   <dt>{@code format}
 *   <dd>file names, and definitions shared by all file formats
 *   <dt>this package, except for {@code FileLog}
 *   <dd>settings and exceptions
 *   <dt>{@code identity}
 *   <dd>the node that owns the log, and its known peers
 *   <dt>{@code snapshot}
 *   <dd>snapshot files
 *   <dt>{@code record}
 *   <dd>the highest ballot and slots of the records
 *   <dt>{@code segment}
 *   <dd>segment files, and which slots they contain
 *   <dt>{@code frame}
 *   <dd>frames: records that were synced together, with checksums and sector stamps
 *   <dt>{@code recovery}
 *   <dd>replays the log when it is opened; distinguishes a torn write from damage
 *   <dt>{@code engine}
 *   <dd>the open log: appends, reading back, compaction
 *   <dt>{@code inspect}
 *   <dd>reads logs that may be damaged or in use
 *   <dt>{@code legacy}
 *   <dd>decodes the formats of commit 21edcbc
 *   <dt>{@code tool}
 *   <dd>reads stored data without a node; recovers, migrates or restores a cluster
 *   <dt>{@code memory}
 *   <dd>runs {@code FileLog} on a directory in memory that simulates crashes
 *   <dt>{@code shared}
 *   <dd>runs the logs of many groups on shared threads
 * </dl>
 *
 * <p>The log maintains the following three invariants. Durable records are never truncated or
 * changed; only compaction removes them. A block that contains durable records is never overwritten
 * with different bytes while its segment is part of the log. After a failed write or sync, the log
 * stops, because the content of the disk is unknown. The page {@code docs/internals/storage.md}
 * describes the file formats.
 *
 * <p>Read {@code engine.LogOpening} first, which connects all parts, then {@code
 * engine.GroupCommit}, the path of every append.
 */
@NullMarked
package io.github.multipaxos.log;

import org.jspecify.annotations.NullMarked;
