/** The operations of callers while they are pending: their limits, deadlines and futures. */
@NullMarked
package io.github.multipaxos.node.client;

import org.jspecify.annotations.NullMarked;
