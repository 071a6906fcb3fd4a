package io.github.multipaxos.session;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.SessionCommand.Close;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionCommand.KeepAlive;
import io.github.multipaxos.session.SessionCommand.Open;
import io.github.multipaxos.session.SessionCommand.Plain;
import io.github.multipaxos.wrapper.MigrationName;
import io.github.multipaxos.wrapper.Wrapper;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes session commands: one byte for the version of the format, one byte for the kind of
 * command, the command's numeric fields, and finally the application's command, if there is one.
 *
 * @param <C> the application's command type
 */
final class SessionCodec<C> implements Wrapper.Format<SessionCommand<C>> {

  private static final byte VERSION = 1;

  private static final byte PLAIN = 0;
  private static final byte OPEN = 1;
  private static final byte EXEC = 2;
  private static final byte KEEP_ALIVE = 3;
  private static final byte CLOSE = 4;

  private static final int ID_BYTES = Long.BYTES + Integer.BYTES;

  private final Codec<C> commands;

  SessionCodec(Codec<C> commands) {
    this.commands = commands;
  }

  @Override
  public byte[] encode(SessionCommand<C> command) {
    return encode(command, null, 0).array();
  }

  /**
   * Encodes a command behind so many bytes, which the caller fills in.
   *
   * @param encoded the application's command of an {@code Exec}, if that is encoded already
   */
  ByteBuffer encode(SessionCommand<C> command, @Nullable Bytes encoded, int offset) {
    if (command instanceof Plain<C> plain) {
      byte[] inner = commands.encode(plain.command());
      return begin(offset, PLAIN, inner.length).put(inner);
    } else if (command instanceof Open<C> open) {
      return begin(offset, OPEN, Long.BYTES).putLong(open.ttlMillis());
    } else if (command instanceof Exec<C> exec) {
      Bytes inner = encoded != null ? encoded : Bytes.wrap(commands.encode(exec.command()));
      ByteBuffer out =
          put(exec.session(), begin(offset, EXEC, ID_BYTES + 2 * Long.BYTES + inner.size()));
      inner.copyTo(out.putLong(exec.sequence()).putLong(exec.acknowledgedThrough()));
      return out;
    } else if (command instanceof KeepAlive<C> keepAlive) {
      return put(keepAlive.session(), begin(offset, KEEP_ALIVE, ID_BYTES));
    }
    return put(((Close<C>) command).session(), begin(offset, CLOSE, ID_BYTES));
  }

  private static ByteBuffer begin(int offset, byte kind, int moreBytes) {
    return ByteBuffer.allocate(offset + 2 + moreBytes).position(offset).put(VERSION).put(kind);
  }

  private static ByteBuffer put(SessionId id, ByteBuffer out) {
    return out.putLong(id.slot()).putInt(id.index());
  }

  @Override
  public SessionCommand<C> decode(ByteBuffer in) {
    try {
      byte version = in.get();
      if (version != VERSION) {
        throw new IllegalArgumentException(
            "session command has format " + version + ", but this release reads only " + VERSION);
      }
      return decode(in.get(), in);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("session command is truncated", e);
    }
  }

  private SessionCommand<C> decode(byte kind, ByteBuffer in) {
    return switch (kind) {
      case PLAIN -> new Plain<>(commands.decode(in.slice()));
      case OPEN -> new Open<>(in.getLong());
      case EXEC -> new Exec<>(id(in), in.getLong(), in.getLong(), commands.decode(in.slice()));
      case KEEP_ALIVE -> new KeepAlive<>(id(in));
      case CLOSE -> new Close<>(id(in));
      default -> throw new IllegalArgumentException("unknown kind of session command: " + kind);
    };
  }

  @Override
  public String describe(SessionCommand<C> command) {
    if (command instanceof Exec<C> exec) {
      return "sequence "
          + exec.sequence()
          + " of session "
          + exec.session()
          + ", "
          + commands.describe(exec.command());
    }
    return command instanceof Plain<C> plain
        ? commands.describe(plain.command())
        : command.toString();
  }

  /** The session and the sequence number. The acknowledgement after them may change in a retry. */
  @Override
  public Optional<ByteBuffer> retryKey(ByteBuffer in) {
    int start = in.position();
    if (in.remaining() > 2 && in.get(start) == VERSION && in.get(start + 1) == PLAIN) {
      return MigrationName.retryKey(in.slice(start + 2, in.remaining() - 2));
    }
    return in.remaining() >= 2 + ID_BYTES + Long.BYTES && in.get() == VERSION && in.get() == EXEC
        ? Optional.of(in.slice(in.position(), ID_BYTES + Long.BYTES))
        : Optional.empty();
  }

  @Override
  public Set<String> names() {
    return commands.names();
  }

  @Override
  public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
    Function<ByteBuffer, Optional<String>> check = commands.checkAgainst(names);
    return in ->
        switch (in.get(in.position() + 1)) {
          case PLAIN -> check.apply(in.position(in.position() + 2).slice());
          case EXEC ->
              check.apply(in.position(in.position() + 2 + ID_BYTES + 2 * Long.BYTES).slice());
          default -> Optional.empty();
        };
  }

  private static SessionId id(ByteBuffer in) {
    return new SessionId(in.getLong(), in.getInt());
  }

  @Override
  public String kind() {
    return "sessions";
  }
}
