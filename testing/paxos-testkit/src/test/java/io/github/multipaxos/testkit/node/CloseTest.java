package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Graceful shutdown: a node completes the operations that it can, and fails the others. */
class CloseTest {

  private static final Duration LONG = Duration.ofSeconds(50);

  @Test
  void handsLeadershipOverWithoutAnElectionTimeout() {
    try (Cluster<Journal> cluster = THREADS.steady(3)) {
      TestMember<Journal> leader =
          cluster.testMember(Cluster.LEADER).config(it -> it.closeTimeout(LONG));
      cluster.startLed();
      String before = leader.write();
      Ballot ballot = leader.node().details().ballot();

      leader.close();
      TestMember<Journal> successor =
          cluster.awaitLeader(1, 3); // the other one bears minutes of silence

      assertThat(leader.events().all())
          .filteredOn(NodeEvent.RoleChanged.class::isInstance)
          .last(InstanceOfAssertFactories.type(NodeEvent.RoleChanged.class))
          .extracting(NodeEvent.RoleChanged::role)
          .isEqualTo(Role.FOLLOWER);
      assertThat(successor.node().details().ballot()).isGreaterThan(ballot);
      assertThat(Journals.stabilize(cluster)).contains(before);
    }
  }

  @Test
  void handsLeadershipOverAlthoughAChangeOfTheMembersBeginsAnotherTerm() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      TestMember<Journal> leader =
          cluster.testMember(Cluster.LEADER).config(it -> it.closeTimeout(LONG));
      cluster.startLed().beginChange();
      leader.propose("keeps it from closing between the terms");
      cluster.runner().after(Duration.ofMillis(10), () -> cluster.network().loseIf(sent -> false));

      leader.close();

