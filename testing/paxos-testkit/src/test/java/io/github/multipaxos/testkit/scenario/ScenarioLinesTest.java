package io.github.multipaxos.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.Extension;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioLinesTest {

  private static final NodeId ONE = NodeId.of(1);
  private static final Forward FORWARD =
      new Forward(Ballot.NONE, List.of(new Command(new CommandId(ONE, 1, 1), Bytes.EMPTY)));

  private static String line(Message message) {
    return ScenarioLines.message(ONE, NodeId.of(2), message, "");
  }

  @Test
  void namesWhatAnEnvelopeCarries() {
    Relayed belowLevel11 = new Relayed(ONE, 7, ONE, 0, FORWARD);

    assertThat(line(belowLevel11)).isEqualTo("1->2  Echo");
    assertThat(line(new Extension(ONE, 7, Extension.ECHO, Bytes.EMPTY).envelope()))
        .isEqualTo("1->2  Echo");
    assertThat(line(new Extension(ONE, 7, 9, Bytes.EMPTY).envelope()))
        .isEqualTo("1->2  Extension kind=9");
  }

  @Test
  void showsAMessageForAThirdNodeAsRelayed() {
    assertThat(line(new Relayed(ONE, 7, NodeId.of(3), 1, FORWARD)))
        .startsWith("1->2  Relayed")
        .contains("to=3", "Forward");
  }
}
