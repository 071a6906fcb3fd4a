package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.child.Systems;
import io.github.multipaxos.benchmarks.paxos.Paxos;
import io.github.multipaxos.benchmarks.replicate.BenchmarkPlan.Setting;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of the command {@code replicate}. picocli sets the fields. */
final class ReplicateOptions {

  private static final String WARM_JVM = "-Xms1g -Xmx1g";

  @Option(
      names = "--cold",
      description =
          "Start new processes for each system, load and repeat, and report each five seconds from"
              + " the first command, with a summary of seconds 10 to 20. With --kill-leader, the"
              + " leader is then killed and the same is measured from the kill; a load at the"
              + " leader moves to the next one. Not with --warmup, --settle or --slow-follower.")
  private boolean isCold;

  @Option(
      names = "--baseline",
      paramLabel = "JAR",
      description =
          "The benchmarks.jar of another version of the library. It takes turns with paxos, or"
              + " else with paxos-replica, as the system baseline.")
  private @Nullable Path baseline;

  @Option(
      names = "--systems",
      split = ",",
      paramLabel = "NAME",
      description =
          "The systems, in the order in which they are measured: ${COMPLETION-CANDIDATES}. A build"
              + " with -Ppeers supports more. Default: limit,paxos; with --cold also aeron,jgroups"
              + " if the build has them.",
      completionCandidates = SystemNames.class)
  private List<String> systems = List.of();

  @Option(
      names = "--payload",
      split = ",",
      paramLabel = "BYTES",
      description = "The size of each command. Default: 128.")
  private List<Integer> payloads = List.of();

  @Option(
      names = "--window",
      split = ",",
      paramLabel = "COUNT",
      description =
          "The number of operations in flight. Default: 1,16,256,4096; with --cold 1,16,256.")
  private List<Integer> windows = List.of();

  @Option(
      names = "--loads",
      split = ",",
      converter = LoadConverter.class,
      paramLabel = "BYTESxCOUNT",
      description =
          "Pairs of payload and window, such as 128x1,16x4096, instead of all combinations of"
              + " --payload and --window.")
  private List<LoadParameters> loads = List.of();

