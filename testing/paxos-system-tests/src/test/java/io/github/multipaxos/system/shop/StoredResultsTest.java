package io.github.multipaxos.system.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Releases store different results for the retries of a session, which is no divergence. */
class StoredResultsTest {

  private static final Duration QUIET = Duration.ofSeconds(4);

  record Receipt(String text) {}

  record Noted(String text, Optional<String> note) {}

  private record Constant(Object result) implements StateMachine<Long, Object> {
    @Override
    public Object apply(Long command, Moment at) {
      return result;
    }

    @Override
    public long digest() {
      return 1;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private final DrivenCluster<SessionCommand<Long>, SessionReply<Object>> cluster =
      new DrivenCluster<>(3);

  @SuppressWarnings("unchecked") // each release has one class of results
  private void deploy(Object result, int... ids) {
    for (int id : ids) {
      cluster.kill(id);
      Codec<Object> results = CborCodec.of((Class<Object>) result.getClass());
      var sessions = new SessionMachine<>(new Constant(result), results, SessionLimits.defaults());
      cluster.start(id, PaxosNode.builder(sessions, SessionCommand.codec(Codec.longs())));
    }
    cluster.advance(QUIET);
  }

  private SessionReply<Object> propose(SessionCommand<Long> command) {
    return cluster.node(1).propose(command).join();
  }

  private SessionCommand<Long> firstOfNewSession() {
    SessionId session =
        ((SessionReply.Opened<?>) propose(new SessionCommand.Open<>(3_000_000))).session();
    return new SessionCommand.Exec<>(session, 1, 0, 7L);
  }

  private void assertThatAllRun() {
    cluster.advance(QUIET);
    assertThat(List.of(1, 2, 3)).allMatch(id -> cluster.node(id).details().failure().isEmpty());
  }

  @Test
  void stopsNobodyForARetryOfACommandFromBeforeTheDeployment() {
    deploy(new Receipt("paid"), 1, 2, 3);
    SessionCommand<Long> command = firstOfNewSession();
    cluster.node(1).snapshot().join();
    cluster.node(2).snapshot().join();
    propose(command);
    cluster.advance(QUIET);
    cluster.node(3).snapshot().join();
    deploy(new Noted("paid", Optional.of("thanks")), 1, 2, 3);
    for (int i = 0; i < 70; i++) {
      propose(new SessionCommand.Plain<>(1L));
    }

    propose(command);

    assertThatAllRun();
  }

  @Test
  void stopsNobodyIfANewComponentMakesAResultTooLargeToStore() {
    String text = "x".repeat(65_400);
    deploy(new Receipt(text), 1, 2, 3);
    deploy(new Noted(text, Optional.of("y".repeat(200))), 3);

    propose(firstOfNewSession());

    assertThatAllRun();
  }
}
