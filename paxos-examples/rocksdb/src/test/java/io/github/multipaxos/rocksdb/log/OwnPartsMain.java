package io.github.multipaxos.rocksdb.log;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.examples.sockets.Sockets;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.rocksdb.Command;
import io.github.multipaxos.rocksdb.RocksMachine;
import io.github.multipaxos.rocksdb.RocksStore;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

/** The process of a member that has its state and its log in RocksDB, and talks over sockets. */
final class OwnPartsMain implements Answers {
  private static final String COUNTER = "counter";

  private final RocksMachine machine;
  private final PaxosNode<Command, Long> node;
  private final AtomicLong added = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private CompletableFuture<?> load = CompletableFuture.completedFuture(null);
  private volatile boolean isLoading;

  private OwnPartsMain(Path data, int id, String members) throws IOException {
    RocksStore store = new RocksStore(data.resolve("store"));
    machine = new RocksMachine(store);
    Path log = data.resolve("log");
    PaxosNode.Builder<Command, Long> builder =
        PaxosNode.builder(machine, Command.CODEC)
            .diskState(store)
            .log(FileLog.in(log, new RocksRecords(log.resolve("records"), _ -> {})))
            .transport(Transport.over(new Sockets()))
            .config(PaxosConfig.builder().operationTimeout(Duration.ofMinutes(1)).build());
    node =
        (members.contains("=") ? builder.self(id).members(members) : builder.joinsAs(id, members))
            .start();
  }

  /** Takes the directory of the site, the id, and the members or only the own address, to join. */
  public static void main(String[] arguments) {
    Path site = Path.of(arguments[0]);
    int id = Integer.parseInt(arguments[1]);
    Answers.serve(site, () -> new OwnPartsMain(site.resolve("member-" + id), id, arguments[2]));
  }

  @Override
  public Line answer(Line request) throws Exception {
    Line ok = Line.of("ok");
    switch (request.verb()) {
      case "load" -> {
        isLoading = true;
        load = CompletableFuture.runAsync(this::add, task -> new Thread(task).start());
      }
      case "pause" -> {
        isLoading = false;
        var _ = load.join();
      }
      case "snapshot" -> {
        var _ = node.snapshot().join();
      }
      case "replace" -> {
        var _ =
            node.changeMembers(
                    to ->
                        to.replace(
                            request.count("old"), request.count("new"), request.text("address")))
                .join();
      }
      case "read" -> {
        var _ = node.whenReady().get();
        ok =
            ok.with(
                "count", node.read(Consistency.LINEARIZABLE, () -> machine.count(COUNTER)).join());
      }
      default -> ok = ok.with("added", added.get()).with("failed", failed.get());
    }
    return ok;
  }

  private void add() {
    while (isLoading) {
      try {
        var _ = node.propose(new Command.Add(COUNTER, 1)).join();
        added.incrementAndGet();
      } catch (CompletionException _) {
        failed.incrementAndGet();
      }
    }
  }
}
