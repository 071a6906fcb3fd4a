/**
 * Snapshots in the directory of the log: those that the node takes, and those that it fetches from
 * a peer.
 *
 * <p>A file gets its final name only when its content is durable, so every file with a final name
 * is complete. The node defines the format of the content.
 *
 * <p>Read {@link io.github.multipaxos.log.snapshot.FileSnapshotStore} first.
 */
@NullMarked
package io.github.multipaxos.log.snapshot;

import org.jspecify.annotations.NullMarked;
