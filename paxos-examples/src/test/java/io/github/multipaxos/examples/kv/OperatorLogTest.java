package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.memory.MemoryCluster;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What the log of a node tells an operator who wonders why nothing gets done. */
@Tag("full")
@Isolated // captures the log
class OperatorLogTest {

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.multipaxos.node");
  private final Level before = logger.getLevel();
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final Queue<String> warnings = new ConcurrentLinkedQueue<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getFormattedMessage());
          if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
            warnings.add(event.getFormattedMessage());
          }
        }
      };

  @BeforeEach
  void capture() {
    appender.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(appender);
  }

  @AfterEach
  void release() {
    logger.detachAppender(appender);
    logger.setLevel(before);
  }

  private void awaitLine(String start, String end) {
    await()
        .atMost(LIMIT)
        .until(() -> lines.stream().anyMatch(it -> it.startsWith(start) && it.endsWith(end)));
  }

  /** Does something before each command. */
  private record Slow(Consumer<Moment> before) implements StateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      before.accept(at);
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static PaxosNode.Builder<Long, Long> node(String members, Consumer<Moment> before) {
    return ClusterFixture.alone(PaxosNode.builder(new Slow(before), Codec.longs()))
        .members(members);
  }

  /** This is part of every upgrade. */
  @Test
  void doesNotWarnOfAMemberThatIsRestarted() {
    try (HeldClock clock = new HeldClock();
        MemoryCluster<Slow, Long, Long> cluster =
            MemoryCluster.start(
                3, () -> new Slow(at -> {}), Codec.longs(), (any, node) -> clock.attach(node))) {
      cluster.node(1).propose(1L).join();
      awaitLine("this node (", ") leads");
      awaitLine("node ", " leads");
      awaitLine("this node (2) is ready", "");
      assertThat(lines).noneMatch(it -> it.matches(".*(ballot|barrier|level|epoch)=.*"));
      cluster.kill(2);
      awaitLine("disconnected member=2", "");
      lines.clear();
      cluster.restart(2);
      awaitLine("connected member=2", "");
    }

    assertThat(warnings).noneMatch(it -> it.contains("connected member=") || it.endsWith(" leads"));
  }

  /** Waits until the log has reported how long a command takes. */
  private void hang(Moment at) {
    awaitLine("the state machine has been at slot " + at.slot() + " for ", " seconds");
  }

  @Test
  void namesTheSlotAtWhichTheStateMachineHangs() throws IOException {
    try (PaxosNode<Long, Long> node = node("1=memory:1", this::hang).start()) {
      node.propose(1L, LIMIT.multipliedBy(2)).join();
    }
  }

  /** Waits in a callback for two commands that cannot be applied before the callback has ended. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void explainsACallbackThatWaitsForSeveralFutures(boolean isApart) throws IOException {
    PaxosConfig config =
        PaxosConfig.builder().applyApart(isApart).operationTimeout(Duration.ofSeconds(2)).build();
    CompletableFuture<Void> isChained = new CompletableFuture<>();
    try (PaxosNode<Long, Long> node =
        node("1=memory:1", at -> isChained.join()).config(config).start()) {
      CompletableFuture<Void> waiting =
          node.propose(1L)
              .thenAccept(it -> CompletableFuture.allOf(node.propose(2L), node.propose(3L)).join());
      isChained.complete(null);

      awaitLine("a callback of a result has been running for ", "with thenCompose(…) instead");

      assertThat(waiting).failsWithin(LIMIT);
    }
  }

  @Test
  void namesTheMembersThatAFirstStartWaitsFor() throws IOException {
    String members = "1=memory:1,2=memory:2,3=memory:3";
    try (PaxosNode<Long, Long> node = node(members, at -> {}).start()) {
      assertThat(node.details().awaited()).hasSize(2);
      awaitLine(
          "waiting for peers to confirm the new data directory",
          "missing=" + node.details().awaited());
    }
  }
}
