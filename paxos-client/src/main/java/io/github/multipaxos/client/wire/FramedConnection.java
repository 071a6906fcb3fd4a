package io.github.multipaxos.client.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * One end of a connection: cuts what arrives into frames, and flushes once for each burst of frames
 * that it sends. Used only by the event loop of its channel.
 *
 * @param <I> the type of the frames that arrive
 */
public abstract class FramedConnection<I> extends ByteToMessageDecoder {

  protected final Channel channel;
  private final Parser<I> parser;
  private boolean isFlushDue;
  private boolean isEnded;

  protected FramedConnection(Channel channel, Parser<I> parser) {
    this.channel = channel;
    this.parser = parser;
  }

  /**
   * Returns whether the next frame may be read, and ends the connection if not. Called whenever a
   * part of the frame has arrived.
   */
  protected abstract boolean admits(long length, boolean isWhole);

  protected abstract void onFrame(I frame);

  protected abstract void onMalformed();

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    while (!isEnded && in.readableBytes() >= Integer.BYTES) {
      long length = in.getUnsignedInt(in.readerIndex());
      boolean isWhole = in.readableBytes() - Integer.BYTES >= length;
      if (!admits(length, isWhole) || !isWhole) {
        break;
      }
      byte[] bytes = new byte[(int) length];
      in.skipBytes(Integer.BYTES).readBytes(bytes);
      try {
        onFrame(parser.parseFrom(bytes));
      } catch (InvalidProtocolBufferException e) {
        onMalformed();
      }
    }
    if (isEnded) {
      in.skipBytes(in.readableBytes());
    }
  }

  /** Sends a frame, after the tasks that the event loop has at the moment. */
  public final void send(MessageLite frame) {
    if (isEnded) {
      return;
    }
    byte[] bytes = frame.toByteArray();
    ByteBuf buffer = channel.alloc().ioBuffer(Integer.BYTES + bytes.length);
    var unused =
        channel.write(buffer.writeInt(bytes.length).writeBytes(bytes), channel.voidPromise());
    if (!isFlushDue) {
      isFlushDue = true;
      Loops.execute(channel.eventLoop(), this::flush);
    }
  }

  private void flush() {
    if (isFlushDue) {
      isFlushDue = false;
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
    var unused = channel.close();
    return true;
  }
}
