package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.child.ReplicaCommand;
import io.github.multipaxos.benchmarks.replicate.BenchmarkPlan.Setting;
import io.github.multipaxos.benchmarks.report.Usage;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts and stops the processes of one system: its replicas, and perhaps a remote client. */
final class ProcessCluster implements AutoCloseable {

  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(30);
  private static final long PAUSE_MILLIS = 50;
  private static final long RESERVED_BYTES = 2L << 30;

  private final String system;
  private final List<ReplicaProcess> processes = new ArrayList<>();
  private final Site site;
  private final ThreadCounters threads = new ThreadCounters();
  private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();
  private @Nullable ReplicaProcess client;
  private long peakBytes;

  private ProcessCluster(String system, Site site) {
    this.system = system;
    this.site = site;
  }

  /** Starts all replicas and returns when they accept connections. */
  static ProcessCluster start(Site parent, ReplicatedSystem system, Setting setting)
      throws IOException, InterruptedException, FailedRunException {
    if (setting.readPercent() > 0 && !system.reads()) {
      throw new FailedRunException(
          system.name() + " has no linearizable reads; remove it from --systems or omit --reads");
    }
    ProcessCluster cluster = new ProcessCluster(system.name(), parent.nested());
    try {
      cluster.startAll(system, setting);
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void startAll(ReplicatedSystem started, Setting setting)
      throws IOException, InterruptedException, FailedRunException {
    List<List<Integer>> ports =
        Stream.generate(() -> freePorts(started.portsPerReplica())).limit(setting.nodes()).toList();
    Path memory = site.newDirectory(setting.memoryDirectory());
    List<Integer> all = IntStream.rangeClosed(1, setting.nodes()).boxed().toList();
    List<List<Integer>> hosted =
        new ArrayList<>(setting.isInOneJvm() ? List.of(all) : all.stream().map(List::of).toList());
    boolean hasClient = started.hasRemoteClient() && !setting.isInOneJvm();
    if (hasClient) {
      hosted.add(List.of(ReplicaPlacement.CLIENT));
    }
    for (List<Integer> ids : hosted) {
      Jvm jvm = command(started, setting, ids, ports).add("--memory", memory);
      processes.add(site.start(system + "-" + joined(ids), jvm));
    }
    client = hasClient ? processes.get(processes.size() - 1) : null;
    processes.forEach(process -> threads.add(Path.of("/proc", String.valueOf(process.pid()))));
    long period = ThreadCounters.PERIOD_MILLIS;
    watch.scheduleAtFixedRate(threads::compilerSeconds, period, period, TimeUnit.MILLISECONDS);
    for (ReplicaProcess process : processes) {
      process.awaitReady();
    }
  }

  private Jvm command(
      ReplicatedSystem started, Setting setting, List<Integer> ids, List<List<Integer>> ports) {
    return Jvm.with(setting.isCold() ? started.coldJvmOptions() : started.jvmOptions())
        .addAll(setting.suspends(started) ? started.suspensionJvmOptions() : List.of())
        .addAll(setting.jvmOptions())
        .main(ReplicaCommand.class)
        .environment(
            started instanceof Baseline other ? Map.of("CLASSPATH", other.classPath()) : Map.of())
        .add(
            "--system",
            started instanceof Baseline other ? other.of() : system,
            "--ids",
            joined(ids))
        .add("--ports", ports.stream().map(ProcessCluster::plus).collect(Collectors.joining(",")))
        .add("--directory", site.directory())
        .add("--kept", setting.directory().resolve("kept"), "--durability", setting.durability());
  }

  private static String joined(List<Integer> ids) {
    return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static List<Integer> freePorts(int count) {
    return Stream.generate(Loopback::freePort).limit(count).toList();
  }

  private static String plus(List<Integer> ports) {
    return ports.stream().map(String::valueOf).collect(Collectors.joining("+"));
  }

  /** Waits for a leader and returns its id. */
  int awaitLeader() throws InterruptedException, FailedRunException {
    long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      for (ReplicaProcess process : alive()) {
        int id = process.call(Line.of("leader"), "leader").count("id");
        if (id != 0) {
          return id;
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    throw new FailedRunException(
        "no replica of " + system + " became leader within " + LEADER_TIMEOUT.toSeconds() + " s");
  }

  /** Waits, and watches the disk, because some systems never truncate their log. */
  void pause(double seconds) throws InterruptedException, FailedRunException {
    long deadline = System.nanoTime() + Math.round(seconds * 1e9);
    for (long left = deadline - System.nanoTime(); left > 0; left = deadline - System.nanoTime()) {
      requireDiskSpace();
      TimeUnit.NANOSECONDS.sleep(Math.min(left, TimeUnit.SECONDS.toNanos(1)));
    }
  }

  /** Returns what has been used so far. Two readings differ rightly only without a kill between. */
  Usage usage(ReplicaProcess driver) throws InterruptedException, FailedRunException {
    double cpuNanos = 0;
    double compilingNanos = 0;
    double calls = 0;
    double allocatedBytes = 0;
    double writtenBytes = 0;
    for (ReplicaProcess process : alive()) {
      Line usage = process.call(Line.of("usage"), "usage");
      cpuNanos += known(usage, "cpu");
      compilingNanos += known(usage, "compiler");
      calls += known(usage, "calls");
      allocatedBytes += process.equals(driver) ? known(usage, "allocated") : 0;
      writtenBytes += known(usage, "written");
      peakBytes = Math.max(peakBytes, usage.number("peak"));
    }
    double compilerSeconds = threads.compilerSeconds();
    return new Usage(
        cpuNanos / 1e9,
        Double.isNaN(compilerSeconds) ? compilingNanos / 1e9 : compilerSeconds,
        calls,
        threads.wakeUps(),
        allocatedBytes,
        writtenBytes);
  }

  private static double known(Line usage, String name) {
    return usage.number(name) < 0 ? Double.NaN : (double) usage.number(name);
  }

  /** Returns the counters of the threads of all processes. */
  ThreadCounters threads() {
    return threads;
  }

  /** Returns the highest resident memory of a process, as of the last {@link #usage}. */
  long peakBytes() {
    return peakBytes;
  }

  /** Fails before the disk is full: at 2 GiB, or at a twentieth of a small disk. */
  private void requireDiskSpace() throws FailedRunException {
    File disk = site.directory().toFile();
    long free = disk.getUsableSpace();
    if (free < Math.min(RESERVED_BYTES, disk.getTotalSpace() / 20)) {
      throw new FailedRunException(
          "only "
              + (free >> 20)
              + " MiB are free in "
              + disk
              + "; use a larger --directory, or a smaller --seconds or --repeat");
    }
  }

  /** Returns the process that hosts a replica. */
  ReplicaProcess host(int id) {
    return processes.get(processes.size() == 1 ? 0 : id - 1);
  }

  /** Starts a load at a replica, or at the remote client if there is one. Returns its process. */
  ReplicaProcess drive(int id, Line request) throws InterruptedException, FailedRunException {
    ReplicaProcess driver = driver(id);
    driver.call(request.with("id", client == null ? id : ReplicaPlacement.CLIENT), "driving");
    return driver;
  }

  /** Returns the process in which {@link #drive} starts a load. */
  ReplicaProcess driver(int id) {
    return client == null ? host(id) : client;
  }

  /** Returns the number of processes with replicas that have not been killed. */
  int aliveHosts() {
    return alive().size() - (client == null ? 0 : 1);
  }

  /** Returns the processes that have not been killed. */
  List<ReplicaProcess> alive() {
    return processes.stream().filter(ReplicaProcess::isAlive).toList();
  }

  /** Suspends all processes. */
  void suspend() throws IOException {
    for (ReplicaProcess process : alive()) {
      process.suspend();
    }
  }

  /** Resumes all suspended processes. */
  void resume() throws IOException {
    for (ReplicaProcess process : processes) {
      process.resume();
    }
  }

  @Override
  public void close() {
    watch.shutdownNow();
    processes.parallelStream().forEach(ReplicaProcess::stop);
    site.close();
  }
}
