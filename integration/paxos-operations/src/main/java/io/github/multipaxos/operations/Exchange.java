package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.client.port.Budget;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.CharacterCodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A whole request, and the way to answer it. It ends with {@link #send}, {@link #endStream} or
 * {@link #abort}. Used by one thread at a time, but another may {@link #send} too: the first wins.
 */
final class Exchange {

  /** The page loads nothing from elsewhere, runs no other script and is in no frame. */
  private static final String CONTENT_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /** Requests and answers up to this size are bounded by the number of connections alone. */
  static final int SMALL_BYTES = 16 << 10;

  private final HttpConnection connection;
  private final HttpRequest request;
  private final URI uri;
  private final byte[] content;
  private final Optional<SSLSession> session;
  private final HttpHeaders answerHeaders = new DefaultHttpHeaders(); // guarded by this
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private volatile Runnable onEnd = () -> {};
  private Runnable giveBack = () -> {}; // guarded by this

  Exchange(
      HttpConnection connection,
      HttpRequest request,
      URI uri,
      byte[] content,
      Optional<SSLSession> session,
      boolean isLast) {
    this.connection = connection;
    this.request = request;
    this.uri = uri;
    this.content = content;
    this.session = session;
    if (isLast || !request.protocolVersion().isKeepAliveDefault()) {
      setHeader("Connection", isLast ? "close" : "keep-alive");
    }
  }

  /**
   * Decodes a parameter or a header, which has one character for each byte. A decoder that replaced
   * malformed bytes would make two different keys equal.
   *
   * @throws IllegalArgumentException with the given message if the bytes are not UTF-8
   */
  static String utf8(String bytes, String refusal) {
    try {
      return UTF_8.newDecoder().decode(ISO_8859_1.encode(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(refusal, e);
    }
  }

  String method() {
    return request.method().name();
  }

  String path() {
    return uri.getPath();
  }

  /** Returns what follows the question mark, as it was sent. */
  String rawQuery() {
    return Objects.requireNonNullElse(uri.getRawQuery(), "");
  }

  /** Returns the address of the client, for the log. */
  String client() {
    return connection.channel().remoteAddress() instanceof InetSocketAddress address
        ? address.getHostString()
        : "unknown";
  }

  /** Returns the address of this machine at which the request has arrived. */
  InetAddress localAddress() {
    return connection.channel().localAddress() instanceof InetSocketAddress address
        ? address.getAddress()
        : InetAddress.getLoopbackAddress();
  }

  /** Returns the thread that serves the connection, and all others of its port. */
  Executor loop() {
    return connection.channel().eventLoop();
  }

  /** Returns whether the connection has closed. Called by any thread. */
  boolean isAbandoned() {
    return !connection.channel().isOpen();
  }

  /** Returns whether a client asks for text where JSON is the default. */
  boolean wantsText() {
    return "text/plain".equals(header("Accept"));
  }

  /** Returns the first header of the request with this name; null if there is none. */
  @Nullable String header(String name) {
    return request.headers().get(name);
  }

  /** Returns all headers of the request with this name. */
  List<String> headers(String name) {
    return request.headers().getAll(name);
  }

  /** Returns the names of the headers of the request. */
  Set<String> headerNames() {
    return request.headers().names();
  }

  /** Returns whether a browser says that a page of another site has caused the request. */
  boolean isFromAnotherSite() {
    String site = header("Sec-Fetch-Site");
    return site == null ? header("Origin") != null : !site.matches("same-origin|none");
  }

  /** Sets what runs once, when the request is answered or aborted. */
  void whenEnded(Runnable task) {
    onEnd = task;
  }

  /**
   * Takes room for the answer, in place of what it has, until the socket has taken the answer.
   * Returns false if there is none. Called by any thread.
   */
  synchronized boolean reserve(long bytes, boolean isOfCommand) {
    release();
    Budget reads = connection.port().readAnswers;
    Budget budget = isOfCommand ? connection.port().answers : reads;
    long amount = Math.min(bytes, reads.limit()); // so that any one answer fits
    if (bytes > SMALL_BYTES && !hasEnded.get()) {
      if (!budget.take(amount)) {
        return false;
      }
      giveBack = () -> budget.give(amount);
    }
    return true;
  }

  private synchronized void release() {
    giveBack.run();
    giveBack = () -> {};
  }

  byte[] content() {
    return content;
  }

  /** Returns the session of TLS; empty if the connection is not encrypted. */
  Optional<SSLSession> session() {
    return session;
  }

  /**
   * Returns the client's certificate; null if it has shown none that is valid. This checks the
   * dates again, because a resumed TLS session does not.
   */
  @Nullable X509Certificate certificate() {
    if (session.isEmpty()) {
      return null;
    }
    try {
      X509Certificate shown = (X509Certificate) session.get().getPeerCertificates()[0];
      shown.checkValidity();
      return shown;
    } catch (SSLPeerUnverifiedException | CertificateException e) {
      return null;
    }
  }

  /** Returns whether a program asks for JSON instead of text. */
  boolean wantsJson() {
    return HttpAnswer.JSON.equals(header("Accept"));
  }

  /** Sets a header of the answer. */
  synchronized void setHeader(String name, String value) {
    answerHeaders.set(name, value);
  }

  /** Answers, to {@code HEAD} without the content. Never blocks, so a node's thread may call it. */
  void send(HttpAnswer answer) {
    send(answer, Map.of());
  }

  /** Answers with headers that only this answer has. */
  void send(HttpAnswer answer, Map<String, String> own) {
    if (!hasEnded.getAndSet(true)) {
      try {
        connection.finish(responseOf(answer, own), this::release);
      } finally {
        onEnd.run(); // last, because a port that closes waits only for this
      }
    }
  }

  private FullHttpResponse responseOf(HttpAnswer answer, Map<String, String> own) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(answer.code()),
            method().equals("HEAD")
                ? Unpooled.EMPTY_BUFFER
                : Unpooled.wrappedBuffer(answer.body()));
    response.headers().set(headers(answer.type(), answer.body().length));
    own.forEach(response.headers()::set);
    return response;
  }

  /** Begins an answer whose content is too large for the memory. Blocks like {@link #stream}. */
  void beginStream(String type, long length) throws IOException {
    write(
        new DefaultHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.OK, headers(type, length)));
  }

  /** Sends the first bytes of an array. Blocks until the socket takes them, or an interrupt. */
  void stream(byte[] bytes, int count) throws IOException {
    write(new DefaultHttpContent(Unpooled.copiedBuffer(bytes, 0, count)));
  }

  void endStream() {
    connection.finish(LastHttpContent.EMPTY_LAST_CONTENT, this::release);
  }

  /** Closes the connection, so that the client notices a missing or incomplete answer. */
  void abort() {
    if (!hasEnded.getAndSet(true)) {
      onEnd.run();
    }
    release();
    HttpConnection.abort(connection.channel());
  }

  private void write(HttpObject part) throws IOException {
    try {
      ChannelFuture written = connection.channel().writeAndFlush(part).await();
      if (!written.isSuccess()) {
        throw new IOException("the client has gone", written.cause());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the client is too slow, or the server is closing");
    }
  }

  private synchronized HttpHeaders headers(String type, long length) {
    HttpHeaders headers = answerHeaders.copy();
    if (!connection.takesCalls()) {
      headers.set("Content-Security-Policy", CONTENT_POLICY).set("Referrer-Policy", "no-referrer");
    }
    return headers
        .set("Date", DateFormatter.format(Date.from(Instant.now())))
        .set("Content-Type", type)
        .set("Content-Length", length)
        .set("X-Content-Type-Options", "nosniff")
        .set("Cache-Control", "no-store");
  }
}
