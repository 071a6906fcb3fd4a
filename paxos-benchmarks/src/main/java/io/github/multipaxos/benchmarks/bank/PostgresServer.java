package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.benchmarks.replicate.FailedRunException;
import io.github.multipaxos.testkit.process.ProcessSuspension;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL server from the installed programs, with its default durability. */
public final class PostgresServer implements Server {

  /** The shell ends the server when its stdin is closed, so the server never outlives this JVM. */
  private static final String SCRIPT =
      "trap '' HUP INT TERM; \"$@\" & read -r line; kill -QUIT $! 2>/dev/null; wait";

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final Site site;
  private final Path programs;
  private final Path directory;
  private final int port = Loopback.freePort();
  private final String password = UUID.randomUUID().toString();
  private final List<ProcessSuspension> suspensions = new CopyOnWriteArrayList<>();
  private @Nullable Process shell;

  private PostgresServer(Site site, Path programs, Path directory) {
    this.site = site;
    this.programs = programs;
    this.directory = directory;
  }

  /** Returns the directory of the server's programs, from the PATH or from Debian's package. */
  public static Optional<Path> programs() {
    List<Path> candidates = new ArrayList<>();
    for (String entry : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
      candidates.add(Path.of(entry));
    }
    File[] versions = new File("/usr/lib/postgresql").listFiles();
    if (versions != null) {
      Stream.of(versions)
          .sorted(Comparator.reverseOrder())
          .forEach(it -> candidates.add(it.toPath().resolve("bin")));
    }
    return candidates.stream()
        .filter(it -> Files.isExecutable(it.resolve("initdb")))
        .filter(it -> Files.isExecutable(it.resolve("postgres")))
        .map(Path::toAbsolutePath)
        .findFirst();
  }

  /** Creates and starts a server. Its directory is beside the site's, because its owner differs. */
  static Database create(Site site, Path parent, String name, String table)
      throws IOException, InterruptedException, FailedRunException {
    Path programs =
        programs()
            .orElseThrow(
                () ->
                    new FailedRunException(
                        "PostgreSQL's initdb is neither in the PATH nor under /usr/lib/postgresql;"
                            + " install it, or leave out --postgres to use H2"));
    PostgresServer server = new PostgresServer(site, programs, site.newDirectory(parent));
    server.initialize();
    server.start();
    return new Database(name, server.url(), table, server);
  }

  private String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bank&password=" + password;
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private void initialize() throws IOException, InterruptedException, FailedRunException {
    Path secret = Files.writeString(directory.resolve("password"), password);
    if (isRoot()) {
      var nobody =
          directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
      Files.setOwner(directory, nobody);
      Files.setOwner(secret, nobody);
    }
    List<String> command = new ArrayList<>(List.of(programs.resolve("initdb").toString()));
    command.addAll(List.of("-D", "data", "-U", "bank", "--pwfile=password", "--no-sync"));
    command.addAll(List.of("--auth=scram-sha-256", "--no-locale", "--encoding=UTF8"));
    if (site.own(() -> run(command), Process::waitFor).waitFor() != 0) {
      throw new FailedRunException(
          "initdb failed"
              + (isRoot() ? " as the user nobody, who must be able to reach " + directory : "")
              + ": "
              + lastOutput());
    }
  }

  private Process run(List<String> program) throws IOException {
    List<String> command = new ArrayList<>();
    if (isRoot()) { // which PostgreSQL refuses
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
    }
    command.addAll(program);
    return new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start();
  }

  private String lastOutput() throws IOException {
    List<String> lines =
        Files.readAllLines(directory.resolve("output"), StandardCharsets.ISO_8859_1);
    return String.join(" / ", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
  }

  @Override
  public void start() throws IOException, InterruptedException, FailedRunException {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "sh"));
    command.addAll(List.of(programs.resolve("postgres").toString(), "-D", "data", "-p", "" + port));
    command.addAll(
        List.of(
            "--listen_addresses=127.0.0.1",
            "--unix_socket_directories=",
            "--dynamic_shared_memory_type=mmap",
            "--max_connections=300",
            "--max_prepared_transactions=100"));
    Process started = site.own(() -> run(command), this::stop);
    shell = started;
    long startNanos = System.nanoTime();
    while (true) {
      try {
        DriverManager.getConnection(url()).close();
        return;
      } catch (SQLException e) {
        if (!started.isAlive() || System.nanoTime() - startNanos > PATIENCE.toNanos()) {
          throw new FailedRunException("PostgreSQL did not start: " + lastOutput());
        }
        Thread.sleep(50);
      }
    }
  }

  private void stop(Process started) throws IOException, InterruptedException {
    thaw();
    started.getOutputStream().close();
    started.waitFor();
  }

  /** Kills the server and all of its children, as a crash of the machine would. */
  @Override
  public void kill() throws IOException, InterruptedException {
    List<ProcessHandle> processes = freezeAll();
    processes.forEach(ProcessHandle::destroyForcibly);
    stop(Objects.requireNonNull(shell));
    // A new server refuses to start while a child of the old one has the shared memory.
    while (processes.stream().anyMatch(it -> it.isAlive() && it.info().command().isPresent())) {
      Thread.sleep(10);
    }
  }

  @Override
  public void freeze() throws IOException {
    freezeAll();
  }

  /** The parent comes first, so that it starts no more children. */
  private List<ProcessHandle> freezeAll() throws IOException {
    ProcessHandle parent = Objects.requireNonNull(shell).children().findFirst().orElseThrow();
    suspensions.add(ProcessSuspension.of(parent));
    List<ProcessHandle> all = new ArrayList<>(parent.children().toList());
    for (ProcessHandle child : all) {
      try {
        suspensions.add(ProcessSuspension.of(child));
      } catch (IOException e) {
        if (child.isAlive()) {
          throw e;
        }
      }
    }
    all.add(parent);
    return all;
  }

  @Override
  public void thaw() throws IOException {
    for (ProcessSuspension suspension : suspensions) {
      suspension.close();
    }
    suspensions.clear();
  }
}
