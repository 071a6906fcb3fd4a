/**
 * Transfers between two databases, on real processes: what the benchmark {@code commit} and
 * paxos-commit-demo share. A {@code Bank} starts the databases, a lock cluster and instances of an
 * application. Each instance coordinates with paxos-commit, or with {@code TwoPhaseCommit}.
 */
@NullMarked
package io.github.multipaxos.benchmarks.bank;

import org.jspecify.annotations.NullMarked;
