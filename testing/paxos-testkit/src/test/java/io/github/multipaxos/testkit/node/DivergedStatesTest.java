package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.log.FileLogOptions;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice that nodes give when their states differ and no majority is right. */
class DivergedStatesTest {

  private static final int SLOTS_UNTIL_COMPARED = 64;

  private final Sites sites = new Sites();
  private final List<Total> totals = new ArrayList<>();
  private final List<PaxosNode<Long, Long>> nodes = new ArrayList<>();

  @TempDir private Path parent;

  /** Adds numbers, and an error of its own to each. */
  private static final class Total implements StateMachine<Long, Long> {
    private final long error;
    private long total;

    Total(long error) {
      this.error = error;
    }

    @Override
    public Long apply(Long command, Moment at) {
      total += command + error;
      return command;
    }

    @Override
    public long digest() {
      return total;
    }

    @Override
    public Snapshot snapshot() {
      long captured = total;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }
  }

  private Path directory(int id) {
    return parent.resolve("data" + id);
  }

  private void start(boolean isDeterministic) throws IOException {
    stop();

    for (int id = 1; id <= 3; id++) {
      Total total = new Total(isDeterministic ? 0 : id);
      totals.add(total);
      nodes.add(
          sites.start(
              id,
              PaxosNode.builder(total, Codec.longs())
                  .self(id)
                  .members("1=localhost:1,2=localhost:2,3=localhost:3")
                  .log(
                      sites.newLog(
                          directory(id), FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)))));
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(PaxosNode::close);
    nodes.clear();
    totals.clear();
  }

  private List<Path> snapshots(int id) throws IOException {
    try (Stream<Path> files = Files.list(directory(id))) {
      return files.filter(it -> it.getFileName().toString().startsWith("snapshot-")).toList();
    }
  }

  /** All nodes replay the log from the same state then, and not each from its own. */
  @Test
  void areEqualAgainWithTheSnapshotsOfOneNode() throws IOException {
    start(false);
    for (int i = 0; i < 10; i++) {
      assertThat(OperationResult.of(nodes.get(0).propose(1L)).isDone()).isTrue();
    }
    for (PaxosNode<Long, Long> node : nodes) {
      node.snapshot().join();
    }
    while (nodes.stream().allMatch(node -> node.details().failure().isEmpty())) {
      OperationResult.of(nodes.get(0).propose(1L));
    }
    stop();

    for (int id = 2; id <= 3; id++) {
      for (Path snapshot : snapshots(id)) {
        Files.delete(snapshot);
      }
      for (Path snapshot : snapshots(1)) {
        Files.copy(snapshot, directory(id).resolve(snapshot.getFileName()));
      }
    }
    start(true);
    for (int i = 0; i < 3 * SLOTS_UNTIL_COMPARED; i++) {
      assertThat(OperationResult.of(nodes.get(i % 3).propose(1L)).isDone()).isTrue();
    }

    List<Long> read = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Total total = totals.get(i);
      read.add(nodes.get(i).read(Consistency.LINEARIZABLE, () -> total.total).join());
    }
    assertThat(read).containsOnly(read.get(0));
    assertThat(nodes).allMatch(node -> node.details().failure().isEmpty());
  }
}
