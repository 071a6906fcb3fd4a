package io.github.multipaxos.text;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node as text, from a map, properties or the environment. Immutable.
 *
 * <pre>{@code
 * Settings settings = Settings.of(System.getenv(), "paxos");
 * PaxosNode.builder(machine, codec)
 *     .settings(settings)
 *     .log(FileLog.from(settings))
 *     .transport(NettyTransport.create(NettyOptions.defaults().with(settings)))
 *     .start();
 * }</pre>
 *
 * <p>{@code election-timeout}, {@code electionTimeout} and {@code ELECTION_TIMEOUT} are the same
 * key. {@link Values} describes the values. No message shows the value of a secret or of an unknown
 * key.
 */
public final class Settings {

  /** A byte order mark, also as {@link Properties#load(java.io.InputStream)} misreads it. */
  private static final Pattern MARK = Pattern.compile("^(\uFEFF|\u00EF\u00BB\u00BF)");

  private static final Pattern QUOTED = Pattern.compile("([\"'])(.*)\\1", Pattern.DOTALL);

  /** What follows the prefix in the key of one member: an index in a list, or an id. */
  private static final Pattern MEMBER = Pattern.compile("(?i)members[._\\[]+([0-9]+)[\\]_]?");

  /** Begins the key under which one member is kept. */
  private static final String MEMBER_KEY = "members.";

  private final Map<String, Given> byKey = new TreeMap<>();
  private final Pattern ownKey;

  /** A value, and its key as the user has spelt it. */
  private record Given(String name, String text) {}

  private Settings(String prefix) {
    String letters =
        Values.letters(prefix)
            .chars()
            .mapToObj(letter -> Pattern.quote(Character.toString(letter)))
            .collect(Collectors.joining("[-_.]*"));
    String wordEnd = letters.isEmpty() ? "" : "(?:[-_.]+|(?<=[a-z0-9])(?=[A-Z]))";
    this.ownKey = Pattern.compile("(?i:" + letters + ")" + wordEnd + "(.*)", Pattern.DOTALL);
  }

  /** Returns the settings in a map that contains nothing else; see {@link #of(Map, String)}. */
  public static Settings of(Map<?, ?> values) {
    return of(values, "");
  }

  /**
   * Returns the settings whose keys begin with a prefix, and ignores other keys. It also ignores
   * the variables that Kubernetes sets for a Service, and those of the command {@code paxos}, such
   * as {@code PAXOS_ENDPOINT}. Members may have a key each: {@code members[0]} with {@code
   * id=host:port}, or {@code members.1} with {@code host:port}.
   *
   * @param values a map or {@link Properties}. Values count as their text; a collection counts as a
   *     list with commas, and the keys of a nested map continue the outer key, as in YAML
   * @param prefix such as {@code paxos}, for {@code paxos.id} or {@code PAXOS_ID}; may be empty
   * @throws IllegalArgumentException if a key is unknown, has no value, or has two
   */
  public static Settings of(Map<?, ?> values, String prefix) {
    Settings settings = new Settings(prefix);
    values.forEach((name, value) -> settings.add(String.valueOf(name), value));
    if (values instanceof Properties properties) {
      for (String name : properties.stringPropertyNames()) {
        if (settings.keyOf(name).filter(settings.byKey::containsKey).isEmpty()) {
          settings.add(name, properties.getProperty(name)); // one of its defaults
        }
      }
    }
    return settings;
  }

