package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.Problem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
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
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Collects the requests of one connection, and has them answered one after the other. A handler
 * sees only whole requests. Used on the event loop.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {

  /** The most that may arrive between two answers: a request, its framing and a TLS handshake. */
  private static final int MAX_RECEIVED = 3 * RequestDecoder.MAX_BYTES;

  private static final int MAX_PIPELINED = 16;

  /** So much of a call that is too large is read, because most clients read no answer before. */
  private static final int MAX_DISCARDED = 16 << 20;

  /** For so long after its opening, a connection with TLS stays open after a call. */
  private static final long ENCRYPTED_NANOS = TimeUnit.SECONDS.toNanos(10);

  // The refusals quote nothing, because a request may hold a password.
  private static final String MALFORMED =
      "the request is malformed; send HTTP/1.1, and percent-encode the URL\n";
  private static final String TWO_SLASHES =
      "the path begins with two slashes; remove the slash at the end of the base URL\n";
  private static final String TOO_LARGE =
      "the request is larger than 128 KiB, or has more than 200 headers\n";

  /** Where a connection waits between two requests, within one, and within an answer. */
  record Waiting(WaitingClients idle, WaitingClients slow, WaitingClients reading) {}

  private final Channel channel;
  private final Waiting others;
  private final Waiting callers;
  private final Executor threads;
  private final CallThreads calls;
  private final Consumer<Exchange> handler;
  private final long openedNanos = System.nanoTime();
  private final Queue<Runnable> unanswered = new ArrayDeque<>(); // the first is being answered
  private ByteArrayOutputStream content = new ByteArrayOutputStream();
  private @Nullable WaitingClients waitingIn;
  private @Nullable HttpRequest head;
  private int headBytes;
  private int received;
  private boolean isEnding;
  private boolean isCall; // whether the latest request is a call
  private boolean isDiscarding;

  HttpConnection(
      Channel channel,
      Waiting others,
      Waiting callers,
      Executor threads,
      CallThreads calls,
      Consumer<Exchange> handler) {
    this.channel = channel;
    this.others = others;
    this.callers = callers;
    this.threads = threads;
    this.calls = calls;
    this.handler = handler;
  }

  /** Adds the handlers of HTTP, around that of TLS if the channel has one. */
  void install() {
    channel.pipeline().addFirst(new Arrivals());
    channel.pipeline().addLast(new RequestDecoder(), new HttpResponseEncoder(), this);
    waitIn(others.idle());
  }

  private Waiting waiting() {
    return isCall ? callers : others;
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
  private final class Arrivals extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      received += bytes.readableBytes();
      if (received > (isDiscarding ? MAX_DISCARDED : MAX_RECEIVED)) {
        bytes.release();
        abort(channel);
        return;
      }
      if (unanswered.isEmpty()) {
        waitIn(waiting().slow());
      }
      context.fireChannelRead(bytes);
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
    if (part instanceof HttpRequest request) {
      isCall = isCall(request);
      if (unanswered.isEmpty()) {
        waitIn(waiting().slow());
      }
    }
    if (part.decoderResult().isFailure()) {
      refuse(part.decoderResult().cause() instanceof TooLongFrameException ? TOO_LARGE : MALFORMED);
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
      isDiscarding =
          isCall
              && unanswered.isEmpty()
              && !HttpUtil.is100ContinueExpected(request)
              && HttpUtil.getContentLength(request, 0L) < MAX_DISCARDED - MAX_RECEIVED;
      if (!isDiscarding) {
        refuse(TOO_LARGE);
      }
    } else if (HttpUtil.is100ContinueExpected(request) && unanswered.isEmpty()) {
      var _ =
          channel.writeAndFlush(
              new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  private static boolean isCall(HttpRequest request) {
    String target = request.uri().startsWith("//") ? request.uri().substring(1) : request.uri();
    try {
      return CallRoutes.serves(new URI(target).getPath());
    } catch (URISyntaxException e) {
      return CallRoutes.serves(target);
    }
  }

  private static boolean isUnderstood(HttpRequest request) {
    List<String> encodings = request.headers().getAll("Transfer-Encoding");
    try {
      return request.protocolVersion().text().startsWith("HTTP/1.")
          && encodings.stream().allMatch("chunked"::equalsIgnoreCase)
          && !new URI(request.uri()).isOpaque();
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private void add(HttpRequest request, HttpContent part) {
    if (!isDiscarding) {
      content.writeBytes(ByteBufUtil.getBytes(part.content()));
    }
    if (isDiscarding || headBytes + content.size() > RequestDecoder.MAX_BYTES) {
      isDiscarding = isCall && unanswered.isEmpty() && !(part instanceof LastHttpContent);
      if (!isDiscarding) {
        refuse(TOO_LARGE);
      }
    } else if (part instanceof LastHttpContent) {
      Optional<SSLSession> session =
          Optional.ofNullable(channel.pipeline().get(SslHandler.class))
              .map(tls -> tls.engine().getSession());
      isEnding =
          !HttpUtil.isKeepAlive(request)
              || (session.isPresent() && !staysEncrypted())
              || HttpUtil.isTransferEncodingChunked(request) // a proxy may see another end
              || unanswered.size() >= MAX_PIPELINED;
      Exchange exchange = new Exchange(this, request, content.toByteArray(), session, isEnding);
      head = null;
      content = new ByteArrayOutputStream();
      enqueue(
          isCall
              ? () -> calls.execute(exchange, () -> handle(exchange))
              : () -> dispatch(exchange));
    }
  }

  /**
   * A connection with TLS ends, so that the next request meets the present authorities. Calls get a
   * short respite: a handshake for each would cost more than the call, and would crowd out probes.
   */
  private boolean staysEncrypted() {
    return isCall && System.nanoTime() - openedNanos < ENCRYPTED_NANOS;
  }

  private void refuse(String sentence) {
    isEnding = true;
    HttpRequest any = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    Exchange exchange = new Exchange(this, any, new byte[0], Optional.empty(), true);
    if (isCall) {
      Problem problem =
          sentence.equals(TOO_LARGE)
              ? CallProblems.TOO_LARGE
              : CallProblems.invalid(400, sentence.strip());
      enqueue(() -> CallProblems.send(exchange, problem));
    } else {
      enqueue(() -> exchange.send(new HttpAnswer(400, HttpAnswer.TEXT, sentence)));
    }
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
      threads.execute(() -> handle(exchange));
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

  CallThreads calls() {
    return calls;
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
      waitIn(waiting().reading());
    }
    var _ = written.addListener(done -> next(done.isSuccess()));
  }

  private void next(boolean wasWritten) {
    waitIn(null);
    unanswered.remove();
    received = 0;
    if (!wasWritten) {
      abort(channel);
    } else if (!unanswered.isEmpty()) {
      unanswered.element().run();
    } else if (isEnding) {
      var _ = channel.close();
    } else {
      waitIn(head == null ? waiting().idle() : waiting().slow());
    }
  }

  /** A client may end its half of the connection, and still wait for the answer. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      isEnding = true;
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
