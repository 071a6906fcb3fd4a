package io.github.multipaxos.client.remote;

import com.google.protobuf.ByteString;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.credentials.ClientContexts;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Starts a {@link PaxosClient} in a process that is not a member.
 *
 * <pre>{@code
 * PaxosClient<Command, Reply, Change> client =
 *     RemoteClient.builder(SEATS).seeds("a:7101,b:7101").tls(files).start();
 * }</pre>
 *
 * <p>The client learns the other members from the first that answers, and moves to another when its
 * member fails or loses its quorum. All clients of a process share a few daemon threads.
 *
 * <h2>Failover</h2>
 *
 * <p>The client keeps its session when it moves. It gives up on its member in three cases:
 *
 * <ul>
 *   <li>The connection closes, or the member rejects a request with {@code STOPPED}, {@code
 *       REMOVED} or {@code STORAGE}.
 *   <li>The member has sent no ping for 3 s. A member stops pinging when it cannot reach a
 *       majority, when its state is disputed, or when it falls behind in applying commands. With a
 *       time to live below 10 s, the ping timeout is 30 % of that time, but at least 1 s.
 *   <li>The member was the leader, an answer is overdue, and another member reports a new leader.
 * </ul>
 *
 * <p>A busy client also looks for a better member, as {@link Builder#stayWithFirstSeed} describes.
 * Its probes run none of your code.
 *
 * <h2>Slow queries</h2>
 *
 * <p>A typed {@code Query} runs beside the commands. But while a member runs the state machine's
 * method {@code query}, it applies no command and answers no new query. It still votes, and a
 * leader keeps its leadership. The member sends no pings meanwhile, so its remote clients leave it
 * with their sessions, watches and waiting requests. Only the running query stays, and the client
 * awaits its answer until its timeout. The timeout does not stop the method {@code query}.
 *
 * <p>If the member is lost, or a {@code Query} times out on it, the client repeats a query that has
 * run for less than a second. A query that has run longer fails with {@code QUERY_NOT_REPEATED},
 * unless its member stops in good order.
 *
 * <p>A query that ends its member at once, for example by allocating a huge array, looks like any
 * other crash. The client would take it to one member after the other. To prevent that, set {@code
 * client.repeat-queries=false}. Every unanswered query that the member may have begun then fails
 * with {@code QUERY_NOT_REPEATED} when the client loses its member, even in a planned restart.
 *
 * <h2>After a restore</h2>
 *
 * <p>After a restore or a rebuild, a running client finds a new cluster at the old addresses. The
 * client detects the change because the cluster has another name or id, or a shorter log than
 * before. The client's session then ends, and its watches get a gap. Its queries may see an older
 * state than before.
 *
 * <h2>Other languages</h2>
 *
 * <p>The library has a client only for Java. To write a client in another language, implement
 * {@code client.proto}. For locks, you also need {@code coordination.proto}. The jars contain both
 * files, under {@code META-INF/proto/multipaxos/}.
 */
public final class RemoteClient {

  private RemoteClient() {}

  /** Returns a builder for a client of a service. */
  public static <C, R, E> Builder<C, R, E> builder(Service<C, R, E> service) {
    return new Builder<>(Objects.requireNonNull(service, "service"));
  }

  /**
   * Configures and starts clients; {@code seeds} is required.
   *
   * @param <C> the type of commands and queries
   * @param <R> the result type
   * @param <E> the event type
   */
  public static final class Builder<C, R, E> {

    private final Service<C, R, E> service;
    private List<Address> seeds = List.of();
    private ClientOptions options = ClientOptions.defaults();
    private @Nullable Supplier<SSLContext> tls;
    private String seedsSetting = "servers";
    private String group = "";
    private String user = "";
    private Secret password = Secret.EMPTY;
    private boolean isTrusted;
    private boolean prefersLeader = true;
    private boolean repeatsQueries = true;
    private SharedThreads.Lookup lookup = SharedThreads.SYSTEM;

    private Builder(Service<C, R, E> service) {
      this.service = service;
    }

    /**
     * Sets the client ports of some members, as {@code host:port,host:port,…}. The client never
     * forgets them, and resolves their names at each attempt, through the JVM's cache: see the
     * security property {@code networkaddress.cache.ttl}.
     *
     * @throws IllegalArgumentException if an address is malformed
     */
    public Builder<C, R, E> seeds(String seeds) {
      this.seeds =
          Stream.of(seeds.split("[,\\s]+", -1))
              .filter(it -> !it.isEmpty())
              .map(Address::parse)
              .distinct()
              .toList();
      return this;
    }

    /**
     * Sets the group, on servers that {@linkplain
     * io.github.multipaxos.client.member.ClientServer.Builder#add serve several}. A node without a
     * host is the group {@code main}. By default the client reaches a server's first endpoint if
     * that runs its service, and else the only one that does. Servers without the group refuse the
     * client with {@link ErrorCodes#NO_GROUP}.
     *
     * @throws IllegalArgumentException if no group can have this name
     */
    public Builder<C, R, E> group(String name) {
      if (!name.matches("[A-Za-z0-9._-]{1,64}")) {
        throw new IllegalArgumentException(
            "the name of a group must be 1 to 64 letters, digits, dots, hyphens or underscores, was '"
                + name
                + "'");
      }
      this.group = name;
      return this;
    }

    /**
     * Applies the settings {@code servers}, {@code client.*}, {@code password}, {@code tls.*} and
     * {@code trusted-network}. What they leave out stays as it is.
     *
     * @throws IOException if a key file cannot be read or used
     * @throws IllegalArgumentException if a value is invalid
     */
    public Builder<C, R, E> settings(Settings settings) throws IOException {
      var _ = settings.get("servers", this::seeds);
      seedsSetting = settings.nameOf("servers");
      var unusedGroup = settings.get("client.group", this::group);
      options = options.with(settings);
      repeatsQueries = settings.get("client.repeat-queries", Values::bool).orElse(repeatsQueries);
      isTrusted = settings.get("trusted-network", Values::bool).orElse(isTrusted);
      Settings borrowed = settings.unread().or(settings); // A member may share the keys tls.*.
      // This also checks the certificate's usage. Each connection compares the host itself.
      ClientContexts.from(borrowed, /* checksHost= */ false).ifPresent(this::tls);
      if (settings.has("tls.cert-file") || settings.has("tls.key-store")) {
        tls(KeyFiles.from(borrowed, "tls").orElseThrow());
      }
      settings.warn(
          "tls.reload"::equals,
          "has no effect on a client, which looks for new files when it connects",
          AsyncLogger.of(RemoteClient.class)::warn);
      Optional<Secret> secret =
          settings.secret("client.password").or(() -> settings.secret("password"));
      if (secret.isEmpty()) {
        settings.refuse(
            "client.user"::equals, "needs " + settings.nameOf("client.password") + " too");
        return this;
      }
      return password(
          settings.get("client.user", it -> it).orElse(Protocol.DEFAULT_USER), secret.get());
    }

    /** Sets the options; the default is {@link ClientOptions#defaults}. */
    public Builder<C, R, E> options(ClientOptions options) {
      this.options = Objects.requireNonNull(options, "options");
      return this;
    }

    /**
     * Uses TLS 1.3, and presents a certificate. The files are read again when they change. With
     * every kind of TLS, the certificate of a server must name the host that the client dials.
     *
     * @throws IOException if a file cannot be read or used
     */
    public Builder<C, R, E> tls(KeyFiles files) throws IOException {
      return tls(RotatingContext.of(files));
    }

    /**
     * Uses TLS 1.3 without a certificate of the client, which then needs a password.
     *
     * @param authorities the certificates of those who issue the servers' certificates; read once
     * @throws IOException if the file cannot be read or used
     */
    public Builder<C, R, E> tls(Path authorities) throws IOException {
      return tls(ClientContexts.trusting(authorities, Secret.EMPTY));
    }

    /** Uses TLS 1.3 with a context. */
    public Builder<C, R, E> tls(SSLContext context) {
      Objects.requireNonNull(context, "context");
      return tls(() -> context);
    }

    /** Uses TLS 1.3 with a context that is asked for before each connection. */
    public Builder<C, R, E> tls(Supplier<SSLContext> context) {
      this.tls = Objects.requireNonNull(context, "context");
      return this;
    }

    /** Sends the password of the user {@code default}. */
    public Builder<C, R, E> password(Secret password) {
      return password(Protocol.DEFAULT_USER, password);
    }

    /**
     * Sends a user and a password.
     *
     * @throws IllegalArgumentException if the name is malformed, or the password empty or too long
     */
    public Builder<C, R, E> password(String user, Secret password) {
      Protocol.checkLogin(user, password);
      this.user = user;
      this.password = password;
      return this;
    }

    /** Allows plain text, the password included, to other addresses than loopback. */
    public Builder<C, R, E> onTrustedNetwork() {
      this.isTrusted = true;
      return this;
    }

    /**
     * Stays with the first seed that serves, until that fails. By default the client begins with
     * any seed. While it makes ten requests a second or more, it moves to a member that answers
     * clearly sooner, and else to the leader if the requests need that. It also leaves a silent
     * leader as soon as another has been elected.
     */
    public Builder<C, R, E> stayWithFirstSeed() {
      this.prefersLeader = false;
      return this;
    }

    Builder<C, R, E> lookup(SharedThreads.Lookup lookup) {
      this.lookup = lookup;
      return this;
    }

    /**
     * Starts a client, without waiting for a connection. If the servers refuse it, its operations
     * fail with a {@link RefusedException}.
     *
     * @throws IllegalArgumentException if there is no seed
     */
    public PaxosClient<C, R, E> start() {
      if (seeds.isEmpty()) {
        throw new IllegalArgumentException(
            "a remote client needs an address; call seeds(\"host:port,…\"), or give the setting "
                + seedsSetting);
      }
      // Longer than an election if the time to live allows, or every client would dial after one.
      long patienceMillis = Math.min(3000, Math.max(1000, options.ttl().toMillis() * 3 / 10));
      Wire.Hello hello =
          Wire.Hello.newBuilder()
              .setVersion(Protocol.VERSION)
              .setService(service.name())
              .setGroup(group)
              .setUser(user)
              .setPassword(ByteString.copyFromUtf8(password.reveal()))
              .setPingMillis((int) patienceMillis / 3)
              .build();
      DialOptions dial =
          new DialOptions(
              seeds,
              Wire.ToServer.newBuilder().setHello(hello).build(),
              tls,
              isTrusted,
              prefersLeader,
              repeatsQueries,
              TimeUnit.MILLISECONDS.toNanos(patienceMillis),
              lookup,
              Thread.currentThread().getContextClassLoader());
      return LinkedClient.start(new RemoteLink<>(service, dial), options);
    }
  }
}
