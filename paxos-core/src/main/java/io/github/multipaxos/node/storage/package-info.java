/** Reads the log back, and schedules, writes and transfers snapshots and backups. */
@NullMarked
package io.github.multipaxos.node.storage;

import org.jspecify.annotations.NullMarked;
