package io.github.multipaxos.session;

import io.github.multipaxos.Codec;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A command for {@link OwningSessions}: a {@link SessionCommand} with the key of its session, or a
 * tick. Immutable.
 *
 * @param <C> the application's command type
 */
public final class SessionRequest<C> {

  private static final byte TICK = 1;
  private static final byte COMMAND = 2;

  private final long key;
  private final @Nullable SessionCommand<C> command;

  private SessionRequest(long key, @Nullable SessionCommand<C> command) {
    this.key = key;
    this.command = command;
  }

  /**
   * Returns a request with a command.
   *
   * @param key any number, best a random one. A session does not exist for a request whose key
   *     differs from the one that opened it
   */
  public static <C> SessionRequest<C> of(long key, SessionCommand<C> command) {
    return new SessionRequest<>(key, Objects.requireNonNull(command, "command"));
  }

  /** Returns the request that only moves the clocks. Its reply is {@code KeptAlive}. */
  public static <C> SessionRequest<C> tick() {
    return new SessionRequest<>(0, null);
  }

  /** Returns the key of the session. */
  public long key() {
    return key;
  }

  /** Returns the command; empty for a tick. */
  public Optional<SessionCommand<C>> command() {
    return Optional.ofNullable(command);
  }

  /** Returns a codec that encodes the application's commands with {@code commands}. */
  public static <C> Codec<SessionRequest<C>> codec(Codec<C> commands) {
    Codec<SessionCommand<C>> inner = SessionCommand.codec(commands);
    return new Codec<>() {
      @Override
      public byte[] encode(SessionRequest<C> request) {
        return request.encode(inner);
      }

      @Override
      public SessionRequest<C> decode(ByteBuffer bytes) {
        return SessionRequest.decode(bytes, inner);
      }

      @Override
      public String describe(SessionRequest<C> request) {
        return request.command().map(inner::describe).orElseGet(request::toString);
      }

      @Override
      public Set<String> names() {
        return inner.names();
      }

      @Override
      public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
        Function<ByteBuffer, Optional<String>> check = inner.checkAgainst(names);
        return in ->
            in.get() == -COMMAND
                ? check.apply(in.position(in.position() + Long.BYTES))
                : Optional.empty();
      }

      @Override
      public Optional<ByteBuffer> retryKey(ByteBuffer bytes) {
        return bytes.remaining() > 1 + Long.BYTES && bytes.get() == -COMMAND
            ? inner.retryKey(bytes.position(bytes.position() + Long.BYTES))
            : Optional.empty();
      }
    };
  }

  private byte[] encode(Codec<SessionCommand<C>> inner) {
    if (command == null) {
      return new byte[] {(byte) -TICK};
    }
    byte[] bytes = inner.encode(command);
    return ByteBuffer.allocate(1 + Long.BYTES + bytes.length)
        .put((byte) -COMMAND)
        .putLong(key)
        .put(bytes)
        .array();
  }

  /** The first byte is negative, so that it differs from every format of a session command. */
  private static <C> SessionRequest<C> decode(ByteBuffer in, Codec<SessionCommand<C>> inner) {
    int kind = -in.get();
    if (kind == TICK) {
      return tick();
    } else if (kind == COMMAND) {
      return of(in.getLong(), inner.decode(in.slice()));
    }
    throw new IllegalArgumentException(
        "the log has a command that is not one of OwningSessions; these need a new cluster, with"
            + " empty data directories");
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SessionRequest<?> that
        && key == that.key
        && Objects.equals(command, that.command);
  }

  @Override
  public int hashCode() {
    return Objects.hash(key, command);
  }

  /** Leaves out the key, which stands for the right to use the session. */
  @Override
  public String toString() {
    return command == null ? "Tick" : command.toString();
  }
}
