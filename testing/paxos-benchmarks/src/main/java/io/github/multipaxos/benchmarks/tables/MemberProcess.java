package io.github.multipaxos.benchmarks.tables;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.benchmarks.child.GcPauses;
import io.github.multipaxos.benchmarks.child.ResourceUsage;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A process with one member of each of several clusters, which share its compiled code. */
final class MemberProcess implements Answers {

  private static final int ROWS_PER_COMMAND = 2000;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private record Member(PaxosHost host, Replica<?, Machines.Add, Long> replica) {}

  private final Path directory;
  private final int id;
  private final Map<String, Member> members = new ConcurrentHashMap<>();
  private final Gaps gaps = new Gaps();
  private final Elections elections = new Elections();
  private GcPauses pauses = GcPauses.watch();
  private @Nullable Load load;

  /** The work in the background, whose result the request "await" returns. */
  private Future<Line> pending = CompletableFuture.completedFuture(Line.of("figures"));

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
  public Line answer(Line request) throws IOException, InterruptedException, ExecutionException {
    switch (request.verb()) {
      case "open" -> members.put(request.text("cluster"), open(request));
      case "reopen" -> reopen(request);
      case "await" -> {
        return pending.get();
      }
      case "memory" -> {
        return Line.of("figures").with("peak", ResourceUsage.now().peakBytes());
      }
      default -> {
        return answerAsMember(request);
      }
    }
    return Line.of("figures");
  }

  private void inBackground(Callable<Line> work) {
    FutureTask<Line> task = new FutureTask<>(work);
    pending = task;
    new Thread(task, "benchmark-background").start();
  }

  /** Returns when the member votes. Only its log tells that, because a start blocks for longer. */
  private void reopen(Line request) throws InterruptedException {
    CountDownLatch votes = new CountDownLatch(1);
    AppenderBase<ILoggingEvent> watcher =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().contains("votes while it restores")) {
              votes.countDown();
            }
          }
        };
    watcher.start();
    Logger log = (Logger) LoggerFactory.getLogger("io.github.multipaxos.node");
    log.setLevel(Level.INFO);
    log.addAppender(watcher);
    inBackground(
        () -> {
          try {
            return answer(new Line("open", request.values()));
          } finally {
            votes.countDown();
          }
        });
    votes.await();
  }

  private static Line audit(Replica<?, ?, ?> replica) {
    return Machines.Blobs.audit(
        replica
            .read(Consistency.LINEARIZABLE, it -> ((Machines.Blobs.State) it).blobs(), PATIENCE)
            .join());
  }

  private Line answerAsMember(Line request) throws InterruptedException {
    Member member = Objects.requireNonNull(members.get(request.text("cluster")));
    Replica<?, Machines.Add, Long> replica = member.replica();
    switch (request.verb()) {
      case "yield" -> {
        replica.whenReady().join();
        if (id != 1 && replica.node().details().role() == Role.LEADER) {
          replica.node().transferLeadership(NodeId.of(1)).join();
        }
      }
      case "fill" -> fill(replica, request.count("from"), request.count("to"));
      case "catch-up" -> catchUp(replica);
      case "snapshot" -> replica.node().snapshot().join();
      case "begin-snapshot" ->
          pending = replica.node().snapshot().thenApply(it -> Line.of("figures"));
      case "begin-audit" -> inBackground(() -> audit(replica));
      case "close" -> member.host().close();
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
    if (cluster.equals("disk")) {
      builder.settings(Settings.of(Map.of("tables.store", "disk")));
    }
    PaxosHost host =
        (id > 3 ? builder.joinsAs(id, request.text("address")) : builder.self(id)).start();
    ReplicaMachine<?, Machines.Add, Long> machine =
        switch (cluster) {
          case "map" -> new Machines.InMap();
          case "disk" -> new Machines.Blobs(gaps::onApply);
          case "jobs" -> new Machines.Jobs(gaps::onApply);
          default -> new Machines.InTable();
        };
    return new Member(
        host,
        Replica.builder(machine)
            .node(host.main().andThen(node -> node.listener(elections)))
            .start());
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
