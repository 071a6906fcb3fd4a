/** Locks for ShedLock. Needs neither Spring nor Spring Boot. */
@NullMarked
package io.github.multipaxos.spring.shedlock;

import org.jspecify.annotations.NullMarked;
