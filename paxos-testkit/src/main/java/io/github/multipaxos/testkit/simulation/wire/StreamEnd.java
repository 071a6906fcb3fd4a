package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.handshake.Handshake;
import io.github.multipaxos.transport.netty.handshake.HandshakeResult;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** One process's end of a stream. First the handshake takes place, then frames are sent. */
final class StreamEnd {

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
  private final Handshake handshake;
  private final FrameReader reader = new FrameReader(Handshake.MAX_BODY_BYTES);
  private final FrameDecoder decoder = new FrameDecoder(StreamTransport.MAX_FRAME_BYTES);
  private final long begunNanos;
  private long receivedNanos;
  private long sentNanos;
  private long frameNanos;
  private @Nullable Pipe out;
  private @Nullable Pipe in;
  private @Nullable StreamEnd other;
  private @Nullable Peer peer;
  private boolean isNoting;
  private boolean isClosed;

  StreamEnd(StreamTransport owner, boolean isDialler, Handshake handshake) {
    this.owner = owner;
    this.network = owner.network();
    this.isDialler = isDialler;
    this.handshake = handshake;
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
    handshake.opening().ifPresent(this::send);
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
    if (peer == null && isNoting) {
      receiveWhileNoting(frame);
    } else if (peer == null) {
      shakeHands(frame);
    } else if (frame instanceof Frame.Alive alive) {
      handshake.receiveAlive(peer, alive);
    } else if (frame instanceof Frame.MessageFrame carrier && !isDialler) {
      owner.onMessage(peer.node(), carrier.message());
    } else {
      throw new MalformedFrameException("unexpected frame");
    }
  }

  private void receiveWhileNoting(Frame frame) throws MalformedFrameException {
    if (frame instanceof Refusal refusal) {
      dismiss(refusal);
    } else if (!(frame instanceof Frame.Alive)) {
      throw new MalformedFrameException("a message before the end of the handshake");
    }
  }

  private void shakeHands(Frame first) throws MalformedFrameException {
    HandshakeResult outcome = handshake.receive(first);
    if (outcome instanceof HandshakeResult.Established established) {
      isNoting = true;
      handshake.persistIdentity(established.peer(), () -> establish(established));
    } else if (outcome instanceof HandshakeResult.RefusedLocally refused) {
      send(refused.refusal());
      owner.onRefused(refused.refusal());
      network.timeline().after(HANDSHAKE_NANOS, this::close); // after the peer has read the refusal
    } else if (outcome instanceof HandshakeResult.RefusedByPeer refusedByPeer) {
      dismiss(refusedByPeer.refusal());
    }
  }

  private void dismiss(Refusal refusal) {
    handshake.refusedByPeer(refusal);
    if (isDialler) {
      owner.onDismissed(this, refusal);
    }
    close();
  }

  /**
   * Completes the handshake when the peer is durably noted, unless the stream has ended meanwhile.
   */
  private void establish(HandshakeResult.Established established) {
    if (!isClosed) {
      established.reply().ifPresent(this::send);
      peer = established.peer();
      reader.limit(StreamTransport.MAX_FRAME_BYTES);
      owner.onAdmitted(this);
    }
  }

  /** Sends a frame. The frame is lost if the send buffer is full. */
  void send(Frame frame) {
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
      send(handshake.alive());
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
