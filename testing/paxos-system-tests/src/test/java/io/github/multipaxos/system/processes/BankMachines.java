package io.github.multipaxos.system.processes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The machines of the manual. Each has a directory, three ports on the loopback interface, a
 * settings file and a shell. The processes resolve the machines' names through a file.
 */
final class BankMachines implements AutoCloseable {

  private static final List<String> NAMES =
      List.of("a", "b", "c", "d", "e", "f", "teller", "operator", "ca");
  private static final List<String> PORTS = List.of("7001", "7101", "8081");
  private static final Pattern READY = Pattern.compile("this node \\(\\d+\\) is ready");
  private static final Pattern ADDRESS =
      Pattern.compile("\\b([a-f]|0\\.0\\.0\\.0|127\\.0\\.0\\.1):(7001|7101|8081)");

  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private final Site site;
  private final Path hostsFile;

  BankMachines(Path directory) throws IOException {
    site = Site.in(directory);
    hostsFile =
        Files.writeString(
            directory.resolve("hosts"), "127.0.0.1 localhost " + String.join(" ", NAMES) + "\n");
    for (String name : NAMES) {
      machines.put(name, new Machine(directory.resolve(name)));
    }
  }

  Machine get(String name) {
    return Objects.requireNonNull(machines.get(name));
  }

  private Jvm jvm() {
    return Jvm.small(128).add("-Djdk.net.hosts.file=" + hostsFile);
  }

  @Override
  public void close() {
    site.close();
  }

  /** A machine, whose settings and commands are written as in the manual. */
  final class Machine {

    private final Path directory;
    private final List<Integer> ports = KvCluster.freePorts(PORTS.size());
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<Child> programs = new ArrayList<>();
    private String exports = "";

    private Machine(Path directory) throws IOException {
      this.directory = directory;
      Files.createDirectories(directory.resolve("etc"));
    }

    /** Sets the keys of a block of properties. */
    Machine set(String properties) {
      properties.lines().map(it -> it.split("=", 2)).forEach(it -> settings.put(it[0], it[1]));
      return this;
    }

    /** Applies a diff to the settings. Each line that it removes must be there. */
    Machine edit(String diff) {
      for (String line : diff.lines().toList()) {
        String[] entry = line.substring(1).split("=", 2);
        if (line.startsWith("-")) {
          assertThat(settings.remove(entry[0])).as(line).isEqualTo(entry[1]);
        } else {
          settings.put(entry[0], entry[1]);
        }
      }
      return this;
    }

    Machine remove(String... keys) {
      settings.keySet().removeAll(List.of(keys));
      return this;
    }

    Machine copySettingsOf(Machine other) {
      settings.putAll(other.settings);
      return this;
    }

    /** Copies the files that were issued for this machine to its /etc/bank. */
    void installCertificates() throws IOException {
      try (Stream<Path> files = Files.list(get("ca").directory.resolve(directory.getFileName()))) {
        for (Path file : files.toList()) {
          Path target = directory.resolve("etc").resolve(file.getFileName());
          Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }

    Path directory() {
      return directory;
    }

    /** Runs a block of commands, which must succeed. Its exports hold for later blocks too. */
    String run(String commands) throws IOException {
      ProcessBuilder shell = jvm().jar(PaxosTool.JAR).builder();
      String paxos = shell.command().stream().map(it -> "'" + it + "'").collect(joining(" "));
      shell.command("sh", "-ec", "paxos() { " + paxos + " \"$@\"; }\n" + local(exports + commands));
      shell.environment().put("PAXOS_ENDPOINT", local("127.0.0.1:8081"));
      exports += commands.replaceAll("(?m)^(?!export ).*\n?", "");
      return launch("shell", shell).awaitSuccess();
    }

    /** Starts a program with this machine's settings file as its first argument. */
    Child start(Path release, String program, String... arguments) throws IOException {
      String text = settings.entrySet().stream().map(it -> local(it + "\n")).collect(joining());
      Path file = Files.writeString(directory.resolve("settings.properties"), text);
      // That jar has the whole library, and an archive of its classes shortens each start.
      Jvm jvm = jvm().addAll(ClassArchive.optionsFor(KvProcess.JAR));
      jvm.add("-cp", KvProcess.JAR + File.pathSeparator + release, program, file);
      programs.add(launch(program, jvm.addAll(List.of(arguments)).builder()));
      return program();
    }

    /** Runs a program to its end, and returns what it has printed. */
    String call(Path release, String program, String... arguments) throws IOException {
      return start(release, program, arguments).awaitSuccess();
    }

    /** Returns the program that was started last. */
    Child program() {
      return programs.get(programs.size() - 1);
    }

    /** Reads the log, because probes would cost the server a TLS handshake each. */
    void awaitReady() {
      program().awaitMatch(READY);
      assertThat(program().isAlive()).as(program().output()).isTrue();
    }

    private Child launch(String name, ProcessBuilder builder) throws IOException {
      return site.launch(
          directory.getFileName() + "-" + name, builder.directory(directory.toFile()));
    }

    /** Replaces the addresses and directories of the manual by those of the test. */
    private String local(String text) {
      return ADDRESS
          .matcher(text)
          .replaceAll(
              it -> {
                boolean isNamed = machines.containsKey(it.group(1));
                Machine machine = isNamed ? get(it.group(1)) : this;
                int port = machine.ports.get(PORTS.indexOf(it.group(2)));
                return (isNamed ? it.group(1) : "127.0.0.1") + ":" + port;
              })
          .replace("/var/lib/", directory + "/")
          .replace("/etc/bank/", directory + "/etc/");
    }
  }
}
