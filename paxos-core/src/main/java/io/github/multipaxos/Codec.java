package io.github.multipaxos;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Serializes commands. A command is encoded on the thread that proposes it and decoded on the
 * thread that applies it, so an implementation must be stateless or thread-safe.
 *
 * <p>The bytes are stored on disk and read by later versions of the application. If you define your
 * own format, begin it with a version number.
 *
 * <p>To check a codec for incompatible changes, the library needs {@link #names} and {@link
 * #checkAgainst}. If your codec lacks these methods, give each new command a new {@linkplain
 * StateMachine#newestCommandVersion command version}. Propose the new command only when {@link
 * PaxosNode#commandVersion} has reached that version.
 *
 * @param <T> the command type
 */
public interface Codec<T> {

  /**
   * Encodes a command. The library copies what it keeps, so the array may be a part of the command,
   * or one that the next call on this thread fills again.
   */
  byte[] encode(T command);

  /**
   * Decodes a command from the remaining bytes of a read-only buffer. The buffer is a view of a
   * whole batch, which stays in memory as long as the buffer does, so copy what you keep. An
   * exception stops the node, as an exception in {@link StateMachine#apply} does. Every replica
   * decodes the same bytes, so a command that cannot be decoded stops all replicas.
   */
  T decode(ByteBuffer bytes);

  /**
   * Returns what the log and the status show of a command that hangs, has stopped the node or was
   * {@linkplain PaxosNode.Builder#skipCommands skipped}. The node shortens the text, and adds the
   * size. The default is only the name of the command's class, because its values may be secrets.
   */
  default String describe(T command) {
    Class<?> type = command.getClass();
    return type.isAnonymousClass() ? type.getName() : type.getSimpleName();
  }

  /**
   * Returns the bytes that an encoded command shares with its retries and with no other command,
   * such as a session and a sequence number. Once a command is {@linkplain
   * PaxosNode.Builder#skipCommands skipped}, the cluster rejects every command with its key. The
   * key must be the same in every release, and must not need {@link #decode} to succeed. A codec
   * that wraps that of sessions must pass this call on, or a retry stops the cluster again.
   */
  default Optional<ByteBuffer> retryKey(ByteBuffer bytes) {
    return Optional.empty();
  }

  /**
   * Returns the names of all that this codec can decode, such as its kinds of commands and their
   * fields. Each member announces them. While those of another member differ, a node asks {@link
   * #checkAgainst} before it proposes a command. A release that only adds should keep all names.
   *
   * <p>The default is none: the node checks nothing, and the others assume that it reads all. A
   * codec that wraps another should pass on both calls.
   */
  default Set<String> names() {
    return Set.of();
  }

  /**
   * Returns the check of encoded commands for a member that has other {@link #names}. Its result is
   * what that member cannot read, such as "the field Order.note", or empty if it can read the
   * command. The node rejects the command then, with {@link ErrorCodes#UNREADABLE_COMMAND}. The
   * check must be quick and must not call the node, and it may run on any thread.
   */
  default Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
    return command -> Optional.empty();
  }

  /**
   * Returns the codec that sessions and services use if this one is given for results or events.
   * Those cannot be refused before they exist, so it should carry nulls where this one refuses
   * them. It must read all that this one writes. The default returns this codec.
   */
  default Codec<T> withNulls() {
    return this;
  }

  /** Returns a codec that calls the two given functions. */
  static <T> Codec<T> of(Function<T, byte[]> encode, Function<ByteBuffer, T> decode) {
    return new Codec<>() {
      @Override
      public byte[] encode(T command) {
        return encode.apply(command);
      }

      @Override
      public T decode(ByteBuffer bytes) {
        return decode.apply(bytes);
      }
    };
  }

  /** Returns a codec for {@code Long} values: 8 bytes, big-endian. */
  static Codec<Long> longs() {
    return of(value -> ByteBuffer.allocate(Long.BYTES).putLong(value).array(), ByteBuffer::getLong);
  }

  /** Returns a codec that encodes strings as UTF-8. */
  static Codec<String> strings() {
    return of(
        text -> text.getBytes(StandardCharsets.UTF_8),
        bytes -> StandardCharsets.UTF_8.decode(bytes).toString());
  }

  /** Returns a codec for commands that are byte arrays already. */
  static Codec<byte[]> bytes() {
    return of(
        array -> array,
        bytes -> {
          byte[] array = new byte[bytes.remaining()];
          bytes.get(array);
          return array;
        });
  }
}
