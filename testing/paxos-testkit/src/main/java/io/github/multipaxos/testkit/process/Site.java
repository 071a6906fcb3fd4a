package io.github.multipaxos.testkit.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Owns a temporary directory, and the processes that work in it. Closing it, or Ctrl-C, kills them
 * and deletes it. After Ctrl-C, a thread that uses the site or one of its processes blocks until
 * the JVM has exited, because the errors that it would report only mislead. Thread-safe.
 */
public final class Site implements AutoCloseable {

  /** Makes something that must be undone. */
  public interface Maker<T> {
    T make() throws IOException;
  }

  /** Undoes it. */
  public interface Cleaner<T> {
    void clean(T made) throws Exception;
  }

  private final List<String> jvmOptions;
  private final Deque<AutoCloseable> cleaners = new ArrayDeque<>();
  private final Thread hook = new Thread(this::clean, "site-cleaning");
  private final AtomicInteger launches = new AtomicInteger();
  private final Path directory;
  private boolean isClosed;

  private Site(Path parent, List<String> jvmOptions, boolean isNested) throws IOException {
    this.jvmOptions = jvmOptions;
    try {
      if (!isNested) {
        Runtime.getRuntime().addShutdownHook(hook);
      }
      this.directory = newDirectory(parent);
    } catch (IOException | IllegalStateException e) {
      if (!isNested) {
        close();
      }
      throw e;
    }
  }

  /** Creates a site with a new directory in {@code parent}. */
  public static Site in(Path parent) throws IOException {
    return in(parent, List.of());
  }

  /** Creates a site whose processes have these options, unless they bring their own. */
  public static Site in(Path parent, List<String> jvmOptions) throws IOException {
    return new Site(parent, jvmOptions, false);
  }

  /** Creates a site inside this one, which may be closed earlier. */
  public Site nested() throws IOException {
    return own(() -> new Site(directory, jvmOptions, true), Site::clean);
  }

  public Path directory() {
    return directory;
  }

  /** Creates a directory in {@code parent} that is deleted with the site. */
  public Path newDirectory(Path parent) throws IOException {
    try {
      return own(() -> TemporaryDirectory.in(parent.toAbsolutePath()), TemporaryDirectory::close)
          .path();
    } catch (IOException e) {
      throw new IOException("cannot create a directory in " + parent + " (" + e + ")", e);
    }
  }

  /** Makes something unless cleaning has begun. Things are cleaned from the last to the first. */
  public <T> T own(Maker<T> maker, Cleaner<T> cleaner) throws IOException {
    synchronized (this) {
      if (!isClosed) {
        T made = maker.make();
        cleaners.push(() -> cleaner.clean(made));
        return made;
      }
    }
    blockIfExiting(); // without the lock, which the hook needs
    throw new IOException("stopped");
  }

  /** Starts any program, with both of its output streams in a new file that bears the name. */
  public Child launch(String name, ProcessBuilder builder) throws IOException {
    Path log = directory.resolve(name + "-" + launches.incrementAndGet() + ".log");
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    return own(() -> Child.start(builder), Child::close);
  }

  /** Starts a JVM in the same way. */
  public Child launch(String name, Jvm jvm) throws IOException {
    return launch(name, jvm.builder());
  }

  /** Starts a program that uses {@link Answers#serve}. Does not wait until it is ready. */
  public ReplicaProcess start(String name, Class<?> main, Object... arguments) throws IOException {
    return start(name, Jvm.with(jvmOptions).main(main).add(arguments));
  }

  /** Starts such a program with options of its own. */
  public ReplicaProcess start(String name, Jvm jvm) throws IOException {
    Path errors = directory.resolve(name + ".err");
    return own(() -> ReplicaProcess.start(name, jvm, errors), ReplicaProcess::discard);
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

  /** Never returns if the JVM has begun to exit. */
  static void blockIfExiting() {
    unhook(Thread.currentThread());
  }

  private static void unhook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      while (true) {
        LockSupport.park(); // System.exit could replace the exit code of the signal
      }
    }
  }

  @Override
  public void close() {
    clean();
    unhook(hook);
  }
}
