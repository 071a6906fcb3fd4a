/**
 * Fenced locks, semaphores, elections, configuration and ids. Begin with {@link
 * io.github.multipaxos.coordination.Coordination}.
 */
@NullMarked
package io.github.multipaxos.coordination;

import org.jspecify.annotations.NullMarked;
