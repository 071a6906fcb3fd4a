package io.github.multipaxos.examples.counter;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A counter with a small data directory. Each release writes one, which is kept among the test
 * resources, because all later releases must read it: see {@code docs/contribute/contributing.md}.
 */
final class SmallDirectory implements AutoCloseable {

  /** The total after {@link #main}. */
  static final long TOTAL = 820;

  /** The votes of the only member after {@link #main}. */
  static final int VOTES = 2;

  private final Counter counter = new Counter();
  private final PaxosNode<Long, Long> node;

  SmallDirectory(Path directory) throws IOException {
    FileLogOptions small = FileLogOptions.DEFAULT.withBlockBytes(512).withSegmentBytes(16 << 10);
    node =
        PaxosNode.builder(counter, Codec.longs())
            .self(1)
            .members(Loopback.members(1))
            .log(FileLog.in(directory, small))
            .transport(NettyTransport.create())
            .start();
  }

  long add(long amount) {
    return node.propose(amount).join();
  }

  long total() {
    return node.read(Consistency.LINEARIZABLE, counter::total).join();
  }

  PaxosNode<Long, Long> node() {
    return node;
  }

  @Override
  public void close() {
    node.close();
  }

  /** Writes the directory {@code args[0]}: commands, a membership change, and a snapshot. */
  public static void main(String[] args) throws IOException {
    try (SmallDirectory written = new SmallDirectory(Path.of(args[0]))) {
      for (long amount = 1; amount <= 20; amount++) {
        written.add(amount);
      }
      written.node.changeMembers(to -> to.votes(1, VOTES)).join();
      written.node.snapshot().join();
      for (long amount = 21; amount <= 40; amount++) {
        written.add(amount);
      }
    }
  }
}
