package io.github.multipaxos.testkit.memory;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The content of one snapshot. It moves to a temporary file when it is large for the heap. */
final class SnapshotBytes {
  private static final long MAX_IN_HEAP = Math.min(Runtime.getRuntime().maxMemory() / 64, 64 << 20);
  private static final int PART_BYTES = 64 << 10;

  private byte[] bytes = {};
  private long size;

  /** The JDK closes it when it is unreachable. A channel would be closed by an interrupt. */
  private @Nullable RandomAccessFile file;

  synchronized long size() {
    return size;
  }

  synchronized void append(byte[] more, int offset, int count) {
    try {
      if (file == null && size + count > MAX_IN_HEAP) {
        File name = Files.createTempFile("paxos-snapshot", null).toFile();
        file = new RandomAccessFile(name, "rw");
        if (!name.delete()) { // Windows deletes no open file.
          name.deleteOnExit();
        }
        file.write(bytes, 0, (int) size);
        bytes = new byte[0];
      }
      if (file != null) {
        file.seek(size);
        file.write(more, offset, count);
      } else {
        if (size + count > bytes.length) {
          bytes =
              Arrays.copyOf(bytes, (int) Math.max(size + count, Math.min(2 * size, MAX_IN_HEAP)));
        }
        System.arraycopy(more, offset, bytes, (int) size, count);
      }
      size += count;
    } catch (IOException e) {
      throw new UncheckedIOException("a large snapshot needs room in java.io.tmpdir: " + e, e);
    }
  }

  synchronized byte[] read(long offset, int maxBytes) {
    byte[] part = new byte[(int) Math.min(maxBytes, size - offset)];
    try {
      if (file == null) {
        System.arraycopy(bytes, (int) offset, part, 0, part.length);
      } else {
        file.seek(offset);
        file.readFully(part);
      }
      return part;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Stream<byte[]> parts() {
    return LongStream.iterate(0, at -> at < size(), at -> at + PART_BYTES)
        .mapToObj(at -> read(at, PART_BYTES));
  }

  int checksum() {
    CRC32C crc = new CRC32C();
    parts().forEach(crc::update);
    return (int) crc.getValue();
  }

  /** Returns a copy in which one bit of the byte at an offset differs, or for -1 an exact one. */
  SnapshotBytes copy(long flipped) {
    SnapshotBytes copy = new SnapshotBytes();
    for (long at = 0; at < size(); at += PART_BYTES) {
      byte[] part = read(at, PART_BYTES);
      if (flipped >= at && flipped < at + part.length) {
        part[(int) (flipped - at)] ^= 1;
      }
      copy.append(part, 0, part.length);
    }
    return copy;
  }

  @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing else
  synchronized InputStream stream() {
    if (file == null) {
      return new ByteArrayInputStream(bytes, 0, (int) size);
    }
    Iterator<byte[]> parts = parts().iterator();
    return new SequenceInputStream(
        new Enumeration<InputStream>() {
          @Override
          public boolean hasMoreElements() {
            return parts.hasNext();
          }

          @Override
          public InputStream nextElement() {
            return new ByteArrayInputStream(parts.next());
          }
        });
  }
}
