package io.github.multipaxos.system.groups;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A process with a host whose groups each keep a list. It reads requests from stdin, and answers
 * each with its number and {@code ok RESULT}, {@code rejected}, {@code unknown} or {@code error}.
 * It also runs on the jar of the last release, so it may use no newer API.
 */
final class ListHost {

  static final String CLUSTER = "lists";
  static final List<String> GROUPS =
      IntStream.range(0, 100).mapToObj(it -> it == 0 ? PaxosHost.MAIN : "list-" + it).toList();

  /** With these, each group rolls segments and takes snapshots all through a test. */
  private static final int SEGMENT_BYTES = 128 << 10;

  /** The timers are slow enough for four JVMs that get less than one core together. */
  private static final PaxosConfig CONFIG =
      PaxosConfig.builder()
          .tick(Duration.ofMillis(200))
          .heartbeat(Duration.ofSeconds(1))
          .electionTimeout(Duration.ofSeconds(3))
          .retransmit(Duration.ofSeconds(2))
          .operationTimeout(Duration.ofSeconds(15))
          .snapshotBytes(SEGMENT_BYTES / 2)
          .build();

  private final PaxosHost host;
  private final Map<String, Replica> replicas = new HashMap<>();

  private record Replica(PaxosNode<String, String> node, Values values) {}

  ListHost(PaxosHost host, List<String> groups) throws IOException {
    this.host = host;
    for (String group : groups) {
      start(group);
    }
  }

  private void start(String group) throws IOException {
    Values values = new Values();
    PaxosNode.Builder<String, String> node = PaxosNode.builder(values, Codec.strings());
    host.group(group).accept(node);
    replicas.put(group, new Replica(node.start(), values));
  }

  /** The arguments: id, directory, one of found, join and restart, and the members or address. */
  public static void main(String[] args) throws IOException {
    int id = Integer.parseInt(args[0]);
    Path files = Path.of(args[1]);
    Tls tls =
        Tls.fromPem(files.resolve("tls.crt"), files.resolve("tls.key"), files.resolve("ca.crt"));
    NettyOptions network =
        NettyOptions.builder()
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .keepAlive(Duration.ofSeconds(3))
            .handshakeTimeout(Duration.ofMinutes(1)) // hundreds of them, on cores that may be busy
            .build();
    PaxosHost.Builder builder =
        PaxosHost.builder()
            .cluster(CLUSTER)
            .data(files.resolve("data"))
            .config(CONFIG)
            .log(FileLogOptions.DEFAULT.withSegmentBytes(SEGMENT_BYTES))
            .transport(network.withTls(tls));
    switch (args[2]) {
      case "found" -> builder.self(id).members(args[3]);
      case "join" -> builder.joinsAs(id, args[3]);
      default -> builder.self(id).members(args[3]).existing();
    }
    ListHost lists = new ListHost(builder.start(), GROUPS);
    if (args[2].equals("found")) {
      lists.host.whenReady().join(); // the load would only delay the first handshakes
    }
    lists.serve();
  }

  /** Answers requests, and ends the process with its input. */
  void serve() throws IOException {
    Executor printer = Executors.newSingleThreadExecutor(); // a full pipe must not block a group
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      List<String> words = List.of(line.split(" "));
      var _ =
          execute(words.get(1), words.subList(2, words.size()))
              .handle((result, failure) -> failure == null ? "ok " + result : outcome(failure))
              .thenAcceptAsync(reply -> System.out.println(words.get(0) + " " + reply), printer);
    }
    Runtime.getRuntime().halt(0);
  }

  private CompletableFuture<?> execute(String verb, List<String> words) throws IOException {
    IntUnaryOperator number = index -> Integer.parseInt(words.get(index));
    return switch (verb) {
      case "start" -> {
        start(words.get(0));
        yield CompletableFuture.completedFuture("");
      }
      case "replace" ->
          host.changeMembers(
              to -> to.replace(number.applyAsInt(0), number.applyAsInt(1), words.get(2)));
      case "priority" ->
          host.changeMembers(to -> to.priority(number.applyAsInt(0), number.applyAsInt(1)));
      case "snapshot" ->
          CompletableFuture.allOf(
              host.groups().values().stream()
                  .map(PaxosNode::snapshot)
                  .toArray(CompletableFuture<?>[]::new));
      case "level" -> count(status -> status.members().versions().level() == number.applyAsInt(0));
      case "leads" -> count(status -> status.role() == Role.LEADER);
      case "knows" ->
          count(status -> status.members().members().containsKey(NodeId.of(number.applyAsInt(0))));
      case "append" -> replicas.get(words.get(0)).node().propose(words.get(1));
      default -> {
        Replica replica = replicas.get(words.get(0));
        yield replica.node().read(Consistency.LINEARIZABLE, () -> replica.values().text);
      }
    };
  }

  private CompletableFuture<Long> count(Predicate<NodeDetails> condition) {
    return CompletableFuture.completedFuture(
        host.groups().values().stream().map(PaxosNode::details).filter(condition).count());
  }

  private static String outcome(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    String kind =
        cause instanceof RejectedException
            ? "rejected"
            : cause instanceof OutcomeUnknownException ? "unknown" : "error";
    return kind + " " + String.valueOf(cause).replace('\n', ' ');
  }

  /** The values that were appended, each with a space after it. */
  private static final class Values implements StateMachine<String, String> {
    private String text = "";

    @Override
    public String apply(String value, Moment at) {
      text += value + " ";
      return "";
    }

    @Override
    public long digest() {
      return text.hashCode();
    }

    @Override
    public Snapshot snapshot() {
      String captured = text;
      return out -> out.write(captured.getBytes(UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      text = new String(in.readAllBytes(), UTF_8);
    }
  }
}
