package io.github.multipaxos.host.run;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.platform.Platform;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** One call of {@link PaxosHost#startGroups}, which starts all of its groups or none. */
final class JointStart<T> {

  private final HostOptions options;
  private final RunningHost host;
  private final Platform platform;
  private final PaxosHost.Starter<T> starter;
  private final SortedMap<String, T> results = Collections.synchronizedSortedMap(new TreeMap<>());
  private final Queue<AutoCloseable> nodes = new ConcurrentLinkedQueue<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  JointStart(
      HostOptions options, RunningHost host, Platform platform, PaxosHost.Starter<T> starter) {
    this.options = options;
    this.host = host;
    this.platform = platform;
    this.starter = starter;
  }

  SortedMap<String, T> run(Collection<String> names) throws IOException {
    List<Runnable> existing = new ArrayList<>();
    List<Runnable> main = new ArrayList<>();
    List<Runnable> added = new ArrayList<>();
    for (String name : new LinkedHashSet<>(names)) {
      boolean exists = HostDirectory.hasLog(options.directoryOf(name));
      (exists ? existing : HostOptions.isMain(name) ? main : added).add(() -> start(name));
    }
    List.of(existing, main, added).forEach(platform::runAll); // each is a source of the next (G3)
    Throwable first = failures.poll();
    if (first == null) {
      return new TreeMap<>(results);
    }
    closeAll(results.values());
    closeAll(nodes);
    failures.stream().filter(it -> !it.equals(first)).forEach(first::addSuppressed);
    if (first instanceof RuntimeException unchecked) {
      throw unchecked;
    } else if (first instanceof Error error) {
      throw error;
    }
    throw first instanceof IOException checked ? checked : new IOException(first);
  }

  private void start(String name) {
    try {
      if (failures.isEmpty()) {
        results.put(name, starter.start(name, node -> host.prepare(name, node, nodes::add)));
      }
    } catch (Throwable e) { // also a checked exception of another JVM language
      failures.add(e);
    }
  }

  private void closeAll(Collection<?> started) {
    platform.runAll(started.stream().<Runnable>map(it -> () -> close(it)).toList());
  }

  private void close(Object started) {
    try {
      if (started instanceof AutoCloseable closeable) {
        closeable.close();
      }
    } catch (Throwable e) { // the others must still be closed
      failures.add(e);
    }
  }
}
