package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.Headers;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads one request of HTTP/1 (RFC 9112). Throws {@link ProtocolException} if it is malformed or
 * too large, with a message that quotes nothing: the request may hold a password.
 */
final class RequestReader {

  private static final int MAX_BYTES = 128 << 10;
  private static final Pattern START = Pattern.compile("([A-Z]+) (\\S+) HTTP/1\\.[01]");
  private static final Pattern HEADER = Pattern.compile("([!-9;-~]+):([^\r]*)");

  private final InputStream in;
  private int left = MAX_BYTES;

  /** What precedes the content of a request. */
  record Head(String method, URI uri, Headers headers) {

    /** Returns a text without the headers, which may hold a password. */
    @Override
    public String toString() {
      return method;
    }
  }

  RequestReader(InputStream in) {
    this.in = new BufferedInputStream(in);
  }

  Head head() throws IOException {
    Matcher start = match(START, line(), "the first line");
    Headers headers = new Headers();
    for (String line = line(); !line.isEmpty(); line = line()) {
      Matcher header = match(HEADER, line, "a header");
      headers.add(header.group(1), header.group(2).trim());
    }
    try {
      URI uri = new URI(start.group(2));
      if (uri.isOpaque()) {
        throw malformed("the path");
      }
      return new Head(start.group(1), uri, headers);
    } catch (URISyntaxException e) {
      throw malformed("the path");
    }
  }

  byte[] content(Headers headers) throws IOException {
    String encoding = headers.getFirst("Transfer-Encoding");
    String length = headers.getFirst("Content-Length");
    if (encoding == null) {
      return bytes(length == null ? 0 : number(length, 10));
    }
    if (length != null || !encoding.equalsIgnoreCase("chunked")) {
      throw malformed("the transfer encoding");
    }
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    int size;
    do {
      size = number(line().split(";", -1)[0], 16);
      content.writeBytes(bytes(size));
    } while (line().isEmpty() && size > 0);
    if (size > 0) {
      throw malformed("a chunk");
    }
    return content.toByteArray();
  }

  private static int number(String text, int radix) throws ProtocolException {
    try {
      return Integer.parseUnsignedInt(text, radix);
    } catch (NumberFormatException e) {
      throw malformed("a length");
    }
  }

  private String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (byte next = bytes(1)[0]; next != '\n'; next = bytes(1)[0]) {
      line.write(next);
    }
    String text = line.toString(ISO_8859_1);
    return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
  }

  private byte[] bytes(int count) throws IOException {
    if (count < 0 || count > left) {
      throw new ProtocolException("the request is larger than 128 KiB");
    }
    left -= count;
    byte[] bytes = in.readNBytes(count);
    if (bytes.length < count) {
      throw new EOFException("the request is incomplete");
    }
    return bytes;
  }

  private static Matcher match(Pattern pattern, String line, String what) throws ProtocolException {
    Matcher matcher = pattern.matcher(line);
    if (!matcher.matches()) {
      throw malformed(what);
    }
    return matcher;
  }

  private static ProtocolException malformed(String what) {
    return new ProtocolException(what + " of the request is malformed; send HTTP/1.1");
  }
}
