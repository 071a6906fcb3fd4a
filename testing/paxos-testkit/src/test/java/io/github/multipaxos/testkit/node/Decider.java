package io.github.multipaxos.testkit.node;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A client that claims a value of its own for one key after the other, a key every millisecond at
 * most, and believes what it is told. It takes another node whenever it gets no value.
 */
final class Decider {

  private final String name;
  private final List<RegisterSeat> testMembers;
  private final Observations<String> decided = new Observations<>();
  private final SortedMap<String, String> told = new TreeMap<>();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private int testMember;
  private int number;

  private Decider(String name, List<RegisterSeat> testMembers, int testMember) {
    this.name = name;
    this.testMembers = testMembers;
    this.testMember = testMember;
  }

  /** Begins to decide on {@code key-0}, {@code key-1} and so on, at the seat of that number. */
  static Decider on(List<RegisterSeat> testMembers, int testMember, String name) {
    Decider decider = new Decider(name, testMembers, testMember);
    decider.clock.scheduleWithFixedDelay(decider::decideNext, 0, 1, TimeUnit.MILLISECONDS);
    return decider;
  }

  private void decideNext() {
    String key = "key-" + number;
    number++;
    decide(key)
        .ifPresent(
            value -> {
              told.put(key, value);
              decided.add(key);
            });
  }

  private Optional<String> decide(String key) {
    while (true) {
      OperationResult answer = testMembers.get(testMember).decide(key, name + " " + key);
      if (answer instanceof OperationResult.Done done) {
        return Optional.of(String.valueOf(done.result()));
      } else if (clock.isShutdown()) {
        return Optional.empty();
      }
      testMember =
          (testMember + 1)
              % testMembers.size(); // the node was closed, or it would have asked again itself
    }
  }

  /** Waits until the given number of additional keys is decided. */
  void awaitMore(int keys) {
    int before = decided.size();
    decided.await(keys + " more keys by " + name, all -> all.size() >= before + keys);
  }

  /** Stops, and returns the value received for each key. May be called again. */
  SortedMap<String, String> end() {
    clock.shutdown();
    try {
      if (!clock.awaitTermination(Observations.MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new AssertionError(name + " was never answered");
      }
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while waiting for " + name, e);
    }
    return told;
  }
}
