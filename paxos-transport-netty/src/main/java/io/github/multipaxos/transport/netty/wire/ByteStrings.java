package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.model.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.Checksum;

/**
 * Converts between {@link Bytes} and {@link ByteString} without a copy. Both classes are immutable
 * and hide their array. Their read-only buffers do not help, because protobuf-java 4 copies such a
 * buffer when it wraps it. Each class does pass its array to one kind of visitor.
 */
final class ByteStrings {

  private ByteStrings() {}

  static ByteString wrap(Bytes bytes) {
    BytesVisitor visitor = new BytesVisitor();
    bytes.addTo(visitor);
    return visitor.visited;
  }

  static Bytes unwrap(ByteString string) {
    ByteStringVisitor visitor = new ByteStringVisitor();
    try {
      UnsafeByteOperations.unsafeWriteTo(string, visitor);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // the visitor throws none
    }
    // A string that is not one range of one array has to be copied.
    return visitor.range.size() == string.size() ? visitor.range : Bytes.wrap(string.toByteArray());
  }

  /** Collects the ranges that it is given, and computes no checksum. */
  private static final class BytesVisitor implements Checksum {
    private ByteString visited = ByteString.EMPTY;

    @Override
    public void update(byte[] array, int offset, int length) {
      visited = visited.concat(UnsafeByteOperations.unsafeWrap(array, offset, length));
    }

    @Override
    public void update(int value) {
      update(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public long getValue() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void reset() {
      throw new UnsupportedOperationException();
    }
  }

  /** Keeps the last range of an array that it may keep, and ignores everything else. */
  private static final class ByteStringVisitor extends ByteOutput {
    private Bytes range = Bytes.EMPTY;

    @Override
    public void writeLazy(byte[] array, int offset, int length) {
      range = Bytes.wrap(array, offset, length);
    }

    @Override
    public void writeLazy(ByteBuffer buffer) {}

    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] array, int offset, int length) {}

    @Override
    public void write(ByteBuffer buffer) {}
  }
}
