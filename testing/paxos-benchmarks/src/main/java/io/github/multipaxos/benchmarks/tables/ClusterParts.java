package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The measurements on three processes. The first leads, and proposes the commands. */
final class ClusterParts {

  private static final int FAILING_PER_SECOND = 10_000;
  private static final int JOBS_PER_STEP = 500_000;

  private final Site site;
  private final Report report;
  private final Progress progress;
  private final long turnMillis;
  private final Map<Integer, ReplicaProcess> processes = new HashMap<>();
  private int migrations;

  ClusterParts(Site site, Report report, Progress progress, double turnSeconds) {
    this.site = site;
    this.report = report;
    this.progress = progress;
    this.turnMillis = Math.round(turnSeconds * 1000);
  }

  static Line request(String verb, String cluster) {
    return Line.of(verb).with("cluster", cluster);
  }

  /** Sends a request to a member, whose process is started when it is first needed. */
  Line call(int id, Line request) throws IOException, InterruptedException {
    ReplicaProcess process = processes.get(id);
    if (process == null) {
      process =
          StorePart.ready(site.start("member-" + id, MemberProcess.class, site.directory(), id));
      processes.put(id, process);
    }
    return process.call(request, "figures");
  }

  void kill(int id) {
    Objects.requireNonNull(processes.remove(id)).kill();
  }

  void callAll(Line request) throws IOException, InterruptedException {
    for (int id = 1; id <= 3; id++) {
      call(id, request);
    }
  }

  /** Starts and fills a cluster, and returns the request that has opened its members. */
  Line open(String cluster, int rows) throws IOException, InterruptedException {
    String members = "1=%s,2=%s,3=%s".formatted(freeAddress(), freeAddress(), freeAddress());
    Line open = request("open", cluster).with("members", members);
    callAll(open);
    callAll(request("yield", cluster));
    for (int from = 0; from < rows; from += JOBS_PER_STEP) {
      progress.say("filling " + cluster + ": " + from + " of " + rows + " rows");
      int to = Math.min(rows, from + JOBS_PER_STEP);
      call(1, request("fill", cluster).with("from", from).with("to", to));
    }
    callAll(request("catch-up", cluster));
    callAll(request("yield", cluster));
    return open;
  }

  static String freeAddress() {
    return "127.0.0.1:" + Loopback.freePort();
  }

  private void begin(String cluster, int rows, int window, long extraAmount)
      throws IOException, InterruptedException {
    Line load = request("begin", cluster).with("rows", rows).with("window", window);
    call(
        1,
        load.with("millis", turnMillis)
            .with("extra", extraAmount == 0 ? 0 : FAILING_PER_SECOND)
            .with("amount", extraAmount));
  }

  /** Runs a load, beside which other commands add {@code extraAmount} unless that is 0. */
  Line run(String cluster, int rows, int window, long extraAmount)
      throws IOException, InterruptedException {
    callAll(request("yield", cluster));
    begin(cluster, rows, window, extraAmount);
    return call(1, request("end", cluster));
  }