  @Option(
      names = "--seconds",
      paramLabel = "TIME",
      description = "The duration of each measurement in seconds. Default: 10; with --cold 20.")
  private @Nullable Double seconds;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description =
          "The most seconds of warm-up for the processes of each system, which then serve all loads"
              + " and repeats. On Linux, it ends as soon as their compilers are idle. With a fault,"
              + " each measurement has new processes. Default: 180.")
  private @Nullable Double warmupSeconds;

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      description = "The seconds for which a load runs before each measurement. Default: 0.5.")
  private @Nullable Double settleSeconds;

  @Option(
      names = "--repeat",
      defaultValue = "3",
      paramLabel = "COUNT",
      description = "The number of times that everything is measured. Default: ${DEFAULT-VALUE}.")
  private int repeats;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      paramLabel = "COUNT",
      description = "The number of replicas: 3, 5 or 7. Default: ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(
      names = "--durability",
      defaultValue = "fsync",
      converter = DurabilityConverter.class,
      paramLabel = "MODE",
      description =
          "The durability of an acknowledged command. fsync: a majority has synced it to disk; none:"
              + " a majority has passed it to the operating system. Default: ${DEFAULT-VALUE}.")
  private DurabilityMode durability = DurabilityMode.FSYNC;

  @Option(
      names = "--from",
      defaultValue = "leader",
      converter = FromConverter.class,
      paramLabel = "ROLE",
      description =
          "The replica that receives the operations: leader or follower. limit always uses its"
              + " leader. Default: ${DEFAULT-VALUE}.")
  private TargetRole from = TargetRole.LEADER;

  @Option(
      names = "--reads",
      defaultValue = "0",
      paramLabel = "PERCENT",
      description =
          "The percentage of operations that are linearizable reads. Default: ${DEFAULT-VALUE}.")
  private int readPercent;

  @Option(
      names = "--kill-leader",
      description =
          "Kill the leader halfway through the measurement, or with --cold after it. The column gap"
              + " shows the longest time without an acknowledgement. Requires --from follower, or"
              + " --cold.")
  private boolean killsLeader;

  @Option(
      names = "--slow-follower",
      converter = SlowFollowerConverter.class,
      paramLabel = "HOW",
      description =
          "Suspend a follower during the measurement. behind: for 3 s at a time, with 0.3 s in"
              + " between; stopped: all the time. Never the replica that receives the operations, and"
              + " not for limit.")
  private InjectedFault slowFollower = InjectedFault.NONE;

  @Option(
      names = "--state",
      paramLabel = "MIB",
      description = "The size of the snapshots of the paxos systems in MiB. Default: only a count.")
  private int stateMebibytes;

  @Option(
      names = "--keep-log",
      description = "The paxos systems take no snapshots, so their log grows with each repeat.")
  private boolean keepsLog;

  @Option(names = "--in-one-jvm", description = "Run all replicas of a system in one process.")
  private boolean isInOneJvm;

  @Option(
      names = "--jvm",
      paramLabel = "OPTIONS",
      description =
          "The JVM options of every replica process, in one argument. Default:"
              + " \""
              + WARM_JVM
              + "\"; with --cold none.")
  private @Nullable String jvm;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "The directory for the files of the replicas, on the disk to measure. The files are deleted"
              + " at the end. Default: the directory for temporary files.")
  private @Nullable Path directory;

  /** Returns the parent directory for the files of this run. */
  Path directory() {
    return directory == null ? Path.of(System.getProperty("java.io.tmpdir")) : directory;
  }

  /**
   * Validates the options and returns the plan.
   *
   * @throws IllegalArgumentException if an option is invalid; the message is shown to the user
   */
  BenchmarkPlan plan(Path runDirectory, Path memoryDirectory) {
    if (isCold
        && (warmupSeconds != null || settleSeconds != null || slowFollower.slowsFollower())) {
      throw new IllegalArgumentException(
          "--cold measures healthy processes from their first command; omit --warmup, --settle and"
              + " --slow-follower");
    }
    Setting setting =
        new Setting(
            isCold,
            nodes,
            warmupSeconds(),
            Objects.requireNonNullElse(settleSeconds, 0.5),
            seconds(),
            readPercent,
            from,
            durability,
            isInOneJvm,
            fault(),
            jvmOptions(),
            runDirectory,
            memoryDirectory);
    return new BenchmarkPlan(systems(), loads(), repeats, setting);
  }

  private double seconds() {
    return Objects.requireNonNullElse(seconds, isCold ? 20.0 : 10.0);
  }

  private double warmupSeconds() {
    return Objects.requireNonNullElse(warmupSeconds, isCold ? 0.0 : 180.0);
  }

  private List<ReplicatedSystem> systems() {
    List<String> names = systems;
    if (names.isEmpty()) {
      names =
          Stream.of(Systems.LIMIT, "paxos", "aeron", "jgroups")
              .filter(name -> !Systems.isPeer(name) || (isCold && Systems.all().containsKey(name)))
              .toList();
    }
    List<ReplicatedSystem> all = new ArrayList<>(names.stream().map(Systems::named).toList());
    if (baseline != null) {
      String of = names.contains(Baseline.PLAIN) ? Baseline.PLAIN : Baseline.TABLES;
      if (!names.contains(of)) {
        throw new IllegalArgumentException(
            "--baseline is compared with paxos or paxos-replica; add one to --systems");
      }
      all.add(names.indexOf(of) + 1, new Baseline(baseline, of));
    }
    return all;
  }

  private List<LoadParameters> loads() {
    if (loads.isEmpty()) {
      List<Integer> usual = isCold ? List.of(1, 16, 256) : List.of(1, 16, 256, 4096);
      return BenchmarkPlan.loads(
          payloads.isEmpty() ? List.of(128) : payloads, windows.isEmpty() ? usual : windows);
    }
    if (!payloads.isEmpty() || !windows.isEmpty()) {
      throw new IllegalArgumentException("--loads replaces --payload and --window; omit them");
    }
    return loads;
  }

  private List<String> jvmOptions() {
    if (stateMebibytes < 0) {
      throw new IllegalArgumentException("--state must be 0 or more MiB, was " + stateMebibytes);
    }
    if (stateMebibytes > 0 && keepsLog) {
      throw new IllegalArgumentException(
          "--state sizes the snapshots that --keep-log turns off; omit one of them");
    }
    String given = Objects.requireNonNullElse(jvm, isCold ? "" : WARM_JVM);
    List<String> options =
        new ArrayList<>(given.isBlank() ? List.of() : List.of(given.strip().split("\\s+")));
    if (stateMebibytes > 0) {
      options.add("-D" + Paxos.STATE_PROPERTY + "=" + stateMebibytes);
    }
    if (keepsLog) {
      options.add("-D" + Paxos.KEEP_LOG_PROPERTY + "=true");
    }
    return options;
  }

  private InjectedFault fault() {
    if (killsLeader && slowFollower != InjectedFault.NONE) {
      throw new IllegalArgumentException(
          "--kill-leader and --slow-follower together leave no majority; omit one of them");
    }
    return killsLeader ? InjectedFault.LEADER_KILLED : slowFollower;
  }

  /** Returns one line that describes the conditions of the measurement. */
  String conditions() {
    return String.format(
        Locale.ROOT,
        "%d replicas%s, durability %s, proposed at the %s, %d %% reads%s; %d repeats of %s s after at"
            + " most %s s of warm-up; %d processors, java %s, %s",
        nodes,
        isInOneJvm ? " in one process" : "",
        durability,
        from.name().toLowerCase(Locale.ROOT),
        readPercent,
        isCold && killsLeader ? ", then the leader killed" : fault().condition(),
        repeats,
        seconds(),
        warmupSeconds(),
        Runtime.getRuntime().availableProcessors(),
        Runtime.version().feature(),
        jvmOptions().isEmpty() ? "default JVM options" : String.join(" ", jvmOptions()));
  }

  /** The names of the systems that this build supports. */
  static final class SystemNames implements Iterable<String> {
    @Override
    public java.util.Iterator<String> iterator() {
      return Systems.all().keySet().iterator();
    }
  }

  /** Parses the values of {@code --loads}. */
  static final class LoadConverter implements ITypeConverter<LoadParameters> {
    @Override
    public LoadParameters convert(String text) {
      if (!text.matches("[0-9]{1,9}x[0-9]{1,9}")) {
        throw new TypeConversionException(
            "expected a payload in bytes and a window, such as 128x16, was '" + text + "'");
      }
      String[] parts = text.split("x", 2);
      return new LoadParameters(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
    }
  }

  /** Parses the values of {@code --durability}. */
  static final class DurabilityConverter implements ITypeConverter<DurabilityMode> {
    @Override
    public DurabilityMode convert(String text) {
      try {
        return DurabilityMode.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Parses the values of {@code --from}. */
  static final class FromConverter implements ITypeConverter<TargetRole> {
    @Override
    public TargetRole convert(String text) {
      return switch (text) {
        case "leader" -> TargetRole.LEADER;
        case "follower" -> TargetRole.FOLLOWER;
        default ->
            throw new TypeConversionException("expected leader or follower, was '" + text + "'");
      };
    }
  }

  /** Parses the values of {@code --slow-follower}. */
  static final class SlowFollowerConverter implements ITypeConverter<InjectedFault> {
    @Override
    public InjectedFault convert(String text) {
      return switch (text) {
        case "behind" -> InjectedFault.FOLLOWER_BEHIND;
        case "stopped" -> InjectedFault.FOLLOWER_STOPPED;
        default ->
            throw new TypeConversionException("expected behind or stopped, was '" + text + "'");
      };
    }
  }
}
