package io.github.multipaxos.benchmarks.flood;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.line.Line;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;

/**
 * Runs one replica with the default memory limits in its own process and overloads it on request.
 * The process exits when its stdin is closed.
 */
public final class FloodedReplica {

  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  /**
   * Longer than the pauses of three flooded JVMs that share two slow cores. With the default, each
   * such pause deposes the leader, and no command may complete before the flood ends.
   */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(5);

  private final PaxosNode<byte[], Long> node;
  private final NumberedCommands machine;
  private final GcPauses pauses = GcPauses.watch();

  private FloodedReplica(PaxosNode<byte[], Long> node, NumberedCommands machine) {
    this.node = node;
    this.machine = machine;
  }

  /** Starts the replica. The arguments are its id, the members and the data directory. */
  public static void main(String[] args) throws IOException {
    PrintStream answers = System.out;
    System.setOut(System.err); // stdout is reserved for replies, so all other output goes to stderr
    NumberedCommands machine = new NumberedCommands();
    try (PaxosNode<byte[], Long> node =
        PaxosNode.builder(machine, NumberedCommands.codec())
            .self(Integer.parseInt(args[0]))
            .members(args[1])
            .config(config())
            .log(FileLog.in(Path.of(args[2]), FileLogOptions.DEFAULT))
            .transport(NettyTransport.create())
            .start()) {
      answers.println(Line.of("ready"));
      answers.flush();
      new FloodedReplica(node, machine).serve(answers);
    }
  }

  /** Uses long timeouts for slow machines and few snapshots to reduce disk usage. */
  private static PaxosConfig config() {
    return PaxosConfig.builder()
        .electionTimeout(ELECTION_TIMEOUT)
        .operationTimeout(TIMEOUT)
        .closeTimeout(Duration.ZERO)
        .snapshotBytes(64L << 20)
        .build();
  }

  private void serve(PrintStream answers) throws IOException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String line = lines.readLine();
    while (line != null && !line.equals("stop")) {
      answers.println(answer(Line.parse(line)));
      answers.flush();
      line = lines.readLine();
    }
  }

  private Line answer(Line request) {
    try {
      return switch (request.verb()) {
        case "leader" ->
            Line.of("leader").with("isSelf", node.status().role() == Role.LEADER ? 1 : 0);
        case "flood" -> flood(request);
        case "state" -> state();
        default -> throw new IllegalArgumentException("unknown request '" + request.verb() + "'");
      };
    } catch (RuntimeException e) {
      return Line.of("error").with("message", e.toString());
    }
  }

  private Line flood(Line request) {
    Flood flood = new Flood(node, request.count("first"), request.count("bytes"));
    flood.run(request.count("commands"), Duration.ofMillis(request.number("millis")).toNanos());
    int unanswered = flood.await(TIMEOUT.plusSeconds(5).toNanos());
    BitSet applied = node.read(Consistency.LINEARIZABLE, machine::applied).join();
    BitSet lost = flood.acknowledged();
    lost.andNot(applied);
    BitSet rejectedButApplied = flood.rejected();
    rejectedButApplied.and(applied);
    return Line.of("flooded")
        .with("proposed", flood.proposed())
        .with("acknowledged", flood.acknowledged().cardinality())
        .with("rejected", flood.rejected().cardinality())
        .with("overloaded", flood.overloaded())
        .with("unknown", flood.unknown())
        .with("unanswered", unanswered)
        .with("unexpectedFailure", String.valueOf(flood.unexpectedFailure()))
        .with("lost", lost.cardinality())
        .with("rejectedButApplied", rejectedButApplied.cardinality())
        .with("longestCallMillis", Duration.ofNanos(flood.longestCallNanos()).toMillis());
  }

  private Line state() {
    return node.read(Consistency.LINEARIZABLE, this::stateNow).join();
  }

  private Line stateNow() {
    return Line.of("state")
        .with("digest", machine.digest())
        .with("repeated", machine.repeated())
        .with("longestPauseMillis", pauses.longestMillis())
        .with("pausedMillis", pauses.totalMillis());
  }
}
