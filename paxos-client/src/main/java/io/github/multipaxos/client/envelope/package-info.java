/** The commands that the library adds to those of a {@code TableMachine}. Internal. */
@NullMarked
package io.github.multipaxos.client.envelope;

import org.jspecify.annotations.NullMarked;
