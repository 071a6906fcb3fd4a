/** Locks for Spring Integration 6 and 7. Does not need Spring Boot. */
@NullMarked
package io.github.multipaxos.spring.integration;

import org.jspecify.annotations.NullMarked;
