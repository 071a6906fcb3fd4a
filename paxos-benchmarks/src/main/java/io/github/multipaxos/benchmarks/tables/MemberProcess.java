package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.benchmarks.child.GcPauses;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A process with one member of each of several clusters, which share its compiled code. */
final class MemberProcess implements Answers {

  private static final int ROWS_PER_COMMAND = 2000;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private record Member(PaxosHost host, Replica<?, Machines.Add, Long> replica) {}

  private final Path directory;
  private final int id;
  private final Map<String, Member> members = new HashMap<>();
  private final Gaps gaps = new Gaps();
  private final Elections elections = new Elections();
  private GcPauses pauses = GcPauses.watch();
  private @Nullable Load load;

  private MemberProcess(Path directory, int id) {
    this.directory = directory;
    this.id = id;
  }

  /** The arguments are the directory and the id of the member. */
  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    Answers.serve(directory, () -> new MemberProcess(directory, Integer.parseInt(args[1])));
  }

  @Override
  public Line answer(Line request) throws IOException, InterruptedException {
    if (request.verb().equals("open")) {
      members.put(request.text("cluster"), open(request));
      return Line.of("figures");
    }
    Member member = Objects.requireNonNull(members.get(request.text("cluster")));
    Replica<?, Machines.Add, Long> replica = member.replica();
    switch (request.verb()) {
      case "yield" -> {
        replica.whenReady().join();
        if (id != 1 && replica.node().status().role() == Role.LEADER) {
          replica.node().transferLeadership(NodeId.of(1)).join();
        }
      }
      case "fill" -> fill(replica, request.count("from"), request.count("to"));
      case "catch-up" -> catchUp(replica);
      case "snapshot" -> replica.node().snapshot().join();
      case "add" -> member.host().changeMembers(it -> it.add(4, request.text("address"))).join();
      case "begin" -> {
        load = new Load(replica, request.count("rows"));
        load.start(request.count("window"));
        load.await(request.number("millis"), request.count("extra"), request.number("amount"));
      }
      case "end" -> {
        return Objects.requireNonNull(load).stop();
      }
      case "pauses" -> {
        return takePauses().with("elections", elections.take());
      }
      default -> throw new IllegalArgumentException("unknown request " + request);
    }
    return Line.of("figures");
  }

  private Line takePauses() {
    long longest = pauses.longestMillis();
    long total = pauses.totalMillis();
    pauses = GcPauses.watch();
    return Line.of("figures").with("gap", gaps.takeNanos()).with("gc", longest).with("sum", total);
  }

  private Member open(Line request) throws IOException {
    String cluster = request.text("cluster");
    PaxosHost.Builder builder =
        PaxosHost.builder()
            .members(request.text("members"))
            .data(directory.resolve(cluster + "-" + id));
    PaxosHost host =
        (id > 3 ? builder.joinsAs(id, request.text("address")) : builder.self(id)).start();
    RecordMachine<?, Machines.Add, Long> machine =
        switch (cluster) {
          case "map" -> new Machines.InMap();
          case "jobs" -> new Machines.Jobs(gaps::onApply);
          default -> new Machines.InTable();
        };
    return new Member(
        host, Replica.start(machine, host.main().andThen(node -> node.listener(elections))));
  }

  private static void fill(Replica<?, Machines.Add, Long> replica, int from, int to) {
    for (int first = from; first < to; first += ROWS_PER_COMMAND) {
      int count = Math.min(ROWS_PER_COMMAND, to - first);
      replica.propose(new Machines.Add(first, count, 1000, ""), PATIENCE).join();
    }
  }

  private static void catchUp(Replica<?, Machines.Add, Long> replica) {
    replica.whenReady().join();
    replica.read(Consistency.LINEARIZABLE, state -> true, PATIENCE).join();
  }
}
