package io.github.multipaxos.testkit.process;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server of the installed PostgreSQL, on a loopback port. Any thread may close it. */
public final class PostgresProcess implements AutoCloseable {

  /** The shell ends the server when its stdin is closed, so the server never outlives this JVM. */
  private static final String SCRIPT =
      "trap '' HUP INT TERM; \"$@\" & read -r line; kill -QUIT $! 2>/dev/null; wait";

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final Path programs;
  private final Path directory;
  private final List<String> settings;
  private final int port = Loopback.freePort();
  private final List<ProcessSuspension> suspensions = new ArrayList<>();
  private @Nullable Child running; // initdb, or the shell of the server
  private boolean isClosed;

  /**
   * Creates a server that is not initialized.
   *
   * @param directory an empty directory, which the user nobody can reach if this JVM runs as root
   * @param settings options of postgres, such as {@code --fsync=off}
   */
  public PostgresProcess(Path programs, Path directory, String... settings) {
    this.programs = programs;
    this.directory = directory;
    this.settings = List.of(settings);
  }

  /**
   * Starts a server that ends with the site, and trusts the user {@code test}. It never syncs,
   * because in a test only processes die.
   *
   * @param more further options of postgres
   */
  public static PostgresProcess startForTest(Site site, Path programs, String... more)
      throws IOException, InterruptedException {
    // Under root the server runs as another user, who cannot reach a private directory.
    Path directory = site.newDirectory(isRoot() ? Path.of("/tmp") : site.directory());
    String[] settings =
        Stream.concat(Stream.of("--shared_buffers=16MB", "--fsync=off"), Stream.of(more))
            .toArray(String[]::new);
    PostgresProcess server =
        site.own(() -> new PostgresProcess(programs, directory, settings), PostgresProcess::close);
    server.initialize("test", "unused", "trust");
    server.start();
    return server;
  }

  /** Returns the directory in which the server has its subdirectory {@code data}. */
  public Path directory() {
    return directory;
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

  /** Returns whether this JVM runs as root, which PostgreSQL refuses. It then runs as nobody. */
  public static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  /** Returns the JDBC URL of the database, without a user. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
  }

  /**
   * Creates the files of the server.
   *
   * @param method how the user logs in: {@code scram-sha-256}, or {@code trust}
   */
  public void initialize(String user, String password, String method) throws IOException {
    writeSecret(password);
    List<String> arguments = new ArrayList<>(List.of("-U", user, "--pwfile=password"));
    arguments.addAll(List.of("--auth=" + method, "--no-locale", "--encoding=UTF8"));
    createFiles("initdb", arguments);
  }

  /** Creates the files of a standby, which follows a running server from its start. */
  public void initializeAsStandby(PostgresProcess primary, String user, String password)
      throws IOException {
    Path secret = writeSecret("*:*:*:" + user + ":" + password);
    // The client library ignores a file of passwords that others can read.
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    String source =
        "host=127.0.0.1 hostaddr=127.0.0.1 sslmode=disable port="
            + primary.port
            + " user="
            + user
            + " passfile='"
            + secret.toAbsolutePath().toString().replaceAll("['\\\\]", "\\\\$0")
            + "'";
    createFiles(
        "pg_basebackup", List.of("-d", source, "-w", "--write-recovery-conf", "--checkpoint=fast"));
  }

  private Path writeSecret(String text) throws IOException {
    Path secret = Files.writeString(directory.resolve("password"), text);
    if (isRoot()) {
      var nobody =
          directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
      Files.setOwner(directory, nobody);
      Files.setOwner(secret, nobody);
    }
    return secret;
  }

  private void createFiles(String program, List<String> arguments) throws IOException {
    // The PATH may have links to only some of the programs.
    Path file = programs.resolve("initdb").toRealPath().resolveSibling(program);
    List<String> command = new ArrayList<>(List.of(file.toString()));
    command.addAll(List.of("-D", "data", "--no-sync"));
    command.addAll(arguments);
    Child child = run(command);
    if (child.awaitExit() != 0) {
      throw new IOException(
          program
              + " failed"
              + (isRoot() ? " as the user nobody, who must be able to reach " + directory : "")
              + ": "
              + String.join(" / ", child.lastErrors(5)));
    }
  }

  private synchronized Child run(List<String> program) throws IOException {
    if (isClosed) {
      throw new IOException("stopped");
    }
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
    }
    command.addAll(program);
    running =
        Child.start(
            new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile()));
    return running;
  }

  /** Starts the server, and waits until it accepts connections. */
  public void start() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "sh"));
    command.addAll(List.of(programs.resolve("postgres").toString(), "-D", "data", "-p", "" + port));
    command.addAll(
        List.of(
            "--listen_addresses=127.0.0.1",
            "--unix_socket_directories=",
            "--dynamic_shared_memory_type=mmap",
            "--max_prepared_transactions=100"));
    command.addAll(settings);
    Child shell = run(command);
    long startNanos = System.nanoTime();
    while (!shell.output().contains("ready to accept")) { // English, by --no-locale
      if (!shell.isAlive() || System.nanoTime() - startNanos > PATIENCE.toNanos()) {
        throw new IOException(
            "PostgreSQL did not start: " + String.join(" / ", shell.lastErrors(5)));
      }
      Thread.sleep(20);
    }
  }

  /** Stops the server without letting it finish anything, as {@code pg_ctl -m immediate} does. */
  public synchronized void stop() throws IOException {
    thaw();
    if (running != null) {
      running.process().getOutputStream().close();
      running.process().onExit().join();
    }
  }

  /** Kills the server and all of its children, as a crash of the machine would. */
  public void kill() throws IOException, InterruptedException {
    List<ProcessHandle> processes = freezeAll();
    processes.forEach(ProcessHandle::destroyForcibly);
    stop();
    // A new server refuses to start while a child of the old one has the shared memory.
    while (processes.stream().anyMatch(it -> it.isAlive() && it.info().command().isPresent())) {
      Thread.sleep(10);
    }
  }

  /** Sends SIGSTOP to the server and its children. */
  public void freeze() throws IOException {
    freezeAll();
  }

  /** The parent comes first, so that it starts no more children. */
  private synchronized List<ProcessHandle> freezeAll() throws IOException {
    ProcessHandle parent =
        Objects.requireNonNull(running).process().children().findFirst().orElseThrow();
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

  /** Ends the effect of {@link #freeze}. */
  public synchronized void thaw() throws IOException {
    for (ProcessSuspension suspension : suspensions) {
      suspension.close();
    }
    suspensions.clear();
  }

  /** Stops the server for good. Its directory stays. */
  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    stop();
  }
}
