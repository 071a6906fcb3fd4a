package io.github.multipaxos.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.EffectHandler;
import io.github.multipaxos.protocol.Effects;
import io.github.multipaxos.protocol.Event;
import io.github.multipaxos.protocol.LeaseTerms;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.ProtocolConfig;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.ProtocolLimits;
import io.github.multipaxos.protocol.ProtocolTiming;
import io.github.multipaxos.protocol.RecoveredState;
import io.github.multipaxos.protocol.StorageTask;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProtocolThreadTest {

  private static final Duration TICK = Duration.ofMillis(5);
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final Queue<Thread> turns = new ConcurrentLinkedQueue<>();
  private final Inbox inbox = new Inbox(1000, () -> {});
  private final FailStop failStop = new FailStop();
  private final Ticks ticks = new Ticks(TICK, TimeSource.SYSTEM);
  private final ProtocolThread thread =
      new ProtocolThread(NodeId.of(1), loop(), inbox, ticks, failStop, new Activity());
  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

  private RuntimeException thrown = null;

  private NodeLoop loop() {
    NodeId self = NodeId.of(1);
    ProtocolConfig config =
        new ProtocolConfig(
            self,
            1,
            Membership.majorityOf(new TreeSet<>(List.of(self))),
            new ProtocolTiming(2, 10, 4, LeaseTerms.OFF),
            new ProtocolLimits(8, 1000, 100, 1000, 1000),
            1);
    RecoveredState recovered = new RecoveredState();
    ProtocolCore core = new ProtocolCore(config, recovered);
    EffectDispatcher dispatcher = new EffectDispatcher(self, core, recovered, new IgnoredEffects());
    return new NodeLoop(core, dispatcher, new HeldLog(), this::observe);
  }

  private void observe(ProtocolCore core, List<Event> events, Effects of, long tick) {
    turns.add(Thread.currentThread());
    if (thrown != null) {
      throw thrown;
    }
  }

  private static final class IgnoredEffects implements EffectHandler {
    @Override
    public void send(NodeId to, Message message) {}

    @Override
    public void receive(Event.Received vow) {}

    @Override
    public void append(LogWrite write) {}

    @Override
    public void onDurable(LogWrite write) {}

    @Override
    public void perform(StorageTask task) {}

    @Override
    public void apply(Effects effects) {}

    @Override
    public void reportFailures(Effects effects) {}

    @Override
    public void readBack(Effects.ReadBack request) {}

    @Override
    public void readVotes(Effects.VoteRead request) {}
  }

  @AfterEach
  void shutDown() {
    executor.shutdownNow();
  }

  private void start() {
    inbox.setWakeup(thread::wake);
    thread.start(executor, TICK);
  }

  @Test
  void takesWhatCameBeforeItWasStarted() {
    inbox.put(new Event.Admitted());

    start();

    await().until(inbox::isEmpty);
  }

  @Test
  void takesWhatIsPutByAnyThread() {
    start();

    for (int i = 0; i < 10_000; i++) { // more than one turn takes
      inbox.put(new Event.Admitted());
    }

    await().until(inbox::isEmpty);
    assertThat(new TreeSet<>(turns.stream().map(Thread::getId).toList())).hasSize(1);
  }

  @Test
  void takesTurnsAsTimePasses() {
    start();

    await().until(() -> turns.size() > 3);
  }

  @Test
  void takesExactlyOneLastTurn() throws InterruptedException {
    start();
    await().until(() -> !turns.isEmpty());

    assertThat(thread.close(MAX_WAIT)).isTrue();
    int taken = turns.size();
    inbox.put(new Event.Admitted());
    long end = ticks.now() + 3;
    await().until(() -> ticks.now() > end);

    assertThat(turns).hasSize(taken);
    assertThat(inbox.isEmpty()).isFalse();
  }

  @Test
  void endsWhenATurnFails() throws InterruptedException {
    thrown = new IllegalStateException("broken");
    start();

    await().until(failStop::hasFailed);

    assertThat(failStop.reason()).hasValueSatisfying(why -> assertThat(why).contains("broken"));
    assertThat(thread.close(MAX_WAIT)).isTrue();
    assertThat(turns).hasSize(1);
  }

  @Test
  void needsNoLastTurnWhenItsExecutorHasGone() throws InterruptedException {
    start();
    await().until(() -> !turns.isEmpty());
    executor.shutdownNow();

    assertThat(thread.close(MAX_WAIT)).isTrue();
  }

  @Test
  void knowsItsThread() throws Exception {
    start();
    await().until(() -> !turns.isEmpty());

    assertThat(thread.isCurrent()).isFalse();
    assertThat(executor.submit(thread::isCurrent).get()).isTrue();
  }
}
