package io.github.multipaxos.client.member;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.unused.UnusedSettings;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The port on which a member serves clients in other processes. Thread-safe.
 *
 * <pre>{@code
 * var server = ClientServer.builder(endpoint).port(7101).tls(files).authorizer(rules).start();
 * }</pre>
 *
 * <p>Close it before its endpoint, so that its clients move to another member at once.
 *
 * <p>With the setting {@code serve.http.listen}, the server also takes calls over HTTP on that
 * address, with the same TLS, passwords, groups and authorizers. If neither the settings nor the
 * builder name a port or an address for remote clients, it opens only that port.
 *
 * <h2>Limits</h2>
 *
 * <p>The {@link Builder} has the limits that you can change. These limits are fixed:
 *
 * <ul>
 *   <li>At most 1,024 connections may wait to authenticate, and the first message of a connection
 *       may have 4 KiB. Beyond that, the member closes connections.
 *   <li>The member checks at most five wrong passwords a second from one address. The port for
 *       calls has no such limit, and therefore needs long passwords.
 *   <li>A {@code Query} runs for at most 60 s, even with a longer timeout. It then fails with
 *       {@code QUERY_NOT_REPEATED}.
 *   <li>A result may have 2 MiB. Beyond that, a query fails with {@code TOO_LARGE}. A command is
 *       applied, but fails with {@code RESULT_LOST}.
 *   <li>For clients with more than 32 commands in flight, all results above 64 KiB together may
 *       take a quarter of the heap, but at least 64 MiB. Beyond that, a command is applied, but
 *       fails with {@code RESULT_LOST}.
 *   <li>The prefix of a watch may have 1,024 characters. The member refuses a watch with a longer
 *       one.
 *   <li>One event may have 2 MiB, and the events of one slot 16 MiB. Beyond that, the watch gets a
 *       gap.
 *   <li>The replies that clients have not read may take 4 MiB for one connection, and 64 MiB in
 *       all. Beyond that, queries fail with {@code OVERLOADED}, and watches wait. The member may
 *       also close the connection.
 * </ul>
 */
public final class ClientServer implements AutoCloseable {

  private final Load load;
  private final InetSocketAddress address;
  private final Runnable close;

  private ClientServer(Load load, InetSocketAddress address, Runnable close) {
    this.load = load;
    this.address = address;
    this.close = close;
  }

  /** Returns a builder for a server of a member. */
  public static <C> Builder<C> builder(Endpoint<C, ?, ?> endpoint) {
    return new Builder<>(Objects.requireNonNull(endpoint, "endpoint"));
  }

  /**
   * Checks what {@link Builder#settings} would, so that a mistake shows before the member starts.
   *
   * @throws IOException if a key file cannot be read or used
   * @throws IllegalArgumentException if a value is invalid
   */
  public static void check(Settings settings) throws IOException {
    // The settings stay unread, because the builder of the real port must still get them.
    new Builder<>(null).settings(settings.unread().or(settings)).checkEarly();
  }

  /** Returns the address for remote clients, or that for calls if the server has only that. */
  public InetSocketAddress address() {
    return address;
  }

  /** Returns the port of {@link #address}. */
  public int port() {
    return address.getPort();
  }

  /** Returns the number of authenticated connections. */
  public int connections() {
    return (int) load.connections.used();
  }

  /** Returns the number of open watches. */
  public int watches() {
    return (int) (load.watches.used() + load.essentialWatches.sum());
  }

  /** Returns the number of requests that wait for the node, without keep-alives. */
  public int requestsInFlight() {
    return (int) load.requests.used();
  }

  /** Returns how many requests have arrived since the start, with keep-alives. */
  public long requests() {
    return load.arrived.sum();
  }

  /** Returns how many connections, requests and watches were refused as invalid or denied. */
  public long refusals() {
    return load.refused.sum();
  }

  /** Returns how many connections, requests and watches were turned away at a limit. */
  public long overloads() {
    return load.overloaded.sum();
  }

  /**
   * Tells the clients to leave, and closes the port. Their sessions continue on other members. The
   * endpoint stays open.
   */
  @Override
  public void close() {
    close.run();
  }

  /**
   * Configures and starts a server. The methods throw an {@link IllegalArgumentException} for a
   * value that is out of range.
   *
   * @param <C> the type of commands and queries
   */
  public static final class Builder<C> {

    private static final int DEFAULT_PORT = 7101;

