/**
 * Checks whether the results that clients saw are linearizable.
 *
 * <p>Record the operations of each client with {@link io.github.multipaxos.testkit.check.History}.
 * Pass them, with a {@link io.github.multipaxos.testkit.check.Model} of the state machine, to
 * {@link io.github.multipaxos.testkit.check.Linearizability}, and require that the {@link
 * io.github.multipaxos.testkit.check.Verdict} is legal. A check that exceeded its budget is no
 * better than one that found a violation.
 *
 * <p>The checkers need only a list of {@link io.github.multipaxos.testkit.check.Operation}. It may
 * be recorded by threads of this process, or read from files that several processes wrote.
 */
@NullMarked
package io.github.multipaxos.testkit.check;

import org.jspecify.annotations.NullMarked;
