package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Heartbeats and their answers go on while the writes of all members hang. */
class StalledDisksTest {

  private final Gate disks = new Gate();
  private final AtomicInteger hangingVotes = new AtomicInteger();
  private volatile boolean isStalled;

  /** Like the log in files, it lets a caller who offers to write hang in the write. */
  final class HangingLog extends Decorator<DurableLog> {
    HangingLog(DurableLog log) {
      super(log);
    }

    public void append(List<LogRecord> records, Runnable whenDurable) {
      target.append(records, whenDurable);
      if (isStalled && records.stream().anyMatch(LogRecord.Voted.class::isInstance)) {
        hangingVotes.incrementAndGet();
      }
    }

    public void appendNow(List<LogRecord> records, Runnable whenDurable) {
      append(records, whenDurable);
      if (isStalled) {
        disks.pass();
      }
    }
  }

  @Test
  void aRoundOfHeartbeatsConfirmsTheLeader() {
    try (Cluster<Journal> cluster = THREADS.steady(3)) {
      cluster.testMembers().forEach(member -> member.log(it -> new HangingLog(it).proxy()));
      cluster.startLed();
      Journals.stabilize(cluster);
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      cluster.testMembers().forEach(member -> member.disk().stallSyncs());
      isStalled = true;
      CompletableFuture<String> command = leader.propose("waits");
      try {
        cluster.await("three votes to hang", () -> hangingVotes.get() >= 3);

        assertThat(OperationResult.of(leader.read(Journal::size)).isDone()).isTrue();
        assertThat(command).isNotDone();
      } finally {
        disks.open();
        cluster.testMembers().forEach(member -> member.disk().resumeSyncs());
      }
      assertThat(OperationResult.of(command).isDone()).isTrue();
    }
  }
}
