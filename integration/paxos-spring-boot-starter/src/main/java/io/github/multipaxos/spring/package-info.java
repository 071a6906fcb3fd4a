/** Starts a member or a remote client from the properties {@code paxos.*} of Spring Boot 3 or 4. */
@NullMarked
package io.github.multipaxos.spring;

import org.jspecify.annotations.NullMarked;
