/** Reads and writes JSON, for the status page and for the command {@code paxos}. */
@NullMarked
package io.github.multipaxos.operations.json;

import org.jspecify.annotations.NullMarked;
