package io.github.multipaxos.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 of five, which is connected with all others. */
class GonePeersTest {

  private static final Membership FIVE = Members.parse("1=a:1,2=b:1,3=c:1,4=d:1,5=e:1").majority();
  private static final int HEARTBEAT = 5;
  private static final int ELECTION = 50;

  private final GonePeers peers = new GonePeers(NodeId.of(1), HEARTBEAT, ELECTION);
  private long tick;

  @BeforeEach
  void connectAll() {
    connect(2, 3, 4, 5);
    pass(1);
  }

  private void connect(int... ids) {
    for (int id : ids) {
      peers.onConnected(NodeId.of(id));
    }
  }

  private void disconnect(int... ids) {
    for (int id : ids) {
      peers.onDisconnected(NodeId.of(id));
    }
  }

  private void kill(int id) {
    disconnect(id);
    peers.onHint(NodeId.of(id));
  }

  /** Returns the peers that count as gone in these ticks. */
  private List<Integer> pass(int ticks) {
    List<Integer> gone = new ArrayList<>();
    for (int i = 0; i < ticks; i++) {
      peers.takeCredible(++tick, FIVE).forEach(peer -> gone.add(peer.value()));
    }
    return gone;
  }

  @Test
  void passesEachHintOnceAfterAWholeTickWhileAQuorumStays() {
    kill(2);
    kill(3);

    assertThat(pass(1)).isEmpty();
    assertThat(pass(1)).containsExactly(2, 3);
    assertThat(pass(2 * ELECTION)).isEmpty();
  }

  @Test
  void takesNoLostLinkForAHint() {
    disconnect(2);

    assertThat(pass(10)).isEmpty();
  }

  @Test
  void dropsAHintIfTheOtherLinksAreResetJustAfterIt() {
    kill(2);
    pass(1);
    disconnect(3, 4);
    connect(3, 4);

    assertThat(pass(10)).isEmpty();
  }

  @Test
  void dropsAHintIfTheOtherLinksWereResetJustBeforeIt() {
    disconnect(3, 4);
    connect(3, 4);
    pass(HEARTBEAT - 1);
    kill(2);

    assertThat(pass(10)).isEmpty();
  }

  @Test
  void countsLinksAgainThatWereResetLongerAgo() {
    disconnect(3, 4);
    pass(HEARTBEAT + 1);
    connect(3, 4);
    kill(2);

    assertThat(pass(2)).containsExactly(2);
  }

  @Test
  void countsNoLinkThatOpensAfterTheLoss() {
    disconnect(3, 4);
    pass(2 * ELECTION);
    kill(2);
    connect(3, 4);

    assertThat(pass(10)).isEmpty();
  }

  @Test
  void dropsAHintAboutAPeerThatIsBack() {
    kill(2);
    connect(2);

    assertThat(pass(10)).isEmpty();
  }

  @Test
  void dropsAHintThatComesAnElectionTimeoutAfterTheLoss() {
    disconnect(2, 3);
    pass(ELECTION);
    peers.onHint(NodeId.of(2));
    assertThat(pass(2)).containsExactly(2);

    peers.onHint(NodeId.of(3));

    assertThat(pass(10)).isEmpty();
  }
}
