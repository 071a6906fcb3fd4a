package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.Problem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Collects the requests of one connection, and has them answered one after the other. A handler
 * sees only whole requests. Used on the event loop.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {

  /** The most that is read between two answers: a request, its framing and a TLS handshake. */
  private static final int MAX_RECEIVED = 3 * RequestDecoder.MAX_BYTES;

  private static final int MAX_PIPELINED = 16;

  /**
   * For so long after its opening, a connection with TLS stays open after a call. Each gets up to a
   * half more, so that the connections of a pool do not all begin their handshakes together.
   */
  private static final long ENCRYPTED_NANOS = TimeUnit.SECONDS.toNanos(10);

  // The refusals quote nothing, because a request may hold a password.
  private static final Problem MALFORMED =
      CallProblems.invalid(
          400, "the request is malformed; send HTTP/1.1, and percent-encode the URL");
  private static final Problem TWO_SLASHES =
      CallProblems.invalid(
          400, "the path begins with two slashes; remove the slash at the end of the base URL");

  private final Channel channel;
  private final HttpListener port;
  private final Consumer<Exchange> handler;
  private final long agesFromNanos =
      System.nanoTime() + ThreadLocalRandom.current().nextLong(ENCRYPTED_NANOS / 2);
  private final Queue<Runnable> unanswered = new ArrayDeque<>(); // the first is being answered
  private ByteArrayOutputStream content = new ByteArrayOutputStream();
  private @Nullable WaitingClients waitingIn;
  private @Nullable HttpRequest head;
  private URI uri = URI.create("/");
  private int headBytes;
  private int received;
  private boolean isEnding;
  private boolean isRefused;
  private boolean hasEndedInput;

  HttpConnection(Channel channel, HttpListener port, Consumer<Exchange> handler) {
    this.channel = channel;
    this.port = port;
    this.handler = handler;
  }

  /** Adds the handlers of HTTP, around that of TLS if the channel has one. */
  void install() {
    channel.pipeline().addFirst(new Arrivals());
    channel.pipeline().addLast(new RequestDecoder(), new HttpResponseEncoder(), this);
    waitIn(port.idle);
  }

  private WaitingClients placeOfRequest() {
    return received > Exchange.SMALL_BYTES ? port.large : port.slow;
  }

  /** Moves the connection to a place, or to none. If it is there already, it keeps its deadline. */
  private void waitIn(@Nullable WaitingClients next) {
    if (waitingIn != null && waitingIn != next) {
      waitingIn.remove(channel);
    }
    waitingIn = next;
    if (next != null) {
      next.add(channel);
    }
  }

  /** Closes a connection past its TLS handler, which would wait for the client. Thread-safe. */
  static void abort(Channel channel) {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    if (first != null && channel.isOpen()) {
      var _ = first.close();
    }
  }

  /** Sees the bytes as they arrive, before they are decrypted. */
  private final class Arrivals extends ChannelDuplexHandler {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      if (isRefused) {
        bytes.release();
        return;
      }
      received += bytes.readableBytes();
      if (received > MAX_RECEIVED) {
        channel.config().setAutoRead(false); // A handshake may still hide why to refuse it.
      }
      if (unanswered.isEmpty()) {
        waitIn(placeOfRequest());
      }
      context.fireChannelRead(bytes);
    }

    /** The handlers of TLS and HTTP ask for more bytes while they wait, whatever the config. */
    @Override
    public void read(ChannelHandlerContext context) {
      if (channel.config().isAutoRead()) {
        context.read();
      }
    }

    /** Delays the end of the input during a handshake: Netty would drop a request that it holds. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      SslHandler tls = channel.pipeline().get(SslHandler.class);
      if (tls == null || tls.handshakeFuture().isDone()) {
        context.fireUserEventTriggered(event);
      } else {
        Runnable pass = () -> context.fireUserEventTriggered(event);
        var _ = tls.handshakeFuture().addListener(done -> context.executor().execute(pass));
      }
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (isEnding || !channel.isOpen()) {
      return;
    }
    if (part.decoderResult().isFailure()) {
      boolean isTooLarge = part.decoderResult().cause() instanceof TooLongFrameException;
      refuse(isTooLarge ? CallProblems.TOO_LARGE : MALFORMED);
    } else if (part instanceof HttpRequest request) {
      begin(request);
    } else if (head != null) {
      add(head, (HttpContent) part);
    }
  }

  private void begin(HttpRequest request) {
    head = request;
    headBytes = request.uri().length();
    request.headers().forEach(it -> headBytes += it.getKey().length() + it.getValue().length());
    if (request.uri().startsWith("//")) {
      refuse(TWO_SLASHES); // A URI takes the first segment for a host: //all/members is /members.
    } else if (!isUnderstood(request)) {
      refuse(MALFORMED);
    } else if (HttpUtil.getContentLength(request, 0L) > RequestDecoder.MAX_BYTES - headBytes) {
      refuse(CallProblems.TOO_LARGE);
    } else if (HttpUtil.is100ContinueExpected(request) && unanswered.isEmpty()) {
      var _ =
          channel.writeAndFlush(
              new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  /** Returns whether the request is one that this class knows, and parses its target. */
  private boolean isUnderstood(HttpRequest request) {
    List<String> encodings = request.headers().getAll("Transfer-Encoding");
    try {
      uri = new URI(request.uri());
      return request.protocolVersion().text().startsWith("HTTP/1.")
          && encodings.stream().allMatch("chunked"::equalsIgnoreCase)
          && !uri.isOpaque();
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private void add(HttpRequest request, HttpContent part) {
    content.writeBytes(ByteBufUtil.getBytes(part.content()));
    if (headBytes + content.size() > RequestDecoder.MAX_BYTES) {
      refuse(CallProblems.TOO_LARGE);
    } else if (part instanceof LastHttpContent) {
      Optional<SSLSession> session =
          Optional.ofNullable(channel.pipeline().get(SslHandler.class))
              .map(tls -> tls.engine().getSession());
      isEnding =
          !HttpUtil.isKeepAlive(request)
              || port.isRetiring()
              || (session.isPresent() && !staysEncrypted())
              || HttpUtil.isTransferEncodingChunked(request) // a proxy may see another end
              || unanswered.size() >= MAX_PIPELINED;
      Exchange exchange =
          new Exchange(this, request, uri, content.toByteArray(), session, isEnding);
      head = null;
      content = new ByteArrayOutputStream();
      enqueue(takesCalls() ? () -> handle(exchange) : () -> dispatch(exchange));
    }
  }

  /**
   * A connection with TLS ends, so that the next request meets the present authorities. Calls get a
   * short respite: a handshake for each would cost more than the call.
   */
  private boolean staysEncrypted() {
    return takesCalls() && System.nanoTime() - agesFromNanos < ENCRYPTED_NANOS;
  }

  boolean takesCalls() {
    return port.kind == HttpListener.Kind.CALLS;
  }

  private void refuse(Problem problem) {
    isEnding = true;
    isRefused = true;
    content = new ByteArrayOutputStream();
    HttpRequest any = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    Exchange exchange = new Exchange(this, any, uri, new byte[0], Optional.empty(), true);
    HttpAnswer text = new HttpAnswer(problem.status(), HttpAnswer.TEXT, problem.detail() + "\n");
    enqueue(takesCalls() ? () -> CallProblems.send(exchange, problem) : () -> exchange.send(text));
  }

  private void enqueue(Runnable answer) {
    unanswered.add(answer);
    if (unanswered.size() == 1) {
      waitIn(null);
      answer.run();
    }
  }

  private void dispatch(Exchange exchange) {
    try {
      port.threads.execute(() -> handle(exchange));
    } catch (RejectedExecutionException e) {
      abort(channel); // the server is closing, or too many requests wait
    }
  }

  private void handle(Exchange exchange) {
    try {
      handler.accept(exchange);
    } catch (RuntimeException e) {
      exchange.abort(); // the client sees that it gets no answer
    } catch (Error e) {
      exchange.abort();
      throw e;
    }
  }

  Channel channel() {
    return channel;
  }

  HttpListener port() {
    return port;
  }

  /** Writes the end of an answer, and then turns to the next request. Thread-safe. */
  void finish(LastHttpContent end, Runnable onWritten) {
    try {
      channel.eventLoop().execute(() -> write(end, onWritten));
    } catch (RejectedExecutionException e) {
      end.release(); // the server has closed all connections
    }
  }

  private void write(LastHttpContent end, Runnable onWritten) {
    var written = channel.writeAndFlush(end).addListener(done -> onWritten.run());
    if (!written.isDone()) {
      waitIn(placeOfRequest());
    }
    var _ = written.addListener(done -> next(done.isSuccess()));
  }

  private void next(boolean wasWritten) {
    waitIn(null);
    unanswered.remove();
    received = 0;
    channel.config().setAutoRead(true);
    if (!wasWritten) {
      abort(channel);
    } else if (!unanswered.isEmpty()) {
      unanswered.element().run();
    } else if (isRefused && !hasEndedInput) {
      // Most clients read nothing before they have sent all, and a close would break their pipe.
      var _ = ((DuplexChannel) channel).shutdownOutput();
      waitIn(port.slow);
    } else if (isEnding) {
      var _ = channel.close();
    } else {
      waitIn(head == null ? port.idle : placeOfRequest());
    }
  }

  /** A client may end its half of the connection, and still wait for the answer. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      isEnding = true;
      hasEndedInput = true;
      if (unanswered.isEmpty()) {
        abort(channel);
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waitIn(null);
  }

  /** Logs nothing: anybody who reaches the port can cause a reset or a failed handshake. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    abort(channel);
  }
}
