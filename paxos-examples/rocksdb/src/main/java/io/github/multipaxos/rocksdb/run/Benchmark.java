package io.github.multipaxos.rocksdb.run;

import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a {@link Measurement} for each size, and prints the results side by side. */
@Command(
    name = "benchmark",
    description =
        "Measures snapshots, restarts, the replacement of a member and an adoption, with heaps of"
            + " 256 MiB. Needs four times the largest size on disk.")
final class Benchmark implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  CommandSpec spec;

  @Option(
      names = "--sizes",
      split = ",",
      defaultValue = "1g,10g",
      paramLabel = "SIZE",
      converter = Main.Size.class,
      description = "The sizes of the state. Default: ${DEFAULT-VALUE}.")
  List<Long> sizes = List.of();

  @Option(
      names = "--repeats",
      defaultValue = "5",
      paramLabel = "COUNT",
      description = "How many snapshots and starts of each kind. Default: ${DEFAULT-VALUE}.")
  int repeats;

  @Option(
      names = "--increments",
      defaultValue = "1000",
      paramLabel = "COUNT",
      description =
          "The load before each snapshot and start; 500 take a second. Default: ${DEFAULT-VALUE}.")
  int increments;

  @Option(
      names = "--transfer-rate",
      defaultValue = "256m",
      paramLabel = "SIZE",
      converter = Main.Size.class,
      description = "The most that the new member fetches per second. Default: ${DEFAULT-VALUE}.")
  long transferRate;

  @Option(names = "--sessions", description = "Wraps the state machine in a SessionMachine.")
  boolean hasSessions;

  @Option(
      names = "--directory",
      description = "Where the temporary files go; on a real disk. Default: ${DEFAULT-VALUE}.")
  Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (repeats < 1 || increments < 1 || sizes.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          "--repeats and --increments must be at least 1, and --sizes not empty");
    }
    // Two members, a backup, and tables that compaction has replaced but a snapshot still holds.
    Main.requireSpace(directory, 4 * Math.min(Collections.max(sizes), 1L << 60) + (512 << 20));
    var setup = new MemberProcess.Setup(transferRate, hasSessions);
    Map<String, List<String>> rows = new LinkedHashMap<>();
    try {
      for (long size : sizes) {
        try (Site site = Site.in(directory)) {
          new Measurement(site, size, repeats, increments, setup, spec.commandLine().getErr())
              .run()
              .forEach(
                  (name, cell) -> rows.computeIfAbsent(name, it -> new ArrayList<>()).add(cell));
        }
      }
    } finally {
      print(rows); // a failure at one size keeps the results of those before it
    }
    return 0;
  }

  private void print(Map<String, List<String>> rows) {
    PrintWriter out = spec.commandLine().getOut();
    String rule = "|---|";
    for (Map.Entry<String, List<String>> row : rows.entrySet()) {
      out.println("| " + row.getKey() + " | " + String.join(" | ", row.getValue()) + " |");
      if (!rule.isEmpty()) {
        out.println(rule + "--:|".repeat(row.getValue().size()));
        rule = "";
      }
    }
  }
}
