package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.handshake.Local;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.handshake.WireHandshake;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** One process's end of a stream. First the handshake takes place, then frames are sent. */
final class StreamEnd implements WireHandshake.Owner {

  private static final long HANDSHAKE_NANOS = 2_000_000_000;
  private static final long SILENCE_NANOS = 1_000_000_000;
  private static final long KEEP_ALIVE_NANOS = 250_000_000;

  /**
   * The time limit for receiving one frame. A flipped bit in a length can make a frame that never
   * ends.
   */
  private static final long FRAME_NANOS = 6 * SILENCE_NANOS;

  private static final int OUTBOUND_BYTES = 1 << 20;

  private final StreamTransport owner;
  private final StreamNetwork network;
  private final boolean isDialler;
  private final WireHandshake handshake;
  private final FrameReader reader = new FrameReader(WireHandshake.MAX_BODY_BYTES);
  private final FrameDecoder decoder = new FrameDecoder(StreamTransport.MAX_FRAME_BYTES);
  private final long begunNanos;
  private long receivedNanos;
  private long sentNanos;
  private long frameNanos;
  private @Nullable Pipe out;
  private @Nullable Pipe in;
  private @Nullable StreamEnd other;
  private @Nullable Peer peer;
  private boolean isClosed;

  /** Creates the end that dials {@code target}, or the one that listens if that is null. */
  StreamEnd(StreamTransport owner, Local local, @Nullable NodeId target) {
    this.owner = owner;
    this.network = owner.network();
    this.isDialler = target != null;
    this.handshake = new WireHandshake(local, target, this);
    this.begunNanos = receivedNanos = sentNanos = frameNanos = network.timeline().nanos();
  }

  /** Connects two ends to a stream. */
  static void join(StreamEnd dialler, StreamEnd listener, NodeId from, NodeId to) {
    StreamNetwork network = dialler.network;
    Runnable reset =
        () -> {
          dialler.close();
          listener.close();
        };
    Pipe there = new Pipe(network, from, to, listener::receive, reset);
    Pipe back = new Pipe(network, to, from, dialler::receive, reset);
    dialler.begin(there, back, listener);
    listener.begin(back, there, dialler);
  }

  private void begin(Pipe out, Pipe in, StreamEnd other) {
    this.out = out;
    this.in = in;
    this.other = other;
    handshake.begin();
  }

  @Nullable Peer peer() {
    return peer;
  }

  boolean isDialler() {
    return isDialler;
  }

  boolean isOpen() {
    return peer != null && !isClosed;
  }

  boolean hasReceivedWithin(long nanos) {
    return isOpen() && network.timeline().nanos() - receivedNanos <= nanos;
  }

  private void receive(byte[] bytes) {
    if (isClosed) {
      return;
    }
    receivedNanos = network.timeline().nanos();
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    try {
      byte[] body = reader.read(buffer);
      while (body != null && !isClosed) {
        frameNanos = receivedNanos;
        handle(decoder.decode(body));
        body = isClosed ? null : reader.read(buffer);
      }
    } catch (MalformedFrameException e) {
      owner.onMalformed();
      close();
    }
  }

  private void handle(Frame frame) throws MalformedFrameException {
    if (peer == null || frame instanceof Frame.Alive) {
      handshake.receive(frame);
    } else if (frame instanceof Frame.MessageFrame carrier && !isDialler) {
      owner.onMessage(peer.node(), carrier.message());
    } else {
      throw new MalformedFrameException("unexpected frame");
    }
  }

  @Override
  public void execute(Runnable task) {
    if (!isClosed && !owner.isOver()) {
      task.run();
    }
  }

  @Override
  public void established(Peer accepted) {
    peer = accepted;
    reader.limit(StreamTransport.MAX_FRAME_BYTES);
    owner.onAdmitted(this);
  }

  @Override
  public void refuse(int claimedId, Refusal refusal) {
    send(refusal);
    owner.onRefused(refusal);
    network.timeline().after(HANDSHAKE_NANOS, this::close); // after the peer has read the refusal
  }

  @Override
  public void refusedByPeer(Refusal refusal) {
    close();
  }

  @Override
  public void dismiss(String detail) {
    close();
  }

  /** Sends a frame. The frame is lost if the send buffer is full. */
  @Override
  public void send(Frame frame) {
    if (!isClosed && out != null && out.waitingBytes() < OUTBOUND_BYTES) {
      sentNanos = network.timeline().nanos();
      out.write(EncodedFrame.of(frame).toArray());
    }
  }

  void hold(boolean isHeld) {
    if (in != null) {
      in.hold(isHeld);
    }
  }

  /** Closes the stream after a timeout, and sends a keep-alive frame when one is due. */
  void check() {
    long now = network.timeline().nanos();
    if (owner.isPaused()) {
      receivedNanos = frameNanos = now; // silence during back-pressure does not count
    }
    boolean isLate = peer == null && now - begunNanos > HANDSHAKE_NANOS;
    boolean isEndless = reader.isMidFrame() && now - frameNanos > FRAME_NANOS;
    if (isLate || isEndless || now - receivedNanos > SILENCE_NANOS) {
      close();
    } else if (isOpen() && now - sentNanos > KEEP_ALIVE_NANOS) {
      handshake.keepAlive();
    }
  }

  /** Closes this end. The other end is closed too if the link works. */
  void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    if (in != null) {
      in.close();
    }
    owner.onEnded(this);
    StreamEnd left = other;
    if (left != null) {
      network.timeline().after(owner.delayTo(left.owner), left::onPeerClosed);
    }
  }

  private void onPeerClosed() {
    if (!network.links().isCut(other == null ? owner.node() : other.owner.node(), owner.node())) {
      close();
    }
  }

  /** Ends the stream because its process has died. */
  void abort() {
    isClosed = true;
    if (in != null) {
      in.close();
    }
    if (out != null) {
      out.close();
    }
    StreamEnd left = other;
    // the operating system closes the stream, unless it is down too
    if (left != null && network.random().chance(0.7)) {
      network.timeline().after(owner.delayTo(left.owner), left::onPeerClosed);
    }
  }
}
