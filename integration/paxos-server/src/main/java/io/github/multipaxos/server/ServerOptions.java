package io.github.multipaxos.server;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The settings of a server, and what every server makes of them. */
public final class ServerOptions {

  private final Settings settings;
  private final PaxosConfig config;
  private final Member self;
  private final Members members;
  private final FileLog log;
  private final NettyOptions transport;
  private final Optional<OperationsOptions> status;
  private Consumer<PaxosNode.Builder<?, ?>> beforeStart = node -> {};

  /**
   * Checks the settings of the node, before anything touches the data directory.
   *
   * @param defaults the configuration that the settings change
   */
  ServerOptions(Settings given, PaxosConfig defaults) throws IOException {
    settings = withStatusAddress(given);
    settings.refuse(
        key -> key.equals(DevelopmentSettings.KEY) && DevelopmentSettings.isOn(settings),
        "is for an application whose state machine you edit, not for this server; remove it");
    if (isFleet()) {
      checkFleet();
    } else {
      require("id", "data");
      if (settings.has("members") == settings.has("join-as")) {
        throw new IllegalArgumentException(
            "give either --members, or --join-as with the address of this node if it is a new member");
      }
    }
    config = defaults.with(settings);
    var _ = applyTo(PaxosNode.witness());
    NodeId id =
        settings
            .get("id", Values::integer)
            .map(NodeId::of)
            .orElseGet(() -> FleetMembers.self(settings));
    members =
        settings
            .get("members", Members::parse)
            .or(() -> settings.get("join-as", it -> Members.of(List.of(Member.parse(id, it)))))
            .orElseGet(() -> FleetMembers.possible(settings));
    self =
        members
            .get(id)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "%s %s is not one of %s %s"
                            .formatted(
                                settings.nameOf("id"), id, settings.nameOf("members"), members)));
    log = FileLog.from(withSegmentBytes());
    transport = NettyOptions.defaults().with(settings);
    long largest = Math.max(1 << 20, Math.max(config.maxCommandBytes(), 4L * config.batchBytes()));
    if (transport.maxFrameBytes() <= largest && transport.maxFrameBytes() < 9 << 20) {
      throw new IllegalArgumentException(
          settings.nameOf("max-frame-bytes")
              + " must exceed 1MiB, max-command-bytes and four times batch-bytes; 9MiB is enough");
    }
    status = OperationsOptions.from(settings);
  }

  private void require(String... keys) {
    for (String key : keys) {
      if (!settings.has(key)) {
        throw new IllegalArgumentException(
            "--%s is missing; give it, or set PAXOS_%s"
                .formatted(key.replace('.', '-'), key.replace('.', '_').toUpperCase(Locale.ROOT)));
      }
    }
  }

  private void checkFleet() {
    String given =
        settings.givenKeys().stream()
            .filter(it -> it.startsWith("fleet."))
            .findFirst()
            .orElseThrow();
    settings.refuse(
        key ->
            key.matches("id|members|join|join-as|existing")
                || (key.equals("witness") && isWitness()),
        "contradicts %s, because a fleet looks after its members itself; remove one of them"
            .formatted(settings.nameOf(given)));
    require("fleet.address", "fleet.self", "data");
    if (settings.has("fleet.size") == settings.has("fleet.size-file")) {
      throw new IllegalArgumentException("a fleet needs either --fleet-size or --fleet-size-file");
    }
  }

  boolean isFleet() {
    return settings.has("fleet");
  }

  private static Settings withStatusAddress(Settings settings) {
    if (!settings.has("status-port") && !settings.has("status.listen")) {
      settings.refuse(
          "status-bind"::equals,
          "has no effect without --status-port, which opens the status page; set that, or remove it");
      return settings;
    }
    InetSocketAddress address = address(settings, "status.listen", "status-", "127.0.0.1", 0);
    String host = address.getHostString().replaceFirst("^([^\\[]*:.*)", "[$1]");
    return settings.has("status.listen")
        ? settings
        : settings.with(
            settings.nameOf("status-port"), "status.listen", host + ":" + address.getPort());
  }

  /** Returns an address that is given whole, or by the flags for its host and its port. */
  private static InetSocketAddress address(
      Settings settings, String whole, String flags, String defaultHost, int defaultPort) {
    Optional<InetSocketAddress> given = settings.get(whole, Values::address);
    if (given.isPresent()) {
      settings.refuse(
          key -> key.matches(flags + "(bind|port)"),
          "and " + settings.nameOf(whole) + " give one address; remove one of them");
      boolean hasPort = settings.get(whole, it -> it.matches(".+:[0-9]+")).orElseThrow();
      return hasPort
          ? given.get()
          : new InetSocketAddress(given.get().getHostString(), defaultPort);
    }
    String host = settings.get(flags + "bind", it -> it).orElse(defaultHost);
    if (host.matches("[1-9][0-9]{0,4}")) { // the JDK would read it as an IP address
      throw new IllegalArgumentException(
          "%s takes an address such as 0.0.0.0; give the port with --%sport"
              .formatted(settings.nameOf(flags + "bind"), flags));
    }
    int port = settings.get(flags + "port", Values::integer).orElse(defaultPort);
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException(
          settings.nameOf(flags + "port") + " must be 0 to 65535, was " + port);
    }
    return new InetSocketAddress(host, port);
  }

  /**
   * Returns the settings with segments of whole blocks, by default of at most half the log between
   * snapshots. The log deletes whole segments only, so larger ones would keep more than configured.
   */
  private Settings withSegmentBytes() {
    long between = config.snapshotBytes();
    String name = settings.nameOf("snapshot-bytes");
    if (between < 1 << 10 && (between > 0 || name.equals("--snapshot-every"))) {
      throw new IllegalArgumentException(
          "%s must be at least 1KiB, was %s bytes; add a unit, as in 256MiB"
              .formatted(name, between));
    }
    FileLogOptions usual = FileLogOptions.DEFAULT;
    long half = between == 0 ? Long.MAX_VALUE : Math.max(1 << 20, between / 2);
    long bytes =
        settings.get("segment-bytes", Values::size).orElse(Math.min(usual.segmentBytes(), half));
    int block =
        Math.max(1, settings.get("block-bytes", Values::intSize).orElse(usual.blockBytes()));
    return Settings.of(Map.of("segment-bytes", bytes / block * block)).or(settings);
  }

  /** Sets all options of the node but its log and its transport. */
  public PaxosNode.Builder<?, ?> applyTo(PaxosNode.Builder<?, ?> node) {
    node.config(config).settings(settings);
    return isWitness() ? node.joins() : node;
  }

  /**
   * Returns the place of the node, which the caller closes after the node. In a fleet, this locks
   * the data directory and listens for the other members.
   */
  public Placement place() throws IOException {
    if (!isFleet()) {
      return new Placement(
          beforeStart.andThen(node -> applyTo(node).log(log).transport(newTransport())),
          Optional.empty(),
          settings);
    }
    PaxosHost host = PaxosHost.builder().config(config).settings(withSegmentBytes()).start();
    return new Placement(beforeStart.andThen(host.main()), Optional.of(host), settings);
  }

  /** Has the builder of the node passed to an action, before the node starts. */
  void setBeforeStart(Consumer<PaxosNode.Builder<?, ?>> action) {
    beforeStart = action;
  }

  /** Returns the settings. */
  public Settings settings() {
    return settings;
  }

  /** Returns the configuration of the node. */
  public PaxosConfig config() {
    return config;
  }

  /** Returns this node; in a fleet, its host. */
  public Member self() {
    return self;
  }

  /** Returns the members that the node knows at its first start; in a fleet, the possible hosts. */
  public Members members() {
    return members;
  }

  /** Returns whether the node votes without a state machine. */
  public boolean isWitness() {
    return settings.isOn("witness");
  }

  /** Returns the log, which is not open yet. */
  public DurableLog log() {
    return log;
  }

  /** Returns a new transport. */
  public Transport newTransport() {
    return NettyTransport.create(transport);
  }

  Optional<OperationsOptions> status() {
    return status;
  }

  /** Returns the password of clients. */
  public Optional<Secret> password() {
    return settings.secret("serve.password").or(() -> settings.secret("password"));
  }

  /** Returns whether clients on other machines may connect without TLS and a password. */
  public boolean trustsClients() {
    return settings.get("serve.trusted-network", Values::bool).orElse(transport.trustedNetwork());
  }

  /**
   * Returns the address for clients.
   *
   * @param missing what the address needs if other machines can reach it; empty if it has that
   */
  public InetSocketAddress clientAddress(String defaultHost, int defaultPort, String missing) {
    InetSocketAddress address = address(settings, "serve.listen", "", defaultHost, defaultPort);
    String name = settings.nameOf(settings.has("serve.listen") ? "serve.listen" : "bind");
    if (address.isUnresolved()) { // not an invalid option: it may resolve later
      throw new IllegalStateException(
          "cannot listen for clients on '%s': unknown host; check %s"
              .formatted(address.getHostString(), name));
    }
    if (!missing.isEmpty() && !trustsClients() && !address.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "%s %s lets other machines connect; set %s, or --trusted-network if no one else can reach this machine"
              .formatted(name, address.getHostString(), missing));
    }
    return address;
  }

  /** Returns the limit of clients, within what the open file limit allows. */
  public int maxClients() {
    int wanted =
        settings
            .get("serve.max-connections", it -> (int) Values.number(it, 1, Integer.MAX_VALUE))
            .orElse(0);
    return FileDescriptors.ofThisProcess().maxClients(wanted);
  }
}
