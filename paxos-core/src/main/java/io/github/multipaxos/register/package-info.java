/**
 * A write-once register: a key gets one value, once, and all callers get the same value. This is
 * single-decree Paxos as a data structure.
 *
 * <p>The register uses only the public API, {@link io.github.multipaxos.PaxosNode} and a state
 * machine, and so it is also an example of their use. The architecture tests ensure that this
 * package uses no internals: protocol messages, log records, the protocol core or the node's
 * threads.
 *
 * <p>Read {@link io.github.multipaxos.register.WriteOnceRegister} first. {@code docs/register.md}
 * explains how to use it.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.register;

import org.jspecify.annotations.NullMarked;
