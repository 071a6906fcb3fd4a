/** The command {@code commit}, which compares paxos-commit with plain two-phase commit. */
@NullMarked
package io.github.multipaxos.benchmarks.commit;

import org.jspecify.annotations.NullMarked;
