package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The {@link NettyTransport}, which keeps one connection to each peer. */
public final class MeshTransport implements NettyTransport {

  /** Covers the 2 s that peers of commit 3bd5dd14 wait between attempts, and a handshake. */
  private static final Duration MAX_REDIAL_TIME = Duration.ofMillis(2500);

  private final NettyOptions options;
  private final @Nullable Seat seat;
  private final AtomicBoolean starts = new AtomicBoolean();
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile @Nullable Network network;
  private volatile @Nullable SharedFrame latest;

  /** Creates the transport of a replica on a host, or of a lone node if the seat is null. */
  MeshTransport(NettyOptions options, @Nullable Seat seat) {
    this.options = options;
    this.seat = seat;
  }

  public static NettyTransport create() {
    return create(NettyOptions.defaults());
  }

  public static NettyTransport create(NettyOptions options) {
    return new MeshTransport(options, null);
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    if (closed.get() || !starts.compareAndSet(false, true)) {
      throw new IllegalStateException("a transport can be started only once; create another one");
    }
    loadProtobuf();
    Network starting =
        new Network(options, self, members, peers, receiver, InetAddress::getAllByName, seat);
    try {
      starting.listen();
    } catch (IOException | RuntimeException e) {
      starting.close();
      throw e;
    }
    network = starting;
    starting.dial();
    if (closed.get()) {
      starting.close(); // closed while it was starting
    }
  }

  private static void loadProtobuf() throws IOException {
    try {
      FrameDecoder.loadClasses();
    } catch (LinkageError e) {
      throw new IOException(
          "com.google.protobuf:protobuf-java is missing, or has a version that the transport cannot"
              + " use; add 3.25.5 or a later 3.25, or 4.28.2 or later, to the class path: "
              + e,
          e);
    }
  }

  @Override
  public void setMembers(Members members) {
    started().setMembers(members);
  }

  @Override
  public void send(NodeId to, Message message) {
    started().send(to, frameOf(message));
  }

  /**
   * Returns the frame of a message. Consecutive sends of the same message, as in a broadcast, share
   * one frame.
   */
  private SharedFrame frameOf(Message message) {
    SharedFrame last = latest;
    if (last == null || !last.isOf(message)) {
      last = new SharedFrame(message);
      latest = last;
    }
    return last;
  }

  @Override
  public void flush() {
    latest = null; // so that the message can be garbage-collected
    started().flush();
  }

  @Override
  public void resume() {
    started().gate().resume();
  }

  @Override
  public Optional<ScheduledExecutorService> eventLoop() {
    return Optional.of(started().eventLoop());
  }

  @Override
  public Duration redialTime() {
    return options.maxReconnect().compareTo(MAX_REDIAL_TIME.dividedBy(5)) < 0
        ? options.maxReconnect().multipliedBy(5)
        : MAX_REDIAL_TIME;
  }

  @Override
  public Optional<Duration> certificateValidity() {
    return started().certificateValidity();
  }

  @Override
  public Traffic traffic(NodeId peer) {
    return started().traffic(peer);
  }

  @Override
  public Optional<ConnectionProblem> problem(NodeId peer) {
    return started().problem(peer);
  }

  private Network started() {
    Network running = network;
    if (running == null) {
      throw new IllegalStateException("start the transport first");
    }
    return running;
  }

  @Override
  public void close() {
    Network running = network;
    if (closed.compareAndSet(false, true) && running != null) {
      running.close();
    }
  }
}
