package io.github.multipaxos.rocksdb.run;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.rocksdb.CompressionType.NO_COMPRESSION;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.rocksdb.Command;
import io.github.multipaxos.rocksdb.RocksMachine;
import io.github.multipaxos.rocksdb.RocksStore;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.SstPartitionerFixedPrefixFactory;

/** The process of one member. It answers each {@link Request}. */
final class MemberMain implements Answers {
  static final String STORE = "store";
  static final String LOG = "log";

  private static final int VALUES_PER_COMMAND = 256;
  private static final long[] DONE = {};

  private final PaxosNode<?, ?> node;
  private final Function<Command, CompletableFuture<?>> proposer;
  private final RocksStore store;
  private final RocksMachine machine;
  private @Nullable Load load;
  private CompletableFuture<?> admission = new CompletableFuture<>();

  private MemberMain(Path data, int id, String members, long transferRate, boolean hasSessions)
      throws IOException {
    store = new RocksStore(data.resolve(STORE), MemberMain::tune);
    machine = new RocksMachine(store);
    if (hasSessions) {
      var sessions = new SessionMachine<>(machine, Codec.longs(), SessionLimits.defaults());
      var builder = PaxosNode.builder(sessions, SessionCommand.codec(Command.CODEC));
      var started = start(builder, data, id, members, transferRate);
      node = started;
      proposer = command -> started.propose(new SessionCommand.Plain<>(command));
    } else {
      var started =
          start(PaxosNode.builder(machine, Command.CODEC), data, id, members, transferRate);
      node = started;
      proposer = started::propose;
    }
  }

  private <C, R> PaxosNode<C, R> start(
      PaxosNode.Builder<C, R> builder, Path data, int id, String members, long transferRate)
      throws IOException {
    PaxosConfig config =
        PaxosConfig.builder()
            .operationTimeout(Duration.ofMinutes(2))
            .transferBytesPerSecond(transferRate)
            .build();
    builder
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
    return builder.start();
  }

  /**
   * Takes the directory of the site, the id, the members (or only the own address, to join), the
   * bytes per second of a transfer, and whether to use sessions.
   */
  public static void main(String[] arguments) {
    Path site = Path.of(arguments[0]);
    int id = Integer.parseInt(arguments[1]);
    long rate = Long.parseLong(arguments[3]);
    boolean hasSessions = Boolean.parseBoolean(arguments[4]);
    Answers.serve(
        site, () -> new MemberMain(directory(site, id), id, arguments[2], rate, hasSessions));
  }

  static Path directory(Path site, int id) {
    return site.resolve("member-" + id);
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

  @Override
  public Line answer(Line request) throws Exception {
    String failure = node.details().failure().orElse(null);
    if (failure != null) {
      throw new IllegalStateException(failure);
    }
    Line reply = Line.of("ok");
    for (long number : execute(request.verb(), request.text("arguments").split(" ", -1))) {
      reply = reply.with("number" + reply.values().size(), number);
    }
    return reply;
  }

  @Override
  public void close() throws IOException {
    node.close();
    store.close();
  }

  private long[] execute(String request, String[] words) throws Exception {
    return switch (Request.valueOf(request)) {
      case GENERATE -> {
        long end = Long.parseLong(words[1]);
        for (long next = Long.parseLong(words[0]); next < end; next += VALUES_PER_COMMAND) {
          int count = (int) Math.min(VALUES_PER_COMMAND, end - next);
          proposer.apply(new Command.Generate(next, count)).join();
        }
        yield DONE;
      }
      case START_LOAD -> {
        load = Load.start(proposer, node.details().appliedSlot(), Long.parseLong(words[0]));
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
        long begin = System.nanoTime();
        node.snapshot().join();
        yield new long[] {System.nanoTime() - begin};
      }
      case ADMIT -> {
        admission = node.changeMembers(to -> to.add(Integer.parseInt(words[0]), words[1]));
        yield DONE;
      }
      case IS_ADMITTED -> new long[] {admission.getNow(null) == null ? 0 : 1};
      case REMOVE -> {
        node.changeMembers(to -> to.remove(Integer.parseInt(words[0]))).join();
        yield DONE;
      }
      case RECEIVED ->
          new long[] {
            node.details().peers().values().stream()
                .mapToLong(peer -> peer.traffic().receivedBytes())
                .sum()
          };
    };
  }

  private long[] tally() {
    return new long[] {load().increments(), load().failures()};
  }

  private Load load() {
    return Objects.requireNonNull(load, "the load has not been started");
  }
}
