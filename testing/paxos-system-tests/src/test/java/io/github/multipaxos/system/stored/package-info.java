/**
 * Opens whole clusters that earlier releases have stored, and has the state machines of those
 * clusters. Their stored names and their behaviour must not change. The tests assert states and
 * answers, and never that a cluster stays at its level. See {@code docs/internals/formats.md}.
 */
@NullMarked
package io.github.multipaxos.system.stored;

import org.jspecify.annotations.NullMarked;
