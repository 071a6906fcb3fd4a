/**
 * Repeats a call until its deadline, for the register and the clients of sessions. Not exported.
 */
@NullMarked
package io.github.multipaxos.retry;

import org.jspecify.annotations.NullMarked;
