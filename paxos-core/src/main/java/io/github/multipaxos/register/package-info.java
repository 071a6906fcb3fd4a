/**
 * A write-once register: each key can be set only once, and all callers see the same value for it.
 * Each key behaves like one instance of single-decree Paxos.
 *
 * <p>The register uses only the public API ({@link io.github.multipaxos.PaxosNode} and a state
 * machine), so it also serves as an example of that API. The architecture tests ensure that this
 * package uses no internals: protocol messages, log records, the protocol core or the node's
 * threads.
 *
 * <p>Read {@link io.github.multipaxos.register.WriteOnceRegister} first.
 *
 * <h2>Decide a value</h2>
 *
 * <p>Use the register if you only need to make permanent decisions, such as which node runs a job.
 * If you already have a {@code Replica}, you do not need the register, because {@code putIfAbsent}
 * on a table does the same.
 *
 * <p>The register needs the modules {@code paxos-core}, {@code paxos-log} and {@code
 * paxos-transport-netty}. Start it on each member, with that member's id and data directory, and
 * with the same {@code members}:
 *
 * <pre>{@code
 * WriteOnceRegister<String> register =
 *     WriteOnceRegister.builder(Codec.strings())
 *         .self(id)
 *         .members(members)
 *         .log(FileLog.in(data))
 *         .transport(NettyTransport.create())
 *         .start();
 * String owner = register.decide("job-42", "host-a", timeout).join();
 * }</pre>
 *
 * <p>The first proposal that the cluster decides wins. So {@code owner} is either {@code host-a} or
 * the value of another proposal. A decided value never changes. You can therefore repeat {@code
 * decide} after any failure.
 *
 * <p>The register is not a lock, because nothing is ever released: {@code job-42} still belongs to
 * {@code host-a} after {@code host-a} has died. To choose a new owner, use a new key. For real
 * locks, use the module {@code paxos-coordination}.
 *
 * <h2>The register and Paxos</h2>
 *
 * <p>Lamport's paper "Paxos Made Simple" describes how nodes choose one value, in two phases. The
 * register does not run that algorithm separately for each key. Instead, it writes a command to the
 * cluster's replicated log. The leader has already run the first phase for the whole log, so a
 * decision takes one round of messages instead of two.
 */
@NullMarked
package io.github.multipaxos.register;

import org.jspecify.annotations.NullMarked;
