/**
 * The bank of {@code replicate}: its commands, and the same state machine with a table and written
 * by hand.
 */
@NullMarked
package io.github.multipaxos.benchmarks.accounts;

import org.jspecify.annotations.NullMarked;
