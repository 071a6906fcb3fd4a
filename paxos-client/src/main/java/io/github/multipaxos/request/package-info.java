/**
 * Requests of a {@code TableMachine} that have their own handler and their own type of result.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.request;

import org.jspecify.annotations.NullMarked;
