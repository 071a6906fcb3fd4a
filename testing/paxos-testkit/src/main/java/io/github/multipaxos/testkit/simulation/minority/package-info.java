/**
 * Searches for a minority that holds back the majority (V3), and for waits without a warning (V5).
 *
 * <p>Plain nodes with the default timing run under an open load. A majority stays healthy, and the
 * seed gives each other member one ailment after another. The other searches cannot judge rates,
 * because their faults hit every node, and their limits are tiny.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.simulation.minority;

import org.jspecify.annotations.NullMarked;
