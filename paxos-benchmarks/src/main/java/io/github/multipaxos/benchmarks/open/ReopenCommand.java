package io.github.multipaxos.benchmarks.open;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.line.Commands;
import io.github.multipaxos.benchmarks.paxos.CommandCounter;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Opens a log with a node, prints the time and the memory that this took, and exits. */
@Command(
    name = "reopen",
    sortOptions = false,
    description = "Internal command, started by open. Opens a log with a node.")
public final class ReopenCommand implements Callable<Integer> {

  private static final int MEMBERS = 3; // the other members do not run
  private static final long PAUSE_MILLIS = 10;

  @Option(names = "--log", required = true, paramLabel = "DIR", description = "The log directory.")
  private @Nullable Path log;

  @Option(
      names = "--slots",
      required = true,
      paramLabel = "COUNT",
      description = "The number of slots in the log.")
  private long slots;

  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private @Nullable CommandSpec spec;

  /** Runs this command as a child process. */
  public static void main(String[] args) {
    System.exit(Commands.parserOf(new ReopenCommand()).execute(args));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (log == null || spec == null) {
      throw new IllegalStateException("the command line has not been parsed yet");
    }
    spec.commandLine().getOut().println(open(log).line());
    spec.commandLine().getOut().flush();
    return 0;
  }

  private OpenSample open(Path directory) throws IOException, InterruptedException {
    CommandCounter counter = new CommandCounter();
    PaxosNode.Builder<byte[], Long> builder =
        PaxosNode.builder(counter, CommandCounter.codec())
            .cluster(GeneratedLog.CLUSTER.name())
            .self(GeneratedLog.NODE.value())
            .members(Loopback.members(MEMBERS))
            .config(PaxosConfig.builder().closeTimeout(Duration.ZERO).snapshotBytes(0).build())
            .log(FileLog.in(directory))
            .transport(NettyTransport.create());
    long startNanos = System.nanoTime();
    try (PaxosNode<byte[], Long> node = builder.start()) {
      long openNanos = System.nanoTime() - startNanos;
      long openHeapBytes = heapBytes();
      while (node.status().appliedSlot() < slots) {
        require(node.status().failure().isEmpty(), "the node stopped: " + node.status());
        Thread.sleep(PAUSE_MILLIS);
      }
      long appliedNanos = System.nanoTime() - startNanos;
      return new OpenSample(openNanos, openHeapBytes, appliedNanos, heapBytes());
    }
  }

  private static long heapBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static void require(boolean condition, String message) throws IOException {
    if (!condition) {
      throw new IOException(message);
    }
  }
}
