package io.github.multipaxos.system.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Guards the properties and the module of the starter. It reads the sources, because this module
 * lacks Spring. A test of the starter checks that its metadata has exactly the keys that it
 * accepts.
 */
class StarterTest {

  private static final Path MAIN = Path.of("../paxos-spring-boot-starter/src/main");

  private final List<String> lines = new ArrayList<>();

  @Test
  void keepsItsPropertiesAndExports() throws IOException {
    String metadata = "resources/META-INF/spring-configuration-metadata.json";
    add("property", metadata, "\"name\": *\"([^\"]+)\"");
    add("module", "java/module-info.java", "(?m)^module (\\S+)");
    add("exports", "java/module-info.java", "exports (\\S+);");

    RecordedLines.check("starter.txt", lines);
  }

  private void add(String kind, String file, String pattern) throws IOException {
    Pattern.compile(pattern)
        .matcher(Files.readString(MAIN.resolve(file)))
        .results()
        .forEach(it -> lines.add(kind + " " + it.group(1)));
  }
}
