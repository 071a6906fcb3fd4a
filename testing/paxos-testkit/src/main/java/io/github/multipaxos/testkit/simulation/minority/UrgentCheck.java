package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.protocol.step.Effects;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Checks that urgent commands succeed, and that a healthy leader lets them be chosen at once,
 * whoever paces (V3). The time of the answer would not show that, because it includes the queue of
 * the origin's state machine.
 */
final class UrgentCheck {

  /** Twice what two round trips, two syncs and two ticks take at most. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(140);

  /** A command has ended after this time, and the elections around it are known. */
  private static final int SECONDS_TO_JUDGE = 7 + Elections.SECONDS_BEFORE;

  private static final class Call {
    final long command;
    final int second;
    final long beganNanos;
    long chosenNanos = Long.MAX_VALUE;
    int endSecond;
    boolean isAnswered;
    String error = "it has not ended";

    Call(long command, int second, long beganNanos) {
      this.command = command;
      this.second = second;
      this.beganNanos = beganNanos;
      this.endSecond = second;
    }
  }

  private final Cluster cluster;
  private final Elections elections;
  private final Deque<Call> oldestFirst = new ArrayDeque<>();
  private final Map<Long, Call> calls = new HashMap<>();
  private final BitSet healthilyLed = new BitSet();
  private final BitSet paced = new BitSet();
  private int second;

  UrgentCheck(Cluster cluster, Elections elections) {
    this.cluster = cluster;
    this.elections = elections;
    for (Member member : cluster.healthyReplicas()) {
      member.process().observe((core, events, effects) -> effects.chosen().forEach(this::onChosen));
    }
  }

  void onProposed(long command) {
    Call call = new Call(command, second, cluster.driver().nanos());
    oldestFirst.add(call);
    calls.put(command, call);
  }

  private void onChosen(Effects.ChosenDecree chosen) {
    if (chosen.decree() instanceof Decree.CommandBatch batch) {
      for (Command command : batch.commands()) {
        boolean isOfWriters = command.id().boot() >= 0; // the library's own have a negative count
        Call call =
            isOfWriters ? calls.get(Codec.longs().decode(command.payload().buffer())) : null;
        if (call != null) {
          call.chosenNanos = Math.min(call.chosenNanos, cluster.driver().nanos());
        }
      }
    }
  }

  void onAnswered(long command) {
    Call call = calls.get(command);
    if (call != null) {
      call.isAnswered = true;
    }
  }

  void onFailed(long command, Throwable error) {
    Call call = calls.get(command);
    if (call != null) {
      call.error = error.toString();
      call.endSecond = second;
    }
  }

  void onSecondEnded() {
    for (Member member : cluster.healthyReplicas()) {
      if (member.nodeId().equals(elections.leader())) {
        healthilyLed.set(second);
        paced.set(second, member.node().details().pacingMember().isPresent());
      }
    }
    second++;
    while (!oldestFirst.isEmpty() && second - oldestFirst.element().second > SECONDS_TO_JUDGE) {
      Call call = oldestFirst.remove();
      calls.remove(call.command);
      if (IntStream.rangeClosed(call.second, call.endSecond).noneMatch(elections::excuse)) {
        judge(call);
      }
    }
  }

  private void judge(Call call) {
    String subject = "an urgent command of " + (second - call.second) + " s ago";
    Duration wait = Duration.ofNanos(call.chosenNanos - call.beganNanos);
    if (!call.isAnswered) {
      cluster.verdict().fail("V3", subject + " has failed: " + call.error);
    } else if (healthilyLed.get(call.second) && wait.compareTo(LONGEST_WAIT) > 0) {
      cluster.verdict().fail("V3", subject + " was chosen only after " + wait.toMillis() + " ms");
    } else if (paced.get(call.second)) {
      cluster.verdict().count("urgent command passed the pacing");
    }
  }
}
