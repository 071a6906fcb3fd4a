package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Host 3 survives, and the lost majority has gone on without it. */
class RecoveredSlotsTest {

  private static final long HOUR = 3_600_000;
  private static final String RECOVER =
      "recover /host-3 --all --in-place --host 3 --accept-data-loss --cluster shop-2";

  @TempDir private Path root;

  private VirtualHosts hosts;
  private boolean isDiskFull;
  private SessionId keptSession;
  private long keptToken;
  private SessionId lostSession;
  private long lostToken;
  private long lostSlot;

  /** Draws as many tokens as a command says. */
  private final class Drawer implements StateMachine<Long, Long> {
    private final Tokens tokens = new Tokens();

    @Override
    public Long apply(Long count, Moment at) {
      tokens.next(at, Math.toIntExact(count));
      return tokens.last();
    }

    @Override
    public Snapshot snapshot() {
      return isDiskFull
          ? out -> {
            throw new IOException("No space left on device");
          }
          : tokens.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      tokens.restore(in);
    }
  }

  @BeforeEach
  void loseTheMajority() throws IOException {
    hosts = new VirtualHosts(root, 3);
    var first = start(1);
    start(2);
    var survivor = start(3);
    hosts.join(survivor.whenReady());
    keptSession = open(survivor);
    hosts.stop(2); // The survivor now has a vote for each acknowledged command.
    hosts.driver.advance(Duration.ofSeconds(10));
    keptToken = draw(first, keptSession, 1, 1);
    hosts.crash(3);

    start(2);
    hosts.driver.advance(Duration.ofSeconds(10));
    lostSession = open(first);
    for (int sequence = 1; sequence <= 20; sequence++) { // The tokens run ahead of the clock.
      lostToken = draw(first, lostSession, sequence, Integer.MAX_VALUE);
    }
    lostSlot = first.details().appliedSlot();
    hosts.lose(1, "");
    hosts.lose(2, "");
    Operator.paxos(hosts, 0, RECOVER);
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private PaxosNode<SessionCommand<Long>, SessionReply<Long>> start(int id, String... settings)
      throws IOException {
    var node =
        PaxosNode.builder(
            new SessionMachine<>(new Drawer(), Codec.longs(), SessionLimits.defaults()),
            SessionCommand.codec(Codec.longs()));
    hosts.start(id, "", settings).group("main").accept(node);
    return node.start();
  }

  private PaxosNode<SessionCommand<Long>, SessionReply<Long>> startSurvivor() throws IOException {
    return start(3, "cluster=shop-2", "members=3=" + hosts.address(3), "existing=true");
  }

  private SessionId open(PaxosNode<SessionCommand<Long>, SessionReply<Long>> node) {
    hosts.join(node.whenReady());
    var opened = hosts.join(node.propose(new SessionCommand.Open<>(HOUR)));
    return ((SessionReply.Opened<Long>) opened).session();
  }

  private long draw(
      PaxosNode<SessionCommand<Long>, SessionReply<Long>> node,
      SessionId session,
      long sequence,
      long count) {
    hosts.join(node.whenReady());
    var reply = hosts.join(node.propose(new SessionCommand.Exec<>(session, sequence, 0, count)));
    return ((SessionReply.Applied<Long>) reply).result();
  }

  @Test
  void keepsTheLastCommandAndRepeatsNoSessionOrToken() throws IOException {
    var node = startSurvivor();

    assertThat(draw(node, keptSession, 1, 1)).isEqualTo(keptToken);
    assertThat(open(node)).isGreaterThan(lostSession);
    assertThat(draw(node, keptSession, 2, 1)).isGreaterThan(lostToken);
    assertThat(node.details().snapshotSlot()).as("a leader's token").isGreaterThan(lostSlot);
  }

  @Test
  void jumpsOnceAndLetsAHostJoin() throws IOException {
    var node = startSurvivor();
    SessionId session = open(node);
    long token = draw(node, session, 1, 1);
    long jumped = node.details().snapshotSlot();
    hosts.crash(3);

    hosts.join(startSurvivor().whenReady());
    var added = start(4, "cluster=shop-2");
    hosts.change(3, it -> it.add(4, hosts.address(4)));

    assertThat(draw(added, session, 1, 1)).isEqualTo(token);
    assertThat(added.details().snapshotSlot()).isEqualTo(jumped);
  }

  @Test
  void jumpsAgainIfOnlyTheSnapshotOfItsJumpSurvives() throws IOException {
    var first = startSurvivor();
    SessionId lostAgain = Stream.generate(() -> open(first)).limit(5).toList().get(4);
    hosts.stop(3);
    try (var segments = Files.newDirectoryStream(hosts.data(3), "*.log")) {
      for (Path segment : segments) {
        Files.delete(segment);
      }
    }
    Operator.paxos(hosts, 0, RECOVER.replace("shop-2", "shop-3"));

    var node = start(3, "cluster=shop-3", "members=3=" + hosts.address(3), "existing=true");

    assertThat(open(node)).isGreaterThan(lostAgain);
  }

  @Test
  void servesNobodyUntilItsSnapshotIsWritten() throws IOException {
    isDiskFull = true;
    startSurvivor();
    hosts.driver.advance(Duration.ofSeconds(15));
    hosts.crash(3);
    var node = startSurvivor();
    var early = node.propose(new SessionCommand.Open<>(HOUR));
    hosts.driver.advance(Duration.ofSeconds(15));
    assertThat(node.details().health().isReady()).isFalse();
    assertThat(early).isNotDone();

    isDiskFull = false;

    assertThat(((SessionReply.Opened<Long>) hosts.join(early)).session())
        .isGreaterThan(lostSession);
  }

  @Test
  void jumpsWheneverItsFirstStartIsKilled() throws IOException {
    for (int micros = 0; micros < 3000; micros += 250) {
      startSurvivor();
      hosts.driver.advance(Duration.ofNanos(1000L * micros));
      hosts.crash(3);
    }

    var node = startSurvivor();

    assertThat(draw(node, keptSession, 1, 1)).isEqualTo(keptToken);
    assertThat(draw(node, keptSession, 2, 1)).isGreaterThan(lostToken);
  }
}
