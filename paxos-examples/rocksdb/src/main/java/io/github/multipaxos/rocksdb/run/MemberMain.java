package io.github.multipaxos.rocksdb.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.stream.Collectors.joining;
import static org.rocksdb.CompressionType.NO_COMPRESSION;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.rocksdb.Command;
import io.github.multipaxos.rocksdb.RocksMachine;
import io.github.multipaxos.rocksdb.RocksStore;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.SstPartitionerFixedPrefixFactory;

/** The process of one member. It answers each {@link Request}, and stops when its input ends. */
final class MemberMain {
  static final String STORE = "store";
  static final String LOG = "log";

  private static final int VALUES_PER_COMMAND = 256;
  private static final long[] DONE = {};

  private final PaxosNode<Command, Long> node;
  private final RocksMachine machine;
  private @Nullable Load load;
  private CompletableFuture<?> admission = new CompletableFuture<>();

  private MemberMain(PaxosNode<Command, Long> node, RocksMachine machine) {
    this.node = node;
    this.machine = machine;
  }

  /**
   * Takes the directory, the id, the members (or only the own address, to join), and the bytes per
   * second of a transfer. Prints an empty line when the node has started.
   */
  public static void main(String[] arguments) throws Exception {
    Path data = Path.of(arguments[0]);
    int id = Integer.parseInt(arguments[1]);
    String members = arguments[2];
    PaxosConfig config =
        PaxosConfig.builder()
            .operationTimeout(Duration.ofMinutes(2))
            // Snapshots need level 5, which a new cluster on a busy machine gets only after this.
            .upgradeDelay(Duration.ofSeconds(1))
            .transferBytesPerSecond(Long.parseLong(arguments[3]))
            .build();
    try (RocksStore store = new RocksStore(data.resolve(STORE), MemberMain::tune)) {
      RocksMachine machine = new RocksMachine(store);
      PaxosNode.Builder<Command, Long> builder =
          PaxosNode.builder(machine, Command.CODEC)
              .diskState(store)
              .log(FileLog.in(data.resolve(LOG)))
              .transport(NettyTransport.create())
              .config(config);
      if (members.contains("=")) {
        builder.self(id).members(members);
      } else {
        builder.joinsAs(id, members);
      }
      if (Files.exists(data.resolve(LOG))) {
        builder.existing();
      }
      try (PaxosNode<Command, Long> node = builder.start()) {
        System.out.println();
        new MemberMain(node, machine).serve();
      }
    }
  }

  /**
   * Gives counters, values, the digest and the mark tables of their own. Otherwise the keys that
   * every slot writes make tables overlap, and each level rewrites the generated values.
   */
  private static void tune(Options options) {
    try (var byFirstByte = new SstPartitionerFixedPrefixFactory(1)) {
      options.setSstPartitionerFactory(byFirstByte).setCompressionType(NO_COMPRESSION);
    }
  }

  private void serve() throws Exception {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String failure = node.status().failure().orElse(null);
      if (failure != null) {
        throw new IllegalStateException(failure);
      }
      long[] answer = answer(line.split(" ", -1));
      System.out.println(Arrays.stream(answer).mapToObj(Long::toString).collect(joining(" ")));
    }
  }

  private long[] answer(String[] words) throws Exception {
    return switch (Request.valueOf(words[0])) {
      case GENERATE -> {
        long end = Long.parseLong(words[2]);
        for (long next = Long.parseLong(words[1]); next < end; next += VALUES_PER_COMMAND) {
          int count = (int) Math.min(VALUES_PER_COMMAND, end - next);
          node.propose(new Command.Generate(next, count)).join();
        }
        yield DONE;
      }
      case START_LOAD -> {
        load = Load.start(node, Long.parseLong(words[1]));
        yield DONE;
      }
      case TALLY -> tally();
      case STOP_LOAD -> {
        load().stop();
        yield tally();
      }
      case PAUSE -> new long[] {load().takeLongestPause()};
      case READ -> {
        node.whenReady().get(5, MINUTES);
        yield node.read(
                Consistency.LINEARIZABLE,
                () -> new long[] {machine.count(Load.COUNTER), machine.digest()})
            .join();
      }
      case SNAPSHOT -> {
        awaitUpgrade();
        long begin = System.nanoTime();
        node.snapshot().join();
        yield new long[] {System.nanoTime() - begin};
      }
      case ADMIT -> {
        admission = node.changeMembers(to -> to.add(Integer.parseInt(words[1]), words[2]));
        yield DONE;
      }
      case IS_ADMITTED -> new long[] {admission.getNow(null) == null ? 0 : 1};
      case RECEIVED ->
          new long[] {
            node.status().peers().values().stream()
                .mapToLong(peer -> peer.traffic().receivedBytes())
                .sum()
          };
    };
  }

  /** Gives up after two minutes; {@code snapshot()} then says what is missing. */
  private void awaitUpgrade() throws InterruptedException {
    for (int i = 0; i < 2400 && !node.status().members().versions().hasFileSnapshots(); i++) {
      Thread.sleep(50);
    }
  }

  private long[] tally() {
    return new long[] {load().increments(), load().failures()};
  }

  private Load load() {
    return Objects.requireNonNull(load, "the load has not been started");
  }
}
