package io.github.multipaxos.spring.boot;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Finds the properties {@code paxos.*} that are in effect. Spring's binder does not serve: bound to
 * a map, {@code PAXOS_ELECTION_TIMEOUT} would not override {@code paxos.election-timeout}, and two
 * lists of members would be merged.
 */
final class PropertyScan {

  private static final Pattern OWN = Pattern.compile("(?i)paxos[._].+");
  private static final Pattern LIST = Pattern.compile("(members|servers|serveaddresses)([0-9]*)");

  /** What {@code paxos lock} and {@code paxos elect} give the program that they run, or need. */
  private static final Pattern FROM_COMMAND =
      Pattern.compile("PAXOS_(LOCK_TOKEN|LOCK_NAME|PASSWORD|BOOTSTRAP)");

  private final ConfigurableEnvironment environment;
  private final Map<String, String> found = new LinkedHashMap<>();

  /** The keys that a source of higher precedence has set. */
  private final Set<String> taken = new HashSet<>();

  private PropertyScan(ConfigurableEnvironment environment) {
    this.environment = environment;
  }

  /** Returns the values under their names as the user has spelt them. */
  static Map<String, String> of(ConfigurableEnvironment environment) {
    PropertyScan scan = new PropertyScan(environment);
    environment.getPropertySources().forEach(scan::add);
    return scan.found;
  }

  /** Returns what all spellings of a key have in common. */
  static String letters(String key) {
    return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /** Returns the {@link #letters} of a name without its prefix. */
  static String keyOf(String name) {
    return letters(name.substring("paxos.".length()));
  }

  private void add(PropertySource<?> source) {
    if (source instanceof CompositePropertySource composite) {
      composite.getPropertySources().forEach(this::add);
    } else if (source instanceof EnumerablePropertySource<?> listed) {
      Set<String> keys = new HashSet<>();
      for (String name : listed.getPropertyNames()) {
        if (OWN.matcher(name).matches() && !FROM_COMMAND.matcher(name).matches()) {
          keys.add(add(name, text(listed.getProperty(name))));
        }
      }
      taken.addAll(keys);
    }
  }

  /** Returns the key that the property takes from later sources. */
  private String add(String name, String value) {
    String key = keyOf(name);
    Matcher list = LIST.matcher(key);
    String whole = list.matches() ? list.group(1) : key;
    // As elsewhere in Spring, a list is replaced as a whole, and a map entry by entry.
    boolean isMapEntry = whole.equals("members") && !key.equals(whole) && !value.contains("=");
    if (!taken.contains(whole) && !taken.contains(key)) {
      found.putIfAbsent(name, value);
    }
    return isMapEntry ? key : whole;
  }

  private String text(@Nullable Object value) {
    return value instanceof Collection<?> list
        ? list.stream().map(this::text).collect(Collectors.joining(","))
        : environment.resolvePlaceholders(Objects.toString(value, ""));
  }
}
