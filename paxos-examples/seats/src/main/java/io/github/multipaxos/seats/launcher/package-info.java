/** Runs three instances of the example on this machine, and a page that shows them. */
@NullMarked
package io.github.multipaxos.seats.launcher;

import org.jspecify.annotations.NullMarked;
