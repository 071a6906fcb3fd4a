/**
 * Transactions over several databases, whose decision is replicated, so that any process can finish
 * them. Begin with {@link io.github.multipaxos.commit.AtomicCommit}.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.commit;

import org.jspecify.annotations.NullMarked;
