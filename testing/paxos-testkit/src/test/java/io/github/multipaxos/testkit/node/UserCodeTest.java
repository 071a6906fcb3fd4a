package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.Stateless;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What application code must not do on the threads of a node, and what it cannot harm there. */
class UserCodeTest implements Form.Repeated {

  private static final OperationResult INSIDE =
      new OperationResult.Rejected(ErrorCodes.INSIDE_STATE_MACHINE);

  /** Runs an action of the test's for each command. */
  private static final class Calling implements Stateless<String, String> {
    private volatile Function<String, String> action = command -> command;

    @Override
    public String apply(String command, Moment at) {
      return action.apply(command);
    }
  }

  private Cluster<Calling> cluster(boolean isApart) {
    Cluster<Calling> cluster = on(THREADS).cluster(1, node -> new Calling());
    cluster.testMember(1).config(it -> it.applyApart(isApart));
    return cluster.start();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rejectsProposalsAndReadsFromInsideTheStateMachine(boolean isApart) {
    try (Cluster<Calling> cluster = cluster(isApart)) {
      TestMember<Calling> testMember = cluster.testMember(1);
      Observations<CompletableFuture<?>> asked = new Observations<>();
      testMember.machine().action =
          command -> {
            asked.add(testMember.propose("inner"));
            asked.add(testMember.read(it -> it));
            return command;
          };

      assertThat(OperationResult.of(testMember.propose("outer")))
          .isEqualTo(new OperationResult.Done("outer"));

      assertThat(asked.all()).hasSize(2).allMatch(it -> OperationResult.of(it).equals(INSIDE));
    }
  }

  @Test
  void rejectsProposalsAndReadsFromInsideAQuery() {
    try (Cluster<Calling> cluster = cluster(false)) {
      TestMember<Calling> testMember = cluster.testMember(1);

      OperationResult answer =
          OperationResult.of(
              testMember.read(
                  it -> List.of(testMember.propose("inner"), testMember.readLocally(its -> its))));

      assertThat(((List<?>) ((OperationResult.Done) answer).result()))
          .allMatch(it -> OperationResult.of((CompletableFuture<?>) it).equals(INSIDE));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void refusesToWaitInACallbackAndLetsItChain(boolean isApart) {
    try (Cluster<Calling> cluster = cluster(isApart)) {
      TestMember<Calling> testMember = cluster.testMember(1);
      PaxosNode<String, String> node = testMember.node();
      Gate chained = new Gate();
      testMember.machine().action =
          command -> {
            if (command.equals("first")) {
              chained.pass(); // so that the callbacks run where the future is completed
            }
            return command;
          };

      CompletableFuture<String> first = node.propose("first");
      CompletableFuture<String> joined = first.thenApply(it -> node.propose("joined").join());
      CompletableFuture<String> got = first.thenApply(it -> get(node.propose("got")));
      CompletableFuture<String> derived =
          first.thenApply(it -> node.propose("derived").thenApply(its -> its).join());
      CompletableFuture<String> composed = first.thenCompose(it -> node.propose("composed"));
      chained.open();

      for (CompletableFuture<String> waiting : List.of(joined, got, derived)) {
        assertThat(((OperationResult.Thrown) OperationResult.of(waiting)).cause())
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("thenCompose");
      }
      assertThat(OperationResult.of(composed)).isEqualTo(new OperationResult.Done("composed"));
    }
  }

  private static String get(CompletableFuture<String> future) {
    try {
      return future.get(1, TimeUnit.MINUTES);
    } catch (ExecutionException | TimeoutException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void undoesWhatIsLeftBehindOnItsThreads(boolean isApart) {
    try (Cluster<Calling> cluster = cluster(isApart)) {
      TestMember<Calling> testMember = cluster.testMember(1);
      testMember.machine().action = command -> leaveBehind() + command;

      Thread test = Thread.currentThread(); // runs the callback itself if it comes too late
      for (int i = 0; i < 20; i++) {
        CompletableFuture<String> proposed = testMember.propose("x");
        proposed.thenRun(() -> leaveBehindUnlessOn(test));
        OperationResult applied = OperationResult.of(proposed);
        OperationResult read = OperationResult.of(testMember.read(it -> leaveBehind()));

        assertThat(applied).isEqualTo(new OperationResult.Done("clean x"));
        assertThat(read).isEqualTo(new OperationResult.Done("clean "));
      }
      assertThat(testMember.node().details().failure()).isEmpty();
    }
  }

  private static void leaveBehindUnlessOn(Thread test) {
    if (Thread.currentThread() != test) {
      leaveBehind();
    }
  }

  /** Says what it finds on the thread, then leaves an interrupt and a class loader there. */
  private static String leaveBehind() {
    Thread thread = Thread.currentThread();
    @Nullable ClassLoader loader = thread.getContextClassLoader();
    boolean isClean = !thread.isInterrupted() && !(loader instanceof URLClassLoader);
    thread.setContextClassLoader(new URLClassLoader(new URL[0], loader));
    thread.interrupt();
    return isClean ? "clean " : "dirty ";
  }

  @Test
  void goesOnTellingAListenerThatInterruptsItsThread() {
    try (Cluster<Journal> cluster = on(THREADS).quick(1)) {
      cluster.testMember(1).listener(event -> Thread.currentThread().interrupt());
      cluster.start();

      cluster.testMember(1).close();

      assertThat(cluster.testMember(1).events().all()).last().isInstanceOf(NodeEvent.Stopped.class);
    }
  }
}
