package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.table.Table;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Rule BD3, with answers that contain a table of 1 MiB many times. */
class LargeAnswersTest {
  private static final Moment AT = new Moment(1, 1);
  private static final String MEBIBYTE = "x".repeat(1 << 20);
  private static final AtomicInteger ENCODED = new AtomicInteger();

  record Row(String text) {
    @Override
    public String text() {
      ENCODED.incrementAndGet();
      return text;
    }
  }

  record State(Table<Integer, Row> rows) {}

  record Page(List<Map<Integer, Row>> tables) {}

  /** Answers with so many MiB, or publishes them if the number is negative. */
  static class Pages extends TableMachine<State, Integer, Page> {
    @Override
    public Page apply(Integer size, Moment at) {
      if (state().rows().isEmpty()) {
        state().rows().put(0, new Row(MEBIBYTE));
      }
      if (size < 0) {
        publish("page", query(-size, at));
      }
      return query(Math.max(0, size), at);
    }

    @Override
    public Page query(Integer size, Moment at) {
      return new Page(Collections.nCopies(size, state().rows()));
    }

    @Override
    protected Class<?> eventType() {
      return Page.class;
    }
  }

  /** Returns the digests and the snapshot of sessions that have had an oversized result. */
  private static List<Object> afterOversizedResult(Codec<Page> codec) throws IOException {
    var sessions = new SessionMachine<>(new Pages(), codec, SessionLimits.defaults());
    var opened = (SessionReply.Opened<Page>) sessions.apply(new SessionCommand.Open<>(1000), AT);
    var exec = new SessionCommand.Exec<>(opened.session(), 1, 0, 3);
    SessionReply<Page> reply = sessions.apply(exec, AT);
    assertThat(reply).isInstanceOf(SessionReply.Applied.class);
    assertThat(LostResults.failureOf(reply)).isNull();
    assertThat(sessions.apply(exec, AT)).isInstanceOf(SessionReply.ResultDropped.class);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    sessions.snapshot().writeTo(out);
    return List.of(sessions.digest(), sessions.tableDigest(), Arrays.hashCode(out.toByteArray()));
  }

  @Test
  void sessionsAreTheSameAsIfTheWholeResultWasEncoded() throws IOException {
    Codec<Page> codec = new Pages().service().replies();

    assertThat(afterOversizedResult(codec))
        .isEqualTo(afterOversizedResult(Codec.of(codec::encode, codec::decode)));
  }

  @Test
  void anEventIsSizedOnlyUpToTheCapacityOfTheFeed() {
    try (var cluster = new Replicas(1, id -> new Pages())) {
      cluster.propose(0);
      ENCODED.set(0);

      cluster.propose(-40);

      assertThat(ENCODED).hasValue(16);
    }
  }
}
