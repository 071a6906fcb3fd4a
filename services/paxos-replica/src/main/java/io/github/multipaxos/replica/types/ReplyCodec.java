package io.github.multipaxos.replica.types;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a result as CBOR, like any service, or a refusal in its place: {@link #REFUSAL}, then the
 * code, a space and the message in UTF-8.
 */
public final class ReplyCodec implements BoundedCodec<Object> {

  /** CBOR's "break", with which no value begins. */
  private static final byte REFUSAL = (byte) 0xFF;

  private final Codec<Object> results;

  private ReplyCodec(Codec<Object> results) {
    this.results = results;
  }

  @SuppressWarnings("unchecked") // clients throw a refusal, so no caller gets one as an R
  public static <R> Codec<R> around(Codec<Object> results) {
    return (Codec<R>) new ReplyCodec(results);
  }

  @Override
  public byte[] encode(Object reply) {
    return switch (reply) {
      case RefusedException refusal -> {
        String text = refusal.code() + " " + Objects.requireNonNullElse(refusal.getMessage(), "");
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        yield ByteBuffer.allocate(1 + bytes.length).put(REFUSAL).put(bytes).array();
      }
      case ApplyFailure failure -> encode(failure.asRefusal());
      case UncopiedResult uncopied -> throw uncopied.cause();
      case null, default -> results.encode(reply);
    };
  }

  @Override
  public byte @Nullable [] encodeWithin(Object reply, int maxBytes) {
    boolean isFailure =
        reply instanceof RefusedException
            || reply instanceof ApplyFailure
            || reply instanceof UncopiedResult;
    return isFailure ? encode(reply) : BoundedCodec.tryEncode(results, reply, maxBytes);
  }

  private static boolean isRefusal(ByteBuffer bytes) {
    return bytes.hasRemaining() && bytes.get(bytes.position()) == REFUSAL;
  }

  @Override
  public Object decodeWhole(ByteBuffer bytes) {
    return isRefusal(bytes) ? decode(bytes) : BoundedCodec.decodeStored(results, bytes);
  }

  @Override
  public Object decode(ByteBuffer bytes) {
    if (!isRefusal(bytes)) {
      return results.decode(bytes);
    }
    String text = StandardCharsets.UTF_8.decode(bytes.position(bytes.position() + 1)).toString();
    int space = text.indexOf(' ');
    String code = text.substring(0, space);
    String message = text.substring(space + 1);
    return code.equals(ErrorCodes.DENIED)
        ? RefusedException.denied(message)
        : new RefusedException(message).withCode(code);
  }

  @Override
  public Set<String> names() {
    return results.names();
  }
}