    private final @Nullable Endpoint<C, ?, ?> endpoint; // null while settings are only checked
    private final Map<String, Secret> passwords = new HashMap<>();
    private final List<Gate<?, ?, ?>> added = new ArrayList<>();
    private ClientAddresses addresses = ClientAddresses.NONE;
    private Authorizer<? super C> authorizer = Authorizer.allowingAll();
    private @Nullable Supplier<SSLContext> tls;
    private @Nullable String host;
    private @Nullable Integer port;
    private @Nullable InetSocketAddress http;
    private boolean isTrusted;
    private boolean acceptsCertificates;
    private int connections = 16_384;
    private int payloadBytes = 1 << 20;
    private int requestsEach = Limits.DEFAULT_REQUESTS_EACH;
    private int requests = 16_384;
    private long bytesEach = 4 << 20;
    private long bytes = 32 << 20;
    private int perSecond = 1_000_000;
    private int watchesEach = 1024;
    private int watches = 65_536;
    private Duration handshake = Duration.ofSeconds(10);
    private Duration idle = Duration.ofSeconds(30);

    private Builder(@Nullable Endpoint<C, ?, ?> endpoint) {
      this.endpoint = endpoint;
    }

    /**
     * Applies the settings {@code serve.*} and {@code password}. What they leave out stays as it
     * is, but a limit for each connection does not stay above a total that they set.
     *
     * @throws IOException if a key file cannot be read or used
     */
    public Builder<C> settings(Settings settings) throws IOException {
      new PortSettings(settings).applyTo(this);
      return this;
    }

    Builder<C> takeCalls(InetSocketAddress address) {
      this.http = address;
      return this;
    }

    Limits limits() {
      return new Limits(
          connections,
          payloadBytes,
          requestsEach,
          requests,
          bytesEach,
          bytes,
          perSecond,
          watchesEach,
          watches,
          handshake,
          idle);
    }

    /** Sets the port; the default is 7101, and 0 leaves the choice to the system. */
    public Builder<C> port(int port) {
      check("port", port, 0, 65_535);
      this.port = port;
      return this;
    }

    /**
     * Sets the address to listen on. The default is every address with TLS or {@link
     * #onTrustedNetwork}, and otherwise the loopback address.
     */
    public Builder<C> bind(String host) {
      this.host = Objects.requireNonNull(host, "host");
      return this;
    }

    /**
     * Uses TLS 1.3 with files, which are read again when they change. The certificate must name the
     * hosts that clients dial. The authorities issue it and the certificates of clients; they
     * should not be those of the members, whose certificates open the whole log.
     *
     * @throws IOException if a file cannot be read or used
     */
    public Builder<C> tls(KeyFiles files) throws IOException {
      return tls(RotatingContext.of(files));
    }

    /** Uses TLS 1.3 with a context, whose trust managers decide which clients are valid. */
    public Builder<C> tls(SSLContext context) {
      Objects.requireNonNull(context, "context");
      return tls(() -> context);
    }

    /** Uses TLS 1.3 with a context that is asked for at the start and every ten seconds. */
    public Builder<C> tls(Supplier<SSLContext> context) {
      this.tls = Objects.requireNonNull(context, "context");
      return this;
    }

    /** Admits clients that send this password, as the principal {@code default}. */
    public Builder<C> password(Secret password) {
      return password(Protocol.DEFAULT_USER, password);
    }

    /** Admits a user with a password. Call it once for each user. */
    public Builder<C> password(String user, Secret password) {
      Protocol.checkLogin(user, password);
      passwords.put(user, password);
      return this;
    }

    /**
     * Admits clients with a certificate although there are passwords. That is not the default,
     * because the authority of a server that asks for passwords may be a public one. With TLS and
     * no password, every client needs a certificate.
     */
    public Builder<C> acceptCertificates() {
      this.acceptsCertificates = true;
      return this;
    }

    /** Allows plain text on any address. Without a password, whoever can connect is admitted. */
    public Builder<C> onTrustedNetwork() {
      this.isTrusted = true;
      return this;
    }

