package io.github.multipaxos.benchmarks.groups;

import io.github.multipaxos.benchmarks.replicate.ThreadCounters;
import io.github.multipaxos.benchmarks.system.GroupSystem;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts, loads and kills the three processes of one system. */
final class Hosts implements AutoCloseable {

  private static final int HOSTS = 3;
  private static final long POLL_MILLIS = 100;
  private static final int TIMEOUT_SECONDS = 120;
  private static final int SPREAD_SECONDS = 15;

  private final GroupSystem system;
  private final int groups;
  private final List<String> jvmOptions;
  private final Site site;
  private final List<Integer> ports = Stream.generate(Loopback::freePort).limit(HOSTS).toList();
  private final SortedMap<Integer, ReplicaProcess> running = new TreeMap<>();
  private final ThreadCounters threads = new ThreadCounters();

  /**
   * What all hosts together have done in some time.
   *
   * @param cpuSeconds includes {@code compilerSeconds}
   */
  record Interval(
      double seconds,
      long commands,
      long failed,
      long elections,
      double cpuSeconds,
      double compilerSeconds) {}

  Hosts(GroupSystem system, int groups, List<String> jvmOptions, Path parent) throws IOException {
    this.system = system;
    this.groups = groups;
    this.jvmOptions = jvmOptions;
    this.site = Site.in(parent);
  }

  /** Starts the hosts that do not run, and returns the seconds until they are ready. */
  double start() throws IOException, FailedRunException, InterruptedException {
    long start = System.nanoTime();
    List<ReplicaProcess> started = new ArrayList<>();
    for (int id = 1; id <= HOSTS; id++) {
      if (!running.containsKey(id)) {
        started.add(start(id));
      }
    }
    for (ReplicaProcess process : started) {
      process.awaitReady();
    }
    return secondsSince(start);
  }

  private ReplicaProcess start(int id) throws IOException {
    Jvm jvm = Jvm.with(system.jvmOptions()).addAll(jvmOptions).main(HostProcess.class);
    jvm.add(system.name(), groups, id, site.directory()).addAll(ports);
    ReplicaProcess process = site.start(system.name() + "-" + id, jvm);
    running.put(id, process);
    threads.add(Path.of("/proc", Long.toString(process.pid())));
    return process;
  }

  /** Kills the host that leads most groups, and returns the seconds until all have leaders. */
  double killBusiest() throws FailedRunException, InterruptedException {
    List<Long> led = leaders();
    int id = 1 + led.indexOf(led.stream().max(Long::compare).orElseThrow());
    long start = System.nanoTime();
    Objects.requireNonNull(running.remove(id)).kill();
    awaitLeaders();
    return secondsSince(start);
  }

  private void awaitLeaders() throws FailedRunException, InterruptedException {
    awaitEveryGroup("leads", new long[groups], "have no leader");
  }

  /** Waits for all leaders, and a while longer if a host leads a fifth more than its share. */
  void awaitSpreadLeaders() throws FailedRunException, InterruptedException {
    awaitLeaders();
    long start = System.nanoTime();
    while (leaders().stream().anyMatch(led -> led > 2 + 1.2 * groups / HOSTS)
        && secondsSince(start) < SPREAD_SECONDS) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Waits until a restarted host has its share, and no leader has changed for a while. */
  void awaitSteadyLeaders(double seconds) throws FailedRunException, InterruptedException {
    awaitSpreadLeaders();
    long start = System.nanoTime();
    boolean hasChanged = true;
    while (hasChanged && secondsSince(start) < SPREAD_SECONDS) {
      hasChanged = measure(seconds).elections() > 0;
    }
  }

  /** Returns the number of groups that each host leads. */
  List<Long> leaders() throws FailedRunException, InterruptedException {
    return ask(Line.of("leads")).stream().map(it -> Arrays.stream(numbers(it)).sum()).toList();
  }

  /** Waits until every group has completed another command. */
  void awaitProgress() throws FailedRunException, InterruptedException {
    awaitEveryGroup("completed", sums("completed"), "complete no command");
  }

  /** Ends a flood, and returns the seconds until it is worked off and every group commits anew. */
  double recover() throws FailedRunException, InterruptedException {
    long start = System.nanoTime();
    load(0);
    long[] allButOne = new long[groups];
    Arrays.fill(allButOne, running.size() - 1);
    awaitEveryGroup("idle", allButOne, "have commands without an outcome");
    load(1);
    awaitProgress();
    return secondsSince(start);
  }

  private void awaitEveryGroup(String verb, long[] exceeded, String otherwise)
      throws FailedRunException, InterruptedException {
    long start = System.nanoTime();
    while (true) {
      long[] sums = sums(verb);
      IntPredicate isBehind = group -> sums[group] <= exceeded[group];
      long behind = IntStream.range(0, groups).filter(isBehind).count();
      if (behind == 0) {
        return;
      }
      if (secondsSince(start) > TIMEOUT_SECONDS) {
        throw new FailedRunException(
            behind + " groups " + otherwise + " after " + TIMEOUT_SECONDS + " s");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private long[] sums(String verb) throws FailedRunException, InterruptedException {
    long[] sums = new long[groups];
    for (Line reply : ask(Line.of(verb))) {
      long[] numbers = numbers(reply);
      Arrays.setAll(sums, group -> sums[group] + numbers[group]);
    }
    return sums;
  }

  private static long[] numbers(Line reply) {
    return Stream.of(reply.text("groups").split("-")).mapToLong(Long::parseLong).toArray();
  }

  /** Keeps so many commands outstanding at the leader of every group. */
  void load(int window) throws FailedRunException, InterruptedException {
    ask(Line.of("load").with("window", window).with("flood", 0));
  }

  /** Makes every host propose to every group without waiting, until the next {@link #load}. */
  void flood(int payloadBytes) throws FailedRunException, InterruptedException {
    ask(Line.of("load").with("window", 0).with("flood", payloadBytes));
  }

  /** Lets the time pass, and returns what has happened in it. */
  Interval measure(double seconds) throws FailedRunException, InterruptedException {
    List<Line> before = ask(Line.of("usage"));
    double compiled = threads.compilerSeconds();
    for (long start = System.nanoTime(); secondsSince(start) < seconds; ) {
      Thread.sleep(Math.min(ThreadCounters.PERIOD_MILLIS, Math.round(seconds * 1000)));
      threads.compilerSeconds();
    }
    List<Line> after = ask(Line.of("usage"));
    return new Interval(
        growth("nanos", before, after) / 1e9 / after.size(),
        growth("completed", before, after),
        growth("failed", before, after),
        growth("elections", before, after),
        growth("cpu", before, after) / 1e9,
        threads.compilerSeconds() - compiled);
  }

  private static long growth(String name, List<Line> before, List<Line> after) {
    return IntStream.range(0, after.size())
        .mapToLong(host -> after.get(host).number(name) - before.get(host).number(name))
        .sum();
  }

  /** Returns the highest value that a host has in its reply to a request. */
  long highest(String verb, String name) throws FailedRunException, InterruptedException {
    return ask(Line.of(verb)).stream().mapToLong(it -> it.number(name)).max().orElseThrow();
  }

  private List<Line> ask(Line request) throws FailedRunException, InterruptedException {
    List<Line> replies = new ArrayList<>();
    for (ReplicaProcess process : running.values()) {
      replies.add(process.call(request, request.verb()));
    }
    return replies;
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  @Override
  public void close() {
    site.close();
  }
}
