package io.github.multipaxos.text.parse;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds references to variables that a shell, Spring or Kubernetes should have replaced. */
public final class Placeholders {

  /** A dollar sign alone is common in passwords, so {@code $A_B} counts only as the whole value. */
  private static final Pattern ANY =
      Pattern.compile("\\$\\{[^}]*}?|\\$\\([A-Za-z_][\\w.-]*\\)|^\\s*\\$[A-Z]+_[A-Z0-9_]+\\s*$");

  /**
   * Inside a random password, brackets count only if they close, and {@code $(A_B)} in capitals.
   */
  private static final Pattern IN_SECRET =
      Pattern.compile("^\\s*[\"']?\\$|\\$\\{[^}]*}|\\$\\([A-Z][A-Z0-9_]+\\)");

  private Placeholders() {}

  /**
   * Returns why a value is refused; empty if it has no placeholder.
   *
   * @param isSecret whether the answer must show no part of the value
   */
  public static Optional<String> refusal(String name, String text, boolean isSecret) {
    Matcher found = ANY.matcher(text);
    if (!found.find() || (isSecret && !IN_SECRET.matcher(text).find())) {
      return Optional.empty();
    }
    // What follows the name may be a default, and that may be a secret.
    String variable = found.group().strip().replaceFirst("(?s):.*", "}");
    return Optional.of(
        name
            + (isSecret
                ? " has an unresolved placeholder; set its variable. If the password really has"
                    + " such characters, give it in a password file"
                : " has the unresolved placeholder "
                    + Values.quoted(variable)
                    + "; set that variable, or write the value itself"));
  }
}
