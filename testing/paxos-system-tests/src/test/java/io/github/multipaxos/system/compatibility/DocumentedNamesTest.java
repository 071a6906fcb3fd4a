package io.github.multipaxos.system.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.server.coordination.CoordinationServer;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Holds the names that the user pages of the baseline show. The product has each of them, unless
 * its line begins with {@code gone} and the changelog names it.
 */
class DocumentedNamesTest {

  private static final Path ROOT = Path.of("../..");
  private static final Path LIST = Path.of("src/test/resources/compatibility/6a99f207/names.txt");
  private static final String GONE = "gone ";
  private static final String STARTER = "integration/paxos-spring-boot-starter/src/main/";

  /** The hash of the list without its marks. It changes only with the baseline. */
  private static final int HASH = 458085735;

  /** What the product has, in the form of the lines of the list. */
  private final Set<String> offered = new HashSet<>();

  record State(Table<String, Long> rows) {}

  record Add() implements Command<Rows, Long> {
    @Override
    public Long applyTo(Rows machine, Moment at) {
      return machine.add();
    }
  }

  static final class Rows extends TableMachine<State, Add, Long> {
    long add() {
      return state().rows().merge("a", 1L, Long::sum);
    }
  }

  @Test
  void noLineIsDeletedOrChanged() throws IOException {
    assertThat(names().hashCode())
        .as("the hash of %s; keep each line, and put '%s' before a removed name", LIST, GONE)
        .isEqualTo(HASH);
  }

  @Test
  void theChangelogNamesWhatIsGone() throws IOException {
    String quoted = String.join(" | ", find("docs/changelog.md", "`([^`\n]+)`"));
    List<String> gone = gone();

    assertThat(gone.stream().filter(it -> !isAnnounced(it, quoted, gone)))
        .as("names that docs/changelog.md lacks; give each a step, with the name in backticks")
        .isEmpty();
  }

  @Test
  void theProductHasAllOtherNames(@TempDir Path data) throws Exception {
    for (Class<?> type : ExportedApi.types()) {
      offered.add("type " + nameOf(type));
      addMembers("member " + nameOf(type) + " ", type, /* isInherited= */ false);
    }
    addTypesOfTheStarter();
    addCommand("paxos", Commands.paxos());
    addCommand("coordination-server", Commands.of(CoordinationServer.class));
    addValues("value ", new Yaml().load(read("deploy/chart/values.yaml")));
    addRoutes(data);
    // Other tests check that these pages are those of the product.
    add("code", find("docs/reference/codes.md", "(?m)^\\| `(\\w+)`"));
    add("metric", find("docs/reference/metrics.md", "(?m)^\\| `(\\w+)"));
    String help = Commands.paxos().getSubcommands().get("members").getUsageMessage(Ansi.OFF);
    add("edit", listed("edit").stream().filter(it -> help.contains("\n  " + it + " ")).toList());
    String metadata = STARTER + "resources/META-INF/spring-configuration-metadata.json";
    add("property", find(metadata, "\"name\": *\"([^\"]+)\""));
    for (String key : listed("setting")) {
      if (catchThrowable(() -> Settings.of(Map.of(key, "1"))) == null) {
        offered.add("setting " + key);
      }
    }
    for (String module : modulesIn("")) {
      String pom = module + "pom.xml";
      add("artifact", find(pom, "(?m)^  <artifactId>(.+)<"));
      find(pom, "<outputFile>.*/(.+)<")
          .forEach(it -> offered.add("jar " + module + "target/" + it));
    }

    assertThat(names().stream().filter(it -> !offered.contains(it)))
        .as("names that the product lacks; restore each, or put '%s' before it in %s", GONE, LIST)
        .containsExactlyElementsOf(gone());
  }

  /** Returns a folder and the modules below it, each with a slash at its end. */
  private static List<String> modulesIn(String folder) throws IOException {
    List<String> modules = new ArrayList<>(List.of(folder));
    for (String module : find(folder + "pom.xml", "(?m)^    <module>(.+)</module>")) {
      modules.addAll(modulesIn(folder + module + "/"));
    }
    return modules;
  }

