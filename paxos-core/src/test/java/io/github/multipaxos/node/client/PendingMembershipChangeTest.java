package io.github.multipaxos.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingMembershipChangeTest {

  private static final CommandId MINE = new CommandId(NodeId.of(1), 1, 1);
  private static final CommandId OTHER = new CommandId(NodeId.of(2), 1, 1);
  private static final ClusterConfiguration FIRST =
      ClusterConfiguration.first(List.of(NodeId.of(1), NodeId.of(2)));
  private static final Ballot LEADER = new Ballot(1, NodeId.of(1));
  private static final Ballot NEXT_LEADER = new Ballot(2, NodeId.of(2));

  private final List<Event> asked = new ArrayList<>();
  private final PendingMembershipChange pending =
      new PendingMembershipChange(5, 1, TreeSet::new, asked::add);
  private final CompletableFuture<ClusterConfiguration> future = begin();

  private CompletableFuture<ClusterConfiguration> begin() {
    pending.observe(FIRST, true, LEADER, 0);
    return pending.begin(members(1, MINE));
  }

  private static ClusterConfiguration members(long epoch, CommandId request) {
    return new ClusterConfiguration(epoch, 2, FIRST.members(), request);
  }

  private void requireFailure(Class<? extends Exception> kind) {
    assertThat(future).isCompletedExceptionally();
    assertThat(future.handle((members, e) -> e)).isCompletedWithValueMatching(kind::isInstance);
  }

  @Test
  void completesWhenTheMembersServe() {
    pending.observe(members(1, MINE), false, LEADER, 1);
    assertThat(future).isNotDone();

    pending.observe(members(1, MINE), true, LEADER, 2);

    assertThat(future).isCompletedWithValue(members(1, MINE));
  }

  @Test
  void repeatsTheRequest() {
    pending.observe(FIRST, true, LEADER, 1);
    pending.observe(FIRST, true, LEADER, 5);
    assertThat(asked).hasSize(2);

    pending.observe(FIRST, true, LEADER, 6);

    assertThat(asked).hasSize(3);
  }

  @Test
  void givesUpWhenNoLeaderHasBeenKnownForLong() {
    pending.observe(FIRST, true, LEADER, 100);
    pending.observe(FIRST, true, Ballot.NONE, 159);
    assertThat(future).isNotDone();

    pending.observe(FIRST, true, Ballot.NONE, 160);

    requireFailure(OutcomeUnknownException.class);
  }

  @Test
  void waitsForTheFirstLeaderFromTheRequestOn() {
    CompletableFuture<ClusterConfiguration> second = pending.begin(members(2, OTHER));
    pending.observe(FIRST, true, Ballot.NONE, 1000);
    pending.observe(FIRST, true, Ballot.NONE, 1059);
    assertThat(second).isNotDone();

    pending.observe(FIRST, true, Ballot.NONE, 1060);

    assertThat(second).isCompletedExceptionally();
  }

  @Test
  void isRejectedIfAnotherChangeHasTakenTheEpoch() {
    pending.observe(members(1, OTHER), true, LEADER, 1);

    requireFailure(RejectedException.class);
  }

  /** The first of the two changes may have been the requested one. */
  @Test
  void isUnknownIfTheNodeHasMissedAnEpoch() {
    pending.observe(members(2, OTHER), true, LEADER, 1);

    requireFailure(OutcomeUnknownException.class);
  }

  @Test
  void isRejectedIfTheOnlyLeaderRefuses() {
    pending.observe(FIRST, true, LEADER, 1);

    pending.observe(new Notice.ChangeRefused(MINE, "node 2 is down"));

    requireFailure(RejectedException.class);
  }

  /**
   * The first leader may have proposed the change to a node that is away. When that node returns, a
   * third leader proposes it again.
   */
  @Test
  void isUnknownIfASecondLeaderRefuses() {
    pending.observe(FIRST, true, NEXT_LEADER, 1);

    pending.observe(new Notice.ChangeRefused(MINE, "node 2 is down"));

    requireFailure(OutcomeUnknownException.class);
  }

  @Test
  void addressesEachRequestToTheBallotOfTheLeader() {
    pending.observe(FIRST, true, Ballot.NONE, 1);
    pending.observe(FIRST, true, NEXT_LEADER, 6);

    assertThat(asked)
        .containsExactly(
            new Event.MembershipRequested(new MembershipRequest(LEADER, members(1, MINE))),
            new Event.MembershipRequested(new MembershipRequest(NEXT_LEADER, members(1, MINE))));
  }

  @Test
  void saysThatALaterChangeHasTakenOver() {
    pending.observe(members(1, MINE), false, LEADER, 1);

    pending.observe(members(2, OTHER), true, LEADER, 2);

    assertThat(future.handle((members, e) -> e).getNow(null))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("continues or cancels it");
  }

  @Test
  void isUnknownIfTheNodeCloses() {
    pending.close("closing");

    requireFailure(OutcomeUnknownException.class);
  }

  /** A leader with an older release never receives a request for an upgrade. */
  @Test
  void givesUpWhenTheLeaderDoesNotAnswerForLong() {
    pending.observe(FIRST, true, LEADER, 100);
    pending.observe(FIRST, true, LEADER, 159);
    assertThat(future).isNotDone();

    pending.observe(FIRST, true, LEADER, 160);

    requireFailure(OutcomeUnknownException.class);
  }

  @Test
  void waitsWithoutLimitWhileALeaderCarriesOutTheChange() {
    pending.observe(members(1, MINE), false, LEADER, 1);
    pending.observe(members(1, MINE), false, LEADER, 1000);

    assertThat(future).isNotDone();
  }

  @Test
  void rejectsTheSecondOfTwoChangesAtOnceAndCompletesTheFirst() {
    assertThat(pending.begin(members(1, OTHER)).handle((members, e) -> e))
        .isCompletedWithValueMatching(RejectedException.class::isInstance);
    assertThat(asked).hasSize(1);

    pending.observe(members(1, MINE), true, LEADER, 1);

    assertThat(future).isCompletedWithValue(members(1, MINE));
  }

  @Test
  void waitsForAChangeThatIsChainedToThePreviousOne() {
    CompletableFuture<ClusterConfiguration> second =
        future.thenCompose(first -> pending.begin(members(2, OTHER)));

    pending.observe(members(1, MINE), true, LEADER, 1000);
    pending.observe(members(2, OTHER), true, LEADER, 1001);

    assertThat(second).isCompletedWithValue(members(2, OTHER));
  }
}
