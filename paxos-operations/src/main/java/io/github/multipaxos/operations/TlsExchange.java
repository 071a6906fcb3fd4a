package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpPrincipal;
import com.sun.net.httpserver.HttpsExchange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The request on a connection of a {@link TlsServer}, and its answer. There are no contexts,
 * filters or authenticators. Used by one thread at a time.
 */
final class TlsExchange extends HttpsExchange {

  private final SocketChannel channel;
  private final SSLSocket socket;
  private final OutputStream out;
  private final Headers responseHeaders = new Headers();
  private RequestReader.Head head = new RequestReader.Head("GET", URI.create("/"), new Headers());
  private InputStream content = InputStream.nullInputStream();
  private int code = -1;

  TlsExchange(SocketChannel channel, SSLSocket socket) throws IOException {
    this.channel = channel;
    this.socket = socket;
    this.out = socket.getOutputStream();
  }

  /** Reads the request, and passes it to the handler, which closes this exchange now or later. */
  void serve(HttpHandler handler) throws IOException {
    try {
      RequestReader reader = new RequestReader(socket.getInputStream());
      head = reader.head();
      if ("100-continue".equalsIgnoreCase(head.headers().getFirst("Expect"))) {
        out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
      }
      content = new ByteArrayInputStream(reader.content(head.headers()));
    } catch (ProtocolException e) {
      new HttpAnswer(400, HttpAnswer.TEXT, e.getMessage() + "\n").send(this);
      close();
      return;
    }
    handler.handle(this);
  }

  @Override
  public void sendResponseHeaders(int code, long length) throws IOException {
    this.code = code;
    responseHeaders.set("Connection", "close");
    if (length != 0 && !responseHeaders.containsKey("Content-Length")) {
      responseHeaders.set("Content-Length", String.valueOf(Math.max(length, 0)));
    }
    StringBuilder text = new StringBuilder("HTTP/1.1 " + code + (code == 200 ? " OK" : " Error"));
    responseHeaders.forEach(
        (name, values) -> values.forEach(it -> text.append("\r\n" + name + ": " + it)));
    out.write(text.append("\r\n\r\n").toString().getBytes(ISO_8859_1));
  }

  /** Returns a stream that only {@link #close} ends: closing the socket waits for the client. */
  @Override
  public OutputStream getResponseBody() {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        out.write(value);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
      }
    };
  }

  /** Ends the connection. Without an answer it sends nothing, and so cannot block. */
  @Override
  public void close() {
    if (code >= 0 && channel.isOpen()) {
      TlsServer.closeQuietly(socket::shutdownOutput);
    }
    TlsServer.closeQuietly(channel);
  }

  @Override
  public SSLSession getSSLSession() {
    return socket.getSession();
  }

  @Override
  public String getRequestMethod() {
    return head.method();
  }

  @Override
  public URI getRequestURI() {
    return head.uri();
  }

  @Override
  public Headers getRequestHeaders() {
    return head.headers();
  }

  @Override
  public InputStream getRequestBody() {
    return content;
  }

  @Override
  public Headers getResponseHeaders() {
    return responseHeaders;
  }

  @Override
  public int getResponseCode() {
    return code;
  }

  @Override
  public String getProtocol() {
    return "HTTP/1.1";
  }

  @Override
  public InetSocketAddress getRemoteAddress() {
    return (InetSocketAddress) socket.getRemoteSocketAddress();
  }

  @Override
  public InetSocketAddress getLocalAddress() {
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  @Override
  public @Nullable HttpPrincipal getPrincipal() {
    return null;
  }

  @Override
  public @Nullable Object getAttribute(String name) {
    return null;
  }

  @Override
  public void setAttribute(String name, Object value) {
    throw new UnsupportedOperationException("there are no filters");
  }

  @Override
  public void setStreams(InputStream in, OutputStream to) {
    throw new UnsupportedOperationException("there are no filters");
  }

  @Override
  public HttpContext getHttpContext() {
    throw new UnsupportedOperationException("there are no contexts");
  }
}
