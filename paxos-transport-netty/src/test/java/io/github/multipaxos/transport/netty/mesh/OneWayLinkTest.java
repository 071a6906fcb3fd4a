package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.Hello;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A peer that one can reach and that cannot reach one back is cut off. */
class OneWayLinkTest {

  private static Frame nextMessage(RawPeer peer) throws Exception {
    Frame frame = peer.hear();
    while (frame instanceof Frame.Alive) {
      frame = peer.hear();
    }
    return frame;
  }

  @Test
  void nothingIsSentToAPeerThatCannotAnswer() throws Exception {
    Members members = Loopback.members(2);
    try (ServerSocket two =
            new ServerSocket(TestMembers.port(members, 2), 5, InetAddress.getLoopbackAddress());
        TestNode one = TestNode.start(members, NettyOptions.defaults(), 1, 1);
        RawPeer dialled = RawPeer.accept(two)) {
      assertThat(dialled.hear()).isInstanceOf(Hello.class);
      dialled.say(RawPeer.hello(2, 1, 20, 1));
      await().atMost(Duration.ofSeconds(60)).until(() -> one.isConfirmedBy(2));
      one.sendNow(2, new ReadIndexRequest(1, 1));

      try (RawPeer accepted = RawPeer.dial(TestMembers.port(members, 1))) {
        accepted.say(RawPeer.hello(2, 1, 20, 1));
        await().atMost(Duration.ofSeconds(60)).until(() -> one.isConnected(2));
        one.sendNow(2, new ReadIndexRequest(1, 2));

        assertThat(nextMessage(dialled))
            .isEqualTo(new Frame.MessageFrame(new ReadIndexRequest(1, 2)));
      }
    }
  }
}
