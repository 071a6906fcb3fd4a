package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestReaderTest {

  private static final String POST = "POST /members HTTP/1.1\r\n";

  private static String read(String request) throws IOException {
    RequestReader reader =
        new RequestReader(new ByteArrayInputStream(request.getBytes(ISO_8859_1)));
    RequestReader.Head head = reader.head();
    return head.method()
        + head.uri()
        + " "
        + new String(reader.content(head.headers()), ISO_8859_1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "content-length:8\n\nremove 3",
        "Transfer-Encoding: chunked\r\n\r\n6;a=b\r\nremove\r\n2\r\n 3\r\n0\r\n\r\n"
      })
  void readsTheContent(String rest) throws IOException {
    assertThat(read(POST + rest)).isEqualTo("POST/members remove 3");
  }

  @Test
  void passesNoIncompleteRequestOn() {
    assertThatThrownBy(() -> read(POST + "Content-Length: 9\r\n\r\nremove 1"))
        .isInstanceOf(EOFException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hunter2\r\n\r\n",
        "GET a:hunter2 HTTP/1.1\r\n\r\n",
        POST + "Authorization hunter2\r\n\r\n",
        POST + "Content-Length: -1\r\n\r\n",
        POST + "Content-Length: 4000000000\r\n\r\n",
        POST + "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        POST + "Transfer-Encoding: chunked\r\n\r\n1\r\nab\r\n0\r\n\r\n"
      })
  void refusesMalformedRequests(String request) {
    assertThatThrownBy(() -> read(request))
        .isInstanceOf(ProtocolException.class)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void refusesEndlessHeaders() {
    assertThatThrownBy(() -> read(POST + "a".repeat(200_000))).hasMessageContaining("128 KiB");
  }
}
