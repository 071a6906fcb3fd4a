package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * One direction of a byte stream. Data that is written while a piece is in flight forms the next
 * piece.
 */
final class Pipe {

  private static final long RETRANSMIT_NANOS = 200_000_000;
  private static final long LOOK_NANOS = 50_000_000;
  private static final double RESET = 0.02;

  private final StreamNetwork network;
  private final NodeId from;
  private final NodeId to;
  private final Consumer<byte[]> receiver;
  private final Runnable reset;
  private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();
  private long lineEmptyNanos = -1;
  private boolean isMoving;
  private boolean isHeld;
  private boolean isClosed;

  /**
   * Creates an empty pipe.
   *
   * @param receiver takes the data that arrives
   * @param reset is called if the stream breaks
   */
  Pipe(StreamNetwork network, NodeId from, NodeId to, Consumer<byte[]> receiver, Runnable reset) {
    this.network = network;
    this.from = from;
    this.to = to;
    this.receiver = receiver;
    this.reset = reset;
  }

  void write(byte[] bytes) {
    waiting.writeBytes(bytes);
    move();
  }

  /** Returns how many bytes are waiting to be sent. */
  int waitingBytes() {
    return waiting.size();
  }

  /** Stops or resumes sending, because the receiver applies back-pressure. */
  void hold(boolean isHeld) {
    this.isHeld = isHeld;
    move();
  }

  void close() {
    isClosed = true;
  }

  private void move() {
    if (isMoving || isHeld || isClosed || waiting.size() == 0) {
      return;
    }
    byte[] piece = waiting.toByteArray();
    waiting.reset();
    isMoving = true;
    if (network.links().isCorrupted(from, to)) {
      int bit = network.random().below(8 * piece.length);
      piece[bit / 8] ^= (byte) (1 << bit % 8);
    }
    arriveAfter(network.links().transmitNanos(from, to, piece.length) + delayNanos(), piece);
  }

  private long delayNanos() {
    long delay = network.links().delayNanos(from, to);
    while (network.links().isLost(from, to)) {
      if (network.random().chance(RESET)) {
        network.timeline().after(delay, reset);
      }
      delay += RETRANSMIT_NANOS;
    }
    return delay;
  }

  private void arriveAfter(long nanos, byte[] piece) {
    network
        .timeline()
        .after(
            nanos,
            () -> {
              if (isClosed) {
                return;
              }
              if (network.links().isCut(from, to)) {
                arriveAfter(LOOK_NANOS, piece); // retransmitted until the link works again
                return;
              }
              isMoving = false;
              crossLine(piece);
              move();
            });
  }

  /** Delivers a piece after the delay of the line, and after the pieces before it. */
  private void crossLine(byte[] piece) {
    long now = network.timeline().nanos();
    long delay = network.links().lineNanos(from, to);
    if (delay == 0 && lineEmptyNanos < now) {
      deliver(piece);
      return;
    }
    lineEmptyNanos = Math.max(lineEmptyNanos, now + delay);
    network
        .timeline()
        .after(
            lineEmptyNanos - now,
            () -> {
              if (!isClosed) {
                deliver(piece);
              }
            });
  }

  /** Delivers a piece whole, or in two parts. */
  private void deliver(byte[] piece) {
    int cut = network.random().chance(0.3) ? network.random().below(piece.length) : 0;
    if (cut > 0) {
      receiver.accept(Arrays.copyOf(piece, cut));
    }
    if (!isClosed) {
      receiver.accept(Arrays.copyOfRange(piece, cut, piece.length));
    }
  }
}
