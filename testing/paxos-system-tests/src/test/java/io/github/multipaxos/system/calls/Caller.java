package io.github.multipaxos.system.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One connection to a port for calls. A socket can send any header, also {@code Host}. */
final class Caller implements AutoCloseable {

  /** An answer, whose body has apostrophes in place of quotation marks. */
  record Answer(int status, String head, String body) {

    String result() {
      assertThat(status).as(body).isEqualTo(200);
      return body;
    }

    String problem(int expected, String code, boolean mayBeApplied) {
      assertThat(status).as(body).isEqualTo(expected);
      assertThat(head).contains("Content-Type: application/problem+json");
      assertThat(body)
          .contains(
              "'status':" + status, "'code':'" + code + "'", "'mayBeApplied':" + mayBeApplied);
      return body;
    }
  }

  private final Socket socket;
  private final InputStream in;

  Caller(int port) throws IOException {
    this(new Socket(InetAddress.getLoopbackAddress(), port));
  }

  Caller(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(60_000);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /** Returns the text of a call whose JSON is written with apostrophes. */
  static String post(String path, String json, String... headers) {
    String length = "Content-Length: " + json.getBytes(UTF_8).length;
    Stream<String> own = Stream.of("Content-Type: application/json", length);
    return head("POST " + path, Stream.concat(own, Stream.of(headers)).toArray(String[]::new))
        + json.replace('\'', '"');
  }

  static String head(String request, String... headers) {
    return Stream.concat(Stream.of(request + " HTTP/1.1"), Stream.of(headers))
        .collect(Collectors.joining("\r\n", "", "\r\n\r\n"));
  }

  Answer call(String name, String json, String... headers) throws IOException {
    return send(post("/requests/" + name, json, headers)).read();
  }

  Answer ask(String request, String... headers) throws IOException {
    return send(head(request, headers)).read();
  }

  Caller send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return this;
  }

  Caller sendInLatin1(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    return this;
  }

  Answer read() throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("no answer");
      }
      head.append((char) next);
    }
    String[] parts = head.toString().split("Content-Length: ", 2);
    int length = parts.length == 1 ? 0 : Integer.parseInt(parts[1].split("\r", 2)[0]);
    String body = new String(in.readNBytes(length), UTF_8).replace('"', '\'').strip();
    return new Answer(Integer.parseInt(head.substring(9, 12)), head.toString(), body);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
