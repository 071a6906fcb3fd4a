package io.github.multipaxos.system.compatibility;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.operations.HostOperations;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import jdk.jfr.EventType;
import jdk.jfr.FlightRecorder;
import jdk.jfr.ValueDescriptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guards what operators see of a running node or host: HTTP routes, JSON fields, metrics, Flight
 * Recorder events, and the subcommands of paxos that ask a node. Many fields exist only in some
 * situations, so one cluster is led through all of them.
 */
class RunningNodeTest {

  private static final String REQUEST = "application/x-paxos";
  private static final String JSON = "application/json";
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  @TempDir private Path directory;
  private final HttpClient client = HttpClient.newHttpClient();
  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final List<String> http = new ArrayList<>();
  private final List<String> paxos = new ArrayList<>();
  private final Members members = Loopback.members(2);
  private final String newcomer = "127.0.0.1:" + Loopback.freePort();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : started) {
      each.close();
    }
  }

  @Test
  void keepsItsRoutesFieldsMetricsAndEvents() throws Exception {
    PaxosNode<Long, Long> one = start(node(1).self(1).members(members));
    OperationsServer page = serve(one, OperationsOptions.onPort(0).withChanges().withData(data(1)));
    until(() -> one.status().peers().get(NodeId.of(2)).problem().isPresent());
    askWithoutQuorum(page);

    PaxosNode<Long, Long> two = start(node(2).self(2).members(members));
    lead(one, two);
    until(() -> one.details().roundTrips().size() == 1 && one.details().quorumDelays().size() == 2);
    askTheLeader(page);
    changeMembers(one, page);
    askWithoutPermission(one);
    List<String> metrics = MetricNames.of(send(request(page, "/metrics")).body());
    compact(one);
    compact(two);
    askDuringAChange(page);

    assertAll(
        () -> RecordedLines.check("http.txt", http),
        () -> RecordedLines.check("paxos-on-nodes.txt", paxos),
        () -> RecordedLines.check("metrics.txt", metrics),
        () -> RecordedLines.check("flight-recorder.txt", flightEvents()));
  }

  /** The host is the only one, so it leads. Its record has what it offers beyond a node. */
  @Test
  void keepsWhatAHostAdds() throws Exception {
    PaxosHost host =
        PaxosHost.builder()
            .self(1)
            .members(Loopback.members(1))
            .data(data(1))
            .transport(Nodes.EAGER)
            .start();
    started.push(host);
    for (String group : List.of(PaxosHost.MAIN, "orders")) {
      Nodes.on(host, group).start().propose(1L, Duration.ofMinutes(1)).join();
    }
    host.whenReady().join();
    OperationsServer page = HostOperations.start(host, OperationsOptions.onPort(0).withChanges());
    started.push(page);

    askTheHost(page);
    List<String> metrics = MetricNames.of(send(request(page, "/metrics")).body());
    host.groups().get("orders").close();
    note("GET /groups, one is not started", request(page, "/groups").header("Accept", JSON));
    paxos("a group is not started", "backup --all", page, directory.resolve("partial"));
    host.close();
    Path backups = directory.resolve("backups");
    paxos.addAll(
        Commands.paxos(
            "restored", "restore --all", backups, "--host=1", "--to=" + data(2), "--cluster=b"));
    paxos.addAll(Commands.paxos("the nodes are a majority", "recover --all", data(1)));

    // The fields of a single group are those of a node.
    String ofANode = "(GET /status|GET /members|paxos status --json) \\.(?!host|group|differing).*";
    http.removeIf(it -> it.matches(ofANode));
    paxos.removeIf(it -> it.matches(ofANode) || it.matches(".* \\.groups\\.\\w+\\..*"));
    metrics.removeAll(RecordedLines.of("metrics.txt"));
    assertAll(
        () -> RecordedLines.check("host-http.txt", http),
        () -> RecordedLines.check("paxos-on-hosts.txt", paxos),
        () -> RecordedLines.check("host-metrics.txt", metrics));
  }

  private void askTheHost(OperationsServer page) throws Exception {
    for (String path :
        List.of(
            "/groups",
            "/groups.txt",
            "/groups/orders/",
            "/groups/orders/ready",
            "/groups/orders/status.txt",
            "/groups/orders/metrics",
            "/groups/none/status",
            "/live",
            "/ready",
            "/status",
            "/members")) {
      note("GET " + path + ", on a host", request(page, path).header("Accept", JSON));
    }
    note("GET /groups, as text", request(page, "/groups"));
    post(page, "/all/members/preview", "priority 1 2");
    post(page, "/groups/orders/snapshot", "");
    paxos("a host", "status", page);
    paxos("no such group", "status", page, "--group=none");
    paxos("a host, without --group or --all", "backup", page, directory.resolve("backup"));
    paxos("saved", "backup --all", page, directory.resolve("backups"));
    post(page, "/all/members", "priority 1 2");
    paxos("changed", "members --all", page, "priority", 1, 3);
  }

  private void askWithoutQuorum(OperationsServer page) throws Exception {
    get(page, "/ready", "not ready");
    get(page, "/status", "not ready");
    get(page, "/members", "not ready");
    paxos("not ready", "status", page);
    paxos("not ready", "members", page);
  }

  /**
   * Transfers the leadership to both nodes in turn. Node 1 then gets a majority of the votes, so
   * that it stays the leader on a slow machine.
   */
  private static void lead(PaxosNode<Long, Long> one, PaxosNode<Long, Long> two) {
    one.read(Consistency.LINEARIZABLE, () -> 0).join();
    transfer(one, two);
    transfer(two, one);
    one.changeMembers(it -> it.votes(1, 2).priority(1, 1)).join();
    awaitLeading(one);
  }

  private static void transfer(PaxosNode<Long, Long> from, PaxosNode<Long, Long> to) {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreException(CompletionException.class) // rejected while the target is behind
        .until(
            () -> {
              if (from.status().role() == Role.LEADER) {
                from.transferLeadership(to.status().identity().node()).join();
              }
              return to.status().role() == Role.LEADER;
            });
  }

  private static void awaitLeading(PaxosNode<Long, Long> node) {
    node.propose(1L).join();
    until(() -> node.status().role() == Role.LEADER && node.status().health().isReady());
  }

  private void askTheLeader(OperationsServer page) throws Exception {
    // An empty array does not show the type of its elements. This one is filled once per second.
    until(() -> !send(request(page, "/status")).body().contains("\"slotsPerSecond\":[]"));
    for (String path :
        List.of(
            "/",
            "/status.css",
            "/status.js",
            "/icon.svg",
            "/live",
            "/ready",
            "/status",
            "/status.txt",
            "/members",
            "/metrics")) {
      get(page, path, "ready");
    }
    for (String edit :
        List.of(
            "add 3 c:1",
            "learner 3 c:1",
            "witness 3 c:1",
            "replace 2 3 c:1",
            "remove 2",
            "votes 1 3",
            "priority 1 2",
            "quorums 2 2",
            "upgrade",
            "nonsense")) {
      post(page, "/members/preview", edit);
    }
    post(page, "/members", "upgrade");
    post(page, "/transfer", "1");
    post(page, "/snapshot", "");
    post(page, "/backup", "");
    note(
        "POST /snapshot, without a content type",
        request(page, "/snapshot").POST(BodyPublishers.noBody()));

    paxos("ready", "status", page);
    paxos("listed", "members", page);
    paxos("shown", "members --dry-run", page, "remove", 2);
    paxos("wrong arguments", "members", page, "nonsense");
    paxos("rejected", "members", page, "upgrade");
    paxos("done", "transfer", page, 1);
    paxos("done", "snapshot", page);
    paxos("saved", "backup", page, directory.resolve("backup"));
    paxos("the file exists", "backup", page, directory.resolve("backup"));
    try (Socket deaf = new Socket()) { // holds a port without listening on it
      deaf.bind(ANY_PORT);
      paxos.addAll(
          Commands.paxos("unreachable", "status", "--endpoint=127.0.0.1:" + deaf.getLocalPort()));
    }
  }

  private void changeMembers(PaxosNode<Long, Long> leader, OperationsServer page) throws Exception {
    post(page, "/members", "priority 1 2");
    paxos("changed", "members", page, "priority", 1, 3);
    awaitLeading(leader);
  }

  private void askWithoutPermission(PaxosNode<Long, Long> node) throws Exception {
    String password = "a long password";
    OperationsServer page = serve(node, new OperationsOptions(ANY_PORT, Optional.of(password)));
    note("GET /ready, without the password", request(page, "/ready"));
    note("GET /live, without the password", request(page, "/live"));
    note("GET /status, without the password", request(page, "/status"));
    String bearer = "Bearer " + password;
    note(
        "GET /status, with a bearer token",
        request(page, "/status").header("Authorization", bearer));
    note(
        "POST /snapshot, changes not allowed",
        change(page, "/snapshot", "").header("Authorization", bearer));
    paxos("not allowed", "status", page);
  }

  /** A log reaches back to the older of two snapshots; a new member then needs a snapshot. */
  private static void compact(PaxosNode<Long, Long> node) {
    for (int i = 0; i < 2; i++) {
      node.propose(1L).join();
      node.snapshot().join();
    }
  }

  /** Node 3 never receives its whole snapshot, so the change is pending when the page closes. */
  private void askDuringAChange(OperationsServer page) throws Exception {
    PaxosNode<Long, Long> three = start(node(3).joinsAs(3, newcomer));
    OperationsServer itsPage = serve(three, OperationsOptions.onPort(0));
    FutureTask<List<String>> change =
        new FutureTask<>(
            () -> Commands.paxos("outcome unknown", "members", endpoint(page), "add", 3, newcomer));
    new Thread(change).start();
    until(() -> three.status().transfer().isPresent());
    note("GET /status, fetching a snapshot", request(itsPage, "/status"));
    paxos("fetching a snapshot", "status", itsPage);
    page.close();
    paxos.addAll(change.get());
  }

  /** Returns the event types that nodes have registered by using them. */
  private static List<String> flightEvents() {
    List<String> lines = new ArrayList<>();
    for (EventType type : FlightRecorder.getFlightRecorder().getEventTypes()) {
      if (type.getName().startsWith("io.github.multipaxos.")) {
        for (ValueDescriptor field : type.getFields()) {
          if (!List.of("startTime", "duration", "eventThread", "stackTrace")
              .contains(field.getName())) {
            lines.add(type.getName() + " " + field.getName() + " " + field.getTypeName());
          }
        }
      }
    }
    return lines;
  }

  private void get(OperationsServer page, String path, String situation) throws Exception {
    String route = path + ", " + situation;
    note("HEAD " + route, request(page, path).method("HEAD", BodyPublishers.noBody()));
    note("GET " + route, request(page, path));
    note("GET " + route + ", accepting JSON", request(page, path).header("Accept", JSON));
  }

  private void post(OperationsServer page, String path, String body) throws Exception {
    String route = "POST " + path + ", body '" + body + "'";
    note(route, change(page, path, body));
    note(route + ", accepting JSON", change(page, path, body).header("Accept", JSON));
  }

  /** Sends a request. Its description is the method and the path, a comma, and the situation. */
  private void note(String description, HttpRequest.Builder request) throws Exception {
    HttpResponse<String> answer = send(request);
    String route = description.split(",", 2)[0];
    String type = answer.headers().firstValue("Content-Type").orElse("").split(";", 2)[0];
    http.add(description + ": " + answer.statusCode() + " " + type);
    answer
        .headers()
        .firstValue("Paxos-Ready")
        .ifPresent(it -> http.add(description + ": Paxos-Ready " + it));
    if (type.equals(JSON)) {
      http.addAll(JsonFields.of(route, answer.body()));
    }
  }

  private static HttpRequest.Builder request(OperationsServer page, String path) {
    return HttpRequest.newBuilder(page.page().resolve(path));
  }

  private static HttpRequest.Builder change(OperationsServer page, String path, String body) {
    return request(page, path).header("Content-Type", REQUEST).POST(BodyPublishers.ofString(body));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private void paxos(String situation, String subcommand, OperationsServer page, Object... more)
      throws Exception {
    List<Object> arguments = new ArrayList<>(List.of(more));
    arguments.add(endpoint(page));
    paxos.addAll(Commands.paxos(situation, subcommand, arguments.toArray()));
  }

  private static String endpoint(OperationsServer page) {
    return "--endpoint=" + page.page();
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20)).until(condition);
  }

  private Path data(int id) {
    return directory.resolve("node-" + id);
  }

  /** Only node 1 supports a newer command version, so that an upgrade waits for the others. */
  private PaxosNode.Builder<Long, Long> node(int id) {
    return Nodes.in(data(id), id == 1 ? 2 : 1).transport(new StallingTransport());
  }

  private PaxosNode<Long, Long> start(PaxosNode.Builder<Long, Long> builder) throws IOException {
    PaxosNode<Long, Long> node = builder.start();
    started.push(node);
    return node;
  }

  private OperationsServer serve(PaxosNode<?, ?> node, OperationsOptions options)
      throws IOException {
    OperationsServer page = OperationsServer.start(node, options);
    started.push(page);
    return page;
  }

  /** Sends only the first part of a snapshot, and reports a certificate as with TLS. */
  private static final class StallingTransport extends ForwardingTransport {
    StallingTransport() {
      super(NettyTransport.create(Nodes.EAGER));
    }

    @Override
    public void send(NodeId to, Message message) {
      if (!(message instanceof SnapshotPart part && part.offset() > 0)) {
        super.send(to, message);
      }
    }

    @Override
    public Optional<Duration> certificateValidity() {
      return Optional.of(Duration.ofDays(365));
    }
  }
}
