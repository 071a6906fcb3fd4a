/**
 * The parts of the replicated state around the application's state machine: its checkpoints and its
 * store on disk. The subpackages own the announced names, the hashes and the skipped commands.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md}, {@code docs/internals/bounds.md}, {@code docs/internals/tables.md}
 * and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.node.state;

import org.jspecify.annotations.NullMarked;
