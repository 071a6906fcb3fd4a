package io.github.multipaxos.node.replicated;

import java.io.IOException;
import java.io.InputStream;

/** Counts the bytes that are read from a stream. */
final class CountingInput extends InputStream {

  private final InputStream in;
  private long bytes;

  CountingInput(InputStream in) {
    this.in = in;
  }

  long bytes() {
    return bytes;
  }

  @Override
  public int read() throws IOException {
    int next = in.read();
    bytes += next < 0 ? 0 : 1;
    return next;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    int count = in.read(to, offset, length);
    bytes += Math.max(0, count);
    return count;
  }

  @Override
  public int available() throws IOException {
    return in.available();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
