package io.github.multipaxos.spring.boot;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.unused.UnusedSettings;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.PropertyPlaceholderHelper;
import org.springframework.util.PropertyPlaceholderHelper.PlaceholderResolver;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the properties {@code paxos.*} that are in effect. Spring's binder does not serve: bound to
 * a map, {@code PAXOS_ELECTION_TIMEOUT} would not override {@code paxos.election-timeout}, and two
 * lists of members would be merged.
 */
final class PropertyScan {

  /** Spring takes the byte order mark of a properties file for three letters of the first name. */
  private static final String MARK = "\u00EF\u00BB\u00BF";

  private static final Pattern OWN = Pattern.compile("(" + MARK + ")?(?i)paxos[._].+");

  /** What ISO 8859-1 makes of a character of several bytes in UTF-8, or of Windows-1252. */
  private static final Pattern MISREAD =
      Pattern.compile("[\\xC2-\\xF4][\\x80-\\xBF]|[\\x80-\\x9F]");

  /** The keys in whose values every character counts. */
  private static final Pattern TEXT =
      Pattern.compile(".*(password|file|store|bundle|user|cluster|newin|data)");

  private static final Pattern LIST =
      Pattern.compile(
          "((?:groups.+)?(?:members|skipcommands|failcalls)|servers|serveaddresses)([0-9]*)");

  private static final PropertyPlaceholderHelper STRICT =
      new PropertyPlaceholderHelper("${", "}", ":", '\\', false);

  /** Leaves what it cannot resolve, which {@link Settings} refuses without showing a secret. */
  private static final PropertyPlaceholderHelper LENIENT =
      new PropertyPlaceholderHelper("${", "}", ":", '\\', true);

  private final ConfigurableEnvironment environment;
  private final Predicate<String> isWanted;
  private final Consumer<String> warnings;
  private final Map<String, Object> found = new LinkedHashMap<>();

  /** For each source, the keys of groups that look overridden, but may be of another group. */
  private final List<Map<String, Object>> hidden = new ArrayList<>();

  private final List<Prefixed> prefixed = new ArrayList<>();

  /** The keys that a source of higher precedence has set. */
  private final Set<String> taken = new HashSet<>();

  private boolean hasPasswordOfCommand;

  private PropertyScan(
      ConfigurableEnvironment environment, Predicate<String> isWanted, Consumer<String> warnings) {
    this.warnings = warnings;
    this.environment = environment;
    this.isWanted = isWanted;
  }

  /**
   * Adds the properties to empty settings.
   *
   * @param isWanted tests the letters of a key, in lower case
   */
  static Settings addTo(
      Settings none,
      ConfigurableEnvironment environment,
      Predicate<String> isWanted,
      Consumer<String> warnings) {
    PropertyScan scan = new PropertyScan(environment, isWanted, warnings);
    environment.getPropertySources().forEach(scan::add);
    Settings settings = none.with(scan.found, "paxos");
    for (Map<String, Object> values : scan.hidden) {
      settings = settings.or(none.with(values, "paxos"));
    }
    for (Prefixed each : scan.prefixed) {
      each.requireHarmless(none, settings);
    }
    if (scan.hasPasswordOfCommand
        && UnusedSettings.opensClientPort(settings)
        && settings.givenKeys().stream().noneMatch(it -> it.matches("(serve\\.)?password.*"))) {
      throw new IllegalArgumentException(
          "clients would need no password, because an application reads PAXOS_SERVE_PASSWORD, not"
              + " PAXOS_PASSWORD; rename that variable, or unset it");
    }
    return settings;
  }

  /** Spring would bind such a variable. To obey it now could move a member's data. */
  private record Prefixed(String name, String own, String value) {
    void requireHarmless(Settings none, Settings all) {
      Settings given;
      try {
        given = none.with(Map.of(own, value), "paxos");
      } catch (IllegalArgumentException e) {
        return; // not a setting
      }
      for (String key : given.givenKeys()) { // a placeholder may have passed it on
        if (!given.get(key, it -> it).equals(all.get(key, it -> it))) {
          throw new IllegalArgumentException(
              "%s is not read, because the starter's variables take no environment prefix; call it %s"
                  .formatted(name, own));
        }
      }
    }
  }

  private void add(PropertySource<?> source) {
    if (source instanceof CompositePropertySource composite) {
      composite.getPropertySources().forEach(this::add);
    } else if (!ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
      Set<String> keys = new HashSet<>();
      hidden.add(new LinkedHashMap<>());
      for (String name : namesIn(source)) {
        if (name.contains("\0") && name.replace("\0", "").contains("paxos")) { // UTF-16 or UTF-32
          throw new IllegalArgumentException(
              source.getName() + " is not text in UTF-8; convert it to that encoding");
        } else if (name.equals(MARK)
            && OWN.matcher(String.valueOf(source.getProperty(name))).matches()) {
          throw new IllegalArgumentException(
              source.getName()
                  + " has a space after its byte order mark, which hides its first setting; remove the space");
        }
        notePrefix(name, source);
        if (OWN.matcher(name).matches()
            && isWanted.test(keyOf(name))
            && !isPassedOver(name, source)) {
          keys.add(add(name, source));
        }
      }
      taken.addAll(keys);
    }
  }

  /** Spring Boot 4 has moved the method to another interface. */
  private static @Nullable String prefixOf(PropertySource<?> source) {
    for (Class<?> type : ClassUtils.getAllInterfacesForClassAsSet(source.getClass())) {
      if (type.getName().startsWith("org.springframework.boot.")) {
        Method getter = ClassUtils.getMethodIfAvailable(type, "getPrefix");
        if (getter != null) {
          return (String) ReflectionUtils.invokeMethod(getter, source);
        }
      }
    }
    return null;
  }

