package io.github.multipaxos.failure;

import java.util.regex.Pattern;

/** The form of the code of a failure, which the names of indexes have too. */
public final class Codes {

  /** Up to 64 ASCII letters, digits, {@code _}, {@code .} and {@code -}. */
  public static final Pattern FORM = Pattern.compile("[A-Za-z0-9_.-]{1,64}");

  private Codes() {}

  /** Returns its argument, or throws an {@link IllegalArgumentException} if that is no code. */
  public static String checked(String code) {
    if (!FORM.matcher(code).matches()) {
      throw new IllegalArgumentException(
          "'" + code + "' is not a code; use 1 to 64 ASCII letters, digits, '_', '.' and '-'");
    }
    return code;
  }
}
