package io.github.multipaxos.spring.boot;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.Values;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;

/** The properties {@code paxos.*}: the {@link Settings} of a node, and the keys of the starter. */
final class PaxosProperties {

  /** The keys that {@link Settings} does not have. */
  static final List<String> OWN_KEYS =
      List.of(
          """
          enabled readiness ssl-bundle servers
          client.ttl client.grace client.timeout client.user client.password client.ssl-bundle
          serve.listen serve.addresses serve.password serve.ssl-bundle serve.certificates
          serve.trusted-network
          """
              .split("\\s+"));

  private record Given(String name, String text) {}

  private final Map<String, Given> own = new HashMap<>();
  private final Settings settings;
  private final boolean isEnabled;

  private PaxosProperties(Map<String, String> all) {
    Map<String, String> ofNode = new LinkedHashMap<>();
    all.forEach(
        (name, text) -> {
          String key =
              PropertyScan.keyOf(name).replaceFirst("^(servers|serveaddresses)[0-9]+$", "$1");
          OWN_KEYS.stream()
              .filter(it -> PropertyScan.letters(it).equals(key))
              .findFirst()
              .ifPresentOrElse(it -> add(it, new Given(name, text)), () -> ofNode.put(name, text));
        });
    boolean isAllowed = get("enabled", Values::bool).orElse(true);
    this.settings = settingsOf(isAllowed ? ofNode : Map.of());
    this.isEnabled = isAllowed && (hasOwn("") || hasSettings(""));
    if (isEnabled && isRemote()) {
      refuseKeysOfMembers();
    } else if (isEnabled) {
      refuseKeysOfClients();
    }
  }

  /**
   * Reads the properties.
   *
   * @throws IllegalArgumentException if a key is unknown, or keys contradict each other
   */
  static PaxosProperties of(ConfigurableEnvironment environment) {
    return new PaxosProperties(PropertyScan.of(environment));
  }

  private void add(String key, Given given) {
    own.merge(
        key,
        given,
        (first, next) -> {
          if (key.equals("servers") || key.equals("serve.addresses")) {
            return new Given(first.name(), first.text() + "," + next.text());
          } else if (first.text().equals(next.text())) {
            return first;
          }
          throw new IllegalArgumentException(
              first.name() + " and " + next.name() + " give one setting two values; remove one");
        });
  }

  private static Settings settingsOf(Map<String, String> values) {
    try {
      return Settings.of(values, "paxos");
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      throw message.startsWith("unknown setting")
          ? new IllegalArgumentException(
              message + ". The starter adds these keys: " + String.join(", ", OWN_KEYS))
          : e;
    }
  }

  private void refuseKeysOfMembers() {
    Stream.concat(
            Settings.keys().stream()
                .filter(this::hasSetting)
                .filter(key -> !key.equals("trusted-network")),
            own.keySet().stream().filter(it -> it.startsWith("serve.") || it.equals("ssl-bundle")))
        .findFirst()
        .ifPresent(
            key -> {
              throw new IllegalArgumentException(
                  "paxos.servers makes this application a remote client, but paxos."
                      + key
                      + " is for a member; remove one of them");
            });
  }

  private void refuseKeysOfClients() {
    for (String key : List.of("client.user", "client.password", "client.ssl-bundle")) {
      if (own.containsKey(key)) {
        throw new IllegalArgumentException(
            "paxos." + key + " needs paxos.servers; the port of a member has paxos.serve.*");
      }
    }
  }

  boolean isEnabled() {
    return isEnabled;
  }

  boolean isRemote() {
    return own.containsKey("servers");
  }

  Settings settings() {
    return settings;
  }

  /** Returns whether one of the {@link #OWN_KEYS} with a prefix is given. */
  boolean hasOwn(String prefix) {
    return own.keySet().stream().anyMatch(key -> key.startsWith(prefix));
  }

  /** Returns whether one of the {@link Settings#keys} with a prefix is given. */
  boolean hasSettings(String prefix) {
    return Settings.keys().stream().anyMatch(key -> key.startsWith(prefix) && hasSetting(key));
  }

  private boolean hasSetting(String key) {
    return settings.get(key, Function.identity()).isPresent();
  }

  /** Passes the value of one of the {@link #OWN_KEYS} to a setter, if it is given. */
  void apply(String key, Consumer<String> setter) {
    get(
        key,
        text -> {
          setter.accept(text);
          return text;
        });
  }

  /** Returns the value of one of the {@link #OWN_KEYS}. A parser's exception gets the name. */
  <T> Optional<T> get(String key, Function<String, T> parser) {
    Given given = own.get(key);
    if (given == null) {
      return Optional.empty();
    } else if (given.text().isBlank()) {
      throw new IllegalArgumentException(
          given.name() + " has no value; give it one, or leave it out");
    }
    try {
      return Optional.of(parser.apply(given.text()));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(given.name() + ": " + e.getMessage(), e);
    }
  }
}
