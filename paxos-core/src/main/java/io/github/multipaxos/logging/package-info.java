/** Logging for threads that must not block, and the progress of long commands. */
@NullMarked
package io.github.multipaxos.logging;

import org.jspecify.annotations.NullMarked;
