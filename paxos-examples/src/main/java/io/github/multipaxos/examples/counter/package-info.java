/**
 * A minimal replicated application: a running total on three nodes.
 *
 * <p>The page {@code docs/use/plain.md} shows {@code Counter} with a main method. A test checks
 * that the rest is the same.
 */
@NullMarked
package io.github.multipaxos.examples.counter;

import org.jspecify.annotations.NullMarked;
