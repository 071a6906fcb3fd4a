package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.examples.kv.KvServer;
import io.github.multipaxos.server.coordination.CoordinationServer;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that a user can follow each page and each message that names a setting. */
class NamedSettingsTest {

  private static final Path ROOT = Path.of("../..");

  /** The pages for users, and the code of what the servers and the starter contain. */
  private static final List<String> FOLDERS =
      Stream.concat(
              Stream.of("docs/use", "docs/operate", "docs/reference"),
              Stream.of(
                      "paxos-core",
                      "paxos-log",
                      "paxos-transport-netty",
                      "services/paxos-client",
                      "services/paxos-coordination",
                      "integration/paxos-operations",
                      "integration/paxos-cli",
                      "integration/paxos-server",
                      "integration/paxos-spring-boot-starter")
                  .map(module -> module + "/src/main/java"))
          .toList();

  private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\n]|\\\\.)*+)\"");

  /** Helm has an option {@code --set} too, which names values of the chart. */
  private static final String HELM_VALUES = "(?m)^helm .*|--set env\\.";

  /** A word that looks like a limit or a time, follows an advice, or is given as a key. */
  private static final Pattern SETTING =
      Pattern.compile(
          """
          (?<![\\w.-]) (?: (?:max|min)[A-Z]\\w+ | [a-z]\\w*(?:Timeout|Bytes|Delay|Duration) ) (?![\\w(])
          | (?<=(?:[Rr]aise|[Ll]ower|[Rr]educe|[Ii]ncrease|[Ss]et)\\s`?) [a-z]+[A-Z]\\w+ (?![\\w(])
          | (?<=--set\\s) [a-z][\\w.-]+ (?==)
          | (?<![\\w./-]) (?:serve|sessions|tls)\\.[a-z][a-z.-]*[a-z] (?![\\w(*]|\\.\\*)
          """,
          Pattern.COMMENTS);

  /** Names of methods and fields, and the prefix of several keys. */
  private static final Set<String> NO_SETTINGS =
      Set.of(
          "backlogBytes",
          "clientAddresses",
          "diskBytes",
          "maxMicros",
          "orTimeout",
          "serve.tls",
          "storedBytes",
          "toBytes",
          "withLockDelay");

  /** Parts of a state machine's code, which the pages describe as such. */
  private static final Set<String> SESSION_LIMITS =
      Set.of("maxBytes", "maxInFlightCommands", "maxResultBytes", "maxTtlMillis");

  private static Set<String> namedSettings() throws IOException {
    Set<String> names = new TreeSet<>();
    for (String folder : FOLDERS) {
      for (Path file : filesIn(folder)) {
        String text = Files.readString(file);
        Stream<String> prose =
            file.toString().endsWith(".md")
                ? Stream.of(text.replaceAll("(?s)```java.*?```", "").replaceAll(HELM_VALUES, ""))
                : LITERAL
                    .matcher(text)
                    .results()
                    .map(it -> it.group(1))
                    .filter(it -> it.contains(" "));
        prose.flatMap(it -> SETTING.matcher(it).results()).forEach(it -> names.add(it.group()));
      }
    }
    names.removeIf(it -> NO_SETTINGS.contains(it) || it.matches(".*\\.(md|crt|key)"));
    names.removeAll(SESSION_LIMITS);
    return names;
  }

  private static List<Path> filesIn(String folder) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
      return files.filter(it -> it.toString().matches(".*\\.(md|java)")).toList();
    }
  }

  @Test
  void eachExistsInBothServersAndInTheStarter() throws Exception {
    Set<String> names = namedSettings();
    String ofStarter =
        Files.readString(
            ROOT.resolve(
                "integration/paxos-spring-boot-starter/src/main/resources/META-INF/spring-configuration-metadata.json"));

    assertThat(names).contains("electionTimeout", "maxWatches");
    assertThat(names)
        .allSatisfy(
            name -> {
              boolean isOfSpring = name.endsWith("ssl-bundle");
              String key = isOfSpring ? name : Settings.of(Map.of(name, "1")).givenKeys().get(0);
              assertThat(ofStarter).contains("\"paxos." + key + "\"");
              if (!isOfSpring && !name.endsWith("password")) { // no password on a command line
                assertThat(answer(KvServer.class, name)).contains("--id is missing");
                assertThat(answer(CoordinationServer.class, name)).contains("--id is missing");
              }
            });
  }

  @Test
  void aLimitThatWouldChangeWhatTheLogDoesIsRefusedWithTheReason() {
    assertThat(SESSION_LIMITS)
        .allSatisfy(
            name ->
                assertThat(answer(CoordinationServer.class, name)).contains(name, "is no setting"));
  }

  /** Returns why a server does not start with this setting alone. */
  private static String answer(Class<?> server, String name) throws Exception {
    StringWriter err = new StringWriter();
    Method factory = server.getDeclaredMethod("commandLine");
    factory.setAccessible(true);
    ((CommandLine) factory.invoke(null)).setErr(new PrintWriter(err)).execute("--set", name + "=1");
    return err.toString();
  }
}
