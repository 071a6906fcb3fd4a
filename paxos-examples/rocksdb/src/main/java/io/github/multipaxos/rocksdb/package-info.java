/**
 * A replicated state machine that keeps its state in RocksDB. Copy {@code RocksStore}, and write
 * your own {@code RocksMachine}.
 *
 * <pre>{@code
 * try (var store = new RocksStore(data.resolve("store"));
 *     var node =
 *         PaxosNode.builder(new RocksMachine(store), Command.CODEC)
 *             .diskState(store)
 *             .log(FileLog.in(data.resolve("log")))
 *             …
 *             .start()) {
 *   node.propose(new Command.Add("visits", 1)).join();
 * }
 * }</pre>
 */
@NullMarked
package io.github.multipaxos.rocksdb;

import org.jspecify.annotations.NullMarked;
