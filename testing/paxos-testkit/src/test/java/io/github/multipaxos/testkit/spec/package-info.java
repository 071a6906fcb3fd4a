/**
 * Checks runs of real nodes against the specification in {@code docs/spec}: a recorder writes the
 * events of a run, and a generator converts them into a module that TLC can check.
 *
 * <p>Read {@link io.github.multipaxos.testkit.spec.Trace} first.
 */
@NullMarked
package io.github.multipaxos.testkit.spec;

import org.jspecify.annotations.NullMarked;
