package io.github.multipaxos.rocksdb;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/** A running node with its store. The state machine is a {@link RocksMachine}, or contains one. */
record Replica<C, R>(PaxosNode<C, R> node, RocksMachine machine, RocksStore store)
    implements Closeable {

  /** Small, so that a little log is really deleted after a snapshot. */
  static final int SEGMENT_BYTES = 64 << 10;

  static <C, R> Replica<C, R> start(
      Path data, Function<RocksMachine, PaxosNode.Builder<C, R>> builder) throws IOException {
    RocksStore store = new RocksStore(data.resolve("store"));
    RocksMachine machine = new RocksMachine(store);
    return new Replica<>(start(data, builder.apply(machine).diskState(store)), machine, store);
  }

  static <C, R> PaxosNode<C, R> start(Path data, PaxosNode.Builder<C, R> builder)
      throws IOException {
    return builder
        .log(
            FileLog.in(data.resolve("log"), FileLogOptions.DEFAULT.withSegmentBytes(SEGMENT_BYTES)))
        .transport(
            NettyTransport.create(
                NettyOptions.builder().maxReconnect(Duration.ofMillis(100)).build()))
        .config(
            PaxosConfig.builder()
                .operationTimeout(Duration.ofSeconds(90))
                .transferBytesPerSecond(1 << 30)
                .build())
        .start();
  }

  <T> T read(Function<RocksMachine, T> query) {
    node.whenReady().join();
    return node.read(Consistency.LINEARIZABLE, () -> query.apply(machine)).join();
  }

  long count() {
    return read(it -> it.count("n"));
  }

  long digest() {
    return read(RocksMachine::digest);
  }

  long receivedBytes() {
    return node.details().peers().values().stream()
        .mapToLong(peer -> peer.traffic().receivedBytes())
        .sum();
  }

  @Override
  public void close() throws IOException {
    node.close();
    store.close();
  }
}
