/**
 * Virtual time, the driver that runs nodes in it, a held clock for nodes on threads, and the
 * interfaces between the parts of the simulator. Not API.
 *
 * <p>The rules that this package cites are in {@code docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.simulation.engine;

import org.jspecify.annotations.NullMarked;
