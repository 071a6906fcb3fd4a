package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The ids of a fleet grow with each replacement. */
class MemberColumnsTest {

  @Test
  void areAsWideAsTheLongestIdNeeds() throws IOException {
    try (var node =
        ClusterFixture.alone(PaxosNode.builder(new Total(), Codec.longs()))
            .members("1=memory:1,10002=memory:2,120003=memory:3")
            .start()) {
      NodeDetails details = node.details();

      assertThat(
              List.of(
                  StatusText.of(details, Ports.of(node), List.of(), Audience.OPERATOR),
                  MembersText.of(details)))
          .allSatisfy(
              it ->
                  assertThat(it)
                      .contains(
                          "NODE    ", "\n1       voter", "\n10002   voter", "\n120003  voter"));
    }
  }
}
