package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Blob;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Assembles requests from the bytes of a connection. Allocates memory only for bytes that have
 * arrived. Skips a request that is too large, so that the client gets an error and the connection
 * stays open. Emits no request after the first {@link Request.Malformed}.
 */
final class RequestAssembler extends SimpleChannelInboundHandler<ByteBuf> {

  private static final int FIRST_CHUNK_BYTES = 4096;
  private static final int LINE_BYTES = 8 << 10;

  /** A longer word is a protocol error in Redis too, and is not skipped. */
  private static final int MAX_WORD_BYTES = 512 << 20;

  private static final byte[] NOTHING = {};

  /**
   * The first lines of an HTTP request. A website can have a browser on this machine send one, with
   * commands in its body.
   */
  private static final Pattern HTTP_REQUEST = Pattern.compile("(?is)\\s*(post|host:)(\\s.*)?");

  private final ConnectionLimits limits;
  private final ClientState client;
  private final List<Blob> words = new ArrayList<>();
  private final StringBuilder line = new StringBuilder();
  private long missingWords;
  private long bytes;
  private byte[] word = NOTHING;
  private int wordBytes;
  private int wordBytesArrived;

  /** Whether the length of a word has arrived, but not yet the line break after the word. */
  private boolean isInWord;

  private boolean broken;

  /** The error message if the arriving request is rejected, or null. */
  private @Nullable String refusal;

  RequestAssembler(ConnectionLimits limits, ClientState client) {
    this.limits = limits;
    this.client = client;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, ByteBuf in) {
    try {
      while (!broken && in.isReadable()) {
        if (!isInWord) {
          readLine(ctx, in);
        } else if (wordBytesArrived < wordBytes) {
          readWord(in);
        } else {
          readEndOfWord(ctx, in.readByte());
        }
      }
    } catch (BadRequestException e) {
      giveUp(ctx, e.getMessage());
    }
  }

  private void readLine(ChannelHandlerContext ctx, ByteBuf in) throws BadRequestException {
    while (in.isReadable()) {
      char next = (char) in.readUnsignedByte();
      if (next == '\n') {
        takeLine(ctx);
        line.setLength(0);
        return;
      } else if (line.length() > LINE_BYTES) {
        throw new BadRequestException("Protocol error: too big inline request");
      }
      line.append(next);
    }
  }

  private void takeLine(ChannelHandlerContext ctx) throws BadRequestException {
    char type = line.isEmpty() ? '\n' : line.charAt(0);
    if (missingWords > 0) {
      if (type != '$') {
        throw new BadRequestException("Protocol error: expected '$', got '" + type + "'");
      }
      beginWord(length("Protocol error: invalid bulk length"));
    } else if (type == '*') {
      beginRequest(length("Protocol error: invalid multibulk length"));
    } else {
      takeInline(ctx, line.toString());
    }
  }

  /** Parses the number between the type of the line and its carriage return. */
  private long length(String error) throws BadRequestException {
    int end = line.length() - 1;
    int first = end > 1 && line.charAt(1) == '-' ? 2 : 1;
    boolean isPlain =
        end > first
            && line.charAt(end) == '\r'
            && line.charAt(first) != '+'
            && (line.charAt(first) != '0' || end == 2);
    if (!isPlain) {
      throw new BadRequestException(error);
    }
    try {
      return Long.parseLong(line, 1, end, 10);
    } catch (NumberFormatException e) {
      throw new BadRequestException(error);
    }
  }

  private void beginRequest(long size) throws BadRequestException {
    if (size > limits.arguments()) {
      throw new BadRequestException(
          "Protocol error: a request may have at most " + limits.arguments() + " arguments");
    }
    missingWords = Math.max(size, 0); // an empty request is ignored, as in Redis
  }

  private void beginWord(long size) throws BadRequestException {
    if (size < 0 || size > MAX_WORD_BYTES) {
      throw new BadRequestException("Protocol error: invalid bulk length");
    }
    wordBytes = (int) size;
    wordBytesArrived = 0;
    isInWord = true;
    addSize(wordBytes);
    word = refusal == null ? new byte[Math.min(wordBytes, FIRST_CHUNK_BYTES)] : NOTHING;
  }

  private void readWord(ByteBuf in) {
    int arriving = Math.min(in.readableBytes(), wordBytes - wordBytesArrived);
    if (refusal != null) {
      in.skipBytes(arriving);
    } else {
      if (wordBytesArrived + arriving > word.length) {
        int room = Math.max(wordBytesArrived + arriving, 2 * word.length);
        word = Arrays.copyOf(word, Math.min(room, wordBytes));
      }
      in.readBytes(word, wordBytesArrived, arriving);
    }
    wordBytesArrived += arriving;
  }

  private void readEndOfWord(ChannelHandlerContext ctx, byte next) throws BadRequestException {
    boolean isFirst = wordBytesArrived++ == wordBytes;
    if (next != (isFirst ? '\r' : '\n')) {
      throw new BadRequestException("Protocol error: expected a line break after a bulk string");
    }
    if (!isFirst) {
      isInWord = false;
      endWord(ctx, word);
    }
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

  private void takeInline(ChannelHandlerContext ctx, String command) throws BadRequestException {
    if (HTTP_REQUEST.matcher(command).matches()) {
      throw new BadRequestException("Protocol error: an HTTP request on a port for Redis clients");
    }
    for (String text : InlineCommandParser.split(command)) {
      words.add(Blob.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
    }
    bytes = ConnectionLimits.bytes(words);
    if (!words.isEmpty()) {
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
