package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rule BD6 for {@code onSessionEnd}. */
class EndedSessionsTest {

  /**
   * The state of a desk.
   *
   * @param ends what each call that has taken effect was told about its session
   */
  record State(Cell<String> obstacle, Table<SessionId, String> ends) {}

  /** Its command sets the obstacle. Version 2 repairs the bug. */
  static final class Desk extends TableMachine<State, String, Boolean> {
    private final int version;

    Desk(int version) {
      this.version = version;
    }

    @Override
    public int newestCommandVersion() {
      return version;
    }

    @Override
    public Boolean apply(String obstacle, Moment at) {
      state().obstacle().set(obstacle);
      return true;
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      state().ends().merge(session, hasExpired ? "expired" : "closed", String::concat);
      String obstacle = state().obstacle().get().orElse("");
      if (obstacle.equals("full")) {
        throw new RefusedException("full").withRetryAfter(Duration.ofSeconds(30));
      } else if (obstacle.equals("bug") && at.commandVersion() == 1) {
        throw new IllegalStateException("a bug");
      }
    }
  }

  @SuppressWarnings("unchecked") // what every endpoint runs
  private static Object send(DrivenReplicas cluster, SessionCommand<Object> command) {
    var node = (PaxosNode<SessionRequest<Object>, SessionResponse<Object>>) cluster.node(1);
    return node.propose(SessionRequest.of(7, command)).join().reply();
  }

  private static SessionId open(DrivenReplicas cluster) {
    return ((SessionReply.Opened<?>) send(cluster, new SessionCommand.Open<>(2000))).session();
  }

  private static SessionId openAndClose(DrivenReplicas cluster) {
    SessionId session = open(cluster);
    var _ = send(cluster, new SessionCommand.Close<>(session));
    return session;
  }

  private static Map<SessionId, String> ends(DrivenReplicas cluster, int id) {
    return cluster.<State>replica(id).read(it -> Map.copyOf(it.ends())).join();
  }

  private static void restartFromSnapshots(DrivenReplicas cluster, int version) {
    for (int id : List.of(3, 2, 1)) {
      cluster.node(id).snapshot().join();
      cluster.start(id, () -> new Desk(version));
      cluster.rest();
    }
  }

  @Test
  void aRetryOutlastsSnapshotsAndItsLeaderAndWakesAnIdleCluster() {
    try (var cluster = new DrivenReplicas(3, () -> new Desk(1))) {
      cluster.propose(1, "full");
      SessionId closed = openAndClose(cluster);
      SessionId expired = open(cluster);
      cluster.rest();
      restartFromSnapshots(cluster, 1);
      cluster.kill(1);
      cluster.rest();
      assertThat(ends(cluster, 2)).isEmpty();
      cluster.propose(2, "none");

      cluster.driver.advance(Duration.ofSeconds(70));

      for (int id : List.of(2, 3)) {
        assertThat(ends(cluster, id)).isEqualTo(Map.of(closed, "closed", expired, "expired"));
        assertThat(cluster.warnings(id, NodeWarning.APPLY_FAILED)).isEmpty();
      }
      assertThat(cluster.failed()).isEmpty();
    }
  }

  @Test
  void aCallThatThrowsIsParkedUntilTheNextCommandVersion() {
    try (var cluster = new DrivenReplicas(3, () -> new Desk(1))) {
      cluster.propose(1, "bug");
      SessionId session = openAndClose(cluster);
      restartFromSnapshots(cluster, 2);
      assertThat(ends(cluster, 1)).isEmpty();
      assertThat(cluster.warnings(1, NodeWarning.TIMERS_PARKED))
          .singleElement()
          .asString()
          .contains("onSessionEnd()", "command version");

      cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
      cluster.propose(1, "bug");
      cluster.rest();

      assertThat(ends(cluster, 1)).isEqualTo(Map.of(session, "closed"));
      assertThat(cluster.warnings(1, NodeWarning.TIMERS_PARKED)).isEmpty();
      assertThat(cluster.failed()).isEmpty();
    }
  }

  @Test
  void onlyASessionThatEndsAtLevel15GetsARetry() {
    try (var cluster = DrivenReplicas.atLevel(14, 3, () -> new Desk(1))) {
      cluster.propose(1, "full");
      var _ = openAndClose(cluster);
      cluster.driver.serveAt(Levels.upTo(Versions.NEWEST_LEVEL));
      restartFromSnapshots(cluster, 1);
      cluster.node(1).changeMembers(MembershipEdit::upgrade).join();

      SessionId later = openAndClose(cluster);
      cluster.propose(1, "none");
      cluster.driver.advance(Duration.ofSeconds(40));

      assertThat(ends(cluster, 1)).isEqualTo(Map.of(later, "closed"));
      assertThat(cluster.failed()).isEmpty();
    }
  }
}
