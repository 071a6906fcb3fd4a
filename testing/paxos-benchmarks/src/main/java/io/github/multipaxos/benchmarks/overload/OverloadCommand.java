package io.github.multipaxos.benchmarks.overload;

import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.benchmarks.report.Table;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures what a cluster answers when it is offered more than its capacity. */
@Command(
    name = "overload",
    sortOptions = false,
    description =
        "For each row and load, starts three members with default settings in one process, and"
            + " measures their capacity in a closed loop. Then offers half of it, the overload, and"
            + " half again until all is normal: for a second every operation succeeds, with at most"
            + " twice the usual latency plus 20 ms. Takes about thirteen minutes.",
    footerHeading = "%nRows, with 128 B, a timeout of 5 s and a cost of 1 ms unless stated:%n",
    footer = {
      "  sustained       commands at the leader",
      "  forwarded       commands at the followers",
      "  retries         at the leader for 2 s, a timeout of 1 s and two retries",
      "  long-line       at the leader, with a round trip of 80 ms between members",
      "  client          one remote client, and an idle session",
      "  clients         16 remote clients, and an idle session",
      "  queries         linearizable reads at the leader",
      "  client-queries  those of one remote client, and an idle session",
      "  brief-timeout   at the followers, no cost, 2 KiB, a timeout of 200 ms",
      "  groups          at every replica of three hosts, no cost",
      "%nExit codes: 0 success, 1 a measurement failed, 2 invalid options."
    })
public final class OverloadCommand implements Callable<Integer> {

  @Option(
      names = "--rows",
      split = ",",
      paramLabel = "NAME",
      description = "The rows to measure; see below. Default: all.")
  private List<Row> rows = List.of(Row.values());

  @Option(
      names = "--loads",
      split = ",",
      paramLabel = "FACTOR",
      description = "What is offered, in multiples of the capacity. Default: 2,10.")
  private List<Integer> loads = List.of(2, 10);

  @Option(
      names = "--seconds",
      paramLabel = "TIME",
      description = "The duration of each overload. Default: ${DEFAULT-VALUE}.")
  private int seconds = 15;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description =
          "The seconds of load before the capacity is measured; a fifth of it in the rows with a"
              + " cost. Default: ${DEFAULT-VALUE}.")
  private int warmupSeconds = 10;

  @Option(
      names = "--groups",
      paramLabel = "COUNT",
      description = "The groups of the row groups. Default: ${DEFAULT-VALUE}.")
  private int groups = 100;

  @Option(
      names = "--parallel",
      paramLabel = "COUNT",
      description =
          "How many measurements with a cost run at once; each needs two cores. Default:"
              + " ${DEFAULT-VALUE}.")
  private int parallel = 1;

  @Mixin private final ProcessOptions processes = new ProcessOptions("-Xmx2g");

  @Spec private CommandSpec spec = CommandSpec.create();

  private volatile boolean hasFailed;

  /** Creates the command with its default options. */
  public OverloadCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    loads.forEach(load -> processes.requireRange("--loads", load, 1, 1000));
    processes.requireRange("--seconds", seconds, 1, 600);
    processes.requireRange("--warmup", warmupSeconds, 0, 600);
    processes.requireRange("--groups", groups, 1, 1000);
    processes.requireRange("--parallel", parallel, 1, 64);
    List<List<String>> table = new ArrayList<>();
    table.add(new ArrayList<>(List.of("row", "load")));
    table.get(0).addAll(OverloadProcess.COLUMNS);
    PrintWriter err = spec.commandLine().getErr();
    Progress progress = Progress.of((long) rows.size() * loads.size(), "", err::println);
    try (Site site = Site.in(processes.directory(), processes.jvm())) {
      table.addAll(measureAll(site, true, progress));
      table.addAll(measureAll(site, false, progress));
    }
    Table.aligned(table, 1).forEach(spec.commandLine().getOut()::println);
    spec.commandLine().getOut().flush();
    return hasFailed ? 1 : 0;
  }

  private List<List<String>> measureAll(Site site, boolean sleeping, Progress progress)
      throws InterruptedException, ExecutionException {
    List<Callable<List<String>>> tasks = new ArrayList<>();
    for (Row row : rows) {
      if (row.sleeps() == sleeping) {
        loads.forEach(load -> tasks.add(() -> measure(site, row, load, progress)));
      }
    }
    ExecutorService threads = Executors.newFixedThreadPool(sleeping ? parallel : 1);
    try {
      List<List<String>> results = new ArrayList<>();
      for (Future<List<String>> result : threads.invokeAll(tasks)) {
        results.add(result.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  private List<String> measure(Site parent, Row row, int load, Progress progress)
      throws InterruptedException {
    List<String> cells = new ArrayList<>(List.of(row.toString(), Integer.toString(load)));
    String name = row + " at " + load + " times the capacity";
    progress.beginStep();
    progress.report(name);
    try (Site site = parent.nested()) {
      ReplicaProcess process =
          site.start(row.toString(), OverloadProcess.class, row.name(), groups, site.directory());
      process.awaitReady();
      process.bePatient();
      Line request =
          Line.of("run").with("load", load).with("seconds", seconds).with("warmup", warmupSeconds);
      Line reply = process.call(request, "cells");
      for (int i = 0; i < OverloadProcess.COLUMNS.size(); i++) {
        cells.add(reply.text(Integer.toString(i)));
      }
      progress.say(String.join(" | ", cells));
    } catch (IOException e) {
      hasFailed = true;
      progress.say(name + ": " + e.getMessage());
      cells.addAll(Collections.nCopies(OverloadProcess.COLUMNS.size(), "failed"));
    }
    return cells;
  }
}
