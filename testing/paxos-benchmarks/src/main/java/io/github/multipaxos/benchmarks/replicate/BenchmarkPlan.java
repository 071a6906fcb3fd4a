package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.child.Systems;
import io.github.multipaxos.benchmarks.paxos.PaxosBank;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The measurements to run.
 *
 * @param systems the systems, in the order in which they are measured
 * @param loads the payloads and windows, in order
 * @param repeats the number of times that everything is measured
 * @param setting the settings of every measurement
 */
record BenchmarkPlan(
    List<ReplicatedSystem> systems, List<LoadParameters> loads, int repeats, Setting setting) {

  private static final long MOST_OUTSTANDING_BYTES = 256L << 20;

  /**
   * The settings of a measurement.
   *
   * @param isCold whether each measurement has new processes, and begins with their first command
   * @param nodes the number of replicas
   * @param warmupSeconds the longest duration of the warm-up of new processes
   * @param settleSeconds the duration of a load before its measurement starts
   * @param seconds the duration of the measurement
   * @param readPercent the percentage of operations that are linearizable reads
   * @param from the role of the replica that receives the operations
   * @param durability the durability of an acknowledged operation
   * @param isInOneJvm whether all replicas run in the same process
   * @param fault the fault to inject during the measurement
   * @param jvmOptions the JVM options of every replica process
   * @param directory the directory for the files of the replicas
   * @param memoryDirectory the directory for files that must not use the disk
   */
  record Setting(
      boolean isCold,
      int nodes,
      double warmupSeconds,
      double settleSeconds,
      double seconds,
      int readPercent,
      TargetRole from,
      DurabilityMode durability,
      boolean isInOneJvm,
      InjectedFault fault,
      List<String> jvmOptions,
      Path directory,
      Path memoryDirectory) {

    Setting {
      jvmOptions = List.copyOf(jvmOptions);
      require(nodes == 3 || nodes == 5 || nodes == 7, "--nodes must be 3, 5 or 7, was " + nodes);
      require(
          warmupSeconds >= 0 && warmupSeconds <= 600,
          "--warmup must be 0 to 600 seconds, was " + warmupSeconds);
      require(
          settleSeconds >= 0 && settleSeconds <= 600,
          "--settle must be 0 to 600 seconds, was " + settleSeconds);
      require(
          seconds > 0 && seconds <= 3600,
          "--seconds must be more than 0 and at most 3600, was " + seconds);
      require(
          readPercent >= 0 && readPercent <= 100,
          "--reads must be 0 to 100 per cent, was " + readPercent);
      requirePossible(fault, isInOneJvm, from, isCold);
    }

    /**
     * Returns whether a system's processes are suspended between its measurements. A fault needs
     * the usual timeouts, which a suspension would exceed.
     */
    boolean suspends(ReplicatedSystem system) {
      return !system.suspensionJvmOptions().isEmpty()
          && !isCold
          && fault == InjectedFault.NONE
          && InjectedFault.FOLLOWER_STOPPED.isPossibleOn(System.getProperty("os.name"));
    }

    /** Returns whether a system takes CPU time from others while it waits for its turn. */
    boolean isDisturbedBy(ReplicatedSystem system) {
      return system.spins() && !suspends(system);
    }

    private static void requirePossible(
        InjectedFault fault, boolean isInOneJvm, TargetRole from, boolean isCold) {
      require(
          fault != InjectedFault.LEADER_KILLED || !isInOneJvm,
          "--kill-leader requires one process per replica; omit --in-one-jvm");
      require(
          fault != InjectedFault.LEADER_KILLED || from == TargetRole.FOLLOWER || isCold,
          "--kill-leader would kill the process that receives the load; add --from follower");
      require(
          !fault.slowsFollower() || !isInOneJvm,
          "--slow-follower requires one process per replica; omit --in-one-jvm");
      require(
          fault.isPossibleOn(System.getProperty("os.name")),
          "--slow-follower is supported on Linux and macOS only, because it uses SIGSTOP");
    }
  }

  BenchmarkPlan {
    systems = List.copyOf(systems);
    loads = loads.stream().distinct().toList();
    require(repeats >= 1 && repeats <= 1000, "--repeat must be 1 to 1000, was " + repeats);
    require(
        systems.stream().map(ReplicatedSystem::name).distinct().count() == systems.size(),
        "--systems contains a duplicate");
    for (LoadParameters load : loads) {
      require(
          load.payloadBytes() >= 1 && load.payloadBytes() <= 1 << 20,
          "--payload must be 1 to 1048576 bytes, was " + load.payloadBytes());
      require(
          load.window() >= 1 && load.window() <= 1 << 20,
          "--window must be 1 to 1048576, was " + load.window());
      require(
          (long) load.payloadBytes() * load.window() <= MOST_OUTSTANDING_BYTES,
          "--payload "
              + load.payloadBytes()
              + " times --window "
              + load.window()
              + " exceeds 256 MiB in flight; reduce one of them");
    }
  }

  /** Returns all combinations of payloads and windows, ordered by payload. */
  static List<LoadParameters> loads(List<Integer> payloads, List<Integer> windows) {
    List<LoadParameters> loads = new ArrayList<>();
    for (int payload : payloads) {
      for (int window : windows) {
        loads.add(new LoadParameters(payload, window));
      }
    }
    return loads;
  }

  /** Returns {@code limit} if there are other systems to compare with it. */
  Optional<ReplicatedSystem> reference() {
    return systems.stream()
        .filter(it -> systems.size() > 1 && it.name().equals(Systems.LIMIT))
        .findFirst();
  }

  /** Returns the systems without the {@link #reference}. */
  List<ReplicatedSystem> compared() {
    return systems.stream().filter(it -> !reference().equals(Optional.of(it))).toList();
  }

  /** Returns the other build of the library, if one is measured. */
  Optional<Baseline> baseline() {
    return systems.stream()
        .filter(Baseline.class::isInstance)
        .map(Baseline.class::cast)
        .findFirst();
  }

  /** Returns the name of the system with which the {@link #paths} are compared. */
  String yardstick() {
    return Stream.of("paxos", PaxosBank.NAME, Baseline.TABLES)
        .filter(this::has)
        .findFirst()
        .orElse("");
  }

  private boolean has(String name) {
    return systems.stream().anyMatch(it -> it.name().equals(name));
  }

  /** Returns the systems that take turns with the {@link #yardstick}; none without that. */
  List<ReplicatedSystem> paths() {
    return systems.stream()
        .filter(
            it -> has(yardstick()) && it.isComparedWithPaxos() && !it.name().equals(yardstick()))
        .filter(it -> !setting.isDisturbedBy(it))
        .toList();
  }

  /** Returns the number of measurements, without the warm ones of the {@link #reference}. */
  int measurements() {
    return (setting.isCold() ? systems : compared()).size() * loads.size() * repeats;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
