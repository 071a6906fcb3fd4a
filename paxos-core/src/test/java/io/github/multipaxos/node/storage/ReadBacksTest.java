package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.HeldLog;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.protocol.step.Effects.VoteRead;
import io.github.multipaxos.protocol.step.Event;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadBacksTest {

  private static final NodeId PEER = NodeId.of(2);
  private static final int PAGES = 5;

  /** Requests no slots, so that the log is not needed. */
  private static final VoteRead REQUEST =
      new VoteRead(PEER, new Prepare(new Ballot(3, PEER), 1), 1, 0, 100);

  private final List<Event> told = new ArrayList<>();
  private final ReadBacks readBacks =
      new ReadBacks(
          new HeldLog(),
          new LogDamage(),
          null,
          Runnable::run,
          new ReadablePrefix(0),
          PrefixHashes::new,
          this::take);

  /** Requests the next page at once, as the protocol thread may, before the reader continues. */
  private void take(Event event) {
    told.add(event);
    if (told.size() < PAGES) {
      readBacks.read(REQUEST);
    }
  }

  @Test
  void acceptsTheRequestThatItsReplyCauses() {
    readBacks.read(REQUEST);

    assertThat(told).hasSize(PAGES);
  }
}
