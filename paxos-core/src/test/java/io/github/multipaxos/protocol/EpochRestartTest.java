package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.stopSign;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule M2: what a node still knows of its epoch when it starts again. */
class EpochRestartTest {

  private static final Ballot OLD = ballot(4, 2);

  /**
   * A snapshot may be durable before any record of the epoch that it ends in. A vote in a ballot of
   * the old epoch could then be the one that makes a decree chosen, and this node would forget it
   * as soon as it promises a ballot of the new epoch (rule M6).
   */
  @Test
  void refusesBallotsOfTheEpochThatItsSnapshotHasEnded() {
    Solo node = new Solo(3, 3);
    node.restart(5, stopSign(1, 1, 1, 2, 3).next());

    node.receive(2, new Accept(OLD, 6, RED, 5));
    node.sync();

    assertThat(node.vowedTo(2, Accepted.class)).isEmpty();
    assertThat(node.said(Nack.class)).containsExactly(new Nack(OLD, Ballot.lowestOf(1)));
    assertThat(node.untilPreVote().ballot()).isEqualTo(ballot(1, 1, 3));
  }

  /**
   * A power cut may keep any prefix of the last records. With the promise alone, this node could
   * neither campaign in the old epoch nor learn from others in the same situation that it is over.
   */
  @Test
  void knowsTheStopSignIfItHasPromisedTheNextEpoch() {
    Solo node = new Solo(3, 3);
    node.receive(1, new Accept(ballot(1, 1), 1, stopSign(1, 1, 1, 2, 3), 0));
    node.sync();
    node.receive(1, new Chosen(ballot(1, 1), 1));
    assertThat(node.unsynced).hasSizeGreaterThan(1);

    for (int kept = 0; kept <= node.unsynced.size(); kept++) {
      List<LogRecord> log = new ArrayList<>(node.durable);
      log.addAll(node.unsynced.subList(0, kept));
      ProtocolCore restarted = new Solo(node.config, log).core;

      assertThat(restarted.promised().epoch())
          .as("with %s of %s", kept, node.unsynced)
          .isEqualTo(restarted.configuration().epoch());
    }
  }

  @Test
  void fetchesFromTheMembersOfItsEpoch() {
    List<LogRecord> log =
        List.of(voted(1, OLD, stopSign(1, 1, 1, 4, 5)), new LogRecord.ChosenThrough(1));
    Solo node = new Solo(config(1, 3), log);

    node.receive(4, new Heartbeat(ballot(1, 1, 4), 1, 2, 7));
    node.ticks(3);

    assertThat(node.said(Fetch.class)).isNotEmpty();
    assertThat(node.saidTo(4, Fetch.class)).containsExactlyElementsOf(node.said(Fetch.class));
  }
}