  /**
   * Reads a properties file, which may be any {@link TextFile}; see {@link #of(Map, String)}.
   *
   * @throws IOException if the file cannot be read
   */
  public static Settings read(Path file, String prefix) throws IOException {
    Settings settings = new Settings(prefix);
    try {
      new Properties() {
        @Override
        public synchronized @Nullable Object put(Object name, Object value) {
          settings.add(name.toString(), value); // also sees a key that is repeated
          return null;
        }
      }.load(new StringReader(TextFile.read(file)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
    return settings;
  }

  /** Returns all keys, without a prefix. */
  public static List<String> keys() {
    return SettingKeys.ALL;
  }

  private Optional<String> keyOf(String name) {
    Matcher own = ownKey.matcher(name);
    if (!own.matches()) {
      return Optional.empty();
    }
    Matcher member = MEMBER.matcher(own.group(1));
    return member.matches()
        ? Optional.of(MEMBER_KEY + member.group(1))
        : SettingKeys.find(own.group(1));
  }

  private void add(String spelt, @Nullable Object value) {
    String name = MARK.matcher(spelt).replaceFirst("").strip();
    if (value instanceof Map<?, ?> nested) {
      nested.forEach((inner, it) -> add(name + "." + inner, it));
      return;
    }
    String text = text(value);
    if (name.matches("[0-9]+") && text.matches("\\S+:[0-9]+[\\s,].*|\\S+:[0-9]+")) {
      // Ignoring this line would start a smaller cluster.
      throw new IllegalArgumentException(
          "member " + name + " is on a line of its own; end the line before it with a backslash");
    }
    Matcher own = ownKey.matcher(name);
    if (!own.matches() || name.isEmpty() || name.startsWith("#")) {
      return;
    }
    if (ForeignVariables.contains(name, text, own.start(1) > 0)) {
      return;
    }
    String key = keyOf(name).orElseThrow(() -> unknown(name, own.start(1), text));
    if (text.isBlank()) {
      throw new IllegalArgumentException(name + " has no value; give it one, or leave it out");
    }
    Given other = byKey.put(key, new Given(name, text));
    if (other != null && !other.text().equals(text)) {
      throw twoValues(other.name(), name);
    }
    Given list = byKey.get("members");
    if (list != null && !memberKeys().isEmpty()) {
      throw twoValues(list.name(), memberKeys().get(0).getValue().name());
    }
  }

  private static IllegalArgumentException twoValues(String one, String other) {
    return new IllegalArgumentException(
        one + " and " + other + " give one setting two values; remove one of them");
  }

  private List<Map.Entry<String, Given>> memberKeys() {
    return byKey.entrySet().stream().filter(it -> it.getKey().startsWith(MEMBER_KEY)).toList();
  }

  /**
   * Joins the members that have a key each. Only the value tells an index from an id, because
   * Spring writes both with brackets, and binds both with a dot.
   */
  private Given joinedMembers() {
    StringJoiner names = new StringJoiner(", ");
    StringJoiner lines = new StringJoiner("\n");
    for (Map.Entry<String, Given> member : memberKeys()) {
      String text = bare(member.getValue().text());
      String number = member.getKey().substring(MEMBER_KEY.length());
      names.add(member.getValue().name());
      lines.add(text.contains("=") ? text : number + "=" + text);
    }
    return new Given(names.toString(), lines.toString());
  }

  private static String bare(String value) {
    String text = value.replaceAll("\\h", " ").strip();
    Matcher quoted = QUOTED.matcher(text);
    return quoted.matches() ? quoted.group(2) : text;
  }

  private static String text(@Nullable Object value) {
    if (value instanceof Collection<?> list) {
      return list.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
    return value instanceof char[] secret
        ? new String(secret)
        : value == null ? "" : value.toString();
  }

  private static IllegalArgumentException unknown(String name, int start, String text) {
    if (start == 0 && text.isEmpty()) { // could be a password that has slipped to the next line
      return new IllegalArgumentException(
          "a key is unknown and has no value; write each setting as key=value on one line");
    }
    String nearest = SettingKeys.nearest(name.substring(start));
    return new IllegalArgumentException(
        "unknown setting " + Values.quoted(name) + "; the nearest known key is '" + nearest + "'");
  }

  /**
   * Returns a setting, without white space or quotes around it; empty if it is not given.
   *
   * @param key one of {@link #keys}
   * @param parser such as {@link Values#duration}
   * @throws IllegalArgumentException if the parser throws one; the message names the key
   */
  public <T> Optional<T> get(String key, Function<String, T> parser) {
    return given(key)
        .map(
            given -> {
              try {
                return parser.apply(bare(given.text()));
              } catch (IllegalArgumentException e) {
                throw key.endsWith("password")
                    ? new IllegalArgumentException(given.name() + " is not valid")
                    : new IllegalArgumentException(given.name() + ": " + e.getMessage(), e);
              }
            });
  }

  /** Returns a setting that names a file or directory; see {@link #get}. */
  public Optional<Path> path(String key) {
    return get(key, Settings::toPath);
  }

  /** Does not quote the text, which may be a private key in place of the name of its file. */
  private static Path toPath(String text) {
    if (text.contains("-----BEGIN")) {
      throw new IllegalArgumentException("expected the name of a file, not its content");
    }
    if (text.matches("(?s)[A-Za-z]:[^/\\\\].*|.*\\p{Cc}.*")) {
      throw new IllegalArgumentException(
          "the path has lost a backslash; in a properties file, write / or \\\\");
    }
    if (text.isEmpty() || text.startsWith("~") || text.contains(" #") || text.contains("${")) {
      throw new IllegalArgumentException(
          "write the path in full, without ~, variables or a comment after it");
    }
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException(
          "the path has characters that this system or its locale does not allow; try LC_ALL=C.UTF-8",
          e);
    }
  }

  /**
   * Returns a password, which is given under its key, or in the file that the key with the suffix
   * {@code -file} names. Quotes and spaces belong to it.
   *
   * @param key such as {@code status.password}
   * @throws IllegalArgumentException if both keys are given, or the password cannot be read
   */
  public Optional<Secret> secret(String key) {
    Optional<Given> text = given(key);
    String fileKey = key + "-file";
    Optional<Path> file = path(fileKey);
    if (text.isPresent() && file.isPresent()) {
      throw new IllegalArgumentException(
          key + " and " + fileKey + " are both given; remove one of them");
    }
    // The name may be that of a variable which the JDK could not decode.
    Given source = text.orElse(new Given(fileKey, ""));
    try {
      return Secret.from(
          file.orElse(null),
          source.name(),
          text.isPresent() ? Map.of(source.name(), source.text()) : Map.of());
    } catch (IOException e) {
      throw new IllegalArgumentException(source.name() + ": " + e.getMessage(), e);
    }
  }

  private Optional<Given> given(String key) {
    if (!SettingKeys.ALL.contains(key)) {
      throw new IllegalArgumentException(key + " is not one of Settings.keys()");
    }
    return key.equals("members") && !memberKeys().isEmpty()
        ? Optional.of(joinedMembers())
        : Optional.ofNullable(byKey.get(key));
  }

  /** Returns the keys that are given, without their values. */
  @Override
  public String toString() {
    return "Settings" + byKey.keySet();
  }
}
