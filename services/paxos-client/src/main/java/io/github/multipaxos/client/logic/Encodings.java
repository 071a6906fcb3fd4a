package io.github.multipaxos.client.logic;

import io.github.multipaxos.Codec;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.retry.Failures;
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

  /** Encodes a request, or throws a {@link RefusedException}. */
  public Bytes of(C request) {
    return Bytes.wrap(Encodings.encode(codec, request));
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

  /** Encodes a request, or throws a {@link RefusedException} that says why it cannot. */
  public static <C> byte[] encode(Codec<C> codec, C request) {
    try {
      return Failures.encode(codec, request);
    } catch (RejectedException e) {
      throw refusalOf(e);
    }
  }

  /** Returns the refusal for a request that a node has found invalid. A node knows no refusals. */
  public static RefusedException refusalOf(RejectedException invalid) {
    return RefusedException.causedBy(invalid).withCause(invalid.getCause());
  }
}
