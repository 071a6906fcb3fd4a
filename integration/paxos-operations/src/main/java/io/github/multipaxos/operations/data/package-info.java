/** Decodes stored commands and states for {@code paxos log dump} and {@code paxos export}. */
@NullMarked
package io.github.multipaxos.operations.data;

import org.jspecify.annotations.NullMarked;
