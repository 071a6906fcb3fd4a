package io.github.multipaxos.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.text.parse.Placeholders;
import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A password: a text or variable, or the first line of a file. A byte order mark before it and line
 * breaks after it do not count, nor do spaces at the end of a file's line. Neither {@link
 * #toString} nor an exception of this class contains it. Immutable.
 *
 * <p>Quotes in a password file belong to the password.
 */
public final class Secret {

  /** The empty password. */
  public static final Secret EMPTY = new Secret("");

  private static final char UNDECODABLE = 0xFFFD;

  private static final Pattern USER_INFO = Pattern.compile("(?<=://).*@|(?<=')[^' ]*:[^' ]*@");
  private static final Pattern SECRET_ARGUMENT =
      Pattern.compile("(?is)'(-a|[\\w.-]*(?:pass|pwd|secret|token|auth)[\\w.-]*)(?:[= ]|', ').*");

  private final String source;
  private final String value;

  private Secret(String source) {
    this.source = source;
    this.value = TextFile.withoutMark(source).replaceFirst("[\r\n]+\\z", "");
  }

  /** Returns the password in a text. */
  public static Secret of(String text) {
    return new Secret(text);
  }

  /**
   * Returns the password in the first line of a file in UTF-8.
   *
   * @throws IOException if the file cannot be read, or has another encoding
   */
  public static Secret fromFile(Path file) throws IOException {
    if (!Files.exists(file)) { // Someone may have given the password in place of its file.
      Path directory = file.getParent();
      String name = directory != null && Files.isDirectory(directory) ? " " + file : "";
      throw new IOException(
          "the password file" + name + " does not exist or cannot be reached; check its path");
    }
    return of(TextFile.read(file).lines().findFirst().orElse("").stripTrailing());
  }

  /**
   * Returns the password in a file if one is given, or else that in an environment variable; empty
   * if the variable is not set either.
   *
   * @param environment the variables, usually {@link System#getenv()}
   * @throws IOException if the source cannot be read or decoded, or if the variable has a
   *     placeholder such as <code>${NAME}</code>. A file is taken as it is
   */
  public static Optional<Secret> from(
      @Nullable Path file, String variable, Map<String, String> environment) throws IOException {
    if (file != null) {
      return Optional.of(fromFile(file));
    }
    String text = environment.get(variable);
    if (text == null) {
      return Optional.empty();
    }
    Optional<String> refusal = Placeholders.refusal(variable, text, true);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
    if (text.indexOf(UNDECODABLE) >= 0) { // Without a locale, the JDK replaces all but ASCII.
      throw new IOException(
          variable
              + " cannot be decoded; write it in UTF-8 and set LC_ALL=C.UTF-8, or give the password"
              + " in a file");
    }
    return Optional.of(of(text));
  }

  /**
   * Returns a message about a command line without what may be a password: the user information of
   * a URL, and all that follows a quoted argument such as {@code '--password'}.
   */
  public static String removeFrom(String message) {
    return SECRET_ARGUMENT
        .matcher(USER_INFO.matcher(message).replaceAll(""))
        .replaceFirst("'$1' (the rest is not shown; give passwords in a file or the environment)");
  }

  /** Returns the password. */
  public String reveal() {
    return value;
  }

  /** Returns the text from which {@link #of} makes an equal secret, with the end of its line. */
  public String revealSource() {
    return source;
  }

  /** Returns whether the password has no characters. */
  public boolean isEmpty() {
    return value.isEmpty();
  }

  /**
   * Returns whether a client has sent this password in UTF-8, in a time that depends only on what
   * it sent. Spaces at the end do not count, because HTTP drops them. A client that shares its
   * source with the server may send all of that. An empty password never matches.
   */
  public boolean matches(byte[] sent) {
    boolean isValue = MessageDigest.isEqual(stripped(sent), stripped(value.getBytes(UTF_8)));
    boolean isSource = MessageDigest.isEqual(sent, source.getBytes(UTF_8));
    return stripped(sent).length > 0 && (isValue || isSource);
  }

  private static byte[] stripped(byte[] text) {
    return new String(text, ISO_8859_1).stripTrailing().getBytes(ISO_8859_1);
  }

  @Override
  public String toString() {
    return "Secret";
  }
}
