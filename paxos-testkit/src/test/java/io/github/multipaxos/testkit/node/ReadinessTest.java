package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** A node is ready when it answers. */
class ReadinessTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Test
  void letsACallerWaitUntilTheOtherMembersHaveStarted() {
    try (Cluster<Journal> cluster = Cluster.quick(3)) {
      TestMember<Journal> first = cluster.testMember(1);
      first.start();
      CompletableFuture<Void> ready = first.node().whenReady();
      assertThat(ready).isNotDone();

      cluster.testMember(2).start();
      cluster.testMember(3).start();

      assertThat(ready).succeedsWithin(PATIENCE);
      assertThat(first.propose("first")).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void failsTheWaitWhenTheNodeCloses() {
    try (Cluster<Journal> cluster = Cluster.quick(3)) {
      cluster.testMember(1).start();
      var node = cluster.testMember(1).node();
      CompletableFuture<Void> before = node.whenReady();

      node.close();

      assertThat(before)
          .failsWithin(PATIENCE)
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(RejectedException.class);
      assertThat(node.whenReady()).isCompletedExceptionally();
    }
  }
}
