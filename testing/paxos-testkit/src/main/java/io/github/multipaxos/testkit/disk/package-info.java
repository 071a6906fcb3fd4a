/**
 * Checks a state machine that keeps its state in files, with simulated power cuts. Start with
 * {@link io.github.multipaxos.testkit.disk.DiskStateCheck}.
 */
@NullMarked
package io.github.multipaxos.testkit.disk;

import org.jspecify.annotations.NullMarked;
