/**
 * A minimal replicated application: a running total on three nodes.
 *
 * <p>The README shows {@code Counter} with a main method. A test checks that the rest is the same.
 */
@NullMarked
package io.github.multipaxos.examples.counter;

import org.jspecify.annotations.NullMarked;
