package io.github.multipaxos.text;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A variable or a line that is ignored, although it was probably meant as a setting. It gets a
 * warning that never shows a value. A line with a password or a setting of TLS is refused.
 */
final class NearMiss {

  /** What people and other systems call a setting, by its letters. */
  private static final Map<Pattern, String> OTHER_NAMES =
      Map.of(
          Pattern.compile("exists?|existent"), "existing",
          Pattern.compile("peers|nodes|hosts|seeds|voters|initialcluster|memberlist"), "members",
          Pattern.compile("(node|member|host|server|replica|my)id"), "id",
          Pattern.compile("data(dir|directory|path|folder|volume)"), "data",
          Pattern.compile("joining|joiner"), "join",
          Pattern.compile("eras(e|ure)(interval|period|every)?"), "erase-after");

  /** Words that add nothing to a key. */
  private static final Pattern FILLER =
      Pattern.compile("(IS|USE|ENABLED?|NODE|SELF|OWN|MS|MILLIS|SECONDS|INTERVAL|ADDR(ESS)?|_)*");

  /** Keys up to this length, such as {@code id}, are common words in the names of variables. */
  private static final int SHORT_KEY = 4;

  /** The likeness to a key from which a name with the same beginning counts as meaning it. */
  private static final double ALIKE = 0.7;

  /** No key has that many words, and the search takes the square of their number. */
  private static final int MAX_WORDS = 12;

  /** What shells, images, units and command lines put before a name. The group is that name. */
  private static final Pattern AFTER_LEAD_IN =
      Pattern.compile(
          "(?:(?i:export|setenv|setx?|environment|env|declare|readonly|-[ex])(?=[\\s:=])|-D|[-\\s\"'$:=])++"
              + "([\\w.\\[\\]-]{1,200}+)");

  private final String warning;
  private final Optional<String> key;
  private final AtomicBoolean isTold = new AtomicBoolean();

  private NearMiss(String warning, Optional<String> key) {
    this.warning = warning;
    this.key = key;
  }

  /**
   * Returns the near miss that an unknown variable is; empty if it resembles no setting.
   *
   * @param rest the name without its prefix
   */
  static Optional<NearMiss> ofVariable(String name, String rest, SettingKeys keys) {
    String prefix = name.substring(0, name.length() - rest.length());
    return meantBy(rest, keys)
        .map(
            key ->
                new NearMiss(
                    "%s is ignored, because it is no setting; did you mean %s?"
                        .formatted(name, prefix + Settings.variable(key)),
                    Optional.of(key)));
  }

  /**
   * Returns the near miss that a line of a file is, such as {@code export PAXOS_ID=1}; empty if it
   * names no setting.
   *
   * @param prefix matches the names of settings, and its group is the rest
   * @throws IllegalArgumentException if the line has a password or a setting of TLS
   */
  static Optional<NearMiss> ofLine(String line, Pattern prefix, SettingKeys keys) {
    Matcher start = AFTER_LEAD_IN.matcher(line);
    Matcher own = prefix.matcher(start.lookingAt() ? start.group(1) : "");
    if (!own.matches()) {
      return Optional.empty();
    }
    String name = own.group();
    Optional<String> exact = find(own.group(1), keys);
    return exact
        .or(() -> meantBy(own.group(1).toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), keys))
        .map(
            key ->
                "the line with %s is ignored, because it begins with %s; write it as %s=VALUE"
                    .formatted(
                        name,
                        Values.quoted(line.substring(0, start.start(1)).strip()),
                        exact.isPresent()
                            ? name
                            : name.substring(0, own.start(1)) + Settings.variable(key)))
        .map(
            it -> {
              if (exact.filter(key -> key.matches(".*(password|tls).*")).isPresent()) {
                throw new IllegalArgumentException(it); // A port would lose its protection.
              }
              return new NearMiss(it, Optional.empty());
            });
  }

  /** Returns the longest key that some of the words spell, or else one that is spelt alike. */
  private static Optional<String> meantBy(String rest, SettingKeys keys) {
    String[] words = rest.split("_+", -1);
    if (words.length > MAX_WORDS) {
      return Optional.empty();
    }
    String best = "";
    for (int from = 0; from < words.length; from++) {
      for (int to = from + 1; to <= words.length; to++) {
        String part = String.join("_", Arrays.copyOfRange(words, from, to));
        Optional<String> named = otherName(part);
        String key = named.or(() -> find(part, keys)).orElse("");
        boolean isPlain =
            named.isPresent()
                || key.length() > SHORT_KEY
                || FILLER.matcher(rest.replace(part, "")).matches();
        best = isPlain && key.length() >= best.length() ? key : best;
      }
    }
    if (!best.isEmpty()) {
      return Optional.of(best);
    }
    String letters = Values.letters(rest);
    return Optional.of(keys.nearest(rest))
        .filter(it -> keys.likeness(rest) >= ALIKE && letters.regionMatches(0, it, 0, 3));
  }

  private static Optional<String> otherName(String part) {
    return OTHER_NAMES.entrySet().stream()
        .filter(it -> it.getKey().matcher(Values.letters(part)).matches())
        .map(Map.Entry::getValue)
        .findAny();
  }

  private static Optional<String> find(String name, SettingKeys keys) {
    try {
      return keys.find(name).map(SettingKeys::whole);
    } catch (IllegalArgumentException e) { // a name that is refused as a key names no setting
      return Optional.empty();
    }
  }

  /** Warns once, unless the setting is given: a script or a placeholder may have passed it on. */
  void tell(Settings settings, Consumer<String> log) {
    boolean isGiven =
        key.map(SettingKeys::family)
            .filter(
                it -> settings.givenKeys().stream().map(SettingKeys::family).anyMatch(it::equals))
            .isPresent();
    if (!isGiven && isTold.compareAndSet(false, true)) {
      log.accept(warning);
    }
  }
}
