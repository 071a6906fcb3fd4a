package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionRequest;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which member a client uses. Member 1 leads at first, and times are in ms. */
class ScoutTest {

  private static final Duration DAY = Duration.ofDays(1);

  private final PlayedMembers site = new PlayedMembers();

  @AfterEach
  void close() {
    site.close();
  }

  private static Call<?> command(String text) {
    var exec = new SessionCommand.Exec<>(new SessionId(5, 0), 1, 0, text);
    return Call.of(Tally.SERVICE, SessionRequest.of(7, exec), DAY);
  }

  private static Call<?> command() {
    return command("add");
  }

  private static Call<?> query(Consistency level) {
    return Call.of(Tally.SERVICE, level, "get", DAY);
  }

  /** All members are so far apart, and the client is beside one. */
  private void regions(int trip, int beside) {
    for (int id = 1; id <= 3; id++) {
      site.member(id).trip = id == beside ? 1 : trip;
      site.member(id).work = id == 1 ? trip : 2 * trip;
    }
  }

  @Test
  void aClientThatIsBusyWithTheLeaderFollowsItAlthoughItIsALittleSlower() {
    site.member(1).work = 15;
    site.connectTo(2);
    site.load(20, ScoutTest::command);
    site.pass(1200);
    assertThat(site.moves).containsExactly("moves to 1");

    site.elect(3);
    site.pass(900);
    assertThat(site.moves).as("before the leader has lasted").hasSize(1);
    site.pass(60_000);

    assertThat(site.moves).containsExactly("moves to 1", "moves to 3");
    assertThat(site.dials).isEqualTo(2);
  }

  @Test
  void aQuietClientStaysAndAnIdleOneHasNoTimer() {
    regions(80, 1);
    site.connectTo(2);
    for (int i = 0; i < 100; i++) {
      site.send(command());
      site.pass(200);
    }
    site.pass(1000);
    int ticks = site.ticks;
    site.pass(60_000);

    assertThat(site.dials).isZero();
    assertThat(site.ticks).isEqualTo(ticks);
  }

  @ParameterizedTest
  @CsvSource({"LOCAL, 0", "AT_MOST_STALE, 0", "LEASE, 1", "LINEARIZABLE, 1"})
  void onlyQueriesThatNeedTheLeaderDrawAClientToIt(String name, int moves) {
    Consistency level =
        switch (name) {
          case "LOCAL" -> Consistency.LOCAL;
          case "LEASE" -> Consistency.LEASE;
          case "LINEARIZABLE" -> Consistency.LINEARIZABLE;
          default -> new Consistency.AtMostStale(DAY);
        };
    regions(80, 2);
    site.connectTo(2);
    site.load(20, () -> query(level));
    site.load(2, ScoutTest::command);
    site.pass(40_000);

    assertThat(site.moves).hasSize(moves).isSubsetOf("moves to 1");
  }

  @Test
  void localQueriesFindTheNearMember() {
    regions(80, 3);
    site.connectTo(1);
    site.load(20, () -> query(Consistency.LOCAL));
    site.pass(4000);
    assertThat(site.moves).containsExactly("moves to 3");

    site.pass(60_000);
    assertThat(site.moves).hasSize(1);
    assertThat(site.openConnections()).isOne();
  }

