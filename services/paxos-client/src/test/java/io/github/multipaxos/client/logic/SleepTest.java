package io.github.multipaxos.client.logic;

import static io.github.multipaxos.client.SessionStatus.JEOPARDY;
import static io.github.multipaxos.client.SessionStatus.SAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Registration;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.session.SessionCommand.KeepAlive;
import io.github.multipaxos.session.SessionCommand.Open;
import io.github.multipaxos.session.SessionReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A session whose machine sleeps, whose wall clock steps, or whose connection is replaced. */
class SleepTest {

  private final FakeClock clock =
      new FakeClock() {
        private final Leaps leaps = new Leaps(this);

        @Override
        public Registration onLeap(Runnable task) {
          return leaps.add(task);
        }
      };
  private final FakeLink link = new FakeLink(clock);
  private final ClientSession<String, String> session =
      LinkedClient.start(link, ClientOptions.defaults(), clock, () -> 1).session();
  private final List<SessionStatus> heard = new ArrayList<>();

  @BeforeEach
  void open() {
    link.only(Open.class).reply(new SessionReply.Opened<>(WithFakeLink.ID, 10_000, 1));
    session.onStatus(heard::add);
  }

  @Test
  void doubtsAtOnceAndLetsTheClusterDecideHoweverLongItSlept() {
    clock.sleep(3_600_000);
    assertThat(session.status()).isEqualTo(JEOPARDY);

    clock.advance(100);
    assertThat(heard).containsExactly(SAFE, JEOPARDY);
    link.only(KeepAlive.class).reply(new SessionReply.KeptAlive<>());

    assertThat(heard).containsExactly(SAFE, JEOPARDY, SAFE);
  }

  @Test
  void trustsNoRenewalFromBeforeTheSleepAndDoesNotWaitForIt() {
    clock.advance(3400);
    var earlier = link.only(KeepAlive.class);

    clock.sleep(60_000);
    clock.advance(100);
    assertThat(link.pending(KeepAlive.class)).hasSize(2);
    earlier.reply(new SessionReply.KeptAlive<>());

    assertThat(session.status()).isEqualTo(JEOPARDY);
  }

  @Test
  void gainsNoTimeFromAWallClockThatGoesBack() {
    clock.sleep(-3_600_000);
    clock.advance(9400);

    assertThat(heard).containsExactly(SAFE, JEOPARDY);
  }

  @Test
  void renewsAfterAReconnect() {
    link.onReconnect.run();

    assertThat(link.pending(KeepAlive.class)).hasSize(1);
  }
}
