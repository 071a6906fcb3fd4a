package io.github.multipaxos.client.wire;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.github.multipaxos.task.Wakeups;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection: cuts what arrives into frames, joins small frames that it sends into
 * runs, and flushes once for each burst. Used only by the event loop of its channel.
 *
 * @param <I> the type of the frames that arrive
 */
public abstract class FramedConnection<I> extends ChannelInboundHandlerAdapter {

  /** The channel does not count a run before it is written, so this is below its water marks. */
  private static final int MAX_RUN_BYTES = 4 << 10;

  /** The channel charges an overhead for each write, which should still limit tiny frames. */
  private static final int MAX_RUN_FRAMES = 32;

  protected final Channel channel;
  private final Parser<I> parser;
  private long length;
  private int lengthBytes;

  /** The frame that is arriving. It is copied, so that it holds no larger buffer of the socket. */
  private byte @Nullable [] arriving;

  private int arrivedBytes;

  /** Frames that will share a buffer, because a write of Netty costs more than a small frame. */
  private List<MessageLite> run = new ArrayList<>();

  private int runBytes;
  private @Nullable ChannelPromise runTaken;

  private boolean isFlushDue;
  private boolean isEnded;

  protected FramedConnection(Channel channel, Parser<I> parser) {
    this.channel = channel;
    this.parser = parser;
  }

  /**
   * Returns whether the next frame may be read, and ends the connection if not.
   *
   * @param isWhole whether all of it has arrived
   */
  protected abstract boolean admits(long length, boolean isWhole);

  protected abstract void onFrame(I frame);

  protected abstract void onMalformed();

  @Override
  public final void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf in = (ByteBuf) message;
    boolean holdsReplies = Wakeups.FOR_REPLIES.hold();
    boolean holdsRequests = Wakeups.FOR_REQUESTS.hold();
    try {
      while (!isEnded && in.isReadable()) {
        byte[] frame = arriving == null ? begin(in) : arriving;
        if (frame != null) {
          fill(frame, in);
        }
      }
    } finally {
      in.release();
      Wakeups.FOR_REQUESTS.release(holdsRequests);
      Wakeups.FOR_REPLIES.release(holdsReplies);
    }
  }

  private byte @Nullable [] begin(ByteBuf in) {
    for (; lengthBytes < Integer.BYTES && in.isReadable(); lengthBytes++) {
      length = length << Byte.SIZE | in.readUnsignedByte();
    }
    return lengthBytes == Integer.BYTES && admits(length, in.readableBytes() >= length)
        ? new byte[(int) length]
        : null;
  }

  private void fill(byte[] frame, ByteBuf in) {
    int count = Math.min(frame.length - arrivedBytes, in.readableBytes());
    in.readBytes(frame, arrivedBytes, count);
    arrivedBytes += count;
    if (arrivedBytes < frame.length) {
      arriving = frame;
      return;
    }
    arriving = null;
    arrivedBytes = 0;
    length = 0;
    lengthBytes = 0;
    try {
      onFrame(parser.parseFrom(frame));
    } catch (InvalidProtocolBufferException e) {
      onMalformed();
    }
  }

  /** Sends a frame, after the tasks that the event loop has at the moment. */
  public final void send(MessageLite frame) {
    send(frame, null);
  }

  /** Sends a frame unless this has ended, and calls back when the socket has taken it or closed. */
  public final void send(MessageLite frame, @Nullable ChannelFutureListener onTaken) {
    if (isEnded) {
      return;
    }
    int bytes = Integer.BYTES + frame.getSerializedSize();
    if (runBytes + bytes > MAX_RUN_BYTES) {
      writeRun();
    }
    run.add(frame);
    runBytes += bytes;
    if (onTaken != null) {
      runTaken = (runTaken == null ? channel.newPromise() : runTaken).addListener(onTaken);
    }
    if (runBytes >= MAX_RUN_BYTES || run.size() == MAX_RUN_FRAMES) {
      writeRun();
    }
    if (!isFlushDue) {
      isFlushDue = true;
      Loops.execute(channel.eventLoop(), this::flush);
    }
  }

  private void writeRun() {
    if (run.isEmpty()) {
      return;
    }
    List<MessageLite> frames = run;
    int bytes = runBytes;
    ChannelPromise promise = runTaken == null ? channel.voidPromise() : runTaken;
    run = new ArrayList<>();
    runBytes = 0;
    runTaken = null;
    try {
      var _ = channel.write(encode(frames, bytes), promise);
    } catch (IOException | RuntimeException | Error e) { // no later frame may follow a gap
      channel.pipeline().fireExceptionCaught(e);
      var _ = channel.close();
      if (!promise.isVoid()) { // that would report it again
        promise.tryFailure(e);
      }
    }
  }

  private ByteBuf encode(List<MessageLite> frames, int size) throws IOException {
    byte[] bytes = new byte[size];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    for (MessageLite frame : frames) {
      out.writeFixed32NoTag(Integer.reverseBytes(frame.getSerializedSize())); // big-endian
      frame.writeTo(out);
    }
    return channel.alloc().ioBuffer(size).writeBytes(bytes);
  }

  /** Gives the socket what it takes of the frames that were sent. */
  public final void flush() {
    if (isFlushDue) {
      isFlushDue = false;
      writeRun();
      channel.flush();
    }
  }

  /** Returns whether the other end keeps up with what is sent. */
  public final boolean isWritable() {
    if (!channel.isWritable()) {
      flush();
    }
    return !isEnded && channel.isWritable();
  }

  public final boolean isEnded() {
    return isEnded;
  }

  /** Sends what the socket takes at once, and closes it. Returns false if that was done before. */
  protected final boolean end() {
    if (isEnded) {
      return false;
    }
    isEnded = true;
    flush();
    var _ = channel.close();
    return true;
  }
}
