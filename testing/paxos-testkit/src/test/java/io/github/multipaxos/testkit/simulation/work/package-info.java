/** Runs the simulator while it counts the work of each step of the protocol. */
@NullMarked
package io.github.multipaxos.testkit.simulation.work;

import org.jspecify.annotations.NullMarked;