      assertThat(Duration.ofNanos(cluster.runner().nanos())).isLessThan(LONG);
      cluster.awaitLeader(1, 3).write();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {Cluster.LEADER, 3})
  void finishesWhatIsUnderWayWhetherItLeadsOrNot(int id) {
    try (Cluster<Journal> cluster = THREADS.steady(3)) {
      TestMember<Journal> closing = cluster.testMember(id).config(it -> it.closeTimeout(LONG));
      cluster.startLed();
      List<CompletableFuture<?>> underWay = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        underWay.add(closing.propose("under way " + i));
        underWay.add(closing.read(Journal::size));
      }

      closing.close();

      assertThat(underWay).allMatch(CompletableFuture::isDone);
      assertThat(underWay).allMatch(it -> OperationResult.of(it).isDone());
      assertThat(Journals.stabilize(cluster)).contains("under way 0", "under way 199");
    }
  }

  @Test
  @Tag("full")
  void waitsLongerThanByDefaultForWhatIsUnderWayIfToldTo() throws InterruptedException {
    try (Cluster<Journal> cluster = THREADS.quick(1)) {
      TestMember<Journal> testMember = cluster.testMember(1).config(it -> it.closeTimeout(LONG));
      cluster.start();
      testMember.write();
      testMember.disk().stallSyncs();
      CompletableFuture<String> underWay = testMember.propose("under way", LONG);

      Thread closing = new Thread(() -> testMember.node().close(), "closing");
      closing.start();
      closing.join(PaxosConfig.defaults().closeTimeout().toMillis() + 500);
      testMember.disk().resumeSyncs();
      closing.join();

      assertThat(OperationResult.of(underWay).isDone()).isTrue();
    }
  }

  @Test
  void rejectsWhatNoLeaderHasAndDoesNotKnowWhatBecameOfWhatOneHas() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      TestMember<Journal> leaderless = cluster.testMember(1);
      TestMember<Journal> follower = cluster.testMember(3);
      leaderless.close();
      cluster.isolate(leaderless.id());
      leaderless.start();
      Observations<Message> commands = cluster.observations();
      cluster.network().loseIf(sent -> isVote(sent.message(), commands));

      CompletableFuture<String> waiting = leaderless.propose("waiting");
      CompletableFuture<?> read = leaderless.read(it -> it);
      CompletableFuture<String> proposed = leader.propose("proposed");
      CompletableFuture<String> forwarded = follower.propose("forwarded");
      commands.awaitOne("the command to be forwarded", Forward.class::isInstance);
      commands.awaitOne("the leader to propose", Message.Accept.class::isInstance);
      cluster.running().forEach(TestMember::close);

      assertThat(OperationResult.of(waiting)).isEqualTo(OperationResult.STOPPED);
      assertThat(OperationResult.of(read)).isEqualTo(OperationResult.STOPPED);
      assertThat(OperationResult.of(proposed)).isEqualTo(OperationResult.UNKNOWN_AT_STOP);
      assertThat(OperationResult.of(forwarded)).isEqualTo(OperationResult.UNKNOWN_AT_STOP);
    }
  }

  /** Loses every vote, so that nothing is chosen any more. */
  private static boolean isVote(Message message, Observations<Message> commands) {
    if (message instanceof Forward
        || (message instanceof Message.Accept accept
            && accept.decree() instanceof Decree.CommandBatch)) {
      commands.add(message);
    }
    return message instanceof Message.Accepted;
  }

  @Test
  void rejectsWhateverIsAskedAfterwards() {
    try (Cluster<Journal> cluster = THREADS.steady(3).startLed()) {
      TestMember<Journal> testMember = cluster.testMember(3);
      testMember.node().close();

      List<CompletableFuture<?>> late =
          List.of(
              testMember.propose("late"),
              testMember.read(it -> it),
              testMember.readLocally(it -> it),
              testMember.node().backup(),
              testMember.node().erase());

      assertThat(late).allMatch(CompletableFuture::isDone);
      assertThat(late).allMatch(it -> OperationResult.of(it).equals(OperationResult.STOPPED));
      assertThat(late)
          .map(it -> it.handle((_, failure) -> failure).join())
          .hasOnlyElementsOfType(RejectedException.class);
    }
  }

  @Test
  void answersEveryProposalMadeWhileItCloses() throws InterruptedException {
    try (Cluster<Journal> cluster = THREADS.steady(3).startLed()) {
      TestMember<Journal> testMember = cluster.testMember(3);
      List<Load> loads = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        loads.add(Load.on(testMember, "load" + i, LONG));
      }
      loads.forEach(load -> load.awaitSuccesses(5));

      testMember.node().close();
      loads.forEach(Load::awaitStopped);
      loads.forEach(Load::close);

      Set<String> applied = new HashSet<>(cluster.testMember(1).machine().commands());
      for (Load load : loads) {
        assertThat(load.ended()).noneMatch(it -> it.answer() instanceof OperationResult.Thrown);
        assertThat(load.commands(OperationResult.STOPPED::equals))
            .isNotEmpty()
            .noneMatch(applied::contains);
      }
    }
  }

  @Test
  void mayBeClosedAgainAndBySeveralThreadsAtOnce() throws InterruptedException {
    try (Cluster<Journal> cluster = THREADS.steady(3).startLed()) {
      TestMember<Journal> testMember = cluster.testMember(Cluster.LEADER);
      List<Thread> closers = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        closers.add(new Thread(() -> testMember.node().close(), "closer"));
      }

      closers.forEach(Thread::start);
      for (Thread closer : closers) {
        closer.join();
      }
      testMember.node().close();

      assertThat(testMember.events().all())
          .filteredOn(NodeEvent.Stopped.class::isInstance)
          .containsExactly(new NodeEvent.Stopped(Optional.empty()));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {Cluster.LEADER, 3})
  void showsThatItHasStoppedWhateverItWasBefore(int id) {
    try (Cluster<Journal> cluster = THREADS.steady(3).startLed()) {
      PaxosNode<String, String> node = cluster.testMember(id).node();

      node.close();

      assertThat(node.details().role()).isEqualTo(Role.STOPPED);
      assertThat(node.details().leader()).isEmpty();
      assertThat(node.details().connected().values()).containsOnly(false);
      assertThat(node.details().failure()).isEmpty();
    }
  }

  @Test
  void letsAThreadWaitUntilItHasStopped() throws InterruptedException {
    try (Cluster<Journal> cluster = THREADS.quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      AtomicReference<Optional<String>> reason = new AtomicReference<>();
      Thread waiting = new Thread(() -> reason.set(awaitStop(testMember)), "waiting");
      waiting.start();

      testMember.disk().failNextSync("bad sector 17");
      testMember.propose("the straw");
      waiting.join();

      assertThat(reason.get().orElseThrow()).contains("bad sector 17");
      assertThat(testMember.node().details().role()).isEqualTo(Role.STOPPED);
    }
  }

  private static Optional<String> awaitStop(TestMember<Journal> testMember) {
    try {
      return testMember.node().awaitStop();
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while waiting for the node to stop", e);
    }
  }

  @Test
  void refusesToWaitForItsOwnEndOnItsOwnThread() {
    try (Cluster<Journal> cluster = THREADS.quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);

      OperationResult answer =
          OperationResult.of(testMember.readLocally(it -> awaitStop(testMember)));

      assertThat(((OperationResult.Thrown) answer).cause())
          .hasMessageContaining("call it from a thread of your own");
    }
  }

  @Test
  void isClosedWhenCloseReturnsEvenToAThreadThatIsInterrupted() {
    try (Cluster<Journal> cluster = THREADS.quick(1).start()) {
      Thread.currentThread().interrupt();
      cluster.testMember(1).close();
      boolean isInterrupted = Thread.interrupted();

      assertThat(isInterrupted).isTrue();
      Threads.awaitEnd("paxos-" + cluster.name());
      assertThat(cluster.testMember(1).events().all()).last().isInstanceOf(NodeEvent.Stopped.class);
      cluster.start();
    }
  }
}
