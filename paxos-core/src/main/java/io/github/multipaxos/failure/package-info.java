/** Exceptions whose type tells another module of this library what has happened. */
@NullMarked
package io.github.multipaxos.failure;

import org.jspecify.annotations.NullMarked;
