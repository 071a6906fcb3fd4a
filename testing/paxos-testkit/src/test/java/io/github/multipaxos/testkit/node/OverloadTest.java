package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.Condition;
import org.junit.jupiter.api.Test;

/** An overloaded node rejects operations at once, and recovers when the overload ends. */
class OverloadTest implements Form.Repeated {

  @Test
  void refusesACommandThatIsTooLargeAndTakesOneThatIsNot() {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1)) {
      cluster.testMember(1).config(it -> it.maxCommandBytes(100));
      cluster.start();

      CompletableFuture<String> tooLarge = cluster.testMember(1).propose("x".repeat(101));
      CompletableFuture<String> fits = cluster.testMember(1).propose("x".repeat(100));

      assertThat(tooLarge).isDone();
      assertThat(OperationResult.of(tooLarge)).isEqualTo(OperationResult.TOO_LARGE);
      assertThat(OperationResult.of(fits).isDone()).isTrue();
      assertThat(cluster.testMember(1).machine().commands()).containsExactly("x".repeat(100));
    }
  }

  @Test
  void refusesMoreOperationsThanItMayHaveUnderWay() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = on(THREADS).quick(1)) {
      TestMember<Journal> testMember =
          cluster.testMember(1).config(it -> it.maxPendingOperations(10));
      cluster.start();
      testMember.machine().holdUp("accepted-0", gate);

      List<CompletableFuture<?>> accepted = new ArrayList<>();
      accepted.add(testMember.propose("accepted-0"));
      gate.awaitSomebody();
      for (int i = 1; i < 8; i++) {
        accepted.add(testMember.propose("accepted-" + i));
      }
      accepted.add(testMember.read(Journal::size));
      accepted.add(testMember.readLocally(Journal::size));
      List<CompletableFuture<?>> refused =
          List.of(
              testMember.propose("no"),
              testMember.read(Journal::size),
              testMember.readLocally(Journal::size));
      boolean isAtOnce = refused.stream().allMatch(CompletableFuture::isDone);
      int pending = testMember.node().details().pendingOperations();
      gate.open();

      assertThat(isAtOnce).isTrue();
      assertThat(pending).isEqualTo(10);
      assertThat(refused).allMatch(it -> OperationResult.of(it).equals(OperationResult.OVERLOADED));
      assertThat(accepted).allMatch(it -> OperationResult.of(it).isDone());
      assertThat(OperationResult.of(testMember.propose("yes")).isDone()).isTrue();
      assertThat(testMember.machine().commands()).hasSize(9).doesNotContain("no");
      assertThat(testMember.node().details().pendingOperations()).isZero();
    }
  }

  @Test
  void refusesMoreBytesThanItMayHaveUnderWay() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = on(THREADS).quick(1)) {
      TestMember<Journal> testMember =
          cluster.testMember(1).config(it -> it.maxCommandBytes(1000).maxPendingBytes(1000));
      cluster.start();
      testMember.machine().holdUp("a".repeat(600), gate);

      CompletableFuture<String> first = testMember.propose("a".repeat(600));
      gate.awaitSomebody();
      CompletableFuture<String> tooMuch = testMember.propose("b".repeat(401));
      CompletableFuture<String> fits = testMember.propose("c".repeat(400));
      boolean isAtOnce = tooMuch.isDone();
      long pendingBytes = testMember.node().details().pendingBytes();
      gate.open();

      assertThat(isAtOnce).isTrue();
      assertThat(pendingBytes).isEqualTo(1000);
      assertThat(OperationResult.of(tooMuch)).isEqualTo(OperationResult.OVERLOADED);
      assertThat(OperationResult.of(first).isDone()).isTrue();
      assertThat(OperationResult.of(fits).isDone()).isTrue();
      assertThat(OperationResult.of(testMember.propose("d".repeat(1000))).isDone()).isTrue();
      assertThat(testMember.node().details().pendingBytes()).isZero();
    }
  }

  @Test
  void refusesWhatOthersForwardToALeaderThatCannotTakeMore() {
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3)) {
      cluster
          .testMember(Cluster.LEADER)
          .config(
              it -> it.windowSlots(1).batchBytes(100).maxCommandBytes(1000).maxPendingBytes(2000));
      cluster.startLed();
      String before = cluster.testMember(3).write();
      cluster.testMembers().forEach(testMember -> testMember.disk().stallSyncs());
      Observations<OperationResult> early = cluster.observations();

      List<CompletableFuture<String>> forwarded = new ArrayList<>();
      for (int i = 0; i < 80; i++) {
        // Urgent, because the origin would keep most of them back.
        CompletableFuture<String> one =
            cluster.testMember(3).node().urgent().propose("forwarded-" + i);
        one.whenComplete(
            (done, failure) ->
                early.add(
                    failure == null
                        ? new OperationResult.Done(done)
                        : OperationResult.ofFailure(failure)));
        forwarded.add(one);
      }
      early.await("many of them to be refused", all -> all.size() >= 20);
      List<OperationResult> refusals = early.all();
      cluster.testMembers().forEach(testMember -> testMember.disk().resumeSyncs());

      assertThat(refusals).containsOnly(OperationResult.OVERLOADED);
      List<OperationResult> answers = forwarded.stream().map(OperationResult::of).toList();
      assertThat(answers).haveAtLeast(5, isDone());
      List<String> applied = Journals.stabilize(cluster);
      assertThat(applied).contains(before);
      assertThat(answers).allMatch(it -> it.isDone() || it.equals(OperationResult.OVERLOADED));
      for (int i = 0; i < 80; i++) {
        assertThat(applied.contains("forwarded-" + i)).isEqualTo(answers.get(i).isDone());
      }
    }
  }

  @Test
  void takesInEverythingThoughItsInboxHoldsLessThanOneMessage() {
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3)) {
      cluster.testMembers().forEach(testMember -> testMember.config(it -> it.inboxBytes(1 << 16)));
      cluster.startLed();

      List<CompletableFuture<String>> large = new ArrayList<>();
      for (int i = 0; i < 500; i++) {
        large.add(cluster.testMember(3).propose(i + "-".repeat(2000)));
      }

      assertThat(large).allMatch(it -> OperationResult.of(it).isDone());
      assertThat(Journals.stabilize(cluster)).hasSizeGreaterThan(500);
    }
  }

  @Test
  void pausesItsPeersWhenItsInboxHoldsAsManyBytesAsAreSet() {
    AtomicInteger resumes = new AtomicInteger();
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3)) {
      cluster
          .testMember(Cluster.LEADER)
          .config(it -> it.inboxBytes(1 << 16))
          .transport(it -> new CountedResumes(it, resumes));
      cluster.startLed();

      OperationResult answer =
          OperationResult.of(cluster.testMember(3).propose("-".repeat(1 << 16)));

      assertThat(answer.isDone()).isTrue();
      assertThat(resumes).hasPositiveValue();
    }
  }

  private static Condition<OperationResult> isDone() {
    return new Condition<>(OperationResult::isDone, "done");
  }

  @Test
  void remembersNoOperationThatIsOver() {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(2)) {
      TestMember<Journal> testMember = cluster.testMember(1).config(it -> it.maxCommandBytes(100));
      testMember.start();

      List<CompletableFuture<?>> operations = new ArrayList<>();
      operations.add(testMember.propose("nobody leads", Duration.ofMillis(50)));
      operations.add(testMember.propose("nor for so short a time", Duration.ofMillis(-1)));
      operations.add(testMember.propose("x".repeat(101)));
      operations.add(
          testMember.node().read(Consistency.LINEARIZABLE, at -> at, Duration.ofMillis(50)));
      operations.add(testMember.readLocally(it -> it.commands().get(17)));
      operations.add(testMember.readLocally(Journal::size));
      operations.forEach(OperationResult::of);

      assertThat(testMember.node().details().pendingOperations()).isZero();
      assertThat(testMember.node().details().pendingBytes()).isZero();
    }
  }

  @Test
  void waitsForEverIfToldToAndRemembersNothingOfAProposalItCouldNotUnderstand() {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);

      OperationResult answer =
          OperationResult.of(testMember.propose("patient", ChronoUnit.FOREVER.getDuration()));

      assertThat(answer.isDone()).isTrue();
      assertThat(OperationResult.of(testMember.propose(nullOf(String.class))))
          .isEqualTo(new OperationResult.Rejected(ErrorCodes.INVALID));
      assertThatThrownBy(() -> testMember.propose("when?", nullOf(Duration.class)))
          .isInstanceOf(NullPointerException.class);
      assertThat(testMember.node().details().pendingOperations()).isZero();
    }
  }

  private static <T> T nullOf(Class<T> type) {
    return type.cast(null);
  }
}
