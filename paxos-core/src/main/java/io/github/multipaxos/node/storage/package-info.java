/**
 * Reads the log back, and schedules, writes and transfers snapshots and backups.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md}, {@code docs/internals/tables.md}, {@code docs/internals/bounds.md}
 * and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.node.storage;

import org.jspecify.annotations.NullMarked;
