/**
 * Shares threads among groups, and decides when a thread may run another thread's work inline. Used
 * by the modules of this library only.
 */
@NullMarked
package io.github.multipaxos.concurrent;

import org.jspecify.annotations.NullMarked;
