/**
 * Locks for ShedLock. Needs neither Spring nor Spring Boot.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.spring.shedlock;

import org.jspecify.annotations.NullMarked;