    /**
     * Also serves another group of the same host on this port, to the clients that {@linkplain
     * io.github.multipaxos.client.remote.RemoteClient.Builder#group ask for it}. The endpoints
     * share TLS, passwords and limits, but one takes at most half of the requests and bytes in
     * flight. An endpoint that stops leaves the port open for the others.
     *
     * @param authorizer what clients may do in this group
     * @throws IllegalArgumentException if the server has an endpoint of that group already
     */
    public <D> Builder<C> add(Endpoint<D, ?, ?> other, Authorizer<? super D> authorizer) {
      Objects.requireNonNull(authorizer, "authorizer");
      String group = Door.groupOf(Objects.requireNonNull(other, "endpoint"));
      if (group.equalsIgnoreCase(Door.groupOf(Objects.requireNonNull(endpoint)))
          || added.stream().anyMatch(it -> group.equalsIgnoreCase(Door.groupOf(it.endpoint())))) {
        throw new IllegalArgumentException(
            "the server has an endpoint of the group '"
                + group
                + "' already; start each endpoint with its own PaxosHost.group(name), and add it"
                + " once");
      }
      added.add(new Gate<>(other, authorizer));
      return this;
    }

    /** Sets what clients may do at the first endpoint; by default everything. */
    public Builder<C> authorizer(Authorizer<? super C> authorizer) {
      this.authorizer = Objects.requireNonNull(authorizer, "authorizer");
      return this;
    }

    /**
     * Sets the addresses at which clients reach the members, as {@code 1=host:port,2=host:port,…}.
     * A member that is not listed is announced with its own host and the port of this server. For
     * the groups of a host, give the ids of the hosts. A fleet gives one template, such as {@code
     * kv-{}.example.com:7101}, in which the braces stand for that id less one.
     */
    public Builder<C> clientAddresses(String addresses) {
      this.addresses = ClientAddresses.parse(addresses);
      return this;
    }

    /** Sets the number of connections; the default is 16,384. */
    public Builder<C> maxConnections(int connections) {
      check("maxConnections", connections, 1, Integer.MAX_VALUE);
      this.connections = connections;
      return this;
    }

    /** Sets the size of an encoded command or query; the default is 1 MiB. */
    public Builder<C> maxRequestBytes(int bytes) {
      check("maxRequestBytes", bytes, 1, PaxosConfig.COMMAND_BYTES_LIMIT);
      this.payloadBytes = bytes;
      return this;
    }

    /**
     * Sets the number of unanswered requests; the defaults are 256 and 16,384. Keep the total, plus
     * two keep-alives for each connection, below {@link PaxosConfig#maxPendingOperations}. Unless
     * the limit of a connection is below 256, the commands by which a client widens the window of
     * its session count only against the total, of which they are offered a quarter at most.
     */
    public Builder<C> maxRequestsInFlight(int perConnection, int total) {
      check("maxRequestsInFlight in total", total, 1, Integer.MAX_VALUE);
      check("maxRequestsInFlight per connection", perConnection, 1, total);
      this.requestsEach = perConnection;
      this.requests = total;
      return this;
    }

    /**
     * Sets the size of unanswered requests; the defaults are 4 MiB and 32 MiB. Keep the total below
     * {@link PaxosConfig#maxPendingBytes}, so that keep-alives pass.
     */
    public Builder<C> maxBytesInFlight(long perConnection, long total) {
      check("maxBytesInFlight in total", total, 1, 1L << 40);
      check("maxBytesInFlight per connection", perConnection, 1, total);
      this.bytesEach = perConnection;
      this.bytes = total;
      return this;
    }

    /** Sets the requests and new watches a second of one connection; the default is 1,000,000. */
    public Builder<C> maxRequestsPerSecond(int perConnection) {
      check("maxRequestsPerSecond", perConnection, 1, 1_000_000_000);
      this.perSecond = perConnection;
      return this;
    }

    /**
     * Sets the number of watches; the defaults are 1,024 and 65,536. All prefixes together may have
     * 128 characters for each watch of the total. {@linkplain ServiceMachine#isEssentialWatch
     * Essential} watches do not count.
     */
    public Builder<C> maxWatches(int perConnection, int total) {
      check("maxWatches in total", total, 1, Integer.MAX_VALUE);
      check("maxWatches per connection", perConnection, 1, total);
      this.watchesEach = perConnection;
      this.watches = total;
      return this;
    }

    /** Sets how long a new connection may take to authenticate; the default is 10 s. */
    public Builder<C> handshakeTimeout(Duration timeout) {
      this.handshake = checked("handshakeTimeout", timeout);
      return this;
    }

