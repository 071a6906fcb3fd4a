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

  private final boolean isRemote;

  /**
   * Creates the encodings of a link.
   *
   * @param isRemote whether the member sees only the bytes of a query
   */
  public Encodings(Codec<C> codec, boolean isRemote) {
    this.isRemote = isRemote;
    this.codec = codec;
    this.isComplete = !codec.names().isEmpty();
  }

  /** Encodes a request, and throws as {@code propose} does if that fails. */
  public Bytes of(C request) {
    return Bytes.wrap(InvalidCommandException.encodeOrThrow(codec, request));
  }

  /** Returns a request as a member would decode it; itself if that might be another one. */
  public C copy(C request) {
    try {
      Bytes bytes = of(request);
      C copy = Objects.requireNonNull(codec.decode(bytes.buffer()));
      boolean isSame =
          isComplete || Objects.deepEquals(copy, request) || (isRemote && of(copy).equals(bytes));
      return isSame ? copy : request;
    } catch (Exception | Error e) {
      return request; // whoever needs the codec for it reports that
    }
  }
}
