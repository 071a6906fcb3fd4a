package io.github.multipaxos.operations.jvm;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns off the JVM's cache of host names, which would hide a peer's new address for 30 seconds and
 * a new name for 10. Nodes and clients look a name up only to connect.
 */
public final class NameCache {

  private static final String FOUND = "networkaddress.cache.ttl";
  private static final String MISSING = "networkaddress.cache.negative.ttl";

  /** The value of {@link #MISSING} in the file {@code java.security} as the JDK ships it. */
  private static final String SHIPPED = "10";

  private NameCache() {}

  /** Keeps what the operator has set. Has no effect after the JVM's first lookup. */
  public static void disable() {
    settings(Security::getProperty, System.getProperties()).forEach(Security::setProperty);
  }

  /** Returns the security properties to set, given the present ones and the system properties. */
  static Map<String, String> settings(
      Function<String, @Nullable String> security, Properties system) {
    Map<String, String> settings = new HashMap<>();
    if (security.apply(FOUND) == null) {
      settings.put(FOUND, seconds(system, "sun.net.inetaddr.ttl", FOUND));
    }
    String missing = security.apply(MISSING);
    if (missing == null || (missing.equals(SHIPPED) && !isInOwnFile(system, MISSING))) {
      settings.put(MISSING, seconds(system, "sun.net.inetaddr.negative.ttl", MISSING));
    }
    return settings;
  }

  private static String seconds(Properties system, String name, String otherName) {
    return system.getProperty(name, system.getProperty(otherName, "0"));
  }

  /** Returns whether the operator's own file of security properties has this one. */
  private static boolean isInOwnFile(Properties system, String name) {
    String file = system.getProperty("java.security.properties");
    if (file == null) {
      return false;
    }
    String place = file.startsWith("=") ? file.substring(1) : file;
    try (InputStream in =
        Files.newInputStream(
            place.startsWith("file:") ? Path.of(URI.create(place)) : Path.of(place))) {
      Properties own = new Properties();
      own.load(in);
      return own.containsKey(name);
    } catch (IOException | IllegalArgumentException e) {
      return true; // the JVM may have read it all the same
    }
  }
}