    /** Sets how long a client may send nothing, or read nothing; the default is 30 s. */
    public Builder<C> idleTimeout(Duration timeout) {
      this.idle = checked("idleTimeout", timeout);
      return this;
    }

    private static Duration checked(String name, Duration timeout) {
      check(name + " in seconds", timeout.toSeconds(), 1, 86_400);
      return timeout;
    }

    private static void check(String name, long value, long least, long most) {
      if (value < least || value > most) {
        throw new IllegalArgumentException(
            name + " must be " + least + " to " + most + ", was " + value);
      }
    }

    /**
     * Starts the server, and returns when it listens.
     *
     * @throws IOException if the server cannot listen, or cannot use its TLS context
     * @throws IllegalArgumentException if it would serve plain text off the loopback address
     *     without {@link #onTrustedNetwork}, or if options contradict each other
     */
    public ClientServer start() throws IOException {
      checkEarly();
      if (acceptsCertificates && tls == null) {
        throw new IllegalArgumentException(
            "serve.certificates needs TLS; set serve.tls.cert-file, serve.tls.key-file and"
                + " serve.tls.ca-cert-file too. In code, acceptCertificates() needs tls(…)");
      }
      Settings settings = NodeHandle.of(Objects.requireNonNull(endpoint).node()).settings();
      UnusedSettings.ofClientPort(settings, !passwords.isEmpty());
      InetSocketAddress wanted =
          listenAddress(host, Objects.requireNonNullElse(port, DEFAULT_PORT));
      Load load = new Load(limits());
      List<Gate<?, ?, ?>> gates = new ArrayList<>(added);
      gates.add(0, new Gate<>(endpoint, authorizer));
      if (http == null) {
        return listen(wanted, gates, load);
      }
      HttpCallers callers = new HttpCallers(gates, logins(), tls, isTrusted);
      boolean takesOnlyCalls = host == null && port == null;
      if (takesOnlyCalls) {
        settings.refuse(
            key -> key.matches("serve\\.(addresses|max-.*|.*-timeout)"),
            "has no effect on calls over HTTP; remove it, or set "
                + settings.nameOf("serve.listen"));
      }
      InetSocketAddress ofCalls =
          callers.listen(listenAddress(http.getHostString(), http.getPort()));
      if (takesOnlyCalls) {
        return new ClientServer(load, ofCalls, callers::close);
      }
      try {
        ClientServer remote = listen(wanted, gates, load);
        return new ClientServer(
            load,
            remote.address,
            () -> {
              remote.close();
              callers.close();
            });
      } catch (IOException | RuntimeException e) {
        callers.close();
        throw e;
      }
    }

    private ClientServer listen(InetSocketAddress wanted, List<Gate<?, ?, ?>> gates, Load load)
        throws IOException {
      Limits limits = limits();
      List<Door> doors = new ArrayList<>();
      for (Gate<?, ?, ?> gate : gates) {
        doors.add(new Door(gate, added.isEmpty() ? load : new Load(load, limits), addresses));
      }
      Acceptor acceptor = new Acceptor(new Doors(doors), limits, load, logins(), tls);
      return new ClientServer(load, acceptor.listen(wanted), acceptor::close);
    }

    private Logins logins() {
      return new Logins(passwords, tls != null && (acceptsCertificates || passwords.isEmpty()));
    }

    private void checkEarly() {
      if (http != null) {
        var _ = HttpCallers.check(logins());
      }
      check(
          "maxRequestBytes, which must fit in maxBytesInFlightPerConnection,",
          payloadBytes,
          1,
          bytesEach);
    }

    private InetSocketAddress listenAddress(@Nullable String host, int port) throws IOException {
      boolean mayBePublic = tls != null || isTrusted;
      if (host == null) {
        return mayBePublic
            ? new InetSocketAddress(port)
            : new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      }
      InetSocketAddress address = new InetSocketAddress(host, port);
      if (address.isUnresolved()) {
        throw new UnknownHostException(
            "cannot listen for clients on '"
                + host
                + "': unknown host; give an address of this machine");
      }
      if (!mayBePublic && !address.getAddress().isLoopbackAddress()) {
        throw new IllegalArgumentException(
            "the client port would serve plain text on "
                + host
                + "; set serve.tls.cert-file, serve.tls.key-file and serve.tls.ca-cert-file, or"
                + " serve.trusted-network if nobody else can reach or read that network. In code,"
                + " call tls(…), or onTrustedNetwork()");
      }
      return address;
    }
  }
}
