package io.github.multipaxos.benchmarks.groups;

import io.github.multipaxos.benchmarks.child.ResourceUsage;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.GroupSystem;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process with one replica of each group. */
final class HostProcess implements Answers {

  private static final long PAUSE_MILLIS = 200;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  /** The threads of the JVM, and the one that {@link #drive}s. */
  private final int otherThreads = threads.getThreadCount() + 1;

  private final GroupSystem system;
  private final List<GroupLoad> loads;
  private volatile int window;
  private volatile int floodBytes;

  private HostProcess(String system, ReplicaPlacement placement, int groups) throws Exception {
    this.system = GroupSystems.named(system);
    loads = this.system.start(placement, groups).stream().map(GroupLoad::new).toList();
  }

  /** The arguments are the system, the number of groups, the id, the directory and all ports. */
  public static void main(String[] args) {
    Answers.serve(Path.of(args[3]), () -> start(args));
  }

  private static HostProcess start(String[] args) throws Exception {
    int id = Integer.parseInt(args[2]);
    Path own = Files.createDirectories(Path.of(args[3], "host-" + id));
    List<List<Integer>> ports =
        Stream.of(args).skip(4).map(port -> List.of(Integer.valueOf(port))).toList();
    ReplicaPlacement placement =
        new ReplicaPlacement(id, ports, own, own, own, DurabilityMode.FSYNC);
    HostProcess host = new HostProcess(args[0], placement, Integer.parseInt(args[1]));
    new Thread(host::drive, "benchmark-load").start();
    return host;
  }

  private void drive() {
    try {
      while (true) {
        int bytes = floodBytes;
        if (bytes > 0) {
          loads.forEach(load -> load.flood(bytes));
        } else {
          loads.forEach(load -> load.keep(window));
          Thread.sleep(PAUSE_MILLIS);
        }
      }
    } catch (InterruptedException | RuntimeException e) {
      System.err.println("the load has ended: " + e);
      Runtime.getRuntime().halt(1);
    }
  }

  @Override
  public Line answer(Line request) {
    Line reply = Line.of(request.verb());
    return switch (request.verb()) {
      case "load" -> {
        window = request.count("window");
        floodBytes = request.count("flood");
        yield reply;
      }
      case "leads" -> reply.with("groups", each(load -> load.leads() ? 1 : 0));
      case "completed" -> reply.with("groups", each(GroupLoad::completedCount));
      case "idle" -> reply.with("groups", each(load -> load.isIdle() ? 1 : 0));
      case "usage" -> usage(reply);
      case "heap" -> {
        ManagementFactory.getMemoryMXBean().gc();
        yield reply.with(
            "live", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
      }
      default -> throw new IllegalArgumentException("unknown request '" + request + "'");
    };
  }

  private String each(ToLongFunction<GroupLoad> number) {
    return loads.stream()
        .map(load -> Long.toString(number.applyAsLong(load)))
        .collect(Collectors.joining("-"));
  }

  private Line usage(Line reply) {
    ResourceUsage usage = ResourceUsage.now();
    return reply
        .with("nanos", System.nanoTime())
        .with("cpu", usage.cpuNanos())
        .with("resident", usage.peakBytes())
        .with("completed", loads.stream().mapToLong(GroupLoad::completedCount).sum())
        .with("failed", loads.stream().mapToLong(GroupLoad::failedCount).sum())
        .with("elections", system.elections())
        .with("threads", threads.getThreadCount() - otherThreads)
        .with("mostThreads", threads.getPeakThreadCount() - otherThreads);
  }
}
