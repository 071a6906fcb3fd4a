package io.github.multipaxos.benchmarks.flood;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.child.GcPauses;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;

/**
 * Runs one replica with the default memory limits in its own process and overloads it on request.
 */
public final class FloodedReplica implements Answers {

  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  /**
   * Longer than the pauses of three flooded JVMs that share two slow cores. With the default, each
   * such pause deposes the leader, and no command may complete before the flood ends.
   */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(5);

  private final PaxosNode<byte[], Long> node;
  private final NumberedCommands machine = new NumberedCommands();
  private final GcPauses pauses = GcPauses.watch();

  private FloodedReplica(int id, String members, Path site) throws IOException {
    node =
        PaxosNode.builder(machine, NumberedCommands.codec())
            .self(id)
            .members(members)
            .config(config())
            .log(FileLog.in(site.resolve("data-" + id)))
            .transport(
                NettyTransport.create(
                    NettyOptions.builder().maxReconnect(Duration.ofMillis(100)).build()))
            .start();
  }

  /** Starts the replica. The arguments are its id, the members and the directory of the site. */
  public static void main(String[] args) {
    Path site = Path.of(args[2]);
    Answers.serve(site, () -> new FloodedReplica(Integer.parseInt(args[0]), args[1], site));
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

  @Override
  public Line answer(Line request) {
    return switch (request.verb()) {
      case "leader" ->
          Line.of("leader").with("isSelf", node.details().role() == Role.LEADER ? 1 : 0);
      case "flood" -> flood(request);
      case "state" -> state();
      default -> throw new IllegalArgumentException("unknown request '" + request.verb() + "'");
    };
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