  private void notePrefix(String name, PropertySource<?> source) {
    String prefix = prefixOf(source);
    if (prefix != null && name.matches("(?i)" + Pattern.quote(prefix) + "_paxos_.+")) {
      String own = name.substring(prefix.length() + 1);
      if (isWanted.test(keyOf(own)) && !source.containsProperty(own)) {
        prefixed.add(new Prefixed(name, own, String.valueOf(source.getProperty(name))));
      }
    }
  }

  /** Returns whether a variable is merely inherited, and so must not hide a property either. */
  private boolean isPassedOver(String name, PropertySource<?> source) {
    if (name.equals("PAXOS_PASSWORD")) {
      hasPasswordOfCommand = true;
      warnings.accept(
          name
              + " is left to the command paxos; an application takes PAXOS_SERVE_PASSWORD or PAXOS_CLIENT_PASSWORD");
      return true;
    }
    if (name.matches("PAXOS_(BOOTSTRAP|SERVERS)")
        && String.valueOf(source.getProperty(name)).isBlank()) {
      warnings.accept(name + " is ignored, because it is empty");
      return true;
    }
    return false;
  }

  /** Asks a source that cannot list its names for each key. */
  private static List<String> namesIn(PropertySource<?> source) {
    return source instanceof EnumerablePropertySource<?> listed
        ? List.of(listed.getPropertyNames())
        : Stream.concat(Settings.keys().stream(), PaxosProperties.OWN_KEYS.stream())
            .map(key -> "paxos." + key)
            .filter(source::containsProperty)
            .toList();
  }

  /** Returns what all spellings of a key have in common. */
  private static String keyOf(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "").substring("paxos".length());
  }

  /** Returns the key that the property takes from later sources. */
  private String add(String name, PropertySource<?> source) {
    String key =
        keyOf(name)
            .replace("passwordfile", "password")
            .replaceFirst("^(serve|sessions)(?=max|idle)", "");
    Matcher list = LIST.matcher(key);
    String whole = list.matches() ? list.group(1) : key;
    if (taken.contains(whole) || taken.contains(key)) {
      if (key.startsWith("group")) {
        hide(name, source);
      }
      return key;
    }
    Object value = resolved(name, source);
    found.putIfAbsent(name, value);
    // As elsewhere in Spring, a list is replaced as a whole, and a map entry by entry.
    return whole.endsWith("members") && !value.toString().contains("=") ? key : whole;
  }

  private void hide(String name, PropertySource<?> source) {
    try {
      Object value = resolved(name, source);
      if (Settings.of(Map.of(name, value), "paxos").has("groups")) {
        hidden.get(hidden.size() - 1).put(name, value);
      }
    } catch (IllegalArgumentException e) { // such as a placeholder, which is there to be overridden
      warnings.accept(name + " is overridden, and not valid itself");
    }
  }

  private Object resolved(String name, PropertySource<?> source) {
    Object value = decoded(name, source.getProperty(name));
    String key = keyOf(name);
    boolean isPassword = key.endsWith("password");
    if (value instanceof String written && source.getName().contains(".properties")) {
      // Settings remove the quotes around every other value.
      value = isPassword ? written.replaceFirst("^([\"'])(.*)\\1\\s*$", "$2") : written;
    }
    boolean isText = TEXT.matcher(key).matches();
    String text = text(name, value, it -> isText, isPassword);
    // A whole number is a usual part of a name, as in /data/${paxos.id}.
    Predicate<Object> needsQuotes =
        it -> isPassword || (isText && (it instanceof Boolean || it instanceof Double));
    PlaceholderResolver others =
        other ->
            environment.getPropertySources().stream()
                .map(it -> it.getProperty(other))
                .filter(Objects::nonNull)
                .findFirst()
                .map(it -> text(other, decoded(other, it), needsQuotes, isPassword))
                .orElse(null);
    try {
      if (isPassword) {
        // What strict resolution leaves of a placeholder was escaped.
        String password = STRICT.replacePlaceholders(text, others);
        return password.matches("(?s).*\\$\\{.*}.*") ? Secret.of(password) : password;
      }
      return LENIENT.replacePlaceholders(text, others);
    } catch (PlaceholderResolutionException e) {
      return text; // unresolved, or a circle of references; Spring's message would show the value
    }
  }

  /** Refuses a value that Spring has garbled, because it reads properties files as ISO 8859-1. */
  private @Nullable Object decoded(String name, @Nullable Object value) {
    if (value instanceof String text
        && MISREAD.matcher(text).find()
        && environment.getPropertySources().stream()
            .anyMatch(
                it -> it.getName().contains(".properties") && text.equals(it.getProperty(name)))) {
      throw new IllegalArgumentException(
          name
              + " has characters outside ASCII, and Spring reads a properties file as ISO 8859-1; write it with"
              + " Unicode escapes, or in YAML. If a directory of the garbled name holds data, move it first");
    }
    return value;
  }

  /** YAML reads {@code 010} as 8, {@code 1.10} as 1.1 and {@code no} as false. */
  private static String text(
      String name, @Nullable Object value, Predicate<Object> needsQuotes, boolean isSecret) {
    if ((value instanceof Number || value instanceof Boolean) && needsQuotes.test(value)) {
      throw new IllegalArgumentException(
          name
              + " is text, but was read as a number or a switch; put it in quotes"
              + (isSecret ? "" : ". A member that has run with it needs \"" + value + "\""));
    }
    return value instanceof Collection<?> list
        ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
        : Objects.toString(value, "");
  }
}
