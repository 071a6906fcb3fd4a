package io.github.multipaxos;

import java.util.Objects;

/**
 * Thrown when a codec refuses a command or a query, for instance because a component is null.
 * Nothing was proposed, and a retry is of no use. The message is that of the codec.
 */
public final class InvalidCommandException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private InvalidCommandException(Throwable cause) {
    super(Objects.requireNonNullElse(cause.getMessage(), "the codec threw " + cause), cause);
  }

  /**
   * Encodes a command into an array that neither the command nor the codec shares. Exceptions of
   * other classes than those below are thrown as they are, because the application may catch them.
   *
   * @throws InvalidCommandException if the codec returns null, overflows the stack, or throws a
   *     {@link NullPointerException} or a plain {@link IllegalArgumentException}
   */
  public static <C> byte[] encodeOrThrow(Codec<C> codec, C command) {
    try {
      return Objects.requireNonNull(codec.encode(command), "encode() of the codec returned null")
          .clone();
    } catch (IllegalArgumentException e) {
      throw e.getClass() == IllegalArgumentException.class ? new InvalidCommandException(e) : e;
    } catch (NullPointerException | StackOverflowError e) {
      throw new InvalidCommandException(e);
    }
  }
}
