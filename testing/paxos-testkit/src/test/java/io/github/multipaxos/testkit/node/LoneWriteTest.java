package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.testkit.Stateless;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts what a node writes to its disk for commands that arrive one at a time. */
class LoneWriteTest {

  private static final int WRITES = 20;

  /** For the start of the node. */
  private static final int OTHER_BLOCKS = 15;

  /** Enough for a snapshot to be written meanwhile; their own bytes would not make it due. */
  private static final int MOST_WRITES = 400;

  @TempDir private Path directory;

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  private final Sites sites = new Sites();
  private final FileLogOptions options = FileLogOptions.DEFAULT.withSegmentBytes(1 << 20);
  private final PaxosConfig.Builder config = PaxosConfig.builder();

  private PaxosNode<Long, Long> start(FileLog log) throws IOException {
    return sites.start(
        1,
        PaxosNode.builder(new Echo(), Codec.longs())
            .self(1)
            .members("1=localhost:1")
            .log(log)
            .config(config.build()));
  }

  @Test
  void takesOneBlockEach() throws Exception {
    FileLog log = sites.newLog(directory, options);
    try (PaxosNode<Long, Long> node = start(log)) {
      for (long i = 0; i < WRITES; i++) {
        assertThat(OperationResult.of(node.propose(i)).isDone()).isTrue();
      }

      assertThat(log.storedBytes(1, node.details().chosenSlot()) / options.blockBytes())
          .isBetween((long) WRITES, (long) WRITES + OTHER_BLOCKS);
    }
  }

  /** The commands themselves take a small part of that. */
  @Test
  void countsAsABlockTowardsTheNextSnapshot() throws IOException {
    config.snapshotBytes(64L * options.blockBytes());
    try (PaxosNode<Long, Long> node = start(sites.newLog(directory, options))) {
      for (long i = 0; i < MOST_WRITES && node.details().snapshotSlot() == 0; i++) {
        assertThat(OperationResult.of(node.propose(i)).isDone()).isTrue();
      }

      assertThat(node.details().snapshotSlot()).isPositive();
    }
  }
}
