package io.github.multipaxos.wrapper;

import io.github.multipaxos.Codec;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A codec that can give up on a value that is too large, before its bytes fill the heap (rule BD3).
 * The budget does not pass through a codec of the application, which may compress what it wraps.
 *
 * @param <T> the type of results or events
 */
public interface BoundedCodec<T> extends Codec<T> {

  /** The largest result or event that a remote client gets. */
  int ANSWER_BYTES = 2 << 20;

  /** Returns what {@link #encode} does, or may return null if that exceeds {@code maxBytes}. */
  byte @Nullable [] encodeWithin(T value, int maxBytes);

  /** Works like {@link #decode}, but fails where that would skip an unknown component. */
  default T decodeWhole(ByteBuffer bytes) {
    return decode(bytes);
  }

  /** Decodes a stored result that is sent again, so that its client gets all of it or an error. */
  static <T> T decodeStored(Codec<T> codec, ByteBuffer bytes) {
    return codec instanceof BoundedCodec<T> own ? own.decodeWhole(bytes) : codec.decode(bytes);
  }

  /**
   * Works like {@link #encodeWithin}. The bytes of any other codec are copied, because the value or
   * that codec may share their array. It returns all bytes, however many they are, but they are
   * copied only within the limit.
   */
  static <T> byte @Nullable [] tryEncode(Codec<T> codec, T value, int maxBytes) {
    if (codec instanceof BoundedCodec<T> bounded) {
      return bounded.encodeWithin(value, maxBytes);
    }
    byte[] bytes = Objects.requireNonNull(codec.encode(value), "encode() returned null");
    return bytes.length <= maxBytes ? bytes.clone() : bytes;
  }
}
