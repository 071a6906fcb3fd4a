package io.github.multipaxos;

import java.util.regex.Pattern;

/**
 * An exception that tells programs what happened.
 *
 * <p>The class of the exception says whether the operation had an effect, and the code says why it
 * failed. Each module lists its codes in one class, such as {@link ErrorCodes}. Later releases may
 * add codes: treat an unknown one as the class and the reason of the exception advise.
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
