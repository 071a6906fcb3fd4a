/**
 * A minimal replicated application: a running total on three nodes.
 *
 * <p>The README shows a shorter {@code Counter} with a main method, and {@code docs/use/plain.md}
 * shows the rest. Tests check that both agree with this one.
 */
@NullMarked
package io.github.multipaxos.examples.counter;

import org.jspecify.annotations.NullMarked;
