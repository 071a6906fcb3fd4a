package io.github.multipaxos.transport.netty;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.loop.AllocatorEvents;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a transport. Immutable, and checked at creation. The defaults suit a local
 * network.
 */
public final class NettyOptions {

  private static final Duration MAX_SPIN = Duration.ofMillis(100);
  private static final Duration MAX_RECONNECT = Duration.ofMillis(500);

  static {
    AllocatorEvents.disableInDeployments();
  }

  private final int maxFrameBytes;
  private final long outboundBytes;
  private final Duration connectTimeout;
  private final Duration handshakeTimeout;
  private final Duration minReconnect;
  private final Duration maxReconnect;
  private final Duration keepAlive;
  private final Duration silenceTimeout;
  private final Duration spin;
  private final Optional<InetSocketAddress> listen;
  private final Optional<Tls> tls;
  private final boolean trustedNetwork;

  private NettyOptions(
      int maxFrameBytes,
      long outboundBytes,
      Duration connectTimeout,
      Duration handshakeTimeout,
      Duration minReconnect,
      Duration maxReconnect,
      Duration keepAlive,
      Duration silenceTimeout,
      Duration spin,
      Optional<InetSocketAddress> listen,
      Optional<Tls> tls,
      boolean trustedNetwork) {
    require(
        maxFrameBytes >= 1 << 16 && maxFrameBytes <= 1 << 30,
        "maxFrameBytes must be 65536 to 1073741824, was " + maxFrameBytes);
    require(
        outboundBytes >= maxFrameBytes,
        "outboundBytes must hold a frame of " + maxFrameBytes + " bytes, was " + outboundBytes);
    requirePositive("connectTimeout", connectTimeout);
    requirePositive("handshakeTimeout", handshakeTimeout);
    requirePositive("minReconnect", minReconnect);
    requirePositive("keepAlive", keepAlive);
    require(
        maxReconnect.compareTo(minReconnect) >= 0,
        "maxReconnect must be at least minReconnect of " + minReconnect + ", was " + maxReconnect);
    require(
        silenceTimeout.compareTo(keepAlive.multipliedBy(3)) >= 0,
        "silenceTimeout must be at least three times keepAlive of "
            + keepAlive
            + ", was "
            + silenceTimeout);
    require(
        !spin.isNegative() && spin.compareTo(MAX_SPIN) <= 0,
        "spin must be 0 to 100 ms, was " + spin);
    this.maxFrameBytes = maxFrameBytes;
    this.outboundBytes = outboundBytes;
    this.connectTimeout = connectTimeout;
    this.handshakeTimeout = handshakeTimeout;
    this.minReconnect = minReconnect;
    this.maxReconnect = maxReconnect;
    this.keepAlive = keepAlive;
    this.silenceTimeout = silenceTimeout;
    this.spin = spin;
    this.listen = listen;
    this.tls = tls;
    this.trustedNetwork = trustedNetwork;
  }

  /** Returns the maximum size of a message, sent or received. */
  public int maxFrameBytes() {
    return maxFrameBytes;
  }

  /** Returns how many bytes of messages may be queued for one peer. */
  public long outboundBytes() {
    return outboundBytes;
  }

  /** Returns how long a connection attempt may take. */
  public Duration connectTimeout() {
    return connectTimeout;
  }

  /** Returns how long a new connection may take to complete its handshake. */
  public Duration handshakeTimeout() {
    return handshakeTimeout;
  }

  /** Returns the delay after the first failed connection attempt. */
  public Duration minReconnect() {
    return minReconnect;
  }

  /** Returns the maximum delay between attempts; the delay doubles with each attempt. */
  public Duration maxReconnect() {
    return maxReconnect;
  }

  /** Returns how long a connection may be idle before it sends a keep-alive frame. */
  public Duration keepAlive() {
    return keepAlive;
  }

  /** Returns how long a peer may send nothing before its connection is closed. */
  public Duration silenceTimeout() {
    return silenceTimeout;
  }

  /** Returns how long the event loop polls for work before it sleeps. */
  public Duration spin() {
    return spin;
  }

  /**
   * Returns the address to listen on; if empty, the default described at {@link Builder#listen}.
   */
  public Optional<InetSocketAddress> listen() {
    return listen;
  }

