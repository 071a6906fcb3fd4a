package io.github.multipaxos.node.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusViewTest {

  private static final NodeId NODE_2 = NodeId.of(2);
  private static final NodeId NODE_3 = NodeId.of(3);

  private final List<NodeEvent> events = new ArrayList<>();
  private final StatusView status =
      new StatusView(Members.parse("1=a:1,2=b:1,3=c:1").ids(), NodeId.of(1), events::add);

  /** The warning about a missing leader names them. */
  @Test
  void knowsWhichMembersAreNotConnected() {
    assertThat(status.absent()).containsExactly(NODE_2, NODE_3);

    status.connected(NODE_2);
    assertThat(status.absent()).containsExactly(NODE_3);

    status.disconnected(NODE_2, "it closed");
    assertThat(status.absent()).containsExactly(NODE_2, NODE_3);
    assertThat(events)
        .containsExactly(
            new NodeEvent.MemberConnected(NODE_2),
            new NodeEvent.MemberDisconnected(NODE_2, "it closed"));
  }
}
