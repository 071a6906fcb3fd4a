package io.github.multipaxos.spring.boot;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.text.unused.UnusedSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/** The properties {@code paxos.*}: the {@link Settings} of a node, and the keys of the starter. */
final class PaxosProperties {

  /** The keys that {@link Settings} does not have. */
  static final List<String> OWN_KEYS =
      List.of(
          "enabled",
          "readiness",
          "test-member",
          "coordination",
          "main",
          "ssl-bundle",
          "client.ssl-bundle",
          "serve.ssl-bundle",
          "transactions.enabled",
          "transactions.max-connections",
          "transactions.connection-timeout");

  private static final Settings NONE = Settings.forProgram(OWN_KEYS, key -> "paxos." + key);

  private static final String OF_CLIENTS =
      "enabled|readiness|test-member|bootstrap|servers|trusted-network|password.*|client\\..*|tls\\.(?!reload).*"
          + "|transactions\\..*|coordination|main";

  private final Settings settings;

  /** The letters of the keys that a training run has left unread; null in any other run. */
  private final @Nullable Set<String> unread;

  private PaxosProperties(Settings settings, @Nullable Set<String> unread) {
    this.unread = unread;
    this.settings = settings;
    settings.refuse(
        key -> key.startsWith("transactions.") && !settings.has("transactions.enabled"),
        "has no effect without paxos.transactions.enabled; set that, or remove it");
    if (isRemote()) {
      settings.refuse(
          key -> !key.matches(OF_CLIENTS),
          "is for a member, but paxos.servers makes this application a remote client; remove one"
              + " of them");
    } else {
      settings.refuse(
          key -> key.matches("client\\.(user|password.*|ssl-bundle)"),
          "needs paxos.servers; the port of a member has paxos.serve.*");
      settings.refuse(
          key -> key.startsWith("password") && !settings.has("serve"),
          "protects nothing without paxos.serve.listen or paxos.servers; remove it");
    }
  }

  /**
   * Reads the properties.
   *
   * @throws IllegalArgumentException if a key is unknown, or keys contradict each other
   */
  static PaxosProperties of(ConfigurableEnvironment environment, Consumer<String> warnings) {
    Function<Predicate<String>, Settings> scan =
        isWanted -> PropertyScan.addTo(NONE, environment, isWanted, warnings);
    if (!scan.apply("enabled"::equals).get("enabled", Values::bool).orElse(true)) {
      return new PaxosProperties(NONE, null);
    }
    boolean isTest = scan.apply("testmember"::equals).isOn("test-member");
    if (TrainingRun.isOn() && !isTest) {
      Set<String> unread = new HashSet<>();
      Predicate<String> isRead =
          key -> {
            if (TestMember.ignores(key)) {
              unread.add(key);
            }
            return !unread.contains(key);
          };
      return new PaxosProperties(scan.apply(isRead), unread);
    }
    Settings settings = scan.apply(key -> !isTest || !TestMember.ignores(key));
    PaxosProperties properties = new PaxosProperties(settings, null);
    UnusedSettings.ofApplication(settings, warnings);
    return properties;
  }

  boolean isEnabled() {
    // An image sets bootstrap for every program, so alone it asks for nothing.
    return settings.givenKeys().stream().anyMatch(key -> !key.matches("bootstrap|test-member"))
        || hasTemporaryMember()
        || isRemote();
  }

  boolean isTestMember() {
    return settings.isOn("test-member");
  }

  boolean isRemote() {
    return asksFor("servers");
  }

  /** Returns whether a member is a {@link TestMember}, as it is in a training run too. */
  boolean hasTemporaryMember() {
    return isTestMember() || (unread != null && !isRemote());
  }

  /**
   * Like {@link Settings#has}, but also knows the unread keys, so that a training run has all
   * beans.
   */
  boolean asksFor(String part) {
    return settings.has(part)
        || (unread != null
            && unread.stream().anyMatch(it -> it.matches(part + "((http)?listen|address|[0-9]*)")));
  }

  Settings settings() {
    return settings;
  }
}