  /** Returns encrypts and authenticates connections; if empty, they are plain text. */
  public Optional<Tls> tls() {
    return tls;
  }

  /** Returns whether plain-text connections may come from other machines. */
  public boolean trustedNetwork() {
    return trustedNetwork;
  }

  private List<Object> values() {
    return List.of(
        maxFrameBytes,
        outboundBytes,
        connectTimeout,
        handshakeTimeout,
        minReconnect,
        maxReconnect,
        keepAlive,
        silenceTimeout,
        spin,
        listen,
        tls,
        trustedNetwork);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NettyOptions that && values().equals(that.values());
  }

  @Override
  public int hashCode() {
    return values().hashCode();
  }

  private static void requirePositive(String name, Duration value) {
    require(
        value.toMillis() > 0 && value.toMillis() <= Integer.MAX_VALUE,
        name + " must be at least a millisecond and less than 25 days, was " + value);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Returns the default settings. */
  public static NettyOptions defaults() {
    return builder().build();
  }

  /**
   * Returns a copy in which the given settings replace the present ones. The key of a setting is
   * its name; TLS has the keys {@code tls.cert-file}, {@code tls.key-file}, {@code
   * tls.ca-cert-file} and {@code tls.reload}.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  public NettyOptions with(Settings settings) {
    Duration least = settings.get("min-reconnect", Values::duration).orElse(minReconnect);
    return new NettyOptions(
        settings.get("max-frame-bytes", Values::intSize).orElse(maxFrameBytes),
        settings.get("outbound-bytes", Values::size).orElse(outboundBytes),
        settings.get("connect-timeout", Values::duration).orElse(connectTimeout),
        settings.get("handshake-timeout", Values::duration).orElse(handshakeTimeout),
        least,
        settings
            .get("max-reconnect", Values::duration)
            .orElse(Collections.max(List.of(maxReconnect, least))),
        settings.get("keep-alive", Values::duration).orElse(keepAlive),
        settings.get("silence-timeout", Values::duration).orElse(silenceTimeout),
        settings.get("spin", Values::duration).orElse(spin),
        settings.get("listen", Values::address).or(this::listen),
        TlsSettings.apply(settings, tls),
        settings.get("trusted-network", Values::bool).orElse(trustedNetwork));
  }

  /** Returns a copy of these settings that uses mutual TLS for all connections. */
  public NettyOptions withTls(Tls tls) {
    return with(Optional.of(tls), trustedNetwork);
  }

  /**
   * Returns a copy of these settings that allows plain-text connections from other machines. Use it
   * only on a trusted network: without TLS, anyone who can reach a node's port can read and change
   * the state of the cluster. With neither TLS nor this setting, a node fails to start unless its
   * listen address is a loopback address.
   */
  public NettyOptions onTrustedNetwork() {
    return with(tls, true);
  }

  private NettyOptions with(Optional<Tls> tls, boolean trustedNetwork) {
    return new NettyOptions(
        maxFrameBytes,
        outboundBytes,
        connectTimeout,
        handshakeTimeout,
        minReconnect,
        maxReconnect,
        keepAlive,
        silenceTimeout,
        spin,
        listen,
        tls,
        trustedNetwork);
  }

  /** Returns a builder that starts from the defaults. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Builds the settings. To enable TLS, call {@link #withTls} on the result of {@link #build}. Not
   * thread-safe.
   */
  public static final class Builder {
    private int maxFrameBytes = 16 << 20;
    private long outboundBytes = 16L << 20;
    private Duration connectTimeout = Duration.ofSeconds(2);
    private Duration handshakeTimeout = Duration.ofSeconds(3);
    private Duration minReconnect = Duration.ofMillis(50);
    private @Nullable Duration maxReconnect;
    private Duration keepAlive = Duration.ofSeconds(1);
    private Duration silenceTimeout = Duration.ofSeconds(10);
    private Duration spin = Duration.ZERO;
    private Optional<InetSocketAddress> listen = Optional.empty();

    private Builder() {}

    /**
     * Sets the maximum size of a message. 16 MiB by default. A higher value allows larger commands.
     * A lower value saves memory: each peer can make this node allocate a few times this size. Must
     * exceed the largest command, and be the same on all nodes.
     */
    public Builder maxFrameBytes(int maxFrameBytes) {
      this.maxFrameBytes = maxFrameBytes;
      return this;
    }

    /**
     * Sets how many bytes of messages may be queued for one peer. 16 MiB by default. With a higher
     * value, fewer messages to a slow peer are dropped, so fewer need retransmission. A lower value
     * saves memory.
     */
    public Builder outboundBytes(long outboundBytes) {
      this.outboundBytes = outboundBytes;
      return this;
    }

    /**
     * Sets how long a connection attempt may take. 2 s by default. A higher value tolerates a
     * slower network. With a lower value, the next address is tried sooner.
     */
    public Builder connectTimeout(Duration connectTimeout) {
      this.connectTimeout = connectTimeout;
      return this;
    }

    /**
     * Sets how long a new connection may take to complete its handshake. 3 s by default. A higher
     * value tolerates slower peers. With a lower value, connections that never identify themselves
     * are closed sooner.
     */
    public Builder handshakeTimeout(Duration handshakeTimeout) {
      this.handshakeTimeout = handshakeTimeout;
      return this;
    }

    /**
     * Sets the delay after the first failed connection attempt. 50 ms by default. A higher value
     * causes fewer attempts while a peer is down. With a lower value, a peer that was down only
     * briefly is reconnected sooner.
     */
    public Builder minReconnect(Duration minReconnect) {
      this.minReconnect = minReconnect;
      return this;
    }

    /**
     * Sets the maximum delay between connection attempts. 500 ms by default, or {@link
     * #minReconnect} if that is more. A higher value causes less traffic while a peer is down. With
     * a lower value, a peer that was down for a long time is reconnected sooner. Use the same value
     * on all nodes, and at most 2 s: a first member that has lost its directory {@linkplain
     * NettyTransport#redialTime listens} only so long for its peers.
     */
    public Builder maxReconnect(Duration maxReconnect) {
      this.maxReconnect = maxReconnect;
      return this;
    }

    /**
     * Sets how long a connection may be idle before it sends a keep-alive frame. 1 s by default.
     * Must be the same on all nodes. A higher value causes less traffic when idle. A lower value
     * allows a shorter {@link #silenceTimeout}.
     */
    public Builder keepAlive(Duration keepAlive) {
      this.keepAlive = keepAlive;
      return this;
    }

    /**
     * Sets how long a peer may send nothing before its connection is closed. 10 s by default. Must
     * be at least three times {@link #keepAlive}. A higher value tolerates longer pauses of a peer.
     * With a lower value, the buffers of a dead peer are freed sooner.
     */
    public Builder silenceTimeout(Duration silenceTimeout) {
      this.silenceTimeout = silenceTimeout;
      return this;
    }

    /**
     * Sets how long the event loop polls for work before it sleeps. 0 by default: the event loop
     * sleeps as soon as it has no work. At most 100 ms.
     *
     * <p>With 1 ms, the event loop stays awake under steady traffic, which saves a thread wake-up
     * per message. This shortens the latency of a single command by roughly a tenth. Polling uses
     * only spare CPU time, because the loop yields to other threads after each poll. An idle event
     * loop sleeps regardless of this setting.
     */
    public Builder spin(Duration spin) {
      this.spin = spin;
      return this;
    }

    /**
     * Sets the address to listen on for connections from the other members. If the port is 0, the
     * node uses its port from the member list, not an ephemeral port.
     *
     * <p>Without TLS, the default is the node's own address in the member list. For a host name,
     * that is each of its addresses that this machine has, and the start waits up to 45 s for the
     * name to have one. The start fails if there is none, as behind NAT, or if the name has only a
     * loopback address, and is the machine's own name, as on Debian, or another member is on
     * another machine.
     *
     * <p>With TLS, the default is all interfaces, unless the node's own address is {@code
     * localhost} or a loopback address.
     */
    public Builder listen(InetSocketAddress listen) {
      this.listen = Optional.of(listen);
      return this;
    }

    /** Checks the settings and returns them. */
    public NettyOptions build() {
      return new NettyOptions(
          maxFrameBytes,
          outboundBytes,
          connectTimeout,
          handshakeTimeout,
          minReconnect,
          maxReconnect != null
              ? maxReconnect
              : Collections.max(List.of(MAX_RECONNECT, minReconnect)),
          keepAlive,
          silenceTimeout,
          spin,
          listen,
          Optional.empty(),
          false);
    }
  }
}
