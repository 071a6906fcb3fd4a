package io.github.multipaxos.register;

import io.github.multipaxos.model.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The snapshot format of a register: the format version, the number of keys, and then the key-value
 * pairs, sorted by key. Each key and each value is preceded by its size. Numbers take 4 bytes,
 * big-endian. Equal states produce equal bytes.
 */
final class RegisterSnapshot {

  private static final int VERSION = 1;

  private RegisterSnapshot() {}

  static void write(Map<String, Bytes> values, OutputStream out) throws IOException {
    DataOutputStream data = new DataOutputStream(out);
    data.writeInt(VERSION);
    data.writeInt(values.size());
    for (Map.Entry<String, Bytes> entry : values.entrySet()) {
      write(KeyEncoding.encode(entry.getKey()), data);
      write(entry.getValue().toArray(), data);
    }
    data.flush();
  }

  private static void write(byte[] bytes, DataOutputStream data) throws IOException {
    data.writeInt(bytes.length);
    data.write(bytes);
  }

  /** Reads a snapshot that {@link #write} has written, without consuming any bytes after it. */
  static NavigableMap<String, Bytes> read(InputStream in) throws IOException {
    try {
      return read(new DataInputStream(in));
    } catch (EOFException e) {
      throw damaged("it is truncated", e);
    } catch (IllegalArgumentException e) {
      throw damaged(String.valueOf(e.getMessage()), e);
    }
  }

  private static NavigableMap<String, Bytes> read(DataInputStream data) throws IOException {
    int version = data.readInt();
    if (version != VERSION) {
      throw new IOException(
          "register snapshot has version "
              + version
              + ", but this node reads only version "
              + VERSION
              + "; upgrade this node");
    }
    int count = data.readInt();
    require(count >= 0, "it has " + count + " keys");
    NavigableMap<String, Bytes> values = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      byte[] bytes = read(data, WriteOnceRegister.KEY_BYTES_LIMIT, "key");
      String key = KeyEncoding.decode(ByteBuffer.wrap(bytes));
      require(values.isEmpty() || values.lastKey().compareTo(key) < 0, "its keys are out of order");
      values.put(key, Bytes.wrap(read(data, WriteOnceRegister.VALUE_BYTES_LIMIT, "value")));
    }
    return values;
  }

  private static byte[] read(DataInputStream data, int limit, String what) throws IOException {
    int size = data.readInt();
    require(size >= 0 && size <= limit, "a " + what + " has " + size + " bytes");
    byte[] bytes = new byte[size];
    data.readFully(bytes);
    return bytes;
  }

  private static void require(boolean holds, String fault) {
    if (!holds) {
      throw new IllegalArgumentException(fault);
    }
  }

  private static IOException damaged(String fault, Exception cause) {
    return new IOException("register snapshot is damaged: " + fault, cause);
  }
}
