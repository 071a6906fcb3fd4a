package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.Site.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Update;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client whose one address leads to servers that the test plays. */
class ScriptedServerTest {

  private static final int PATIENCE_MILLIS = 60_000;

  private final Site site = new Site();
  private ServerSocket listener;
  private PaxosClient<String, String, String> client;

  private final class Server {
    final Socket socket = site.own(listener.accept());
    int room;

    Server() throws IOException {
      socket.setSoTimeout(PATIENCE_MILLIS);
    }

    Wire.ToServer await(Predicate<Wire.ToServer> wanted) throws IOException {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      while (true) {
        Wire.ToServer frame = Wire.ToServer.parseFrom(in.readNBytes(in.readInt()));
        if (wanted.test(frame)) {
          return frame;
        }
      }
    }

    void send(Wire.ToClient.Builder frame) throws IOException {
      byte[] bytes = frame.build().toByteArray();
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(bytes.length);
      out.write(bytes);
    }

    void welcome(long id, long slot) throws IOException {
      await(Wire.ToServer::hasHello);
      send(
          Wire.ToClient.newBuilder()
              .setWelcome(
                  Wire.Welcome.newBuilder()
                      .setCluster(cluster(id))
                      .setSlot(slot)
                      .setMaxPayloadBytes(1000)
                      .setMaxRequests(room)
                      .setMaxBytes(room * 1000L)
                      .setIdleMillis(PATIENCE_MILLIS)));
    }

    void answer(long slot) throws IOException {
      long id = await(Wire.ToServer::hasRequest).getRequest().getId();
      send(
          Wire.ToClient.newBuilder()
              .setReply(
                  Wire.Reply.newBuilder()
                      .setId(id)
                      .setSlot(slot)
                      .setResult(ByteString.copyFrom(Tally.SERVICE.replies().encode("ok")))));
    }
  }

  private static Wire.Cluster cluster(long id) {
    return Wire.Cluster.newBuilder().setName("tally").setId(id).build();
  }

  @BeforeEach
  void start() throws IOException {
    listener = site.own(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    listener.setSoTimeout(PATIENCE_MILLIS);
    client = site.own(Site.to(listener.getLocalPort()).start());
  }

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void endsEachUnansweredCommandAtItsOwnDeadline() throws Exception {
    var session = client.session();
    Server server = new Server();
    server.room = 100;
    server.welcome(1, 1);
    var opened =
        Wire.Opened.newBuilder()
            .setSession(Messages.toWire(new SessionId(1, 0)))
            .setTtlMillis(600_000)
            .setMaxInFlight(32);
    long id = server.await(Wire.ToServer::hasRequest).getRequest().getId();
    server.send(
        Wire.ToClient.newBuilder()
            .setReply(Wire.Reply.newBuilder().setId(id).setSlot(1).setOpened(opened)));
    Site.until(() -> session.id().isPresent());

    var patient = client.exec("add", Duration.ofHours(1));
    var later = client.exec("add", Duration.ofMillis(600));
    var sooner = client.exec("add", Duration.ofMillis(300));
    Site.until(
        () -> {
          server.send(Wire.ToClient.newBuilder().setPing(Protocol.EMPTY));
          return sooner.isCompletedExceptionally() && later.isCompletedExceptionally();
        });

    assertThat(patient).isNotDone();
  }

  /** Answers a query at a slot. */
  private Server serve(long id, long slot) throws Exception {
    var answer = client.query("get");
    Server server = new Server();
    server.welcome(id, slot);
    server.answer(slot);
    assertThat(get(answer).slot()).isEqualTo(slot);
    return server;
  }

  @Test
  void sendsNothingForAGroupToAServerThatKnowsNoGroups() throws IOException {
    ServerSocket old = site.own(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    old.setSoTimeout(PATIENCE_MILLIS);
    listener = old;
    var answer = site.own(Site.to(old.getLocalPort()).group("orders").start()).query("get");

    Server server = new Server();
    server.welcome(7, 1);

    assertThat(Site.failure(answer))
        .hasMessageContaining("release without groups, so it has no group 'orders'")
        .hasFieldOrPropertyWithValue("code", ErrorCodes.NO_GROUP);
    assertThat(server.socket.getInputStream().readAllBytes()).isEmpty();
  }

  @Test
  void dialsAgainBesideAttemptsThatHang() throws Exception {
    Server hung = new Server();
    var answer = client.query("get");

    new Server().await(Wire.ToServer::hasHello);
    new Server().await(Wire.ToServer::hasHello);

    // The first attempt is still open: the others did not wait for its timeout.
    hung.welcome(7, 1);
    hung.answer(1);
    assertThat(get(answer).value()).isEqualTo("ok");
  }

  @Test
  void sendsAKeepAlivePastCommandsThatWaitForRoom() throws Exception {
    var unusedFirst = client.exec("first");
    var unusedSecond = client.exec("second");
    Server server = new Server();
    server.welcome(7, 1); // with room for one request
    Wire.Request request = server.await(Wire.ToServer::hasRequest).getRequest();
    Wire.Opened.Builder opened =
        Wire.Opened.newBuilder()
            .setSession(Wire.SessionId.newBuilder().setSlot(2))
            .setTtlMillis(1000)
            .setMaxInFlight(2);
    server.send(
        Wire.ToClient.newBuilder()
            .setReply(Wire.Reply.newBuilder().setId(request.getId()).setOpened(opened)));

    assertThat(server.await(Wire.ToServer::hasRequest).getRequest().hasExec()).isTrue();
    Wire.Request next = server.await(Wire.ToServer::hasRequest).getRequest();

    assertThat(next.hasKeepAlive()).isTrue();
    // Or the client would wait for the answer to its Close.
    var session = client.session();
    server.send(
        Wire.ToClient.newBuilder()
            .setReply(Wire.Reply.newBuilder().setId(next.getId()).setSessionRejection("EXPIRED")));
    Site.until(() -> session.end().isPresent());
  }

  @Test
  void comparesTheIdAtEachAnnouncement() throws Exception {
    Server server = serve(7, 100);
    Watcher watcher = Watcher.of(client, "count", Long.MAX_VALUE);
    server.await(Wire.ToServer::hasWatch);

    server.send(Wire.ToClient.newBuilder().setCluster(cluster(8)));

    assertThat(watcher.next()).isInstanceOf(Update.Gap.class);
  }

  @Test
  void takesAnEarlierSlotAsProofOfAnotherClusterDespiteItsId() throws Exception {
    Server server = serve(7, 100);
    Watcher watcher = Watcher.of(client, "count", Long.MAX_VALUE);
    server.await(Wire.ToServer::hasWatch);

    var _ = client.query("get");
    server.answer(5);

    assertThat(watcher.next()).isInstanceOf(Update.Gap.class);
  }
}
