package io.github.multipaxos.benchmarks.open;

import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares the time and memory that a node needs to open a long log and a short one. */
@Command(
    name = "open",
    sortOptions = false,
    description =
        "Generates a long log and a log of 1,000 slots, opens each with a node in a separate process,"
            + " and reports the time and the memory.",
    footerHeading = "%nExit codes: 0 success, 1 failure, 2 invalid options.%n")
public final class OpenCommand implements Callable<Integer> {

  private static final long FEW_SLOTS = 1000;
  private static final long MOST_SLOTS = 1_000_000_000;
  private static final int MOST_PAYLOAD_BYTES = 1 << 20;
  private static final int MOST_SLOTS_PER_SYNC = 1 << 16;
  private static final double NANOS = 1e9;

  @Option(
      names = "--slots",
      defaultValue = "10000000",
      paramLabel = "COUNT",
      description = "The number of slots in the long log. Default: ${DEFAULT-VALUE}.")
  private long slots;

  @Option(
      names = "--payload",
      defaultValue = "16",
      paramLabel = "BYTES",
      description = "The size of the command in each slot. Default: ${DEFAULT-VALUE}.")
  private int payloadBytes;

  @Option(
      names = "--slots-per-sync",
      defaultValue = "256",
      paramLabel = "COUNT",
      description =
          "The number of slots per sync. Each sync starts a new block of 4 KiB. Default:"
              + " ${DEFAULT-VALUE}.")
  private int slotsPerSync;

  @Option(
      names = "--repeat",
      defaultValue = "3",
      paramLabel = "COUNT",
      description = "The number of times each log is opened. Default: ${DEFAULT-VALUE}.")
  private int repeats;

  @Option(
      names = "--jvm",
      defaultValue = "-Xmx256m -XX:+UseParallelGC",
      paramLabel = "OPTIONS",
      description =
          "The JVM options of the node's process, in one argument. Default: \"${DEFAULT-VALUE}\".")
  private String jvm = "";

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "The directory for the logs, on the disk to measure. The logs are deleted at the end."
              + " Default: the directory for temporary files.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkOptions();
    try (Site site = Site.in(directory)) {
      report(measure(site, FEW_SLOTS), measure(site, slots));
      return 0;
    }
  }

  private void checkOptions() {
    requireWithin("--slots", slots, MOST_SLOTS);
    requireWithin("--payload", payloadBytes, MOST_PAYLOAD_BYTES);
    requireWithin("--slots-per-sync", slotsPerSync, MOST_SLOTS_PER_SYNC);
    requireWithin("--repeat", repeats, 1000);
  }

  private void requireWithin(String option, long value, long most) {
    if (value < 1 || value > most) {
      throw new ParameterException(
          given().commandLine(), option + " must be 1 to " + most + ", was " + value);
    }
  }

  private CommandSpec given() {
    if (spec == null) {
      throw new IllegalStateException("the command line has not been parsed yet");
    }
    return spec;
  }

  private OpenSummary measure(Site site, long made) throws IOException, InterruptedException {
    Path log = site.directory().resolve("log-" + made);
    Progress progress = Progress.of(made, "slots written", given().commandLine().getErr()::println);
    new GeneratedLog(made, payloadBytes, slotsPerSync).writeTo(log, progress::reached);
    List<OpenSample> samples = new ArrayList<>();
    for (int repeat = 1; repeat <= repeats; repeat++) {
      OpenSample opening = open(site, log, made);
      samples.add(opening);
      progress.say(
          String.format(
              Locale.ROOT, "[%,d slots] opened in %.2f s", made, opening.openNanos() / NANOS));
    }
    long diskBytes = bytes(log);
    TemporaryDirectory.remove(log);
    return new OpenSummary(made, diskBytes, samples);
  }

  private OpenSample open(Site site, Path log, long made) throws IOException, InterruptedException {
    ProcessBuilder builder =
        Jvm.with(jvm.isBlank() ? List.of() : List.of(jvm.strip().split("\\s+")))
            .main(ReopenCommand.class)
            .add("--log", log, "--slots", made)
            .builder()
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    Process process = site.own(() -> Child.start(builder), Child::close).process();
    String answer;
    try (Stream<String> lines = process.inputReader(StandardCharsets.UTF_8).lines()) {
      answer = lines.reduce("", (before, line) -> line);
    }
    if (process.waitFor() != 0) {
      throw new IOException(
          "the node failed to open the log of " + made + " slots; its output above has the reason");
    }
    return OpenSample.parse(Line.parse(answer));
  }

  private static long bytes(Path log) throws IOException {
    long sum = 0;
    try (Stream<Path> files = Files.list(log)) {
      for (Path file : files.toList()) {
        sum += Files.isRegularFile(file) ? Files.size(file) : 0;
      }
    }
    return sum;
  }

  private void report(OpenSummary few, OpenSummary many) {
    PrintWriter out = given().commandLine().getOut();
    out.println(conditions());
    out.println();
    OpenTable.lines(few, many).forEach(out::println);
    out.flush();
  }

  private String conditions() {
    return String.format(
        Locale.ROOT,
        "one command of %d bytes per slot, %,d slots per sync; medians of %d samples; %d"
            + " processors, java %s, %s",
        payloadBytes,
        slotsPerSync,
        repeats,
        Runtime.getRuntime().availableProcessors(),
        Runtime.version().feature(),
        jvm);
  }
}
