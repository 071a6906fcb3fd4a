package io.github.multipaxos.coordination.machine;

import static io.github.multipaxos.coordination.machine.Replica.acquire;
import static io.github.multipaxos.coordination.machine.Replica.put;
import static io.github.multipaxos.coordination.machine.Replica.release;
import static io.github.multipaxos.coordination.machine.Replica.value;
import static io.github.multipaxos.coordination.machine.Replica.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Reply.Status;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinationMachineTest {

  private final Replica replica = new Replica();

  private Status status(int session, Request request) {
    return replica.apply(session, request).getStatus();
  }

  @Test
  void grantsPermitsInTheOrderOfArrival() {
    for (int session : new int[] {5, 3, 9, 1}) {
      replica.apply(session, acquire("s", waiting(1, 2)));
    }
    assertThat(replica.holders("s")).containsExactly("5-0", "3-0");

    replica.apply(3, release("s", 1));

    assertThat(replica.holders("s")).containsExactly("5-0", "9-0");
  }

  @Test
  void refusesWhatDoesNotFitTheClaimsOnAName() {
    replica.apply(1, acquire("a", waiting(1, 1)));

    assertThat(status(2, acquire("a", waiting(1, 1).setWaits(false)))).isEqualTo(Status.BUSY);
    assertThat(status(2, acquire("a", waiting(2, 3)))).isEqualTo(Status.MISMATCH);
    assertThat(status(1, acquire("b", waiting(1, 1)))).isEqualTo(Status.INVALID);
    assertThat(status(2, release("a", 1))).isEqualTo(Status.NOT_HELD);
    assertThat(status(1, release("b", 1))).isEqualTo(Status.NOT_HELD);
    assertThat(replica.holders("a")).containsExactly("1-0");
    assertThat(replica.locks("", "").getLocks(0).getWaiting()).isZero();
  }

  @Test
  void givesNoPermitToTheSessionThatEnds() {
    replica.apply(1, acquire("a", waiting(1, 1)));
    replica.apply(1, acquire("a", waiting(2, 1).setLockDelayMillis(500)));
    replica.apply(2, acquire("a", waiting(1, 1)));

    replica.end(1, true);

    assertThat(replica.holders("a")).containsExactly("2-0");
  }

  @Test
  void keepsTheLockOfAnExpiredHolderClosedForItsDelay() {
    long token = replica.apply(1, acquire("a", waiting(1, 1).setLockDelayMillis(500))).getToken();
    replica.apply(2, acquire("a", waiting(1, 1).setLockDelayMillis(500)));
    replica.apply(3, acquire("a", waiting(1, 1)));

    replica.end(1, true);
    assertThat(replica.isHeld(token)).isFalse();
    assertThat(replica.machine.nextDeadlineMillis()).isEqualTo(replica.millis() + 500);
    replica.pass(499);
    assertThat(replica.holders("a")).containsExactly("1-0");
    replica.pass(1);
    assertThat(replica.holders("a")).containsExactly("2-0");

    replica.end(2, false);
    assertThat(replica.holders("a")).containsExactly("3-0");
    assertThat(replica.machine.nextDeadlineMillis()).isEqualTo(Timers.NONE);
  }

  @Test
  void aLaterWriteRemovesTheExpiryAndTheOwnerOfAnEntry() {
    replica.apply(1, put("a", value(1).setTtlMillis(100)));
    replica.apply(1, put("b", value(1).setIsRegistered(true)));
    replica.apply(1, put("c", value(1).setTtlMillis(100)));
    replica.apply(1, put("d", value(1).setIsRegistered(true)));
    replica.apply(2, put("a", value(1)));
    replica.apply(2, put("b", value(1)));

    replica.pass(100);
    replica.end(1, true);

    assertThat(replica.entries("", "").getEntriesList())
        .extracting(Entry::getKey)
        .containsExactly("a", "b");
  }

  @Test
  void renewsARegistrationOnlyIfNobodyHasReplacedIt() {
    long first = replica.apply(1, put("w", value(1).setIsRegistered(true))).getToken();
    Request renewal = put("w", value(1).setIsRegistered(true).setRenews(first));

    assertThat(status(2, renewal)).isEqualTo(Status.OK);
    replica.end(1, true);
    assertThat(replica.entries("", "").getEntriesCount()).isOne();
    replica.apply(3, put("w", value(2).setIsRegistered(true)));
    assertThat(status(4, renewal)).isEqualTo(Status.CONFLICT);
  }

  @Test
  void aLateRegistrationOfAnAbandonedSessionDoesNotTakeTheEntryBack() {
    Request late = put("w", value(1).setIsRegistered(true));
    replica.apply(2, put("w", value(1).setIsRegistered(true).addAbandonedSessions("1-0")));

    assertThat(status(1, late)).isEqualTo(Status.CONFLICT);
    replica.end(1, true);
    assertThat(replica.entries("", "").getEntriesCount()).isOne();
    assertThat(status(3, late)).isEqualTo(Status.OK);
  }

  @Test
  void aFullConfigurationCanShrinkAndStopsNoLock() {
    Request.Put.Builder large = value(Limits.VALUE_BYTES);
    int count = 0;
    while (count < 1000 && status(1, put("k" + count, large)) == Status.OK) {
      count++;
    }

    assertThat(count).isEqualTo(Limits.ENTRY_BYTES / Limits.VALUE_BYTES - 1);
    assertThat(status(1, acquire("a", waiting(1, 1)))).isEqualTo(Status.OK);
    assertThat(status(1, put("k0", value(1)))).isEqualTo(Status.OK);
    assertThat(status(1, put("more", large))).isEqualTo(Status.OK);
  }

  @Test
  void boundsWaitersAndClaims() {
    for (int i = 0; i <= Limits.WAITERS_PER_NAME; i++) {
      replica.apply(1 + i % 2, acquire("a", waiting(i, 1)));
    }
    assertThat(replica.apply(3, acquire("a", waiting(1, 1))).getMessage()).contains("wait for 'a'");

    int count = 0;
    Reply reply;
    do {
      reply = replica.apply(4, acquire("n" + count, waiting(count++, 1)));
    } while (reply.getStatus() == Status.OK && count < 100_000);
    assertThat(count).isEqualTo(Limits.CLAIMS_PER_SESSION + 1);

    do {
      reply = replica.apply(5 + count, acquire("n" + count, waiting(count++, 1)));
    } while (reply.getStatus() == Status.OK && count < 100_000);
    assertThat(reply.getMessage()).contains("32 MiB");
    assertThat(replica.locks("", "").getSerializedSize()).isLessThan(1 << 20);
  }

  @Test
  void idsCannotTakeTheTokensFarAheadOfTheClock() {
    Request ids =
        Request.newBuilder().setReserveIds(Request.ReserveIds.newBuilder().setCount(1000)).build();
    int calls = 0;
    while (calls < 5000 && status(1, ids) == Status.OK) {
      calls++;
    }

    assertThat(calls).isBetween(1000, 1002);
    assertThat(status(1, acquire("a", waiting(1, 1)))).isEqualTo(Status.OK);
    replica.pass(5);
    assertThat(status(1, ids)).isEqualTo(Status.OK);
  }

  @Test
  void aRestoredClusterGivesIdsAtTheSameRateFromCommandVersion4() {
    Request ids =
        Request.newBuilder().setReserveIds(Request.ReserveIds.newBuilder().setCount(1000)).build();
    long restoredSlot = 1L << 51;
    long millis = 1_800_000_000_000L;
    SessionId session = new SessionId(1, 0);
    Moment earlier = new Moment(restoredSlot, millis, 3);
    Moment at = new Moment(restoredSlot, millis, 4);
    replica.machine.apply(acquire("a", waiting(1, 1)), session, earlier);

    // A member of the earlier release refuses this, and all members must have the same result.
    assertThat(replica.machine.apply(ids, session, earlier).getStatus()).isEqualTo(Status.FULL);
    int calls = 0;
    while (calls < 5000 && replica.machine.apply(ids, session, at).getStatus() == Status.OK) {
      calls++;
    }
    assertThat(calls).isBetween(1000, 1002);
  }

  @Test
  void listsAPrefixPageByPage() {
    List<String> keys = new ArrayList<>();
    for (int i = 10; i < 30; i++) {
      keys.add("p/" + i);
      replica.apply(1, put("p/" + i, value(200_000)));
    }
    replica.apply(1, put("p", value(1)));
    replica.apply(1, put("q", value(1)));

    List<String> listed = new ArrayList<>();
    Reply page;
    do {
      page = replica.entries("p/", listed.isEmpty() ? "" : listed.get(listed.size() - 1));
      assertThat(page.getSerializedSize()).isLessThan(1 << 20);
      page.getEntriesList().forEach(it -> listed.add(it.getKey()));
    } while (page.getHasMore());

    assertThat(listed).isEqualTo(keys);
  }

  @Test
  @Tag("full")
  void aMillionReleasedNamesLeaveNothingInTheSnapshot() throws IOException {
    int empty = replica.snapshot().length;
    int oneIn = Integer.getInteger("tests.oneIn", 1);
    for (int i = 0; i < 1_000_000; i += oneIn) {
      replica.apply(1, acquire("n" + i, waiting(i, 1)));
      replica.apply(1, release("n" + i, i));
    }

    assertThat(replica.snapshot()).hasSize(empty);
    assertThat(replica.locks("", "").getLocksList()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void aReplicaThatIsRestoredAgainAndAgainActsLikeOneThatIsNot(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Replica restored = new Replica();
    int firstSession = 1;
    for (int step = 0; step < 2_000; step++) {
      if (random.nextInt(30) == 0) {
        boolean hasExpired = random.nextBoolean();
        replica.end(firstSession, hasExpired);
        restored.end(firstSession++, hasExpired);
      }
      long millis = random.nextInt(20);
      replica.pass(millis);
      restored.pass(millis);
      int session = firstSession + random.nextInt(4);
      Request request = anyCommand(random);

      assertThat(restored.apply(session, request)).isEqualTo(replica.apply(session, request));
      assertThat(restored.snapshot()).isEqualTo(replica.snapshot());
      assertThat(restored.machine.digest()).isEqualTo(replica.machine.digest());
      assertThat(restored.machine.nextDeadlineMillis())
          .isEqualTo(replica.machine.nextDeadlineMillis());
      if (random.nextInt(10) == 0) {
        restored.restore(restored.snapshot());
      }
    }
  }

  private static Request anyCommand(SplittableRandom random) {
    int number = random.nextInt(3);
    String name = "n" + number;
    return switch (random.nextInt(4)) {
      case 0 ->
          acquire(
              name,
              waiting(random.nextInt(6), 1 + number).setLockDelayMillis(random.nextInt(2) * 90L));
      case 1 -> release(name, random.nextInt(6));
      case 2 ->
          put(
              name,
              value(number)
                  .setTtlMillis(random.nextInt(3) * 50L)
                  .setIsRegistered(random.nextBoolean()));
      default ->
          Request.newBuilder().setName(name).setDelete(Request.Delete.getDefaultInstance()).build();
    };
  }

  @ParameterizedTest
  @ValueSource(ints = 2)
  void dropsTheOldestResultsBeyondItsBudgetFromTheSecondCommandVersion(int version) {
    var sessions =
        new OwningSessions<>(
            replica.machine,
            CoordinationService.SERVICE.replies(),
            CoordinationService.SESSION_LIMITS);
    Moment at = new Moment(1, 1, version);
    String name = "n".repeat(512);
    replica.apply(9, acquire(name, waiting(1, 1)));
    Request mismatch = acquire(name, waiting(1, 2));
    for (int i = 0; i < 2000 * 16; i++) {
      if (i % 16 == 0) {
        sessions.apply(SessionRequest.of(0, new SessionCommand.Open<>(1000)), at);
      }
      var exec = new SessionCommand.Exec<>(new SessionId(1, i / 16), 1 + i % 16, 0, mismatch);
      sessions.apply(SessionRequest.of(0, exec), at);
    }

    for (int index : new int[] {0, 1999}) {
      var again = new SessionCommand.Exec<>(new SessionId(1, index), 1, 0, mismatch);
      assertThat(sessions.apply(SessionRequest.of(0, again), at).reply())
          .isInstanceOf(
              version == 2 && index == 0
                  ? SessionReply.ResultDropped.class
                  : SessionReply.Applied.class);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = 1)
  @Tag("full")
  void keepsTheOldestResultsAtTheFirstCommandVersion(int version) {
    dropsTheOldestResultsBeyondItsBudgetFromTheSecondCommandVersion(version);
  }

  @Test
  void namesTheFormatOfASnapshotThatItCannotRead() throws IOException {
    byte[] snapshot = replica.snapshot();
    snapshot[3] = 9;

    assertThatThrownBy(() -> replica.restore(snapshot)).hasMessageContaining("format 9");
  }
}
