/**
 * The components of the state of a {@code TableMachine}. The library creates them and sees every
 * change, so it can undo a command that fails.
 *
 * <p>Applications use these interfaces and do not implement them. Later releases may add methods.
 */
@NullMarked
package io.github.multipaxos.table;

import org.jspecify.annotations.NullMarked;
