package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A message in the send queues of one or more peers, which share its encoded form. The message is
 * encoded once, when it is first sent to a peer.
 *
 * <p>The frame is reference-counted. A thread that adds the message to a queue calls {@link
 * #retain}. The event loop later calls either {@link #take} or {@link #release} once for each
 * {@code retain}. The buffer is released when the count reaches zero.
 */
final class SharedFrame {

  private final Message message;
  private final long bytes;
  private final AtomicInteger references = new AtomicInteger();
  private @Nullable ByteBuf encoded; // used by the event loop only
  private long bodyBytes; // used by the event loop only

  SharedFrame(Message message) {
    this.message = message;
    this.bytes = message.bytes();
  }

  /** Returns whether this frame wraps {@code other}, compared by identity. */
  boolean isOf(Message other) {
    return message == other;
  }

  /** Returns the approximate size of the message. */
  long bytes() {
    return bytes;
  }

  /** Returns whether the message is of a type that can carry commands or snapshot data. */
  boolean isBulk() {
    return isBulk(message instanceof Relayed relayed ? relayed.message() : message);
  }

  private static boolean isBulk(Message message) {
    return message instanceof Message.Accept
        || message instanceof Message.Promise
        || message instanceof Forward
        || message instanceof Decrees
        || message instanceof SnapshotPart;
  }

  /** Returns the type of the message, for log lines. */
  String kind() {
    return message.getClass().getSimpleName();
  }

  /** Adds a reference, which a later {@link #take} or {@link #release} removes. */
  void retain() {
    references.incrementAndGet();
  }

  /**
   * Returns the encoded message in a buffer that the caller must release. Returns null if the
   * encoded body is larger than {@code maxBodyBytes}. Removes one reference in either case.
   */
  @Nullable ByteBuf take(ByteBufAllocator alloc, int maxBodyBytes) {
    ByteBuf whole = encoded;
    if (whole == null) {
      EncodedFrame frame = EncodedFrame.of(message);
      bodyBytes = frame.bodyBytes();
      whole = bodyBytes > maxBodyBytes ? null : encode(frame, alloc);
    }
    if (whole == null || bodyBytes > maxBodyBytes) { // each peer has its own limit
      release();
      return null;
    }
    boolean last = references.decrementAndGet() == 0;
    encoded = last ? null : whole;
    return last ? whole : whole.retainedDuplicate();
  }

  /** Removes one reference without returning the encoded message. */
  void release() {
    if (references.decrementAndGet() == 0 && encoded != null) {
      encoded.release();
      encoded = null;
    }
  }

  /** Writes a frame into a new buffer. This is the only time that its payloads are copied. */
  static ByteBuf encode(EncodedFrame frame, ByteBufAllocator alloc) {
    int bytes = frame.bytes();
    ByteBuf buffer = alloc.directBuffer(bytes, bytes);
    frame.writeTo(buffer.internalNioBuffer(0, bytes));
    return buffer.writerIndex(bytes);
  }
}
