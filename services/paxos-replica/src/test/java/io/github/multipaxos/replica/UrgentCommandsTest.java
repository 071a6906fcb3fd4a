package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs on threads, because the client of a replica has no virtual clock. */
@Tag("full")
class UrgentCommandsTest {

  @Test
  void overtakeTheProposalsThatWaitInAReplica() throws IOException {
    var hasPassed = new AtomicBoolean();
    var overtaken = new AtomicInteger();
    var machine =
        new Scripted(
            (self, step, at) -> {
              if (step.equals("urgent")) {
                hasPassed.set(true);
              } else if (step.equals("slow") && hasPassed.get()) {
                overtaken.incrementAndGet();
              } else {
                LockSupport.parkNanos(10_000_000);
              }
            });
    Duration patience = Duration.ofMinutes(10);
    try (var replica = Replica.builder(machine).node(node -> ClusterFixture.alone(node)).start();
        var client = replica.endpoint().client()) {
      replica.whenReady().join();
      client.exec("first", patience).join();
      for (int i = 0; i < 5000; i++) {
        var _ = replica.propose("slow", patience);
      }

      client.exec("urgent", patience).join();
      client.exec("last", patience).join();

      assertThat(overtaken).hasPositiveValue();
    }
  }
}
