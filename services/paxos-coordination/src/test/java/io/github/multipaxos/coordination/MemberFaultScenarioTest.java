package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.Site.LONG;
import static io.github.multipaxos.coordination.Site.acquire;
import static io.github.multipaxos.coordination.Site.eventually;
import static io.github.multipaxos.coordination.Site.pass;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Site.Mode;
import io.github.multipaxos.session.OwningSessions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What happens to locks when members fail. Each case has been a bug of another system. */
@Tag("full")
class MemberFaultScenarioTest {

  /** Leaves a busy machine seconds for an election and a new connection. */
  private static final Duration TTL = Duration.ofSeconds(8);

  @ParameterizedTest
  @EnumSource
  void changesOfLeaderDoNotKeepADeadHolderAlive(Mode mode) throws Exception {
    try (Site site = Site.start(mode)) {
      Duration ttl = Duration.ofMinutes(1);
      Coordination holder = site.client(3, ttl);
      Coordination waiter = site.client(1);
      long token = acquire(holder, "a").token();
      var next = waiter.lock("a").acquire(LONG);
      site.elect(3);

      site.cutOff(holder);
      int terms = 0;
      for (; terms < 12 && waiter.isHeld(token).join(); terms++) {
        site.elect(1 + terms % 2);
        age(site, waiter, ttl.dividedBy(4));
      }

      assertThat(terms).as("terms of a quarter of the time to live each").isBetween(2, 11);
      assertThat(next.get(60, SECONDS)).isPresent();
    }
  }

  /** Ages all sessions without waiting, in steps that are small enough to count in full. */
  private static void age(Site site, Coordination client, Duration time) {
    Duration step = Duration.ofMillis(OwningSessions.MAX_STEP_MILLIS);
    for (long left = time.dividedBy(step); left > 0; left--) {
      site.stepClocks(step);
      client.locks("").join(); // its round of heartbeats tells the leader of the step
      client.reserveIds(1).join();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLeaderWhoseDiskHangsEndsNoSession(Mode mode) {
    try (Site site = Site.start(mode)) {
      int leader = site.leader();
      Coordination holder = site.client(leader % 3 + 1, TTL);
      Permit permit = acquire(holder, "a");

      site.disk(leader).stallSyncs();
      pass(TTL.plus(TTL.dividedBy(2)));
      site.disk(leader).resumeSyncs();

      assertThat(site.client(leader).isHeld(permit.token()).join()).isTrue();
      eventually().until(permit::isValid);
    }
  }

  @ParameterizedTest
  @EnumSource
  void holdersOutliveAnOutageAndAStepOfTheClocks(Mode mode) throws Exception {
    try (Site site = Site.start(mode)) {
      Coordination holder = site.client(1, TTL);
      Permit permit = acquire(holder, "a");
      List<Integer> all = List.of(1, 2, 3);

      all.forEach(mode == Mode.REMOTE ? site::kill : site::isolate);
      permit.suspended().get(60, SECONDS);
      assertThat(permit.isValid()).isFalse();
      site.stepClocks(Duration.ofSeconds(30)); // to the members, the outage has taken that long
      pass(Duration.ofSeconds(1));
      all.forEach(mode == Mode.REMOTE ? site::start : id -> site.heal());
      eventually().until(permit::isValid);

      Config<String> config = holder.config(Codec.strings());
      config.expiringAfter(Duration.ofMinutes(59)).put("witness", "of the step").join();
      site.stepClocks(Duration.ofHours(1));
      eventually().until(() -> config.get("witness").join().isEmpty());
      assertThat(holder.isHeld(permit.token()).join()).isTrue();
      assertThat(permit.lost()).isNotDone();
    }
  }

  @ParameterizedTest
  @EnumSource
  void withoutAQuorumTryLockGivesUpAndAcquiresNothingLater(Mode mode) throws Exception {
    try (Site site = Site.start(mode)) {
      Coordination client =
          site.client(1, ClientOptions.defaults().withTtl(LONG).withTimeout(LONG));
      acquire(client, "a").release().join();
      site.isolate(2);
      site.isolate(3);

      // Commands of this client outlast the test, so only the limit of tryLock can end the call.
      long began = System.nanoTime();
      assertThat(client.lock("a").asLock().tryLock(2, SECONDS)).isFalse();
      assertThat(Duration.ofNanos(System.nanoTime() - began))
          .isGreaterThanOrEqualTo(Duration.ofSeconds(2));

      site.heal();
      acquire(client, "a").release().join();
      assertThat(client.locks("").join()).isEmpty();
    }
  }

  @Test
  void clientsKeepTheirSessionsWhileEveryMemberIsReplaced() {
    try (Site site = Site.startAnnouncing()) {
      Coordination client = site.client(1);
      Permit permit = acquire(client, "a");

      for (int id = 1; id <= 3; id++) {
        int old = id;
        site.start(old + 3);
        site.caughtUp(old == 3 ? 4 : 3)
            .changeMembers(to -> to.replace(old, old + 3, site.addressOf(old + 3)))
            .join();
        pass(Duration.ofSeconds(1)); // the servers announce the members with their next ping
        site.kill(old);
        assertThat(client.config(Codec.strings()).ifHeld(permit).put("k", "v").join()).isPositive();
      }

      assertThat(permit.isValid()).isTrue();
    }
  }

  @Test
  void afterARestoreNumbersRiseAndWatchersReload(@TempDir Path directory) throws Exception {
    try (Site site = Site.start(Mode.REMOTE)) {
      Coordination client = site.client(1, Duration.ofSeconds(4));
      Config<String> config = client.config(Codec.strings());
      Map<String, String> seen = WatchScenarioTest.mirror(config);
      config.put("old", "kept").join();
      Permit beforeBackup = acquire(client, "b");
      Path backup = directory.resolve("backup");
      site.node(1).backup(backup).join();
      config.put("new", "lost").join();
      Permit permit = acquire(client, "a");
      long highest = client.reserveIds(1024).join() + 1023;
      eventually().until(() -> seen.containsKey("new"));

      site.restore(backup, directory.resolve("data"));

      permit.lost().get(60, SECONDS);
      beforeBackup.lost().get(60, SECONDS);
      eventually().until(() -> seen.equals(Map.of("old", "kept")));
      assertThat(acquire(client, "a").token()).isGreaterThan(highest);
      assertThat(config.put("new", "again").join()).isGreaterThan(highest);
      assertThat(client.reserveIds(1).join()).isGreaterThan(highest);
      assertThat(acquire(client, "b").token()).isGreaterThan(highest);
      eventually().until(() -> seen.containsKey("new"));
    }
  }
}