  /** Lets a map, a table, a table with failing commands and a larger table take turns. */
  void propose(int rows, int warmupSeconds, int repeat) throws IOException, InterruptedException {
    open("map", rows);
    open("table", rows);
    open("large", 10 * rows);
    long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmupSeconds);
    for (long left = warm - System.nanoTime(); left > 0; left = warm - System.nanoTime()) {
      progress.say("warm-up, " + TimeUnit.NANOSECONDS.toSeconds(left) + " s left");
      turn(rows, 256, new Report());
    }
    for (int turn = 1; turn <= repeat; turn++) {
      progress.say("propose, turn " + turn + " of " + repeat);
      turn(rows, 16, report);
      turn(rows, 256, report);
    }
  }

  private void turn(int rows, int window, Report into) throws IOException, InterruptedException {
    Line map = run("map", rows, window, 0);
    Line table = run("table", rows, window, 0);
    Line succeeding = run("table", rows, window, 1);
    Line failing = run("table", rows, window, -1);
    Line overflowing = run("table", rows, window, Long.MAX_VALUE);
    Line large = run("large", 10 * rows, window, 0);
    String at = "W = " + window + ": ";
    double rate = table.number("rate");
    into.add(at + "commands/s, " + rows + " rows", rate, "map", figure(map, "rate"));
    into.add(
        at + "commands/s, " + 10 * rows + " rows", figure(large, "rate"), rows + " rows", rate);
    into.add(at + "commands/s beside failing ones", figure(failing, "rate"), "alone", rate);
    into.add(at + "commands/s beside overflows", figure(overflowing, "rate"), "alone", rate);
    into.add(
        at + "commands/s beside as many that succeed", figure(succeeding, "rate"), "alone", rate);
    into.add(at + "failing commands/s", figure(failing, "thrown"), "offered", FAILING_PER_SECOND);
    double errors =
        List.of(map, table, succeeding, failing, overflowing, large).stream()
            .mapToLong(it -> it.number("errors"))
            .sum();
    if (errors > 0) {
      into.add(at + "unexpected failures in a turn that had any", errors);
    }
  }

  private void startServices() throws IOException, InterruptedException {
    String members = "1=%s,2=%s,3=%s".formatted(freeAddress(), freeAddress(), freeAddress());
    for (int id = 1; id <= 3; id++) {
      processes.put(
          id, site.start("member-" + id, ServiceProcess.class, site.directory(), id, members));
    }
    for (ReplicaProcess process : processes.values()) {
      process.bePatient();
      process.awaitReady();
    }
  }

  /** Compares typed requests with untyped ones, and an outbox's consumer with its callers. */
  void service(int rows, int warmupSeconds, int repeat) throws IOException, InterruptedException {
    startServices();
    call(1, Line.of("fill").with("rows", rows));
    long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmupSeconds);
    while (warm - System.nanoTime() > 0) {
      progress.say("warm-up");
      serviceTurn(new Report());
    }
    for (int turn = 1; turn <= repeat; turn++) {
      progress.say("service, turn " + turn + " of " + repeat);
      serviceTurn(report);
    }
  }

  private void serviceTurn(Report into) throws IOException, InterruptedException {
    callAll(Line.of("yield"));
    for (int window : List.of(16, 256)) {
      double exec = figure(load("exec", window, 1), "rate");
      into.add("W = " + window + ": call/s", figure(load("call", window, 1), "rate"), "exec", exec);
      into.add(
          "W = " + window + ": call/s with a key",
          figure(load("key", window, 1), "rate"),
          "exec",
          exec);
    }
    into.add(
        "W = 16: p99 of writes beside a Query, ms",
        figure(load("typed-scan", 16, 1), "p99") / 1e6,
        "beside query()",
        figure(load("scan", 16, 1), "p99") / 1e6);
    Line outbox = load("outbox", 256, 3);
    into.add(
        "W = 256: delivered rows/s",
        figure(outbox, "delivered"),
        "callers",
        figure(outbox, "rate"));
  }

  private Line load(String kind, int window, int turns) throws IOException, InterruptedException {
    return call(1, Line.of(kind).with("window", window).with("millis", turns * turnMillis));
  }

  /** Compares a load during a migration with that before it, and two sizes of the table. */
  void migration(int rows, int warmupSeconds, int repeat) throws IOException, InterruptedException {
    startServices();
    long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmupSeconds);
    while (warm - System.nanoTime() > 0) {
      progress.say("warm-up");
      migrate(rows / 10, 256);
    }
    for (int turn = 1; turn <= repeat; turn++) {
      progress.say("migration, turn " + turn + " of " + repeat);
      double tenth = figure(migrate(rows / 10, 16), "nanos") / 1e6;
      double whole = reportMigration(rows, 16);
      report.add("W = 16: migrating " + rows + " rows, ms", whole, rows / 10 + " rows", tenth);
      report.add("W = 256: migrating " + rows + " rows, ms", reportMigration(rows, 256));
    }
  }

  /** Reports what a migration costs the callers, and returns its milliseconds. */
  private double reportMigration(int rows, int window) throws IOException, InterruptedException {
    Line it = migrate(rows, window);
    String at = "W = " + window + ": ";
    report.add(
        at + "call/s during a migration",
        figure(it, "migrating-rate"),
        "before",
        figure(it, "rate"));
    report.add(
        at + "p99 during a migration, ms",
        figure(it, "migrating-p99") / 1e6,
        "before",
        figure(it, "p99") / 1e6);
    return figure(it, "nanos") / 1e6;
  }

  private Line migrate(int rows, int window) throws IOException, InterruptedException {
    callAll(Line.of("renew").with("group", "migration-" + ++migrations));
    callAll(Line.of("yield"));
    return call(
        1, Line.of("migrate").with("rows", rows).with("window", window).with("millis", turnMillis));
  }

  /** Measures the pauses under load alone, during snapshots, and while a fourth member joins. */
  void jobs(int jobs, int warmupSeconds) throws IOException, InterruptedException {
    Line open = open("jobs", jobs);
    begin("jobs", jobs, 16, 0);
    progress.say("warm-up");
    TimeUnit.SECONDS.sleep(warmupSeconds);
    callAll(request("pauses", "jobs"));
    Thread.sleep(5 * turnMillis);
    double quiet = pauses("load alone", 0);
    progress.say("a snapshot on each member");
    long start = System.nanoTime();
    callAll(request("snapshot", "jobs"));
    report.add("snapshots: three in turn, s", (System.nanoTime() - start) / 1e9);
    pauses("snapshots", quiet);
    progress.say("a member joins");
    String address = freeAddress();
    start = System.nanoTime();
    call(4, open.with("address", address));
    call(1, request("add", "jobs").with("address", address));
    call(4, request("catch-up", "jobs"));
    report.add("join: until it answers a read, s", (System.nanoTime() - start) / 1e9);
    pauses("join", quiet);
    Line load = call(1, request("end", "jobs"));
    report.add("commands/s", figure(load, "rate"));
    report.add("failed commands", figure(load, "errors"));
  }

  /** Reports the pauses since the last call, and returns that of apply at the first member. */
  private double pauses(String phase, double quietMillis) throws IOException, InterruptedException {
    List<Line> all = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      all.add(call(id, request("pauses", "jobs")));
    }
    double millis = all.get(0).number("gap") / 1e6;
    String against = quietMillis > 0 ? "load alone" : "";
    report.add(phase + ": leader's longest pause without GC, ms", millis, against, quietMillis);
    report.add(phase + ": longest GC pause of a member, ms", most(all, "gc"));
    report.add(phase + ": most GC time of a member, ms", most(all, "sum"));
    report.add(phase + ": elections", most(all, "elections"));
    return millis;
  }

  private static double most(List<Line> lines, String name) {
    return lines.stream().mapToDouble(it -> figure(it, name)).max().orElseThrow();
  }

  static double figure(Line line, String name) {
    return (double) line.number(name);
  }
}
