/**
 * Runs several replicated state machines in one process. Start with {@code PaxosHost}.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.host;

import org.jspecify.annotations.NullMarked;
