package io.github.multipaxos.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server, with the memory that coordination-server.md states, at its limits all at once. */
@Tag("full")
class AllLimitsIT {

  private static final int HEAP_MEBIBYTES = 1536;
  private static final int DIRECT_MEBIBYTES = 256;
  private static final int BATCH = 4000;
  private static final long HOUR_MILLIS = 3_600_000;

  /** A request can wait behind 7,680 listings of all locks, on cores that other tests share. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  @TempDir private Path directory;
  private final int port = Loopback.freePort();
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void aHolderKeepsItsLock() throws IOException {
    try (Child server = start();
        Coordination client =
            Coordination.connect(
                it ->
                    it.seeds("127.0.0.1:" + port)
                        .options(
                            ClientOptions.defaults()
                                .withTimeout(MAX_WAIT)
                                .withTtl(Duration.ofHours(1))))) {
      assertThat(client.isHeld(1).join()).isFalse(); // waits for the server
      Permit permit = client.lock("kept").acquire(MAX_WAIT).join().orElseThrow();
      Connection writer = new Connection();
      List<Wire.SessionId> sessions = writer.openAllSessions();
      fillState(writer, sessions);
      assertThat(liveMebibytes(server)).isLessThan(280);

      fillPort();
      Wire.Reply end;
      int attempts = 0;
      do { // the server gives a request a minute at most
        writer.post(Wire.Request.newBuilder().setClose(sessions.get(0)));
        end = writer.reply();
      } while (end.hasFailure() && ++attempts < 4);
      boolean hasClosedEarlier = attempts > 0 && end.getSessionRejection().equals("EXPIRED");
      assertThat(end.hasClosed() || hasClosedEarlier).as("%s", end).isTrue();

      assertThat(client.isHeld(permit.token()).join()).isTrue();
      assertThat(liveMebibytes(server)).isLessThan(450);
      assertThat(permit.release().join()).isTrue();
      assertThat(server.output()).doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError");
    }
  }

  private Child start() throws IOException {
    return Jvm.small(HEAP_MEBIBYTES)
        .add("-XX:MaxDirectMemorySize=" + DIRECT_MEBIBYTES + "m")
        .jar(Programs.SERVER)
        .add("--id=1", "--members=" + Loopback.members(1), "--data=" + directory.resolve("data"))
        .add("--port=" + port, "--snapshot-every=32MiB", "--set=serve.idle-timeout=1h")
        .add("--set=serve.max-requests-in-flight-per-connection=" + BATCH)
        .add("--set=serve.max-requests-per-second=1000000000")
        .start(directory.resolve("output"));
  }

  /** The first session gets 70,000 entries, which its end deletes in one slot. */
  private static void fillState(Connection writer, List<Wire.SessionId> sessions)
      throws IOException {
    Request.Put.Builder put = Request.Put.newBuilder().setIsRegistered(true);
    writer.batches(
        70_000,
        i ->
            exec(sessions.get(0), i + 1, i, named("e/" + i).setPut(put.setTtlMillis(HOUR_MILLIS))));
    List<Reply.Status> last = new ArrayList<>();
    writer.batches(
        16 * (sessions.size() - 1),
        i -> {
          Request.Builder command = named("n/" + i);
          if (i % 16 < 4) {
            command.setPut(put);
          } else if (i % 16 < 6) {
            command.getAcquireBuilder().setAcquisition(i).setPermits(1).setOwner("1234@host");
          } else {
            command.clearName().getReserveIdsBuilder().setCount(1);
          }
          return exec(sessions.get(1 + i / 16), 1 + i % 16, 0, command);
        });
    Request.Builder lock = named("one more");
    lock.getAcquireBuilder().setAcquisition(-1).setPermits(1).setOwner("o".repeat(200));
    for (Request.Builder command : List.of(lock, named("k".repeat(500)).setPut(put))) {
      writer.post(exec(sessions.get(1), 17 + last.size(), 16, command));
      last.add(Reply.parseFrom(writer.reply().getResult()).getStatus());
    }
    assertThat(last).containsOnly(Reply.Status.FULL);
  }

