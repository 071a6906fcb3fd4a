/**
 * One replica of a state machine. A {@code Group} starts no thread and sets no timer: its host
 * hands everything in, and calls it.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/releases.md} and {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.node.group;

import org.jspecify.annotations.NullMarked;
