package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.Reply;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Writes replies as fast as the client reads them. The rest of a reply is kept as references to the
 * replicated state, not as copies.
 */
final class ReplyWriter {

  /** The unwritten parts of the current reply. The innermost array is on top of the stack. */
  private final Deque<Iterator<Reply>> unwritten = new ArrayDeque<>();

  private final ReplyBuffer buffer = new ReplyBuffer();
  private Protocol protocol = Protocol.RESP2;

  /** Starts the next reply. Must be called only if {@link #isIdle}. */
  void begin(Reply reply, Protocol protocol) {
    this.protocol = protocol;
    unwritten.push(List.of(reply).iterator());
  }

  /** Returns whether the last reply has been written completely. */
  boolean isIdle() {
    return unwritten.isEmpty();
  }

  /** Writes until the reply is complete or the channel is not writable. Does not flush. */
  void write(ChannelHandlerContext ctx) {
    while (!unwritten.isEmpty() && ctx.channel().isWritable()) {
      Iterator<Reply> innermost = unwritten.element();
      if (!innermost.hasNext()) {
        unwritten.remove();
        continue;
      }
      Reply next = innermost.next();
      write(next, ctx);
      if (next instanceof Reply.Array array) {
        unwritten.push(array.elements().iterator());
      }
    }
    while (!unwritten.isEmpty() && !unwritten.element().hasNext()) {
      unwritten.remove();
    }
  }

  /** Flushes everything that was written. */
  void flush(ChannelHandlerContext ctx) {
    buffer.send(ctx);
    ctx.flush();
  }

  /** Writes a reply, or only the header if the reply is an array. */
  private void write(Reply reply, ChannelHandlerContext ctx) {
    boolean isModern = protocol == Protocol.RESP3;
    if (reply instanceof Reply.Bulk bulk) {
      Blob value = bulk.value();
      if (value == null) {
        buffer.line(ctx, isModern ? "_" : "$-1");
      } else {
        buffer.value(ctx, '$', value);
      }
    } else if (reply instanceof Reply.Number number) {
      buffer.line(ctx, ":" + number.value());
    } else if (reply instanceof Reply.Array array) {
      buffer.line(ctx, header(array, isModern));
    } else if (reply instanceof Reply.Absent) {
      buffer.line(ctx, isModern ? "_" : "*-1");
    } else if (reply instanceof Reply.Text text) {
      buffer.value(ctx, isModern ? '=' : '$', Blob.utf8((isModern ? "txt:" : "") + text.text()));
    } else if (reply instanceof Reply.Error error) {
      buffer.line(ctx, "-" + error.text());
    } else {
      buffer.line(ctx, "+" + ((Reply.Status) reply).text());
    }
  }

  private static String header(Reply.Array array, boolean isModern) {
    int size = array.elements().size();
    if (!isModern) {
      return "*" + size;
    }
    return switch (array.kind()) {
      case LIST -> "*" + size;
      case SET -> "~" + size;
      case MAP -> "%" + size / 2;
    };
  }
}
