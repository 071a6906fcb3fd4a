package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Protocol;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Set;

/** A client that knows only {@code client.proto}, and sends whatever a test tells it to. */
final class RawClient implements AutoCloseable {

  private final int port;
  private Socket socket;
  private DataInputStream in;
  private long lastId;
  private boolean readsReports;

  RawClient(int port) throws IOException {
    this.port = port;
    connect();
  }

  private void connect() throws IOException {
    socket = new Socket();
    socket.setReceiveBufferSize(64 << 10);
    socket.connect(new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], port));
    socket.setSoTimeout((int) Site.LONG.toMillis());
    socket.setTcpNoDelay(true);
    in = new DataInputStream(socket.getInputStream());
  }

  static byte[] framed(byte[] message) {
    return ByteBuffer.allocate(Integer.BYTES + message.length)
        .putInt(message.length)
        .put(message)
        .array();
  }

  void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  void send(Wire.ToServer.Builder frame) throws IOException {
    write(framed(frame.build().toByteArray()));
  }

  /** Returns the next frame that is neither a ping nor news of the cluster. */
  Wire.ToClient next() throws IOException {
    while (true) {
      byte[] bytes = new byte[in.readInt()];
      in.readFully(bytes);
      Wire.ToClient frame = Wire.ToClient.parseFrom(bytes);
      if (!frame.hasPing() && !frame.hasCluster() && (readsReports || !frame.hasRunning())) {
        return frame;
      }
    }
  }

  /** Ends the output, and reads until the server closes. */
  void drain() throws IOException {
    socket.shutdownOutput();
    in.transferTo(OutputStream.nullOutputStream());
  }

  static Wire.ToServer.Builder hello(String user, String password) {
    return Wire.ToServer.newBuilder()
        .setHello(
            Wire.Hello.newBuilder()
                .setVersion(Protocol.VERSION)
                .setService("tally")
                .setUser(user)
                .setPassword(ByteString.copyFromUtf8(password)));
  }

  Wire.ToClient greet(String user, String password) throws IOException {
    send(hello(user, password));
    return next();
  }

  /** Lets {@link #next} return the reports of running queries too. */
  RawClient readingReports() {
    readsReports = true;
    return this;
  }

  RawClient welcomed() throws IOException {
    logIn("", "");
    return this;
  }

  /** Connects again if a busy machine has made the greeting or the server's heartbeat late. */
  Wire.Welcome logIn(String user, String password) throws IOException {
    Wire.ToClient answer = greet(user, password);
    while (Set.of("NO_QUORUM", "DEADLINE").contains(answer.getGoodbye().getReason())) {
      close();
      connect();
      answer = greet(user, password);
    }
    assertThat(answer.hasWelcome()).as("%s", answer).isTrue();
    return answer.getWelcome();
  }

  long post(Wire.Request.Builder request) throws IOException {
    send(Wire.ToServer.newBuilder().setRequest(request.setId(++lastId)));
    return lastId;
  }

  Wire.Reply call(Wire.Request.Builder request) throws IOException {
    long id = post(request);
    Wire.ToClient frame = next();
    assertThat(frame.getReply().getId()).as("%s", frame.getGoodbye()).isEqualTo(id);
    return frame.getReply();
  }

  Wire.SessionId open() throws IOException {
    return call(request().setOpen(Wire.Open.newBuilder().setTtlMillis(600_000)))
        .getOpened()
        .getSession();
  }

  void watch(long id, String prefix, long demand) throws IOException {
    send(Wire.ToServer.newBuilder().setWatch(Wire.Watch.newBuilder().setId(id).setPrefix(prefix)));
    send(Wire.ToServer.newBuilder().setDemand(Wire.Demand.newBuilder().setId(id).setCount(demand)));
  }

  static Wire.Request.Builder request() {
    return Wire.Request.newBuilder().setKey(7).setTimeoutMillis(Site.LONG.toMillis());
  }

  static Wire.Request.Builder exec(Wire.SessionId session, long sequence, String command) {
    return request()
        .setExec(
            Wire.Exec.newBuilder()
                .setSession(session)
                .setSequence(sequence)
                .setCommand(ByteString.copyFromUtf8(command)));
  }

  static Wire.Request.Builder query(String query) {
    return request().setQuery(Wire.Query.newBuilder().setQuery(ByteString.copyFromUtf8(query)));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
