package io.github.multipaxos.operations;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves the status of a node over HTTP, to people and to programs:
 *
 * <ul>
 *   <li>{@code /} is a page that shows the members, the leader, the load and recent events
 *   <li>{@code /live} and {@code /ready} answer probes with status 200 or 503, and say why
 *   <li>{@code /status} has the data of the page, as JSON
 *   <li>{@code /status.txt} has it as text, for terminals; the header {@value #READY_HEADER} of
 *       both is {@code true} or {@code false}
 *   <li>{@code /members} has the members, as text
 *   <li>{@code /metrics} has the metrics, in the format of Prometheus
 *   <li>{@code /tables} has the tables and their rows, after {@link #showRows}
 * </ul>
 *
 * <p>{@code HostOperations} starts a server for a host with several groups.
 *
 * <p>Nothing else can be changed through it, unless {@link OperationsOptions#withChanges} allows
 * the command {@code paxos} to do so. It answers 16 requests at the same time. A client has ten
 * seconds to send its request, and ten to take the answer. Of more than 80 slow or 200 idle
 * connections, the oldest is closed: slow clients cannot keep a probe from its answer.
 *
 * <p>The probes omit their reasons if a request lacks the password. A healthy witness is ready
 * although it serves no request, because a witness that was never ready would block rolling
 * restarts and raise alerts. With TLS, neither the server nor the {@code paxos} command checks the
 * host name in a certificate, because a node's certificate may identify the node only by its id.
 *
 * <p>A password that is set is required, whatever certificate a client has. With TLS and no
 * password, a client needs a certificate from a trusted authority with a subject alternative name
 * {@code URI:paxos://CLUSTER/NAME}, or the very certificate of this server. {@code NAME} is the id
 * of a member, or any word for an operator. {@code CLUSTER} is the name that the status shows.
 *
 * <p>For a node or a group that is still starting, {@code /metrics} has only {@code paxos_live},
 * and {@code paxos_ready} with the value 0. A host has these two for itself until it starts its
 * first group. The metrics of the process are there too.
 *
 * <p>The status and the metrics list the work of the library as these types of requests:
 *
 * <ul>
 *   <li>{@code paxos:read} is the function of a {@code Replica.read}
 *   <li>{@code paxos:rows} is a page of {@linkplain #showRows rows}
 *   <li>{@code paxos:timers} is the handler of a timer, or an {@code onTime} of a {@code
 *       RecordMachine} that has polled a due timer
 *   <li>{@code paxos:session-end} is {@code onSessionEnd}
 *   <li>{@code paxos:migration} is a step of a migration
 *   <li>{@code paxos:outbox} is the removal of delivered rows
 *   <li>{@code paxos:sessions} is the upkeep of sessions and of the clock, and the retries that a
 *       session answers itself
 * </ul>
 */
public final class OperationsServer implements AutoCloseable {

  /** The header of a status that says whether the node is ready: {@code true} or {@code false}. */
  public static final String READY_HEADER = "Paxos-Ready";

  /** The header of {@code /groups.txt} that marks the answer of a host: how many groups it has. */
  public static final String GROUPS_HEADER = "Paxos-Groups";

  private final SwitchablePort port;
  private final String scheme;
  private final MetricsText metrics;
  private final StatusTables tables;
  private final RowRoutes rows;
  private final AccessControl access;
  private final ClientPortProbe clientPort;

  private OperationsServer(
      SwitchablePort port,
      String scheme,
      MetricsText metrics,
      StatusTables tables,
      RowRoutes rows,
      AccessControl access,
      ClientPortProbe clientPort) {
    this.clientPort = clientPort;
    this.access = access;
    this.rows = rows;
    this.tables = tables;
    this.port = port;
    this.scheme = scheme;
    this.metrics = metrics;
  }

  /**
   * Starts to serve the status of a node. The page shows the events from now on. Close the server
   * after the node: a node that has failed is best looked at through its page.
   *
   * @throws IOException if the server cannot listen on the address
   */
  public static OperationsServer start(PaxosNode<?, ?> node, OperationsOptions options)
      throws IOException {
    return start(
        options,
        node.details().identity().cluster()::name,
        tables -> new NodeRoutes(node, options.data(), tables),
        timer -> new PrometheusMetrics(node, options.data(), timer));
  }

  /**
   * Serves the status of a node as the settings {@code status.*} say, until the result is run or
   * the application starts a server of its own on that address. A node whose builder has the
   * settings calls this by itself.
   *
   * @return what stops the server
   * @throws IOException if the server cannot listen, or cannot read its certificates
   * @throws IllegalArgumentException if a setting is invalid, or {@code status.listen} is missing
   */
  public static Runnable serve(PaxosNode<?, ?> node, Settings settings) throws IOException {
    return ImplicitServer.serve(node, settings, options -> start(node, options));
  }

  /**
   * Serves the probes and the progress of a node's start, which takes long if it restores a large
   * snapshot. Call it before {@link PaxosNode.Builder#start}. The node is shown as not ready, and
   * as live unless its start hangs, also in {@code /metrics}. A server that you then {@linkplain
   * #start start} on the same address takes the place of this one. The port and its connections
   * stay open. Only if just one of the two servers has TLS, an open connection is closed at its
   * next request.
   *
   * <p>If the address is in use, this logs a warning and leaves the error to that later call.
   *
   * @return stops the server unless it has been replaced. Run it after the start of that server,
   *     and also if the node's start throws
   */
  public static Runnable whileStarting(PaxosNode.Builder<?, ?> node, OperationsOptions options) {
    StartingRoutes starting = new StartingRoutes(NodeBuilder.of(node).progress());
    ImplicitServer.Opening opening =
        given ->
            start(
                given.withMetrics(starting::metrics),
                starting.start()::cluster,
                tables -> starting,
                timer -> {
                  throw new IllegalStateException("the options have metrics");
                });
    try {
      return ImplicitServer.start(null, options, opening)::close;
    } catch (IOException e) {
      AsyncLogger.of(OperationsServer.class).warn("cannot show the start: {}", e.getMessage());
      return () -> {};
    }
  }

  static OperationsServer forHost(HostView host, OperationsOptions options) throws IOException {
    return start(
        options,
        host::cluster,
        tables -> new HostRoutes(host, options.data(), tables),
        timer ->
            new PrometheusMetrics(
                host, options.data().or(() -> host.directoryOf(HostView.MAIN)), timer));
  }

  private static OperationsServer start(
      OperationsOptions options,
      Supplier<String> cluster,
      Function<StatusTables, Routes> routesOf,
      Function<Consumer<Runnable>, PrometheusMetrics> own)
      throws IOException {
    Optional<OperationsServer> earlier = ImplicitServer.takeOver(options);
    RowRoutes rows = new RowRoutes();
    if (earlier.isPresent() && earlier.get().rows.isOn()) {
      rows.switchOn();
    }
    AccessControl access = new AccessControl(options.password(), cluster);
    earlier.ifPresent(it -> access.setReadPassword(it.access.readPassword()));
    SwitchablePort port = earlier.isPresent() ? earlier.get().port : new SwitchablePort(options);
    ClientPortProbe clientPort =
        earlier.map(it -> it.clientPort).orElseGet(() -> new ClientPortProbe(System.getenv()));
    try {
      List<Runnable> timers = new ArrayList<>();
      Consumer<Runnable> eachSecond = task -> timers.add(port.eachSecond(task));
      StatusTables tables = new StatusTables();
      Routes routes = routesOf.apply(tables);
      MetricsText metrics = MetricsText.of(options, () -> own.apply(eachSecond));
      eachSecond.accept(routes::sample);
      OperatorRequests requests = new OperatorRequests(options, access, port.backups());
      port.serve(
          options,
          new RequestHandler(routes, metrics, access, requests, rows, clientPort)::handle,
          () -> {
            timers.forEach(Runnable::run);
            tables.close();
            routes.close();
            metrics.close();
          });
      String scheme = options.tls().isPresent() ? "https" : "http";
      return new OperationsServer(port, scheme, metrics, tables, rows, access, clientPort);
    } catch (RuntimeException | Error e) {
      port.close();
      throw e;
    }
  }

  /** Returns the address of the status page. */
  public URI page() {
    InetSocketAddress address = port.address();
    String host = address.getAddress().getHostAddress();
    return URI.create(
        scheme
            + "://"
            + (host.contains(":") ? "[" + host + "]" : host)
            + ":"
            + address.getPort()
            + "/");
  }

  /**
   * Adds a table of the application to the page, to {@code /status} and to {@code /status.txt}.
   * Cells are shown as text, whatever they contain; the first 200 rows are, with 200 characters of
   * each cell.
   *
   * @param rows returns the rows, each with a cell for every column. It is called when somebody
   *     looks, on a thread of its own, and never twice at the same time. If it throws, or takes
   *     more than half a second, the table says so. Probes do not call it
   * @throws IllegalArgumentException if there are no columns, or a table has this title already
   */
  public void addTable(String title, List<String> columns, Supplier<List<List<String>>> rows) {
    tables.add(title, columns, rows);
  }

  /**
   * Lets everybody who may see the status also read the rows of each {@code TableMachine}: on the
   * page, with {@code paxos get} and {@code paxos scan}, and below {@code /tables}. The setting
   * {@code status.rows} does the same for a server that settings have started.
   *
   * <p>Rows are shown as they are stored. A component whose accessor masks it therefore stays
   * masked, but {@code toString()} hides nothing. Without a password or TLS, the server listens
   * only on the loopback interface, where every program of this machine can read the rows.
   *
   * <p>The logger {@code io.github.multipaxos.operations.rows} notes each page that is read, with
   * its table and the client's address, and without any key or value.
   *
   * <p>A page of rows ends after 1,000 rows, with the row that brings it to about 256 KiB, and
   * after 100 ms if it has 100 rows. To go back from a later page, send its header {@code
   * Paxos-Previous} as {@code after}, and invert {@code reverse}. A web page of another site cannot
   * read the rows.
   *
   * <p>A row may have a 64th of the member's heap as JSON, but at least 1 MiB and at most 64 MiB. A
   * page ends before a larger row, and the request for that row gets the status 409. The command
   * {@code paxos export} shows rows of any size.
   *
   * <p>In CSV, the apostrophe that guards against a formula is also put after a semicolon, a tab or
   * a line break within a text, because some spreadsheets begin a cell there. A spreadsheet keeps
   * only 15 digits, so a longer whole number, or a text of such digits, is written as {@code
   * ="1799424000000001"}. A decimal stays a number.
   */
  public void showRows() {
    rows.switchOn();
  }

  /**
   * Accepts the setting {@code status.read-password}, if it is given. That second password shows
   * the status and the rows, and never makes a change or a backup. A server that settings have
   * started does this by itself.
   *
   * @throws IllegalArgumentException if that password is too short, equals {@code status.password},
   *     or would restrict nobody because the settings have neither that password nor TLS
   */
  public void allowReaders(Settings settings) {
    access.setReadPassword(OperationsSettings.readPassword(settings));
  }

  ClientPortProbe clientPort() {
    return clientPort;
  }

  StatusTables tables() {
    return tables;
  }

  Optional<PrometheusMetrics> ownMetrics() {
    return metrics.own();
  }

  /** Stops listening and closes all connections. Does not close the node. */
  @Override
  public void close() {
    port.close();
  }
}
