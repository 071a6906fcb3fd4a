package io.github.multipaxos;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one node. Immutable; all values are validated when it is built. {@link
 * #defaults()} suits a local network; {@code docs/use/configuration.md} explains when to change
 * which setting. All members should use the same durations.
 *
 * <h2>Memory</h2>
 *
 * <p>To estimate the library's peak memory for one replica, add up these parts:
 *
 * <ul>
 *   <li>twice {@code maxPendingBytes}, for this member's commands and, on the leader, those of
 *       others
 *   <li>half a KiB for each of {@code maxPendingOperations}
 *   <li>{@code windowBytes}, for the slots that the leader has in flight
 *   <li>twice {@code windowBytes}, or four times after a restart, for the votes in slots that are
 *       not yet known to be chosen
 *   <li>{@code inboxBytes} and {@code applyQueueBytes}
 *   <li>the setting {@code unwritten-bytes}, and {@code outbound-bytes} for each other member
 * </ul>
 *
 * <p>The sum is an upper bound for these parts. It also holds for a member that has fallen far
 * behind, except in a rare case during an election. With the defaults, the sum is about 400 MiB.
 * For a smaller heap, reduce all these settings and {@code max-frame-bytes} in the same proportion,
 * and test your service under overload.
 *
 * <h2>Snapshots</h2>
 *
 * <p>The members usually write their snapshots at different times, so that they do not all slow
 * down at once. While commands arrive, a member writes its snapshot at a quarter of the possible
 * speed. It switches to full speed if the log grows so much that the next snapshot is already due.
 *
 * <p>A snapshot that is larger than {@code snapshotBytes} postpones the next one. With tables on
 * disk, a quarter of its size counts. With another state on disk, the files that the snapshot only
 * links to do not count.
 *
 * <p>Do not expect a data directory to shrink much, because the member keeps old files for reuse.
 * While a peer downloads a snapshot, the member may keep that snapshot and all later commands for
 * longer than usual.
 */
public final class PaxosConfig {

  /**
   * The upper bound of {@link #maxCommandBytes}: 8 MiB. A command must fit in one network frame.
   */
  public static final int COMMAND_BYTES_LIMIT = 8 << 20;

  /**
   * The upper bound of {@link #clockDrift}. More drift would leave too little usable lease time.
   */
  private static final double DRIFT_LIMIT = 0.25;

  private final Duration tick;
  private final Duration heartbeat;
  private final Duration electionTimeout;
  private final Duration retransmit;
  private final Duration operationTimeout;
  private final Duration closeTimeout;
  private final int windowSlots;
  private final long windowBytes;
  private final int batchBytes;
  private final int maxCommandBytes;
  private final int maxPendingOperations;
  private final long maxPendingBytes;
  private final long inboxBytes;
  private final long applyQueueBytes;
  private final boolean applyApart;
  private final long snapshotBytes;
  private final long transferBytesPerSecond;
  private final Duration leaseDuration;
  private final double clockDrift;
  private final Duration upgradeDelay;
  private final Optional<Boolean> suspectSilence;
  private final Duration eraseAfter;

  private PaxosConfig(
      Duration tick,
      Duration heartbeat,
      Duration electionTimeout,
      Duration retransmit,
      Duration operationTimeout,
      Duration closeTimeout,
      int windowSlots,
      long windowBytes,
      int batchBytes,
      int maxCommandBytes,
      int maxPendingOperations,
      long maxPendingBytes,
      long inboxBytes,
      long applyQueueBytes,
      boolean applyApart,
      long snapshotBytes,
      long transferBytesPerSecond,
      Duration leaseDuration,
      double clockDrift,
      Duration upgradeDelay,
      Optional<Boolean> suspectSilence,
      Duration eraseAfter) {
    require(!tick.isNegative() && !tick.isZero(), "tick must be positive, was " + text(tick));
    require(
        heartbeat.compareTo(tick) >= 0,
        "heartbeat must be at least one tick of " + text(tick) + ", was " + text(heartbeat));
    require(
        electionTimeout.compareTo(heartbeat.multipliedBy(3)) >= 0,
        "electionTimeout must be at least three heartbeats of "
            + text(heartbeat)
            + ", was "
            + text(electionTimeout));
    require(
        retransmit.compareTo(tick) >= 0,
        "retransmit must be at least one tick of " + text(tick) + ", was " + text(retransmit));
    require(
        operationTimeout.compareTo(tick) >= 0,
        "operationTimeout must be at least one tick of "
            + text(tick)
            + ", was "
            + text(operationTimeout));
    require(
        !closeTimeout.isNegative(), "closeTimeout must not be negative, was " + text(closeTimeout));
    require(windowSlots >= 1, "windowSlots must be at least 1, was " + windowSlots);
    require(
        batchBytes >= 1 && batchBytes <= COMMAND_BYTES_LIMIT,
        "batchBytes must be 1 to " + COMMAND_BYTES_LIMIT + ", was " + batchBytes);
    require(
        maxCommandBytes >= 1 && maxCommandBytes <= COMMAND_BYTES_LIMIT,
        "maxCommandBytes must be 1 to " + COMMAND_BYTES_LIMIT + ", was " + maxCommandBytes);
    require(
        windowBytes >= batchBytes && windowBytes >= maxCommandBytes,
        "windowBytes must be at least batchBytes and at least maxCommandBytes, was " + windowBytes);
    require(
        maxPendingOperations >= 1,
        "maxPendingOperations must be at least 1, was " + maxPendingOperations);
    require(
        maxPendingBytes >= maxCommandBytes,
        "maxPendingBytes must hold the largest command, was " + maxPendingBytes);
    require(inboxBytes >= 1 << 16, "inboxBytes must be at least 65536, was " + inboxBytes);
    require(snapshotBytes >= 0, "snapshotBytes must not be negative, was " + snapshotBytes);
    require(
        transferBytesPerSecond >= 1,
        "transferBytesPerSecond must be positive, was " + transferBytesPerSecond);
    require(applyQueueBytes >= 1, "applyQueueBytes must be positive, was " + applyQueueBytes);
    require(
        leaseDuration.isZero()
            || (leaseDuration.compareTo(heartbeat.multipliedBy(3)) >= 0
                && leaseDuration.compareTo(electionTimeout) <= 0),
        "leaseDuration must be zero (leases disabled), or at least three heartbeats of "
            + text(heartbeat)
            + " and at most the electionTimeout of "
            + text(electionTimeout)
            + ", was "
            + text(leaseDuration));
    require(
        clockDrift >= 0 && clockDrift <= DRIFT_LIMIT,
        "clockDrift must be 0 to " + DRIFT_LIMIT + ", was " + clockDrift);
    require(
        !upgradeDelay.isNegative(), "upgradeDelay must not be negative, was " + text(upgradeDelay));
    checkedEraseAfter(eraseAfter);
    this.tick = tick;
    this.heartbeat = heartbeat;
    this.electionTimeout = electionTimeout;
    this.retransmit = retransmit;
    this.operationTimeout = operationTimeout;
    this.closeTimeout = closeTimeout;
    this.windowSlots = windowSlots;
    this.windowBytes = windowBytes;
    this.batchBytes = batchBytes;
    this.maxCommandBytes = maxCommandBytes;
    this.maxPendingOperations = maxPendingOperations;
    this.maxPendingBytes = maxPendingBytes;
    this.inboxBytes = inboxBytes;
    this.applyQueueBytes = applyQueueBytes;
    this.applyApart = applyApart;
    this.snapshotBytes = snapshotBytes;
    this.transferBytesPerSecond = transferBytesPerSecond;
    this.leaseDuration = leaseDuration;
    this.clockDrift = clockDrift;
    this.upgradeDelay = upgradeDelay;
    this.suspectSilence = suspectSilence;
    this.eraseAfter = eraseAfter;
  }

  /**
   * Returns the resolution of all protocol timers; the other intervals are rounded up to whole
   * ticks.
   */
  public Duration tick() {
    return tick;
  }

  /** Returns how often an idle leader sends heartbeats. */
  public Duration heartbeat() {
    return heartbeat;
  }

  /**
   * Returns the minimum time without messages from a leader after which a follower campaigns. Each
   * follower waits a random time between one and two election timeouts.
   */
  public Duration electionTimeout() {
    return electionTimeout;
  }

  /** Returns how long a node waits for a reply before it sends a message again. */
  public Duration retransmit() {
    return retransmit;
  }

  /** Returns the default timeout of proposals and reads. */
  public Duration operationTimeout() {
    return operationTimeout;
  }

  /** Returns how long {@link PaxosNode#close()} waits for operations in flight. */
  public Duration closeTimeout() {
    return closeTimeout;
  }

  /** Returns the maximum number of slots that a leader has in flight. */
  public int windowSlots() {
    return windowSlots;
  }

  /** Returns the maximum size of the decrees that a leader has in flight, in bytes. */
  public long windowBytes() {
    return windowBytes;
  }

  /**
   * Returns the maximum size of a batch (the commands that share a slot), in bytes. A single larger
   * command gets a slot of its own.
   */
  public int batchBytes() {
    return batchBytes;
  }

  /** Returns the maximum size of an encoded command, in bytes. */
  public int maxCommandBytes() {
    return maxCommandBytes;
  }

  /**
   * Returns the maximum number of this node's proposals and reads in flight; further ones are
   * rejected as {@link ErrorCodes#OVERLOADED}.
   */
  public int maxPendingOperations() {
    return maxPendingOperations;
  }

  /** Returns the maximum size of this node's commands in flight, in bytes. */
  public long maxPendingBytes() {
    return maxPendingBytes;
  }

  /**
   * Returns how many bytes of messages from peers may be queued before the node stops reading from
   * the network (back-pressure).
   */
  public long inboxBytes() {
    return inboxBytes;
  }

  /**
   * Returns how many bytes of chosen decrees may wait in memory for the state machine; decrees
   * beyond this limit are read back from the log when they are needed.
   */
  public long applyQueueBytes() {
    return applyQueueBytes;
  }

  /**
   * Returns whether commands and queries always run on the apply thread. If {@code applyApart} is
   * false, commands and queries run on the protocol thread as long as recent ones were fast.
   */
  public boolean applyApart() {
    return applyApart;
  }

  /**
   * Returns how many bytes the log may grow on disk after a snapshot before the node takes the next
   * one and compacts the log; after a larger snapshot, the log grows by the size of that snapshot.
   * Up to 1 GiB, much time in the state machine causes a snapshot too. 0 to take snapshots only on
   * request.
   */
  public long snapshotBytes() {
    return snapshotBytes;
  }

  /** Returns the maximum rate at which the node downloads a snapshot from a peer. */
  public long transferBytesPerSecond() {
    return transferBytesPerSecond;
  }

  /**
   * Returns how long a node that acknowledges a heartbeat refuses to promise a higher ballot to
   * other nodes, so that the leader can serve {@link Consistency#LEASE} reads without contacting a
   * quorum. Zero, the default, disables leases. Must be the same on every node.
   */
  public Duration leaseDuration() {
    return leaseDuration;
  }

  /**
   * Returns the maximum error of any node's clock rate while leases are used: 0.01 allows a clock
   * to gain or lose one second in 100. Must be the same on every node.
   */
  public double clockDrift() {
    return clockDrift;
  }

  /**
   * Returns for how long all members must have supported a newer feature level or command version
   * before the cluster activates it; no member can be rolled back to an older release afterwards.
   * Zero disables automatic upgrades; an operator then calls {@link MembershipEdit#upgrade}.
   */
  public Duration upgradeDelay() {
    return upgradeDelay;
  }

  /** Returns what {@link Builder#suspectSilence} was given; empty for the default. */
  public Optional<Boolean> suspectSilence() {
    return suspectSilence;
  }

  /** Returns how long after a command the cluster erases by itself; zero for never. */
  public Duration eraseAfter() {
    return eraseAfter;
  }

  private List<Object> values() {
    return List.of(
        tick,
        heartbeat,
        electionTimeout,
        retransmit,
        operationTimeout,
        closeTimeout,
        windowSlots,
        windowBytes,
        batchBytes,
        maxCommandBytes,
        maxPendingOperations,
        maxPendingBytes,
        inboxBytes,
        applyQueueBytes,
        applyApart,
        snapshotBytes,
        transferBytesPerSecond,
        leaseDuration,
        clockDrift,
        upgradeDelay,
        suspectSilence,
        eraseAfter);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PaxosConfig that && values().equals(that.values());
  }

  @Override
  public int hashCode() {
    return values().hashCode();
  }

  /** Returns a duration as a setting is written, such as {@code 0.02s}. */
  private static String text(Duration time) {
    return time.toString().substring(2).toLowerCase(Locale.ROOT);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  private static Duration checkedEraseAfter(Duration time) {
    require(
        time.isZero() || time.toSeconds() >= 1,
        "erase-after must be at least 1s, or 0 to turn it off");
    return time;
  }

  /** Returns the default configuration. */
  public static PaxosConfig defaults() {
    return builder().build();
  }

  /**
   * Returns a copy in which the given settings replace the present ones. The key of a setting is
   * its name.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  public PaxosConfig with(Settings settings) {
    return new PaxosConfig(
        settings.get("tick", Values::duration).orElse(tick),
        settings.get("heartbeat", Values::duration).orElse(heartbeat),
        settings.get("election-timeout", Values::duration).orElse(electionTimeout),
        settings.get("retransmit", Values::duration).orElse(retransmit),
        settings.get("operation-timeout", Values::duration).orElse(operationTimeout),
        settings.get("close-timeout", Values::duration).orElse(closeTimeout),
        settings.get("window-slots", Values::integer).orElse(windowSlots),
        settings.get("window-bytes", Values::size).orElse(windowBytes),
        settings.get("batch-bytes", Values::intSize).orElse(batchBytes),
        settings.get("max-command-bytes", Values::intSize).orElse(maxCommandBytes),
        settings.get("max-pending-operations", Values::integer).orElse(maxPendingOperations),
        settings.get("max-pending-bytes", Values::size).orElse(maxPendingBytes),
        settings.get("inbox-bytes", Values::size).orElse(inboxBytes),
        settings.get("apply-queue-bytes", Values::size).orElse(applyQueueBytes),
        settings.get("apply-apart", Values::bool).orElse(applyApart),
        settings.get("snapshot-bytes", Values::size).orElse(snapshotBytes),
        settings.get("transfer-bytes-per-second", Values::size).orElse(transferBytesPerSecond),
        settings.get("lease-duration", Values::duration).orElse(leaseDuration),
        settings.get("clock-drift", Values::decimal).orElse(clockDrift),
        settings.get("upgrade-delay", Values::duration).orElse(upgradeDelay),
        settings.get("suspect-silence", Values::bool).or(this::suspectSilence),
        settings
            .get("erase-after", it -> checkedEraseAfter(Values.duration(it)))
            .orElse(eraseAfter));
  }

  /** Returns a builder that starts with the defaults. */
  public static Builder builder() {
    return new Builder();
  }

  /** Builds a configuration. Not thread-safe. */
  public static final class Builder {
    private Duration tick = Duration.ofMillis(20);
    private Duration heartbeat = Duration.ofMillis(100);
    private Duration electionTimeout = Duration.ofMillis(1000);
    private Duration retransmit = Duration.ofMillis(300);
    private Duration operationTimeout = Duration.ofSeconds(5);
    private Duration closeTimeout = Duration.ofSeconds(3);
    private int windowSlots = 256;
    private long windowBytes = 8L << 20;
    private int batchBytes = 256 << 10;
    private int maxCommandBytes = 1 << 20;
    private int maxPendingOperations = 65_536;
    private long maxPendingBytes = 64L << 20;
    private long inboxBytes = 64L << 20;
    private long applyQueueBytes = 64L << 20;
    private boolean applyApart;
    private long snapshotBytes = 256L << 20;
    private long transferBytesPerSecond = 64L << 20;
    private Duration leaseDuration = Duration.ZERO;
    private double clockDrift = 0.01;
    private Duration upgradeDelay = Duration.ofMinutes(5);
    private Optional<Boolean> suspectSilence = Optional.empty();
    private Duration eraseAfter = Duration.ZERO;

    private Builder() {}

    /**
     * Sets the timer resolution; default 20 ms. A shorter tick makes timeouts more precise, but
     * uses more CPU on an idle node.
     */
    public Builder tick(Duration tick) {
      this.tick = tick;
      return this;
    }

    /**
     * Sets the heartbeat interval; default 100 ms. A shorter interval allows a shorter election
     * timeout, but causes more traffic in an idle cluster.
     */
    public Builder heartbeat(Duration heartbeat) {
      this.heartbeat = heartbeat;
      return this;
    }

    /**
     * Sets the election timeout; default 1 s. With a shorter timeout, a failed leader is replaced
     * sooner, but a brief pause of the leader is more likely to cause an election.
     */
    public Builder electionTimeout(Duration electionTimeout) {
      this.electionTimeout = electionTimeout;
      return this;
    }

    /**
     * Sets the retransmission interval; default 300 ms. A shorter interval recovers from message
     * loss sooner, but causes more duplicates on a slow network.
     */
    public Builder retransmit(Duration retransmit) {
      this.retransmit = retransmit;
      return this;
    }

    /**
     * Sets the default timeout of operations; default 5 s. With a longer timeout, fewer operations
     * fail during an election, but callers wait longer for an error during an outage.
     */
    public Builder operationTimeout(Duration operationTimeout) {
      this.operationTimeout = operationTimeout;
      return this;
    }

    /**
     * Sets how long closing waits for operations in flight; default 3 s. A longer timeout lets more
     * operations finish, but may delay the shutdown.
     */
    public Builder closeTimeout(Duration closeTimeout) {
      this.closeTimeout = closeTimeout;
      return this;
    }

    /**
     * Sets the maximum number of slots in flight; default 256. A larger window raises throughput
     * when latency is high, but leaves more slots for a new leader to recover.
     */
    public Builder windowSlots(int windowSlots) {
      this.windowSlots = windowSlots;
      return this;
    }

    /**
     * Sets the maximum total size of decrees in flight; default 8 MiB. A larger window raises the
     * throughput of large commands when latency is high, but uses more memory.
     *
     * <p>The leader sends at most this many bytes, and then waits for a majority to answer. So
     * raise the value if you write much data over a long distance, and keep the setting {@code
     * outbound-bytes} above it.
     */
    public Builder windowBytes(long windowBytes) {
      this.windowBytes = windowBytes;
      return this;
    }

    /**
     * Sets the maximum size of a batch; default 256 KiB. Larger batches raise throughput under
     * load, but each takes longer to replicate and delays the commands queued behind it.
     */
    public Builder batchBytes(int batchBytes) {
      this.batchBytes = batchBytes;
      return this;
    }

    /**
     * Sets the maximum size of a command; default 1 MiB. Commands above the limit are rejected.
     * Raise the limit with care: replicating a large command delays the commands queued behind it.
     */
    public Builder maxCommandBytes(int maxCommandBytes) {
      this.maxCommandBytes = maxCommandBytes;
      return this;
    }

    /**
     * Sets the maximum number of operations in flight; default 65,536. A higher limit absorbs
     * larger bursts without rejecting operations, but increases queueing time under overload.
     */
    public Builder maxPendingOperations(int maxPendingOperations) {
      this.maxPendingOperations = maxPendingOperations;
      return this;
    }

    /**
     * Sets the maximum total size of commands in flight; default 64 MiB. A higher limit absorbs
     * bursts of large commands, but uses more memory.
     */
    public Builder maxPendingBytes(long maxPendingBytes) {
      this.maxPendingBytes = maxPendingBytes;
      return this;
    }

    /**
     * Sets the size limit of the queue of received messages; default 64 MiB. A higher limit absorbs
     * larger bursts from peers, but uses more memory.
     */
    public Builder inboxBytes(long inboxBytes) {
      this.inboxBytes = inboxBytes;
      return this;
    }

    /**
     * Sets the limit for decrees that wait in memory for the state machine; default 64 MiB. Decrees
     * beyond the limit are read back from disk, so a higher limit trades memory for fewer reads.
     */
    public Builder applyQueueBytes(long applyQueueBytes) {
      this.applyQueueBytes = applyQueueBytes;
      return this;
    }

    /**
     * Sets whether the state machine always runs on the apply thread; default false. If true, a
     * command that blocks never delays the protocol. If false, quick commands run on the protocol
     * thread, which saves two thread switches.
     */
    public Builder applyApart(boolean applyApart) {
      this.applyApart = applyApart;
      return this;
    }

    /**
     * Sets how much the log grows between snapshots; default 256 MiB. A higher value means fewer
     * snapshots, but the log uses more disk space and takes longer to replay at startup.
     *
     * <p>Unless the value is 0 or above 1 GiB, a node also takes a snapshot when it has spent 30
     * seconds on commands since the last one, and five times as long as that one took. Unless it is
     * 0, a {@code TableMachine} takes one when its command version has risen and its migrations
     * have finished.
     *
     * <p>With 0, the growth of the log causes no snapshot either. A node also takes snapshots when
     * you ask for one, and for an {@link Erasure}. {@link DiskState} says when closing a node takes
     * one.
     */
    public Builder snapshotBytes(long snapshotBytes) {
      this.snapshotBytes = snapshotBytes;
      return this;
    }

    /**
     * Sets the maximum rate of a snapshot download; default 64 MiB per second. A higher rate lets a
     * lagging node catch up sooner, but puts more load on the sender.
     */
    public Builder transferBytesPerSecond(long transferBytesPerSecond) {
      this.transferBytesPerSecond = transferBytesPerSecond;
      return this;
    }

    /**
     * Sets the duration of leader leases; default zero, which disables them. A longer lease stays
     * valid over longer gaps between heartbeats, but delays the replacement of a crashed leader.
     *
     * <p>To shorten or disable leases, change the setting {@code lease-duration}, and restart the
     * members one at a time. Leave each member stopped for at least the old duration. Otherwise the
     * member could help to elect a new leader while the old leader's lease is still valid, and the
     * old leader could return stale data.
     *
     * <p>Leave leases off on machines that may be suspended or migrated live. The leader's clock
     * may stand still while its machine is paused, so the leader could take an expired lease for
     * valid.
     */
    public Builder leaseDuration(Duration leaseDuration) {
      this.leaseDuration = leaseDuration;
      return this;
    }

    /**
     * Sets the tolerated clock drift; default 0.01. A higher value keeps lease reads safe with less
     * accurate clocks, but shortens the time for which the leader can rely on a lease.
     */
    public Builder clockDrift(double clockDrift) {
      this.clockDrift = clockDrift;
      return this;
    }

    /**
     * Sets how long the cluster waits before it activates versions that all members support;
     * default 5 minutes; zero disables automatic upgrades. A longer delay leaves more time to roll
     * back to the previous release, but postpones new features.
     *
     * <p>The leader also waits while a member is down or restores a snapshot, while a voter is
     * joining or lags, and while the state is disputed. {@link NodeDetails#delayingUpgrade} lists
     * the members for which it waits. If you roll a member back just after the activation has
     * begun, it may still complete. That member then stops with its data intact, so restart it with
     * the new release.
     *
     * <p>Until the activation, you can roll back to any of the last 16 releases of the application
     * that can read all stored commands and snapshots. A group that a host creates meanwhile begins
     * at the lowest level of the host's other groups, so it does not prevent a rollback.
     *
     * <p>A new cluster does not wait. Before it becomes ready, it moves to the highest level that
     * all its members support, and to its {@linkplain StateMachine#foundingCommandVersion founding
     * command version}. It keeps the first command version if a member fails before that, or if the
     * delay is zero and the state machine still has that version. The data of an earlier release is
     * raised to level 14 at once, whatever the delay is, because no lower level is served.
     *
     * <p>While a member of 6a99f207 leads a cluster below level 14, the members of this release
     * vote, but are not ready. Level 14 does not prevent a rollback, because 6a99f207 supports it.
     */
    public Builder upgradeDelay(Duration upgradeDelay) {
      this.upgradeDelay = upgradeDelay;
      return this;
    }

    /**
     * Sets whether a follower starts an election when the leader has been silent for longer than is
     * usual among these members, which is at least 300 ms. Otherwise only the election timeout
     * replaces a frozen leader. The default is true, unless the election timeout is above its own
     * default.
     *
     * <p>The members adapt their timeout to the round trip and to the leader's recent pauses, and
     * wait for at least three heartbeats. After a pause that is shorter than the election timeout,
     * they tolerate pauses of that length for several minutes. In a series of such pauses, usually
     * only the first causes an election.
     *
     * <p>The following holds with either value:
     *
     * <ul>
     *   <li>The members conclude that the leader's process has ended if its connections close and
     *       its port refuses new ones. They draw the same conclusion if a proxy in front of the
     *       leader goes down while they can still reach each other.
     *   <li>A member starts an election after a random silence of one to two election timeouts. It
     *       waits longer if it is far behind, slow or badly connected, or after a failed election.
     *       The election takes three round trips and three disk syncs.
     *   <li>The leader stays the leader if a link breaks and it still has links with a quorum, or
     *       if all connections are reset. If a link is silent for half of the election timeout,
     *       other members relay the messages. Relaying is slower, so repair the link.
     * </ul>
     */
    public Builder suspectSilence(boolean isSuspected) {
      this.suspectSilence = Optional.of(isSuspected);
      return this;
    }

    /**
     * Has the cluster {@linkplain PaxosNode#erase erase} by itself so long after a command, so that
     * deleted data stays in the files of a running member for at most this time and that of the
     * erasure. Zero, the default, turns it off. The leader's value counts, so give it to every
     * member. Each erasure writes two snapshots; a cluster without commands does nothing.
     *
     * @throws IllegalArgumentException if the time is negative, or below a second but not zero
     */
    public Builder eraseAfter(Duration time) {
      this.eraseAfter = checkedEraseAfter(time);
      return this;
    }

    /**
     * Validates the settings and returns the configuration.
     *
     * @throws IllegalArgumentException if a value is out of range; the message names the setting,
     *     the value and the range
     */
    public PaxosConfig build() {
      return new PaxosConfig(
          tick,
          heartbeat,
          electionTimeout,
          retransmit,
          operationTimeout,
          closeTimeout,
          windowSlots,
          windowBytes,
          batchBytes,
          maxCommandBytes,
          maxPendingOperations,
          maxPendingBytes,
          inboxBytes,
          applyQueueBytes,
          applyApart,
          snapshotBytes,
          transferBytesPerSecond,
          leaseDuration,
          clockDrift,
          upgradeDelay,
          suspectSilence,
          eraseAfter);
    }
  }
}
