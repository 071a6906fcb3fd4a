package io.github.multipaxos.session;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.wrapper.TimerTurn;
import io.github.multipaxos.wrapper.Wrapper;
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
  private static final byte WIDE = 3;
  private static final byte TURN = 4;
  private static final byte TRIED_TURN = 5;

  private final long key;
  private final @Nullable SessionCommand<C> command;
  private final boolean isWide;

  private final @Nullable Bytes encoded;

  /** Null unless this is a tick. */
  private final @Nullable TimerTurn turn;

  private SessionRequest(long key, @Nullable SessionCommand<C> command, boolean isWide) {
    this(key, command, isWide, null, null);
  }

  private SessionRequest(
      long key,
      @Nullable SessionCommand<C> command,
      boolean isWide,
      @Nullable Bytes encoded,
      @Nullable TimerTurn turn) {
    this.turn = turn;
    this.encoded = encoded;
    this.isWide = isWide;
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
    return new SessionRequest<>(key, Objects.requireNonNull(command, "command"), false);
  }

  /**
   * Returns a request whose sequence number may exceed the acknowledged one by {@link
   * SessionLimits#maxWideCommands}. A retry may have either form.
   */
  public static <C> SessionRequest<C> wide(long key, SessionCommand.Exec<C> command) {
    return new SessionRequest<>(key, Objects.requireNonNull(command, "command"), true);
  }

  /** Returns the request that only moves the clocks. Its reply is {@code KeptAlive}. */
  public static <C> SessionRequest<C> tick() {
    return tick(TimerTurn.PLAIN);
  }

  static <C> SessionRequest<C> tick(TimerTurn turn) {
    return new SessionRequest<>(0, null, false, null, turn);
  }

  @Nullable TimerTurn turn() {
    return turn;
  }

  /** Returns the key of the session. */
  public long key() {
    return key;
  }

  /** Returns the command; empty for a tick. */
  public Optional<SessionCommand<C>> command() {
    return Optional.ofNullable(command);
  }

  /** Returns whether this request is {@linkplain #wide wide}. */
  public boolean isWide() {
    return isWide;
  }

  /**
   * Returns this request with the bytes that the application's codec has made of the command of an
   * {@code Exec}. They are proposed as they are, whatever has become of that command.
   */
  public SessionRequest<C> withEncoded(Bytes bytes) {
    return new SessionRequest<>(key, command, isWide, Objects.requireNonNull(bytes, "bytes"), turn);
  }

  /** Returns what {@link #withEncoded} was given. */
  public Optional<Bytes> encoded() {
    return Optional.ofNullable(encoded);
  }

  @Nullable SessionCommand<C> commandOrNull() {
    return command;
  }

  /** Returns a codec that encodes the application's commands with {@code commands}. */
  public static <C> Codec<SessionRequest<C>> codec(Codec<C> commands) {
    SessionCodec<C> inner = new SessionCodec<>(commands);
    return new Wrapper.Format<>() {
      @Override
      public String kind() {
        return "owning-sessions";
      }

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
            hasCommand(in.get())
                ? check.apply(in.position(in.position() + Long.BYTES))
                : Optional.empty();
      }

      @Override
      public Optional<ByteBuffer> retryKey(ByteBuffer bytes) {
        return bytes.remaining() > 1 + Long.BYTES && hasCommand(bytes.get())
            ? inner.retryKey(bytes.position(bytes.position() + Long.BYTES))
            : Optional.empty();
      }
    };
  }

  private static boolean hasCommand(byte first) {
    return first == -COMMAND || first == -WIDE;
  }

  private byte[] encode(SessionCodec<C> inner) {
    if (turn != null && !turn.isPlain()) {
      boolean isBounded = turn.isBounded();
      ByteBuffer out =
          ByteBuffer.allocate(2 + 2 * Integer.BYTES + (isBounded ? 2 * Long.BYTES : 0))
              .put((byte) -(isBounded ? TRIED_TURN : TURN))
              .putInt(turn.timers())
              .putInt(turn.repeats())
              .put((byte) (turn.holdsBack() ? 1 : 0));
      return (isBounded ? out.putLong(turn.triedMillis()).putLong(turn.triedSlot()) : out).array();
    } else if (command == null) {
      return new byte[] {(byte) -TICK};
    }
    return inner
        .encode(command, encoded, 1 + Long.BYTES)
        .put(0, (byte) (isWide ? -WIDE : -COMMAND))
        .putLong(1, key)
        .array();
  }

  /** The first byte is negative, so that it differs from every format of a session command. */
  private static <C> SessionRequest<C> decode(ByteBuffer in, Codec<SessionCommand<C>> inner) {
    int kind = -in.get();
    return switch (kind) {
      case TICK -> tick();
      case TURN -> tick(new TimerTurn(in.getInt(), in.getInt(), in.get() != 0));
      case TRIED_TURN ->
          tick(new TimerTurn(in.getInt(), in.getInt(), in.get() != 0, in.getLong(), in.getLong()));
      case COMMAND, WIDE -> new SessionRequest<>(in.getLong(), inner.decode(in), kind == WIDE);
      default ->
          throw new IllegalArgumentException(
              "the log has a command that is not one of OwningSessions; these need a new cluster, with"
                  + " empty data directories");
    };
  }

  /** All ticks are equal. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SessionRequest<?> that
        && key == that.key
        && isWide == that.isWide
        && Objects.equals(command, that.command);
  }

  @Override
  public int hashCode() {
    return Objects.hash(key, command);
  }

  /** Leaves out the key, which stands for the right to use the session. */
  @Override
  public String toString() {
    if (command != null) {
      return command.toString();
    }
    return turn == null || turn.isPlain()
        ? "Tick"
        : "Tick[timers=%s, repeats=%s, holdsBack=%s%s]"
            .formatted(
                turn.timers(),
                turn.repeats(),
                turn.holdsBack(),
                turn.isBounded()
                    ? ", triedMillis=" + turn.triedMillis() + ", triedSlot=" + turn.triedSlot()
                    : "");
  }
}
