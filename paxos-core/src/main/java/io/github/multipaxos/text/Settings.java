package io.github.multipaxos.text;

import io.github.multipaxos.failure.UnresolvedPlaceholderException;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.text.parse.Placeholders;
import io.github.multipaxos.text.parse.TextFile;
import io.github.multipaxos.text.parse.Values;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node as text, from a map, properties or the environment. Immutable, except that
 * they note which of them {@linkplain #unread have been read}.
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
 * key. A value with a placeholder that nobody has replaced, such as <code>${NAME}</code> or {@code
 * $(NAME)}, is refused.
 */
public final class Settings {

  /** A byte order mark, also as ISO 8859-1 and as ASCII misread it. */
  private static final Pattern MARK = Pattern.compile("^(\uFEFF|\u00EF\u00BB\u00BF|\uFFFD{3})");

  /** What shells, images and units put before a name and its value. The group is that name. */
  private static final Pattern AFTER_LEAD_IN =
      Pattern.compile(
          "(?:(?i:export|setenv|setx?|environment|env|declare|readonly|-[ex])(?=[\\s:=])|-D|[-\\s\\p{Z}\\p{Cf}\"'$:=])++"
              + "([\\w.\\[\\]-]{1,200}+)[\"'\\s:=]++\\S");

  /** The variables of which the log has said that they are ignored. */
  private static final Set<String> IGNORED = ConcurrentHashMap.newKeySet();

  private static final Pattern QUOTED = Pattern.compile("(?s)(?=\".*\"\\z|'.*'\\z|“.*”\\z).(.*).");

  private final Map<String, Given> byKey = new TreeMap<>();
  private final SettingKeys keys;
  private final UnaryOperator<String> names;

  /**
   * A value, and its key as the user has spelt it.
   *
   * @param rank higher for a fallback; only a group's name shows which keys give one setting
   * @param isRead is shared by the copies of the settings
   * @param secrets what the file of a password has; it may be a pipe, which can be read only once
   */
  private record Given(
      String name,
      String text,
      boolean isLiteral,
      int rank,
      AtomicBoolean isRead,
      Map<String, Optional<Secret>> secrets) {
    Given(String name, String text, boolean isLiteral) {
      this(name, text, isLiteral, 0, new AtomicBoolean(), new ConcurrentHashMap<>());
    }

    Given with(int otherRank, AtomicBoolean otherMark) {
      return new Given(name, text, isLiteral, otherRank, otherMark, secrets);
    }
  }

  private Settings(SettingKeys keys, UnaryOperator<String> names) {
    this.keys = keys;
    this.names = names;
  }

  private Settings copy() {
    Settings copy = new Settings(keys, names);
    copy.byKey.putAll(byKey);
    return copy;
  }

  /** Returns the pattern of the names with a prefix. Its group is the rest. */
  private static Pattern beginningWith(String prefix) {
    String letters =
        Values.letters(prefix)
            .chars()
            .mapToObj(letter -> Pattern.quote(Character.toString(letter)))
            .collect(Collectors.joining("[-_.]*"));
    String wordEnd = letters.isEmpty() ? "" : "(?:[-_.]+|(?<=[a-z0-9])(?=[A-Z]))";
    return Pattern.compile("(?i:" + letters + ")" + wordEnd + "(.*)", Pattern.DOTALL);
  }

  /**
   * Returns empty settings, to which a program adds its input {@link #with(Map, String) with} maps
   * or flags.
   *
   * @param ownKeys the keys that the program has beside {@link #keys}
   * @param names returns what messages call a key that is not given, such as its flag
   */
  public static Settings forProgram(List<String> ownKeys, UnaryOperator<String> names) {
    return new Settings(new SettingKeys(ownKeys), names);
  }

  /** Returns the settings in a map that contains nothing else; see {@link #of(Map, String)}. */
  public static Settings of(Map<?, ?> values) {
    return of(values, "");
  }

  /**
   * Returns the settings whose keys begin with a prefix, and ignores other keys. It also ignores
   * the variables that Kubernetes sets for a Service, and variables that resemble no setting, such
   * as {@code PAXOS_HOME}. It names each of the latter in the log. Members may have a key each:
   * {@code members[0]} with {@code id=host:port}, or {@code members.1} with {@code host:port}.
   *
   * @param values a map or {@link Properties}. Values count as their text; a collection counts as a
   *     list with commas, and the keys of a nested map continue the outer key, as in YAML. A {@link
   *     Secret} is not searched for placeholders
   * @param prefix such as {@code paxos}, for {@code paxos.id} or {@code PAXOS_ID}; may be empty
   * @throws IllegalArgumentException if a key is unknown, or has no value, a placeholder or two
   *     values
   */
  public static Settings of(Map<?, ?> values, String prefix) {
    String start = variable(prefix + "_");
    boolean areVariables =
        !Values.letters(prefix).isEmpty()
            && (start.startsWith(prefix)
                || values.keySet().stream().anyMatch(it -> String.valueOf(it).startsWith(start))
                || values.equals(System.getenv()));
    return forProgram(List.of(), key -> areVariables ? start + variable(key) : key)
        .with(values, prefix);
  }

  static String variable(String key) {
    return key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
  }

  /** Returns a copy with the settings of a map too; see {@link #of(Map, String)}. */
  public Settings with(Map<?, ?> values, String prefix) {
    Pattern own = beginningWith(prefix);
    Settings settings = copy();
    values.forEach((name, value) -> settings.add(own, String.valueOf(name), value, true));
    if (values instanceof Properties properties) {
      for (String name : properties.stringPropertyNames()) {
        Matcher rest = own.matcher(name);
        if (!rest.matches()
            || keys.find(rest.group(1)).filter(settings.byKey::containsKey).isEmpty()) {
          settings.add(own, name, properties.getProperty(name), true); // one of its defaults
        }
      }
    }
    return settings;
  }

  /**
   * Returns a copy with one more setting.
   *
   * @param name what messages call it, such as the flag that has given it
   * @param key a key in any spelling, without a prefix
   * @throws IllegalArgumentException as {@link #of(Map, String)} does
   */
  public Settings with(String name, String key, String text) {
    Settings settings = copy();
    settings.put(keys.find(key).orElseThrow(() -> unknown(key, key)), new Given(name, text, false));
    return settings;
  }

  /** Returns a copy that takes from {@code fallback} what these settings leave out. */
  public Settings or(Settings fallback) {
    List<String> taken = byKey.keySet().stream().map(SettingKeys::family).toList();
    int below = 1 + byKey.values().stream().mapToInt(Given::rank).max().orElse(0);
    Settings settings = copy();
    fallback.byKey.forEach(
        (key, given) -> {
          if (!taken.contains(SettingKeys.family(key))) {
            settings.byKey.put(key, given.with(below + given.rank(), given.isRead()));
          }
        });
    return settings;
  }

  /**
   * Returns the settings that are given as {@code groups.NAME.KEY} for one group of a host, under
   * their plain keys. The name may have any spelling that {@link #mayName} accepts.
   *
   * @throws IllegalArgumentException if two spellings in one source give a setting two values
   */
  public Settings group(String name) {
    return group(name, List.of());
  }

  /**
   * Like {@link #group(String)}, but leaves out the keys that have the exact name of another group.
   *
   * @param groups the groups of the host
   * @throws IllegalArgumentException also if a key may mean this group as well as another
   */
  public Settings group(String name, Collection<String> groups) {
    String prefix = SettingKeys.prefixOf(name);
    Settings settings = new Settings(keys, key -> names.apply(prefix + key));
    Map<String, Integer> ranks = new HashMap<>();
    byKey.entrySet().stream()
        .filter(it -> it.getKey().startsWith(SettingKeys.GROUPS))
        .sorted(Comparator.comparingInt(it -> it.getValue().rank()))
        .forEach(
            entry -> {
              String[] parts = entry.getKey().split("\\.", 3);
              Given given = entry.getValue();
              if (SettingKeys.isFor(given.name(), parts[1], name, groups)
                  && ranks.merge(SettingKeys.family(parts[2]), given.rank(), Math::min)
                      == given.rank()) {
                settings.put(parts[2], given);
              }
            });
    return settings;
  }

  /**
   * Returns whether a key may name a group in this way. Letter case does not count, nor do {@code
   * .}, {@code _} and {@code -}, unless the spelling has some and divides digits otherwise.
   */
  public static boolean mayName(String spelt, String group) {
    return SettingKeys.mayName(spelt, group);
  }

  /**
   * Reads a properties file in UTF-8; see {@link #of(Map, String)}. A byte order mark does not
   * count, nor do the quotes around a value, even around a password.
   *
   * <p>It ignores environment variables. To let them override the file, write {@code
   * Settings.of(System.getenv(), "paxos").or(Settings.read(file, ""))}.
   *
   * @throws IOException if the file cannot be read, or has another encoding
   * @throws IllegalArgumentException also if a setting follows a word such as {@code export}, or
   *     has the letters of its prefix in another order
   */
  public static Settings read(Path file, String prefix) throws IOException {
    Settings settings = of(Map.of());
    try {
      new Properties() {
        @Override
        public synchronized @Nullable Object put(Object name, Object value) {
          // This method also sees a key that is repeated.
          settings.addLine(prefix, name.toString(), value.toString());
          return null;
        }
      }.load(new StringReader(TextFile.read(file)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
    return settings;
  }

  /** Refuses a setting that the prefix would hide, because its line may protect data or a port. */
  private void addLine(String prefix, String name, String text) {
    Pattern own = beginningWith(prefix);
    Matcher lead = AFTER_LEAD_IN.matcher(name + " " + text);
    String meant = lead.lookingAt() ? lead.group(1) : name;
    String start = meant.replaceFirst("[-_.].*", "");
    Matcher rest = (isPermutation(start, prefix) ? beginningWith(start) : own).matcher(meant);
    if (!own.matcher(name).matches() && rest.matches() && keys.find(rest.group(1)).isPresent()) {
      throw new IllegalArgumentException(
          "the line with %s would be ignored; begin it with the prefix '%s', or remove it"
              .formatted(meant, prefix));
    }
    Matcher quoted = QUOTED.matcher(text.strip());
    boolean isQuotedPassword = Values.letters(name).endsWith("password") && quoted.matches();
    add(own, name, isQuotedPassword ? quoted.group(1) : text, false);
  }

  private static boolean isPermutation(String word, String prefix) {
    return word.matches("[A-Za-z]+")
        && Arrays.equals(
            Values.letters(word).chars().sorted().toArray(),
            Values.letters(prefix).chars().sorted().toArray());
  }

  /** Returns all keys, without a prefix. */
  public static List<String> keys() {
    return SettingKeys.ALL;
  }

  private void add(Pattern prefix, String spelt, @Nullable Object value, boolean mayBeVariable) {
    String name = MARK.matcher(spelt).replaceFirst("").strip();
    if (value instanceof Map<?, ?> nested) {
      nested.forEach((inner, it) -> add(prefix, name + "." + inner, it, mayBeVariable));
      return;
    }
    String text = text(value);
    if (name.matches("[0-9]+") && text.matches("\\S+:[0-9]+[\\s,].*|\\S+:[0-9]+")) {
      // Ignoring this line would start a smaller cluster.
      throw new IllegalArgumentException(
          "member " + name + " is on a line of its own; end the line before it with a backslash");
    }
    Matcher own = prefix.matcher(name);
    if (!own.matches() || name.isEmpty() || name.startsWith("#")) {
      return;
    }
    if (ForeignVariables.contains(name, text, own.start(1) > 0)) {
      return;
    }
    Optional<String> key = keys.find(own.group(1));
    if (key.isPresent()) {
      if ((value instanceof Boolean || value instanceof Double) && key.get().endsWith("password")) {
        throw new IllegalArgumentException(
            name + " is text, but was read as a number or a switch; put it in quotes");
      }
      put(key.get(), new Given(name, text, value instanceof Secret));
    } else if (own.start(1) == 0 && text.isEmpty()) { // could be a password on the next line
      throw new IllegalArgumentException(
          "a key is unknown and has no value; write each setting as key=value on one line");
    } else if (!mayBeVariable || !ForeignVariables.isUnrelated(name, own.group(1), keys)) {
      throw unknown(name, own.group(1));
    } else if (IGNORED.add(name)) {
      AsyncLogger.of(Settings.class).warn("the variable {} is no setting, and is ignored", name);
    }
  }

  private void put(String key, Given given) {
    // A program without clients may inherit PAXOS_PASSWORD, so that is checked when it is read.
    if (!key.equals("password")) {
      if (given.text().isBlank()) {
        throw new IllegalArgumentException(
            given.name() + " has no value; give it one, or leave it out");
      }
      Optional<String> refusal =
          Placeholders.refusal(given.name(), given.text(), key.endsWith("password"));
      if (refusal.isPresent() && !given.isLiteral()) {
        throw new UnresolvedPlaceholderException(
            refusal.get()
                + (key.equals("data")
                    ? ". If a directory of this very name holds data, move it first"
                    : ""));
      }
    }
    Given other = byKey.put(key, given);
    if (other != null && !other.text().equals(given.text())) {
      throw twoValues(other.name(), given.name());
    }
    Given list = byKey.get(SettingKeys.whole(key));
    List<String> elements = elementsOf(SettingKeys.whole(key));
    if (list != null && !elements.isEmpty()) {
      throw twoValues(list.name(), Objects.requireNonNull(byKey.get(elements.get(0))).name());
    }
  }

  private static IllegalArgumentException twoValues(String one, String other) {
    return new IllegalArgumentException(
        one
            + (one.equals(other) ? " is given twice, with" : " and " + other + " give one setting")
            + " two values; remove one of them");
  }

  private List<String> elementsOf(String list) {
    return byKey.keySet().stream().filter(it -> it.startsWith(list + "[")).toList();
  }

  /**
   * Joins the elements that have a key each. Only the value tells an index from the id of a member,
   * because Spring writes both with brackets, and binds both with a dot.
   */
  private Given joined(String list) {
    StringJoiner spelt = new StringJoiner(", ");
    StringJoiner lines = new StringJoiner("\n");
    for (String key : elementsOf(list)) {
      Given element = Objects.requireNonNull(byKey.get(key));
      String text = bare(element.text());
      spelt.add(element.name());
      boolean isWhole =
          list.matches("servers|skip-commands|fail-calls")
              || key.endsWith("[0]")
              || text.contains("=");
      lines.add(isWhole ? text : key.replaceAll("[^0-9]", "") + "=" + text);
    }
    return new Given(spelt.toString(), lines.toString(), false);
  }

  private static String bare(String value) {
    String text = value.replaceAll("\\h", " ").strip();
    Matcher quoted = QUOTED.matcher(text);
    return quoted.matches() ? quoted.group(1) : text;
  }

  private static String text(@Nullable Object value) {
    if (value instanceof Collection<?> list) {
      return list.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
    if (value instanceof Secret secret) {
      return secret.revealSource();
    }
    return value instanceof char[] secret
        ? new String(secret)
        : value == null ? "" : value.toString();
  }

  private IllegalArgumentException unknown(String name, String rest) {
    if (name.matches("(?i)export|set")) {
      return new IllegalArgumentException(
          "unknown setting '"
              + name
              + "'; this file is no script, so write each line as key=value");
    }
    String slipped = "(?s)([:=\\s]).+"; // a value, which may be a password
    return new IllegalArgumentException(
        "unknown setting %s; the nearest known key is '%s'"
            .formatted(
                Values.quoted(name.replaceFirst(slipped, "$1...")),
                keys.nearest(rest.replaceFirst(slipped, ""))));
  }

  /** Returns the keys that are given, in alphabetical order. */
  public List<String> givenKeys() {
    return byKey.keySet().stream().map(SettingKeys::whole).distinct().toList();
  }

  /** Returns whether a key, or one that begins with this text and a dot, is given. */
  public boolean has(String keyOrGroup) {
    return givenKeys().stream().anyMatch(key -> (key + ".").startsWith(keyOrGroup + "."));
  }

  /** Returns what a message should call a key: as the user has spelt it, or would. */
  public String nameOf(String key) {
    return keys.contains(key) && has(key)
        ? given(key).map(Given::name).orElse(key)
        : names.apply(key);
  }

  /**
   * Returns the settings that nothing has read with {@link #get}, {@link #isOn}, {@link #path} or
   * {@link #secret}, here or in a copy. A start refuses those that are meant for one of its parts,
   * so give all parts of a member the same {@code Settings} object, or copies of it.
   *
   * <p>Reading the result does not count. So {@code settings.unread().or(settings)} has all
   * settings, for a reader that only borrows those of another part.
   */
  public Settings unread() {
    Settings unread = new Settings(keys, names);
    byKey.forEach(
        (key, given) -> {
          if (!given.isRead().get()) {
            unread.byKey.put(key, given.with(given.rank(), new AtomicBoolean()));
          }
        });
    return unread;
  }

  private void markRead(String key) {
    byKey.forEach(
        (other, given) -> {
          if (SettingKeys.whole(other).equals(key)) {
            given.isRead().set(true);
          }
        });
  }

  /**
   * Refuses the settings that would have no effect.
   *
   * @param reason follows the name in the message, such as {@code "needs servers"}
   * @throws IllegalArgumentException if a key that is given passes the test
   */
  public void refuse(Predicate<String> isWithoutEffect, String reason) {
    Optional<String> key = givenKeys().stream().filter(isWithoutEffect).findFirst();
    if (key.isPresent()) {
      throw new IllegalArgumentException(nameOf(key.get()) + " " + reason);
    }
  }

  /**
   * Like {@link #refuse}, but logs a message for each key, where ignoring it does no harm. Leaves
   * out the variables that the command {@code paxos} reads too.
   */
  public void warn(Predicate<String> isWithoutEffect, String reason, Consumer<String> log) {
    givenKeys().stream()
        .filter(isWithoutEffect)
        .filter(it -> !ForeignVariables.isSharedWithCommand(nameOf(it)))
        .forEach(it -> log.accept(nameOf(it) + " " + reason));
  }

  /** Returns whether a switch is given and on. */
  public boolean isOn(String key) {
    return get(key, Values::bool).orElse(false);
  }

  /**
   * Returns a setting, without white space or quotes around it; empty if it is not given.
   *
   * @param key one of {@link #keys}
   * @param parser such as {@link Values#duration}
   * @throws IllegalArgumentException if the parser throws one; the message names the key
   */
  public <T> Optional<T> get(String key, Function<String, T> parser) {
    markRead(key);
    return given(key)
        .map(
            given -> {
              try {
                return parser.apply(bare(given.text()));
              } catch (IllegalArgumentException e) {
                // A line that is indented too far continues the value before it.
                throw key.endsWith("password") || given.text().matches("(?is).*password[:=\\s].*")
                    ? new IllegalArgumentException(given.name() + " is not valid")
                    : new IllegalArgumentException(given.name() + ": " + e.getMessage(), e);
              }
            });
  }

  /**
   * Returns a setting that names a file or directory; see {@link #get}. Quotes and white space
   * belong to the name if only that file exists, or if it exists and a flag names it.
   */
  public Optional<Path> path(String key) {
    return get(
        key,
        bare -> {
          // Any other reading would hide the data in that directory.
          Given given = given(key).orElseThrow();
          boolean isMeant = given.name().startsWith("--") || !new File(bare).exists();
          return toPath(isMeant && new File(given.text()).exists() ? given.text() : bare);
        });
  }

  /** Does not quote the text, which may be a private key in place of the name of its file. */
  private static Path toPath(String text) {
    if (text.contains("-----BEGIN")) {
      throw new IllegalArgumentException("expected the name of a file, not its content");
    }
    boolean isNew = text.isEmpty() || !new File(text).exists();
    if (isNew && text.matches("(?s)[A-Za-z]:[^/\\\\].*|.*\\p{Cc}.*")) {
      throw new IllegalArgumentException(
          "the path has lost a backslash; in a properties file, write / or \\\\");
    }
    if (text.matches("(?is)(file|classpath\\*?|optional|configtree):.*|[a-z][a-z0-9+]+://.*")) {
      // Reading the URL would hide a directory that an earlier start has made of this text.
      throw new IllegalArgumentException(
          "expected a path such as /volume, not a URL; if a directory of this very name holds data,"
              + " move it, or begin the path with ./");
    }
    if (isNew && text.matches("(?s)|~.*|\\$[A-Z].*|%\\w+%.*|.* #.*")) {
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
   * {@code -file} names. Spaces belong to it, and so do quotes, except in a file of {@linkplain
   * #read settings}.
   *
   * @param key such as {@code status.password}
   * @throws IllegalArgumentException if both keys are given, or if the password cannot be read or,
   *     except for that of a key store, is empty
   */
  public Optional<Secret> secret(String key) {
    markRead(key);
    markRead(key + "-file");
    Optional<Given> file = given(key + "-file");
    return file.isEmpty() || given(key).isPresent()
        ? readSecret(key)
        : file.get().secrets().computeIfAbsent(key, this::readSecret);
  }

  private Optional<Secret> readSecret(String key) {
    Optional<Given> text = given(key);
    String fileKey = key + "-file";
    Optional<Path> file = path(fileKey);
    if (text.isPresent() && file.isPresent()) {
      throw new IllegalArgumentException(
          nameOf(key) + " and " + nameOf(fileKey) + " are both given; remove one of them");
    }
    String name = nameOf(text.isPresent() ? key : fileKey);
    try {
      Optional<Secret> secret =
          text.filter(Given::isLiteral).isPresent()
              ? text.map(it -> Secret.of(it.text()))
              : Secret.from(
                  file.orElse(null),
                  name,
                  text.map(it -> Map.of(name, it.text())).orElse(Map.of()));
      if (!key.contains("key-store") && secret.filter(it -> it.reveal().isBlank()).isPresent()) {
        throw new IllegalArgumentException(
            name + ": the password is empty; give one, which in a file is the first line");
      }
      return secret;
    } catch (IOException e) {
      throw new IllegalArgumentException((file.isPresent() ? name + ": " : "") + e.getMessage(), e);
    }
  }

  private Optional<Given> given(String key) {
    if (!keys.contains(key)) {
      throw new IllegalArgumentException(key + " is not one of Settings.keys()");
    }
    return elementsOf(key).isEmpty()
        ? Optional.ofNullable(byKey.get(key))
        : Optional.of(joined(key));
  }

  /** Returns the keys that are given, without their values. */
  @Override
  public String toString() {
    return "Settings" + byKey.keySet();
  }
}
