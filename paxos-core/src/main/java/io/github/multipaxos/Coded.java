package io.github.multipaxos;

import java.util.regex.Pattern;

/**
 * An exception that tells programs what happened.
 *
 * <p>The class of the exception says whether the operation had an effect, and the code says why it
 * failed. Each module lists its codes in one class, such as {@link ErrorCodes}. Later releases may
 * add codes: treat an unknown one as the class and the reason of the exception advise. The name of
 * a reason need not describe what happened: {@code COMMAND_SKIPPED} has the reason {@code
 * TOO_LARGE}, because the advice for both is not to send the command again. If you know the code,
 * follow its advice, because the reason is less exact.
 *
 * <p>Two kinds of failure have no code. If a command is null or cannot be encoded, {@code propose}
 * normally throws an exception, and returns no future. A client also throws for a null command, but
 * reports an encoding error through the future. And if the function that you pass to {@code read}
 * throws an exception, the future fails with that exception.
 */
public interface Coded {

  /** The form of a code: up to 64 ASCII letters, digits, {@code _}, {@code .} and {@code -}. */
  Pattern FORM = Pattern.compile("[A-Za-z0-9_.-]{1,64}");

  /** Returns what happened, as a word such as {@code OVERLOADED} or {@code VOTED_AGAINST}. */
  String code();

  /**
   * Returns its argument.
   *
   * @throws IllegalArgumentException if that lacks the {@link #FORM} of a code
   */
  static String checked(String code) {
    if (!FORM.matcher(code).matches()) {
      throw new IllegalArgumentException(
          "'" + code + "' is not a code; use 1 to 64 ASCII letters, digits, '_', '.' and '-'");
    }
    return code;
  }
}
