/**
 * Seat reservations on Spring Boot; see docs/use/spring.md. {@code mvn -Pseats} starts three
 * instances. To list the options, add {@code -Dseats.args=--help}.
 */
@NullMarked
package io.github.multipaxos.seats;

import org.jspecify.annotations.NullMarked;
