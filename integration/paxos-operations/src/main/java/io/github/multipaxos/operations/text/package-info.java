/** Formats text for terminals, for the status page and for the command. Not exported. */
@NullMarked
package io.github.multipaxos.operations.text;

import org.jspecify.annotations.NullMarked;
