package io.github.multipaxos.operations.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NameCacheTest {

  private static final String FOUND = "networkaddress.cache.ttl";
  private static final String MISSING = "networkaddress.cache.negative.ttl";
  private static final Map<String, String> JDK = Map.of(MISSING, "10");

  @Test
  void cachesNeitherAddressesNorFailures() {
    assertThat(settings(JDK, Map.of())).isEqualTo(Map.of(FOUND, "0", MISSING, "0"));
  }

  @Test
  void keepsTheSecurityPropertiesOfTheOperator() {
    assertThat(settings(Map.of(FOUND, "60", MISSING, "5"), Map.of())).isEmpty();
  }

  @Test
  void usesTheSystemPropertiesOfTheOperator() {
    Map<String, String> wanted = Map.of(FOUND, "7", MISSING, "10");

    assertThat(settings(JDK, wanted)).isEqualTo(wanted);
    assertThat(
            settings(
                JDK, Map.of("sun.net.inetaddr.ttl", "7", "sun.net.inetaddr.negative.ttl", "10")))
        .isEqualTo(wanted);
  }

  @Test
  void tellsTheOperatorsTenSecondsFromThoseOfTheJdk(@TempDir Path directory) throws IOException {
    Path own = Files.writeString(directory.resolve("own"), MISSING + "=10");
    Path other = Files.writeString(directory.resolve("other"), "keystore.type=pkcs12");

    for (String place : List.of(own.toString(), "=" + own, own.toUri().toString())) {
      assertThat(settings(JDK, Map.of("java.security.properties", place))).containsOnlyKeys(FOUND);
    }
    assertThat(settings(JDK, Map.of("java.security.properties", other.toString())))
        .containsEntry(MISSING, "0");
  }

  private static Map<String, String> settings(
      Map<String, String> security, Map<String, String> system) {
    Properties properties = new Properties();
    system.forEach(properties::setProperty);
    return NameCache.settings(security::get, properties);
  }
}
