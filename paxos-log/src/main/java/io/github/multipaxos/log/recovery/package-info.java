/**
 * Recovers a log when it is opened: replays the records, reports where records are lost, and drops
 * a torn write at the end.
 *
 * <p>{@link io.github.multipaxos.log.recovery.TornTailDetector} alone decides whether a position
 * without an intact frame is the end of the log, a torn write or damage. Durable bytes are never
 * changed: the last batch is written again with the same bytes.
 *
 * <p>Read {@link io.github.multipaxos.log.recovery.LogRecovery} first.
 */
@NullMarked
package io.github.multipaxos.log.recovery;

import org.jspecify.annotations.NullMarked;
