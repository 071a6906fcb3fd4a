/** Seat reservations on Spring Boot; see docs/use/spring.md. */
@NullMarked
package io.github.multipaxos.seats;

import org.jspecify.annotations.NullMarked;