  @Test
  void leavesASlowLeaderForAsLongAsItIsSlow() {
    site.connectTo(1);
    site.load(50, ScoutTest::command);
    site.pass(5000);

    site.member(1).work = 320;
    site.pass(5000);
    assertThat(site.moves).singleElement().isIn("moves to 2", "moves to 3");
    site.pass(65_000);
    assertThat(site.moves).hasSize(1);

    site.member(1).work = 2;
    site.pass(31_000);
    assertThat(site.moves).hasSize(2).endsWith("moves to 1");
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 150, 300})
  void staysWithTheLeaderWhenAllLinesGetLonger(int trip) {
    site.connectTo(1);
    site.load(20, ScoutTest::command);
    site.pass(3000);

    regions(trip, 2);
    site.pass(65_000);

    assertThat(site.moves).isEmpty();
    assertThat(site.dials).isBetween(2, 14);
    assertThat(site.openConnections()).isOne();
  }

  @Test
  void aQuickRejectionIsNoAnswerButTheClientSoonTriesAgain() {
    site.member(1).work = 300;
    site.member(2).rejects = true;
    site.member(3).rejects = true;
    site.connectTo(1);
    site.load(20, ScoutTest::command);
    site.pass(4500);
    assertThat(site.dials).isPositive();
    assertThat(site.moves).isEmpty();

    site.member(3).rejects = false;
    site.pass(6000);

    assertThat(site.moves).containsExactly("moves to 3");
  }

  @Test
  void aDelayThatFollowsTheClientMovesItTwiceAMinuteAtMost() {
    site.connectTo(1);
    site.load(20, () -> query(Consistency.LOCAL));
    for (int i = 0; i < 590; i++) {
      for (int id = 1; id <= 3; id++) {
        String last = site.moves.isEmpty() ? "1" : site.moves.get(site.moves.size() - 1);
        site.member(id).trip = last.endsWith("" + id) ? 100 : 1;
      }
      site.pass(100);
    }

    assertThat(site.moves).hasSize(2);
  }

  @Test
  void doesNotBlameAMemberForItsOwnBytes() {
    site.member(1).work = 200; // for which 1 MB is under way
    site.connectTo(1);
    String large = "x".repeat(250_000);
    site.load(20, () -> command(large));
    site.pass(10_000);

    assertThat(site.dials).isPositive();
    assertThat(site.moves).isEmpty();
  }

  @Test
  void doesNotBlameAMemberForAFullWindowOfItsOwnQueries() {
    site.member(1).trip = 1000;
    site.connectTo(1);
    IntStream.range(0, 256).forEach(i -> site.send(query(Consistency.LOCAL)));
    site.load(500, () -> query(Consistency.LOCAL));
    site.pass(6000);

    assertThat(site.dials).isPositive();
    assertThat(site.moves).isEmpty();
  }

  /** Its delay of 30 ms has the client race now and then, and pauses fall on every phase. */
  @ParameterizedTest
  @CsvSource("1, 900")
  void pausesWithoutAnElectionMoveNoClient(int id, int pause) {
    IntStream.rangeClosed(1, 3).forEach(it -> site.member(it).trip = 30);
    site.connectTo(id);
    site.load(20, () -> id == 1 ? command() : query(Consistency.LOCAL));
    for (int i = 0; i < 40; i++) {
      site.pass(pause + 1130);
      site.member(id).pause(pause);
    }
    site.pass(5000);

    assertThat(site.dials).isPositive();
    assertThat(site.moves).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 200", "1, 2500", "2, 200", "2, 900", "2, 2500"})
  @Tag("full")
  void otherPausesWithoutAnElectionMoveNoClient(int id, int pause) {
    pausesWithoutAnElectionMoveNoClient(id, pause);
  }

  @ParameterizedTest
  @CsvSource({"1, 100, 350", "1, 100, 1300", "1, 1, 350", "150, 100, 1300"})
  void leavesAFrozenLeaderAsSoonAsAnotherIsElected(int trip, int perSecond, int election) {
    regions(trip, 1);
    site.connectTo(1);
    site.load(perSecond, ScoutTest::command);
    site.pass(4999);

    site.member(1).pause(DAY.toMillis());
    site.pass(election);
    assertThat(site.moves).isEmpty();
    site.elect(3);
    site.pass(trip / 2);

    assertThat(site.moves).singleElement().isIn("flees to 2", "flees to 3");
  }

  @Test
  void findsTheNewLeaderPastAMemberThatIsFrozenToo() {
    site.connectTo(1);
    site.member(1).pause(DAY.toMillis());
    site.member(2).pause(DAY.toMillis());
    site.elect(3);
    site.send(command());
    site.pass(1400);

    assertThat(site.moves).containsExactly("flees to 3");
  }

  @Test
  void waitsForTheAnswersOfALeaderThatHasHandedOver() {
    regions(150, 2);
    site.connectTo(1);
    site.load(20, ScoutTest::command);
    site.pass(1200);

    site.elect(2);
    site.pass(5000);

    assertThat(site.moves).containsExactly("moves to 2");
  }

  @Test
  void theProbeOfACommandOnlyRenewsItsSession() {
    Wire.Request probe = command().probe(DAY).sentTo(new Address("a", 1), 1, 9).getRequest();

    assertThat(probe.getKeepAlive().getSlot()).isEqualTo(5);
    assertThat(probe.getKey()).isEqualTo(7);
  }

  @Test
  void theProbeOfAQueryHasOnlyItsLevel() {
    Wire.Request probe =
        query(Consistency.LEASE).probe(DAY).sentTo(new Address("a", 1), 1, 9).getRequest();

    assertThat(probe.getProbe())
        .isEqualTo(Wire.Query.newBuilder().setLevel(Wire.Query.Level.LEASE).build());
  }
}
