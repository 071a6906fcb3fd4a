package io.github.multipaxos.testkit.node;

import io.github.multipaxos.PaxosNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A client that proposes a command every millisecond on one node, several at a time, until it is
 * told to end or the node says that it has stopped.
 */
final class Load {

  private static final int AT_A_TIME = 16;

  /** A command, how it ended, and how long after it was proposed. */
  record Ended(String command, OperationResult answer, long afterNanos) {}

  private final PaxosNode<String, String> node;
  private final String name;
  private final Duration deadline;
  private final Runner runner;
  private final Observations<Ended> ended;
  private int proposed;
  private volatile boolean isEnding;

  private Load(TestMember<Journal> testMember, String name, Duration deadline) {
    this.node = testMember.node();
    this.name = name;
    this.deadline = deadline;
    this.runner = testMember.runner();
    this.ended = new Observations<>(runner);
  }

  /** Begins to propose commands called {@code name-0}, {@code name-1} and so on. */
  static Load on(TestMember<Journal> testMember, String name, Duration deadline) {
    Load load = new Load(testMember, name, deadline);
    load.proposeNext();
    return load;
  }

  private synchronized void proposeNext() {
    if (!isEnding) {
      if (proposed - ended.size() < AT_A_TIME) {
        propose(name + "-" + proposed++);
      }
      runner.after(Duration.ofMillis(1), this::proposeNext);
    }
  }

  private void propose(String command) {
    long startNanos = runner.nanos();
    node.propose(command, deadline)
        .whenComplete(
            (result, failure) -> {
              long nanos = runner.nanos() - startNanos;
              OperationResult answer =
                  failure == null
                      ? new OperationResult.Done(result)
                      : OperationResult.ofFailure(failure);
              ended.add(new Ended(command, answer, nanos));
              if (answer.equals(OperationResult.STOPPED)) {
                isEnding = true;
              }
            });
  }

  /** Waits until the given number of additional commands has succeeded. */
  void awaitSuccesses(int more) {
    int before = ended.size();
    ended.await(
        more + " more successes of " + name,
        all -> successes(all.subList(before, all.size())) >= more);
  }

  private static long successes(List<Ended> some) {
    return some.stream().filter(it -> it.answer().isDone()).count();
  }

  /** Waits until the node says that it has stopped. */
  void awaitStopped() {
    ended.awaitOne(
        "node to tell " + name + " to stop", it -> it.answer().equals(OperationResult.STOPPED));
  }

  /** Proposes nothing more, and waits for the last answer. */
  void close() {
    int count = stop();
    ended.await("the last answer to " + name, all -> all.size() == count);
  }

  private synchronized int stop() {
    isEnding = true;
    return proposed;
  }

  Duration deadline() {
    return deadline;
  }

  List<Ended> ended() {
    return ended.all();
  }

  /** Returns the commands that ended in such a way. */
  List<String> commands(Predicate<OperationResult> how) {
    List<String> commands = new ArrayList<>();
    for (Ended one : ended.all()) {
      if (how.test(one.answer())) {
        commands.add(one.command());
      }
    }
    return commands;
  }
}
