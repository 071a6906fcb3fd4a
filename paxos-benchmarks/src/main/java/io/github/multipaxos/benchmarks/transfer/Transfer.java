package io.github.multipaxos.benchmarks.transfer;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.paxos.CommandCounter;
import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.testkit.proxy.TcpProxy;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * One measurement: a learner joins a node over a line, and fetches its log or its snapshot.
 *
 * @param isSnapshot whether the data is a snapshot
 * @param bytesPerSecond the bandwidth of the line
 * @param roundTrip the round trip of the line
 * @param dataBytes the size of the data; for a log, it is rounded up to whole commands
 */
record Transfer(boolean isSnapshot, long bytesPerSecond, Duration roundTrip, long dataBytes) {

  private static final int COMMAND_BYTES = 64 << 10;
  private static final int PENDING_COMMANDS = 64;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /**
   * What was measured.
   *
   * @param carriedBytes everything that the line carried to the learner
   * @param nanos the time from the learner's first request until the last data reached it
   */
  record Result(
      long dataBytes, long carriedBytes, long nanos, long heartbeatGapNanos, int disconnects) {}

  Result run(Path parent) throws IOException, InterruptedException {
    int sourcePort = Loopback.freePort();
    int learnerPort = Loopback.freePort();
    Duration delay = roundTrip.dividedBy(2);
    TransferMeter meter = new TransferMeter(listenOn(learnerPort));
    try (TcpProxy toSource = TcpProxy.slow(sourcePort, bytesPerSecond, delay);
        TcpProxy toLearner = TcpProxy.slow(learnerPort, bytesPerSecond, delay);
        Site site = Site.in(parent)) {
      var first = node(site.directory().resolve("1"), listenOn(sourcePort));
      PaxosNode<byte[], Long> source =
          site.own(first.self(1).members("1=" + toSource.address())::start, PaxosNode::close);
      long bytes = fill(source);
      var second = node(site.directory().resolve("2"), meter);
      PaxosNode<byte[], Long> learner =
          site.own(second.joinsAs(2, toLearner.address())::start, PaxosNode::close);
      long wanted = source.status().chosenSlot();
      await(learner, wanted, source.changeMembers(to -> to.addLearner(2, toLearner.address())));
      return meter.result(bytes, toLearner.carriedBytes());
    }
  }

  private static Transport listenOn(int port) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    return NettyTransport.create(NettyOptions.builder().listen(address).build());
  }

  private PaxosNode.Builder<byte[], Long> node(Path directory, Transport transport) {
    PaxosConfig config =
        PaxosConfig.builder()
            .closeTimeout(Duration.ZERO)
            .snapshotBytes(0)
            .transferBytesPerSecond(2 * bytesPerSecond)
            .build();
    return PaxosNode.builder(new CommandCounter(dataBytes), CommandCounter.codec())
        .cluster("transfer")
        .config(config)
        .log(
            FileLog.in(directory, FileLogOptions.DEFAULT.withDurability(Durability.UNSAFE_NO_SYNC)))
        .transport(transport);
  }

  /** Creates the data, and returns its size. */
  private long fill(PaxosNode<byte[], Long> source) {
    if (isSnapshot) {
      for (int i = 0; i < 2; i++) { // the log is kept back to the older of two snapshots
        source.propose(new byte[1], PATIENCE).join();
        source.snapshot().join();
      }
      return dataBytes;
    }
    byte[] command = new byte[COMMAND_BYTES];
    Queue<CompletableFuture<Long>> pending = new ArrayDeque<>();
    long bytes = 0;
    for (; bytes < dataBytes; bytes += COMMAND_BYTES) {
      pending.add(source.propose(command, PATIENCE));
      if (pending.size() > PENDING_COMMANDS) {
        pending.remove().join();
      }
    }
    pending.forEach(CompletableFuture::join);
    return bytes;
  }

  private void await(PaxosNode<?, ?> learner, long slot, CompletableFuture<?> added)
      throws IOException, InterruptedException {
    Duration limit = PATIENCE.plusSeconds(5 * dataBytes / bytesPerSecond);
    long start = System.nanoTime();
    added.join();
    while (learner.status().chosenSlot() < slot) {
      if (System.nanoTime() - start > limit.toNanos()) {
        throw new IOException(
            "the learner has not caught up within "
                + limit.toSeconds()
                + " s: "
                + learner.status());
      }
      Thread.sleep(20);
    }
  }
}
