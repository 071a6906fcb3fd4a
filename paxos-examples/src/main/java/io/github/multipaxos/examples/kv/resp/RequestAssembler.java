package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Blob;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.redis.ArrayHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringRedisContent;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.InlineCommandRedisMessage;
import io.netty.handler.codec.redis.LastBulkStringRedisContent;
import io.netty.handler.codec.redis.RedisMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Assembles requests from the messages of the decoder. Allocates memory only for bytes that have
 * arrived. Skips a request that is too large, so that the client gets an error and the connection
 * stays open. Emits no request after the first {@link Request.Malformed}.
 */
final class RequestAssembler extends SimpleChannelInboundHandler<RedisMessage> {

  private static final int FIRST_CHUNK_BYTES = 4096;
  private static final byte[] NOTHING = {};

  /**
   * The first lines of an HTTP request. A website can have a browser on this machine send one, with
   * commands in its body.
   */
  private static final Pattern HTTP_REQUEST = Pattern.compile("(?i)\\s*(post|host:)(\\s.*)?");

  private final ConnectionLimits limits;
  private final ClientState client;
  private final List<Blob> words = new ArrayList<>();
  private long missingWords;
  private long bytes;
  private byte[] word = NOTHING;
  private int wordBytes;
  private int wordBytesArrived;
  private boolean broken;

  /** The error message if the arriving request is rejected, or null. */
  private @Nullable String refusal;

  RequestAssembler(ConnectionLimits limits, ClientState client) {
    this.limits = limits;
    this.client = client;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, RedisMessage piece) {
    if (broken) {
      return;
    }
    try {
      take(ctx, piece);
    } catch (BadRequestException e) {
      giveUp(ctx, e.getMessage());
    }
  }

  private void take(ChannelHandlerContext ctx, RedisMessage piece) throws BadRequestException {
    if (piece instanceof BulkStringRedisContent content
        && !(piece instanceof FullBulkStringRedisMessage)) {
      append(ctx, content);
    } else if (piece instanceof BulkStringHeaderRedisMessage header) {
      beginWord(header.bulkStringLength());
    } else if (piece instanceof FullBulkStringRedisMessage whole) {
      takeWhole(ctx, whole);
    } else if (piece instanceof ArrayHeaderRedisMessage header) {
      beginRequest(header.length());
    } else if (piece instanceof InlineCommandRedisMessage inline) {
      takeInline(ctx, inline.content());
    } else {
      throw new BadRequestException("Protocol error: expected '*' or an inline command");
    }
  }

  private void beginRequest(long size) throws BadRequestException {
    if (missingWords > 0) {
      throw new BadRequestException("Protocol error: expected '$', got '*'");
    }
    if (size > limits.arguments()) {
      throw new BadRequestException(
          "Protocol error: a request may have at most " + limits.arguments() + " arguments");
    }
    missingWords = Math.max(size, 0); // an empty request is ignored, as in Redis
  }

  private void beginWord(int size) throws BadRequestException {
    if (missingWords == 0) {
      throw new BadRequestException("Protocol error: expected '*', got '$'");
    }
    addSize(size);
    wordBytes = size;
    wordBytesArrived = 0;
    word = refusal == null ? new byte[Math.min(size, FIRST_CHUNK_BYTES)] : NOTHING;
  }

  private void append(ChannelHandlerContext ctx, BulkStringRedisContent piece) {
    if (refusal == null) {
      keep(piece.content());
    }
    if (piece instanceof LastBulkStringRedisContent) {
      endWord(ctx, word);
    }
  }

  private void keep(ByteBuf content) {
    int arriving = content.readableBytes();
    if (wordBytesArrived + arriving > word.length) {
      int room = Math.max(wordBytesArrived + arriving, 2 * word.length);
      word = Arrays.copyOf(word, Math.min(room, wordBytes));
    }
    content.readBytes(word, wordBytesArrived, arriving);
    wordBytesArrived += arriving;
  }

  private void takeWhole(ChannelHandlerContext ctx, FullBulkStringRedisMessage whole)
      throws BadRequestException {
    if (whole.isNull()) {
      throw new BadRequestException("Protocol error: invalid bulk length");
    }
    beginWord(whole.content().readableBytes());
    append(ctx, whole);
  }

  private void endWord(ChannelHandlerContext ctx, byte[] finished) {
    if (refusal == null) {
      words.add(Blob.wrap(finished));
    }
    word = NOTHING;
    wordBytes = 0;
    missingWords--;
    if (missingWords == 0) {
      endRequest(ctx);
    }
  }

  private void takeInline(ChannelHandlerContext ctx, String line) throws BadRequestException {
    if (missingWords > 0) {
      throw new BadRequestException("Protocol error: expected '$'");
    }
    if (HTTP_REQUEST.matcher(line).matches()) {
      throw new BadRequestException("Protocol error: an HTTP request on a port for Redis clients");
    }
    try {
      InlineCommandParser.split(line).forEach(text -> words.add(Blob.utf8(text)));
    } catch (BadRequestException e) {
      refusal = e.getMessage();
    }
    bytes = ConnectionLimits.bytes(words);
    if (!words.isEmpty() || refusal != null) {
      endRequest(ctx);
    }
  }

  private void endRequest(ChannelHandlerContext ctx) {
    Request request =
        refusal == null
            ? new Request.CommandCall(List.copyOf(words), (int) bytes)
            : new Request.Invalid(refusal);
    words.clear();
    bytes = 0;
    refusal = null;
    ctx.fireChannelRead(request);
  }

  private void addSize(int wordSize) {
    bytes += wordSize + ConnectionLimits.ARGUMENT_OVERHEAD_BYTES;
    if (refusal == null && bytes > limits.requestBytes()) {
      refusal =
          "the request is too large: the maximum is "
              + limits.requestBytes()
              + " bytes, counting "
              + ConnectionLimits.ARGUMENT_OVERHEAD_BYTES
              + " bytes of overhead per argument";
      words.clear();
    }
  }

  /** Updates the memory used by a partial request, counting only the allocated bytes. */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    boolean isArriving = refusal == null && !broken && missingWords > 0;
    client.setArrivingBytes(isArriving ? bytes - wordBytes + word.length : 0);
    ctx.fireChannelReadComplete();
  }

  /** Releases the partial request of a connection that is evicted. */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event == ConnectionHandler.EVICT) {
      broken = true;
      words.clear();
      word = NOTHING;
    }
    ctx.fireUserEventTriggered(event);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof DecoderException) {
      giveUp(ctx, "Protocol error: " + reason(cause));
    } else {
      ctx.fireExceptionCaught(cause);
    }
  }

  private static String reason(Throwable cause) {
    Throwable deepest = cause;
    while (deepest.getCause() != null) {
      deepest = deepest.getCause();
    }
    return String.valueOf(deepest.getMessage());
  }

  private void giveUp(ChannelHandlerContext ctx, String text) {
    if (broken) {
      return;
    }
    broken = true;
    words.clear();
    word = NOTHING;
    ctx.fireChannelRead(new Request.Malformed(text));
  }
}
