/**
 * A write-once register: each key can be set only once, and all callers see the same value for it.
 * Each key behaves like one instance of single-decree Paxos.
 *
 * <p>The register uses only the public API ({@link io.github.multipaxos.PaxosNode} and a state
 * machine), so it also serves as an example of that API. The architecture tests ensure that this
 * package uses no internals: protocol messages, log records, the protocol core or the node's
 * threads.
 *
 * <p>Read {@link io.github.multipaxos.register.WriteOnceRegister} first. {@code
 * docs/use/register.md} explains how to use it.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.register;

import org.jspecify.annotations.NullMarked;
