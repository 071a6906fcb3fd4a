package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/** Sets an alarm for each command "name millis", and publishes its name when it rings. */
final class Alarms implements StateMachine<String, Long> {

  static final String TICK = "tick";
  static final String CRASH = "crash";

  final Feed<String> feed = Feed.retaining(16 << 10, String::length);
  private final Timers<String> timers = new Timers<>();

  /** The alarms that have rung, each as "name@slot ". */
  volatile String rung = "";

  final AtomicInteger ticks = new AtomicInteger();
  volatile boolean isFragile;
  volatile boolean hasBrokenDeadline;

  static Replicas<Alarms, String, Long> cluster(int nodes) {
    return new Replicas<>(
        nodes,
        Alarms::new,
        Replicas.CONFIG,
        alarms ->
            PaxosNode.builder(alarms, Codec.strings())
                .wakeUp(alarms::nextDeadlineMillis, TICK)
                .feed(alarms.feed));
  }

  static int[] allBut(int id) {
    return new int[] {id % 3 + 1, (id + 1) % 3 + 1};
  }

  private long nextDeadlineMillis() {
    if (hasBrokenDeadline) {
      throw new IllegalStateException("a bug");
    }
    return timers.nextDeadlineMillis();
  }

  @Override
  public Long apply(String command, Moment at) {
    if (command.equals(TICK)) {
      ticks.incrementAndGet();
    } else if (!command.equals(CRASH)) {
      String[] words = command.split(" ", 2);
      timers.schedule(words[0], at.timeMillis() + Long.parseLong(words[1]));
    } else if (isFragile) {
      throw new IllegalStateException("a bug");
    }
    for (var due = timers.pollDue(at); due.isPresent(); due = timers.pollDue(at)) {
      String before = rung;
      rung = before + due.get() + "@" + at.slot() + " ";
      feed.publish(due.get(), due.get());
    }
    return at.slot();
  }

  @Override
  public Snapshot snapshot() {
    Snapshot pending = timers.snapshot(Codec.strings());
    byte[] text = rung.getBytes(StandardCharsets.UTF_8);
    return out -> {
      pending.writeTo(out);
      out.write(text);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    timers.restore(in, Codec.strings());
    rung = new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }
}
