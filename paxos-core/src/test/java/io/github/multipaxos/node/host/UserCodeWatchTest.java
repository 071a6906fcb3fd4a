package io.github.multipaxos.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.client.ClientOperations;
import io.github.multipaxos.node.client.NodeFuture;
import io.github.multipaxos.node.state.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UserCodeWatchTest {

  private static final long LOOK_NANOS = 100_000_000;

  private final UserCode userCode = new UserCode(new Pages().settings("1=a:1"));
  private final List<String> said = new ArrayList<>();
  private final List<Throwable> stacks = new ArrayList<>();
  private long nanos;
  private final UserCodeWatch watch = new UserCodeWatch(userCode, () -> 16, () -> nanos, this::say);

  private void say(String message, Throwable stack) {
    said.add(message);
    stacks.add(stack);
  }

  @BeforeEach
  void lookAtNothing() {
    look(20);
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      nanos += LOOK_NANOS;
      watch.check();
    }
  }

  @Test
  void namesTheSlotAndShowsTheStackOfAStateMachineThatHangs() {
    userCode.iterations().begin(); // a quick state machine is run by the protocol thread
    userCode.stateMachine().begin();
    look(10);

    assertThat(said).containsExactly("the state machine has been at slot 17 for 0.8 seconds");
    assertThat(stacks.get(0).getStackTrace())
        .anyMatch(frame -> frame.getMethodName().startsWith("namesTheSlot"));
  }

  @Test
  void reportsARestoreOnlyWhenItStopsReading() {
    userCode.restores().begin();
    userCode.stateMachine().begin();
    for (int i = 0; i < 30; i++) {
      look(200);
      userCode.restores().progress();
    }
    assertThat(said).isEmpty();

    look(301);
    assertThat(said)
        .containsExactly("the restore has read nothing of its snapshot for 30.0 seconds");
  }

  @Test
  void namesACallbackThatHangs() {
    userCode.iterations().begin();
    look(20);

    assertThat(said)
        .containsExactly(
            "a callback or the disk has held up the protocol thread for 0.8 seconds",
            "a callback or the disk has held up the protocol thread for 1.6 seconds");
  }

  @Test
  void namesACallbackThatHangsOnTheApplyThread() {
    userCode.callbacks().begin();
    look(10);

    assertThat(said).containsExactly("a callback of a result has been running for 0.8 seconds");
  }

  /** The future of allOf is not one of the node's, so waiting for it cannot be refused. */
  @Test
  void explainsACallbackThatWaitsForSeveralFutures() throws InterruptedException {
    CompletableFuture<Void> several =
        CompletableFuture.allOf(new NodeFuture<>(userCode), new CompletableFuture<>());
    CountDownLatch begun = new CountDownLatch(1);
    Thread waiting =
        new Thread(
            () -> {
              userCode.callbacks().begin();
              begun.countDown();
              several.join();
            });
    waiting.start();
    begun.await();
    while (waiting.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    look(10);
    several.complete(null);
    waiting.join();

    assertThat(said).singleElement(STRING).endsWith("with thenCompose(…) instead");
  }

  @Test
  void namesASnapshotThatMakesNoProgress() {
    userCode.snapshots().begin();
    for (int i = 0; i < 100; i++) {
      look(10);
      userCode.snapshots().progress();
    }
    assertThat(said).isEmpty();
    look(310);

    assertThat(said)
        .containsExactly(
            "the log cannot be compacted, because a snapshot has made no progress for 30.0"
                + " seconds");
  }

  @Test
  void reportsNothingForManyQuickCalls() {
    for (int i = 0; i < 50; i++) {
      userCode.queries().begin();
      look(3);
      userCode.queries().end();
    }

    assertThat(said).isEmpty();
  }

  @Test
  void reportsAProposalFromInsideTheStateMachine() {
    for (int i = 0; i < 3; i++) {
      userCode.stateMachine().begin();
      assertThat(userCode.proposesInside()).isTrue();
      userCode.stateMachine().end();
      look(5);
    }

    assertThat(said)
        .containsExactly(ClientOperations.PROPOSED_INSIDE); // once, or it would fill the log
    assertThat(stacks.get(0).getStackTrace())
        .anyMatch(frame -> frame.getMethodName().startsWith("reportsAProposal"));
  }
}
