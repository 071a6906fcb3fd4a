package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.benchmarks.replicate.ReplicaProcess;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The directory and the processes of a {@link Bank}, which end on Ctrl-C too. Thread-safe. */
final class Site implements AutoCloseable {

  /** Makes something that must be undone. */
  interface Maker<T> {
    T make() throws IOException;
  }

  /** Undoes it. */
  interface Cleaner<T> {
    void clean(T made) throws Exception;
  }

  private final List<String> jvmOptions;
  private final Deque<AutoCloseable> cleaners = new ArrayDeque<>();
  private final Thread hook = new Thread(this::clean, "bank-cleaning");
  private final Path directory;
  private boolean isClosed;

  Site(Path parent, List<String> jvmOptions) throws IOException {
    this.jvmOptions = jvmOptions;
    Runtime.getRuntime().addShutdownHook(hook);
    this.directory = newDirectory(parent);
  }

  Path directory() {
    return directory;
  }

  Path newDirectory(Path parent) throws IOException {
    try {
      return own(() -> TemporaryDirectory.in(parent.toAbsolutePath()), TemporaryDirectory::close)
          .path();
    } catch (IOException e) {
      throw new IOException("cannot create a directory in " + parent + " (" + e + ")", e);
    }
  }

  /** Makes something unless cleaning has begun. Things are cleaned from the last to the first. */
  synchronized <T> T own(Maker<T> maker, Cleaner<T> cleaner) throws IOException {
    if (isClosed) {
      throw new IOException("stopped");
    }
    T made = maker.make();
    cleaners.push(() -> cleaner.clean(made));
    return made;
  }

  ReplicaProcess startJvm(String name) throws IOException {
    Jvm jvm = Jvm.with(jvmOptions).main(BankProcess.class).add(directory);
    return own(
        () -> ReplicaProcess.start(name, List.of(), jvm, directory.resolve(name + ".err")),
        process -> {
          process.kill();
          process.resume(); // ends the shell that has frozen it
        });
  }

  private synchronized void clean() {
    isClosed = true;
    while (!cleaners.isEmpty()) {
      try {
        cleaners.pop().close();
      } catch (Exception e) {
        System.err.println("cannot clean up: " + e.getMessage());
      }
    }
  }

  @Override
  public void close() {
    clean();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      // After Ctrl-C the caller has lost its processes, and its errors would only mislead.
      System.exit(1); // blocks until the JVM has exited
    }
  }
}
