package io.github.multipaxos.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A password: a text or variable, or the first line of a file. A byte order mark before it and line
 * breaks after it do not count; spaces do. Neither {@link #toString} nor an exception of this class
 * contains it. Immutable.
 */
public final class Secret {

  /** The empty password. */
  public static final Secret EMPTY = new Secret("");

  private static final int MAX_FILE_BYTES = 64 << 10;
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
   * Returns the password in the first line of a file in UTF-8 or UTF-16.
   *
   * @throws IOException if the file cannot be read, or has another encoding
   */
  public static Secret fromFile(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_FILE_BYTES + 1);
    } catch (NoSuchFileException e) {
      // Someone may have given the password in place of its file, so the cause is left out too.
      Path directory = file.getParent();
      String name = directory != null && Files.isDirectory(directory) ? " " + file : "";
      throw new IOException("the password file" + name + " does not exist; check its path");
    } catch (AccessDeniedException e) {
      throw new IOException("cannot read the password file " + file + ": permission denied", e);
    } catch (IOException e) {
      String name = Files.exists(file) ? " " + file + ": " + e.getMessage() : "";
      throw new IOException("cannot read the password file" + name + "; check its path");
    }
    String origin = "the password file " + file;
    if (bytes.length > MAX_FILE_BYTES) {
      throw new IOException(origin + " is larger than 64 KiB; check its path");
    }
    return of(decode(bytes, origin).lines().findFirst().orElse(""));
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
    return Optional.of(of(text.indexOf(UNDECODABLE) < 0 ? text : undecoded(variable)));
  }

  /**
   * Reads a variable as UTF-8. Without a locale, as in most containers, the JDK replaces all that
   * is not ASCII. Linux still has the bytes.
   */
  private static String undecoded(String variable) throws IOException {
    String origin = "the environment variable " + variable;
    Path own = Path.of("/proc/self/environ");
    String all = Files.isReadable(own) ? Files.readString(own, ISO_8859_1) : "";
    String entry =
        Stream.of(all.split("\0", -1))
            .filter(it -> it.startsWith(variable + "="))
            .findFirst()
            .orElseThrow(
                () -> new IOException(origin + " cannot be decoded; set LC_ALL to a UTF-8 locale"));
    return decode(entry.substring(variable.length() + 1).getBytes(ISO_8859_1), origin);
  }

  private static String decode(byte[] bytes, String origin) throws IOException {
    return TextFile.decodeUnicode(bytes)
        .filter(text -> text.indexOf(0) < 0)
        .orElseThrow(
            () -> new IOException(origin + " is not text in UTF-8; save it in that encoding"));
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
   * it sent. A client that shares its source with the server may send all of that. An empty
   * password never matches.
   */
  public boolean matches(byte[] sent) {
    boolean isValue = MessageDigest.isEqual(sent, value.getBytes(UTF_8));
    boolean isSource = MessageDigest.isEqual(sent, source.getBytes(UTF_8));
    return sent.length > 0 && (isValue || isSource);
  }

  @Override
  public String toString() {
    return "Secret";
  }
}
