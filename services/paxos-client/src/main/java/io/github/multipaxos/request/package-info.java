/** Requests of a {@code TableMachine} that have their own handler and their own type of result. */
@NullMarked
package io.github.multipaxos.request;

import org.jspecify.annotations.NullMarked;
