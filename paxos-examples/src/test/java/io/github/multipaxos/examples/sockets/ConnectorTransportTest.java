package io.github.multipaxos.examples.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Connector;
import io.github.multipaxos.spi.Greeting;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.Meeting;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks {@link Transport#over} with links in memory, whose handshakes the test decides. */
class ConnectorTransportTest {
  private static final NodeId TWO = NodeId.of(2);
  private static final String LISTED = "listed:1";
  private static final String REACHABLE = "reachable:1";

  private final BlockingQueue<Connector.Link> backlog = new LinkedBlockingQueue<>();
  private final BlockingQueue<Meeting.Connection> answered = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final Transport transport = Transport.over(new MemoryConnector());

  @BeforeEach
  void start() throws IOException {
    Identity self = new Identity(new ClusterId("test"), NodeId.of(1), 1, Boots.latest(1, 1));
    transport.start(self, Members.parse("1=self:1,2=" + LISTED), new MemoryPeers(), new Node());
  }

  @AfterEach
  void close() {
    transport.close();
  }

  @Test
  void keepsOneOfTwoAnswersThatOpenTogether() throws Exception {
    Caller first = call();
    Caller second = call();
    Caller third = call();
    first.connection().open(TWO, LISTED);
    first.link().whenClosing = () -> third.connection().open(TWO, LISTED);

    second.connection().open(TWO, LISTED);

    assertThat(List.of(second.isClosed(), third.isClosed())).containsOnlyOnce(true);
  }

  @Test
  void triesTheAdvertisedAddressOfAMember() throws Exception {
    call().connection().open(TWO, REACHABLE);

    assertThat(events.take()).isEqualTo("connected");
  }

  @Test
  void returnsToTheListedAddress() throws Exception {
    call().connection().open(TWO, "advertised:1");
    Wait.await("a call of the advertised address")
        .until(() -> transport.problem(TWO).toString().contains("advertised"));

    transport.setMembers(Members.parse("1=self:1,2=" + REACHABLE));

    assertThat(events.take()).isEqualTo("connected");
  }

  @Test
  void reportsTheEndOfALinkBeforeItClosesIt() throws Exception {
    transport.setMembers(Members.parse("1=self:1,2=" + REACHABLE));
    Caller caller = call();
    caller.connection().open(TWO, REACHABLE);
    assertThat(events.take()).isEqualTo("connected");
    caller.link().whenClosing = () -> events.add("closing");

    caller.link().broken.complete(true);

    assertThat(List.of(events.take(), events.take())).containsExactly("disconnected", "closing");
  }

  @Test
  void dropsTheOldestStrangerForANewCaller() throws Exception {
    List<Caller> callers = new ArrayList<>();
    for (int i = 0; i < 65; i++) {
      callers.add(call());
    }

    assertThat(callers.getFirst().isClosed()).isTrue();
    assertThat(callers.getLast().isClosed()).isFalse();
  }

  @Test
  void limitsTheCallersThatAreNoMembers() throws Exception {
    List<Caller> accepted = new ArrayList<>();
    for (int id = 3; id < 3 + 16; id++) {
      accepted.add(call());
      accepted.getLast().connection().open(NodeId.of(id), "");
    }
    Caller surplus = call();
    Caller member = call();

    surplus.connection().open(NodeId.of(99), "");
    member.connection().open(TWO, LISTED);

    Wait.await("the end of the surplus link").until(surplus::isClosed);
    assertThat(accepted).noneMatch(Caller::isClosed);
    assertThat(member.isClosed()).isFalse();
  }

  private Caller call() throws InterruptedException {
    SilentLink link = new SilentLink();
    backlog.add(link);
    return new Caller(link, answered.take());
  }

  private record Caller(SilentLink link, Meeting.Connection connection) {
    boolean isClosed() {
      return link.broken.isDone();
    }
  }

  private static final class SilentLink implements Connector.Link {
    private final CompletableFuture<Boolean> broken = new CompletableFuture<>();
    private volatile Runnable whenClosing = () -> {};

    @Override
    public void write(List<byte[]> frames) {}

    @Override
    public byte[] read(int maxBytes) throws IOException {
      var _ = broken.join();
      throw new IOException("broken");
    }

    @Override
    public void close() {
      broken.complete(true);
      whenClosing.run();
    }
  }

  private final class MemoryConnector implements Connector {
    @Override
    public void listen(Member self) {}

    @Override
    public Link accept() throws IOException {
      try {
        return backlog.take();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
    }

    @Override
    public Link connect(Member peer) throws IOException {
      if (!peer.address().equals(REACHABLE)) {
        throw new ConnectException();
      }
      return new SilentLink();
    }

    @Override
    public void close() {}
  }

  private record Script(Runnable whenBegun) implements Meeting {
    @Override
    public void begin() {
      whenBegun.run();
    }

    @Override
    public void receive(Greeting greeting) {}

    @Override
    public void keepAlive() {}

    @Override
    public void recheck() {}
  }

  private final class Node extends Handshake implements Transport.Receiver {
    @Override
    public Handshake handshake(Identity self, String address, PeerMemory peers) {
      return this;
    }

    @Override
    public Meeting call(NodeId peer, Meeting.Connection connection) {
      return new Script(() -> connection.execute(() -> connection.open(peer, "")));
    }

    @Override
    public Meeting answer(Meeting.Connection connection) {
      // The task ends the handshake, so that its time limit does not apply.
      return new Script(
          () -> {
            connection.execute(() -> {});
            answered.add(connection);
          });
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      return true;
    }

    @Override
    public void connected(NodeId peer) {
      events.add("connected");
    }

    @Override
    public void disconnected(NodeId peer, String reason) {
      events.add("disconnected");
    }
  }
}
