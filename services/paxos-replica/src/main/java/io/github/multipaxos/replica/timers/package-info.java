/**
 * Lets timers and commands take turns. Read {@code TimerTurns} first. The rules are in
 * docs/internals/bounds.md and docs/internals/protocol.md.
 */
@NullMarked
package io.github.multipaxos.replica.timers;

import org.jspecify.annotations.NullMarked;
