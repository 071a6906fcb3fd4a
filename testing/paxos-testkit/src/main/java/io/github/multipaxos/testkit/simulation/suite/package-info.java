/**
 * The simulations with which this library is tested, and the command that runs them for any length
 * of time.
 */
@NullMarked
package io.github.multipaxos.testkit.simulation.suite;

import org.jspecify.annotations.NullMarked;
