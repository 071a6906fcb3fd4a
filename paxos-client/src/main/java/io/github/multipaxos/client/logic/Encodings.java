package io.github.multipaxos.client.logic;

import io.github.multipaxos.Codec;
import io.github.multipaxos.InvalidCommandException;
import io.github.multipaxos.model.Bytes;
import java.util.Objects;

/**
 * Makes forms of a request that later changes of it do not affect. Thread-safe.
 *
 * @param <C> the type of commands and queries
 */
public final class Encodings<C> {

  private final Codec<C> codec;

  /** A codec without names may have been written for commands alone, and lose parts of a query. */
  private final boolean isComplete;

  public Encodings(Codec<C> codec) {
    this.codec = codec;
    this.isComplete = !codec.names().isEmpty();
  }

  /** Encodes a request, and throws as {@code propose} does if that fails. */
  @SuppressWarnings("ReferenceEquality") // the codec of arrays returns the caller's own
  public Bytes of(C request) {
    byte[] bytes = InvalidCommandException.encodeOrThrow(codec, request);
    return Bytes.wrap(bytes == request ? bytes.clone() : bytes);
  }

  /** Returns a request as a member would decode it; itself if that might be another one. */
  public C copy(C request) {
    try {
      C copy = Objects.requireNonNull(codec.decode(of(request).buffer()));
      return isComplete || Objects.deepEquals(copy, request) ? copy : request;
    } catch (Exception | Error e) {
      return request; // whoever needs the codec for it reports that
    }
  }
}