  /** The name of a type or a subcommand that is gone also covers its members or options. */
  private static boolean isAnnounced(String line, String quoted, List<String> gone) {
    String[] words = line.split(" ", -1);
    String last = words[words.length - 1];
    String name =
        switch (words[0]) {
          case "type" -> simple(last);
          case "member" ->
              words[2].equals("extends")
                  ? simple(last)
                  : words[2].startsWith("new(") ? simple(words[1]) : words[2].split("\\(", 2)[0];
          case "command" -> line.substring("command ".length());
          case "property" -> last.replaceFirst("^paxos\\.", "");
          case "jar" -> Path.of(last).getFileName().toString();
          default -> last;
        };
    String owner =
        words[0].equals("member")
            ? "type " + words[1]
            : line.replaceFirst("^option (.*) \\S+$", "command $1");
    return Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])")
            .matcher(quoted)
            .find()
        || (!owner.equals(line) && gone.contains(owner));
  }

  private void addMembers(String prefix, Class<?> type, boolean isInherited) {
    List<Executable> callable = new ArrayList<>(List.of(type.getDeclaredMethods()));
    if (!isInherited) {
      callable.addAll(List.of(type.getDeclaredConstructors()));
    }
    callable.stream()
        .filter(it -> ExportedApi.isVisible(it.getModifiers()))
        .forEach(it -> offered.add(prefix + signatureOf(it)));
    Stream.of(type.getDeclaredFields())
        .filter(it -> ExportedApi.isVisible(it.getModifiers()))
        .forEach(it -> offered.add(prefix + it.getName()));
    Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(Objects::nonNull)
        .forEach(
            it -> {
              offered.add(prefix + "extends " + nameOf(it));
              addMembers(prefix, it, /* isInherited= */ true);
            });
  }

  /** Reads the sources, because this module lacks Spring. */
  private void addTypesOfTheStarter() throws IOException {
    for (String type : listed("type")) {
      String file = STARTER + "java/io/github/multipaxos/" + type.replace('.', '/') + ".java";
      if (Files.exists(ROOT.resolve(file)) && read(file).contains("\npublic ")) {
        offered.add("type " + type);
        add("member " + type, find(file, "(?m)^  public .* (\\w+)\\("));
      }
    }
  }

  private void addCommand(String name, CommandLine command) {
    offered.add("command " + name);
    add("option " + name, List.copyOf(command.getCommandSpec().optionsMap().keySet()));
    command.getSubcommands().forEach((word, it) -> addCommand(name + " " + word, it));
  }

  private void addValues(String prefix, Map<?, ?> values) {
    values.forEach(
        (key, value) -> {
          offered.add(prefix + key);
          if (value instanceof Map<?, ?> below) {
            addValues(prefix + key + ".", below);
          }
        });
  }

  private void addRoutes(Path data) throws Exception {
    String address = "127.0.0.1:" + Loopback.freePort();
    String ofCalls = "127.0.0.1:" + Loopback.freePort();
    var settings =
        Map.of(
            "development",
            true,
            "data",
            data,
            "status.listen",
            address,
            "status.changes",
            true,
            "serve.http.listen",
            ofCalls);
    HttpClient client = HttpClient.newHttpClient();
    try (var replica = Replica.start(new Rows(), Settings.of(settings))) {
      replica.whenReady().join();
      replica.propose(new Add()).join();
      for (String route : listed("route")) {
        String[] words =
            route
                .replace("/tables/NAME", "/tables/rows")
                .replace("/groups/NAME", "/groups/main")
                .replace("/requests/NAME", "/requests/Add")
                .replaceFirst("/row$", "/row?key=a")
                .split(" ", 2);
        boolean isCall = words[1].startsWith("/requests");
        var request =
            HttpRequest.newBuilder(URI.create("http://" + (isCall ? ofCalls : address) + words[1]))
                .header("Content-Type", isCall ? "application/json" : "application/x-paxos")
                .method(words[0], BodyPublishers.ofString(bodyOf(route)));
        int status = client.send(request.build(), BodyHandlers.discarding()).statusCode();
        if (!Set.of(400, 404, 405).contains(status)) {
          offered.add("route " + route);
        }
      }
    }
  }

  /** Returns valid arguments, because wrong ones get the same answer as an unknown path. */
  private static String bodyOf(String route) {
    if (route.matches("POST .*/members.*")) {
      return route.contains("/all/") ? "priority 1 3" : "priority 1 2";
    }
    return route.equals("POST /transfer") ? "1" : "";
  }

  private void add(String kind, List<String> names) {
    names.forEach(it -> offered.add(kind + " " + it));
  }

  private static String signatureOf(Executable member) {
    String parameters =
        Stream.of(member.getParameterTypes())
            .map(DocumentedNamesTest::nameOf)
            .collect(joining(",", "(", ")"));
    return member instanceof Method method
        ? method.getName() + parameters + " " + nameOf(method.getReturnType())
        : "new" + parameters;
  }

  private static String nameOf(Class<?> type) {
    return type.getTypeName().replaceFirst("^(io\\.github\\.multipaxos\\.|java\\.(\\w+\\.)+)", "");
  }

  private static String simple(String type) {
    return type.replaceFirst(".*[.$]", "");
  }

  private static Stream<String> lines() throws IOException {
    return Files.readAllLines(LIST).stream().filter(it -> !it.startsWith("#"));
  }

  private static List<String> names() throws IOException {
    return lines().map(it -> it.replaceFirst("^" + GONE, "")).toList();
  }

  private static List<String> gone() throws IOException {
    return lines()
        .filter(it -> it.startsWith(GONE))
        .map(it -> it.substring(GONE.length()))
        .toList();
  }

  private static List<String> listed(String kind) throws IOException {
    return names().stream()
        .filter(it -> it.startsWith(kind + " "))
        .map(it -> it.substring(kind.length() + 1))
        .toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }

  private static List<String> find(String file, String regex) throws IOException {
    return Pattern.compile(regex).matcher(read(file)).results().map(it -> it.group(1)).toList();
  }
}