  /** None of these connections reads what it asks for. */
  private void fillPort() throws IOException {
    for (int i = 0; i < 64; i++) {
      Connection watcher = new Connection();
      for (int id = 0; id < 1024; id++) {
        String prefix = id < 16 ? "config/" : String.format("%0128d", i * 1024 + id);
        watcher.write(
            Wire.ToServer.newBuilder()
                .setWatch(
                    Wire.Watch.newBuilder()
                        .setId(id)
                        .setPrefix(prefix)
                        .setAfterSlot(watcher.slot)));
        watcher.write(
            Wire.ToServer.newBuilder().setDemand(Wire.Demand.newBuilder().setId(id).setCount(9)));
      }
      watcher.out.flush();
      Connection sender = new Connection();
      sender.out.writeInt(1 << 20); // of a frame that never arrives
      sender.out.flush();
    }
    Request list = named("").setListLocks(Request.ListLocks.getDefaultInstance()).build();
    for (int i = 0; i < 30; i++) {
      Connection lister = new Connection();
      for (int count = 0; count < 256; count++) {
        lister.post(
            Wire.Request.newBuilder()
                .setQuery(Wire.Query.newBuilder().setQuery(list.toByteString())));
      }
      lister.out.flush();
    }
  }

  /** The histogram follows a full collection, and ends with the total of bytes. */
  private static long liveMebibytes(Child server) throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process tool =
        new ProcessBuilder(jcmd, "" + server.process().pid(), "GC.class_histogram").start();
    String histogram = new String(tool.getInputStream().readAllBytes(), UTF_8).strip();
    long live = Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) >> 20;
    System.out.println("live heap of the server in MiB: " + live);
    return live;
  }

  private static Request.Builder named(String name) {
    return Request.newBuilder().setName(name);
  }

  private static Wire.Request.Builder exec(
      Wire.SessionId session, long sequence, long acknowledged, Request.Builder command) {
    return Wire.Request.newBuilder()
        .setExec(
            Wire.Exec.newBuilder()
                .setSession(session)
                .setSequence(sequence)
                .setAcknowledgedThrough(acknowledged)
                .setCommand(command.build().toByteString()));
  }

  /** A client that follows client.proto by hand. */
  private final class Connection {
    private DataInputStream in;
    private DataOutputStream out;
    private final long slot;

    /** Connects again if a busy server has missed its heartbeat. */
    Connection() throws IOException {
      Wire.ToClient first;
      do {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(64 << 10);
        socket.setSoTimeout((int) MAX_WAIT.toMillis());
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        write(
            Wire.ToServer.newBuilder()
                .setHello(Wire.Hello.newBuilder().setVersion(1).setService("coordination")));
        first = read();
      } while (first.getGoodbye().getReason().equals("NO_QUORUM"));
      assertThat(first.hasWelcome()).as("%s", first).isTrue();
      slot = first.getWelcome().getSlot();
    }

    private void write(Wire.ToServer.Builder frame) throws IOException {
      byte[] bytes = frame.build().toByteArray();
      out.writeInt(bytes.length);
      out.write(bytes);
    }

    private Wire.ToClient read() throws IOException {
      out.flush();
      return Wire.ToClient.parseFrom(in.readNBytes(in.readInt()));
    }

    void post(Wire.Request.Builder request) throws IOException {
      write(Wire.ToServer.newBuilder().setRequest(request.setTimeoutMillis(MAX_WAIT.toMillis())));
    }

    Wire.Reply reply() throws IOException {
      Wire.ToClient frame = read();
      while (!frame.hasReply()) {
        frame = read();
      }
      return frame.getReply();
    }

    List<Wire.SessionId> openAllSessions() throws IOException {
      Wire.Open open = Wire.Open.newBuilder().setTtlMillis(HOUR_MILLIS).build();
      List<Wire.SessionId> opened = batches(50_000, i -> Wire.Request.newBuilder().setOpen(open));
      assertThat(opened).hasSize(49_999);
      return opened;
    }

    /** Sends requests, awaits their replies, and returns the sessions that they have opened. */
    List<Wire.SessionId> batches(int count, IntFunction<Wire.Request.Builder> request)
        throws IOException {
      List<Wire.SessionId> opened = new ArrayList<>();
      for (int from = 0; from < count; from += BATCH) {
        int end = Math.min(count, from + BATCH);
        for (int i = from; i < end; i++) {
          post(request.apply(i));
        }
        for (int i = from; i < end; i++) {
          Wire.Reply reply = reply();
          if (reply.hasFailure()) {
            throw new AssertionError(reply.getFailure());
          } else if (reply.hasOpened()) {
            opened.add(reply.getOpened().getSession());
          }
        }
      }
      return opened;
    }
  }
}
