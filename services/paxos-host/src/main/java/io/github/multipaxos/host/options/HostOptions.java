package io.github.multipaxos.host.options;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a host was started with, and what follows from it for each group.
 *
 * @param config as given in code, without the settings; so is {@code log}
 * @param transport with the host's settings, so that the key files are read once
 */
public record HostOptions(
    ClusterId cluster,
    Member self,
    Members members,
    boolean joins,
    boolean isExisting,
    Path data,
    PaxosConfig config,
    FileLogOptions log,
    NettyOptions transport,
    boolean spreadsLeaders,
    Settings settings,
    GroupSettings groups,
    Optional<Fleet> fleet) {

  private static final PaxosConfig LONE = PaxosConfig.defaults();
  private static final long MIB = 1 << 20;

  public int id() {
    return self.id().value();
  }

  /** Returns whether this is the only host of a cluster in development (rule RL12). */
  public boolean isDevelopment() {
    return Development.isOf(cluster);
  }

  /** Returns the hosts that the settings name now. */
  public List<Integer> hosts() {
    return fleet
        .map(Fleet::hosts)
        .orElseGet(() -> members.ids().stream().map(NodeId::value).toList());
  }

  /** Returns those hosts with their addresses. */
  public List<Member> listed() {
    return hosts().stream()
        .flatMap(host -> addressOf(host).map(it -> Member.parse(NodeId.of(host), it)).stream())
        .toList();
  }

  /** Returns where the settings say that a host is. */
  public Optional<String> addressOf(int host) {
    return fleet.isPresent()
        ? fleet.get().addressOf(host)
        : ReplicaIds.addressIn(List.of(members), host);
  }

  /** Returns whether an operator has said that the directory of this replica is gone for good. */
  public boolean isLost(String group, NodeId replica) {
    return own(group).get("lost", Values::integer).equals(Optional.of(replica.value()));
  }

  /** Returns whether the host could not found a cluster on an empty volume. */
  public boolean neverFounds() {
    return isExisting || joins;
  }

  /** Returns the settings that are given for this group alone. */
  public Settings own(String group) {
    return groups.of(group);
  }

  /** A setting that is left from before a restore names another cluster, and so asks nothing. */
  public boolean isDeclaredNew(String group) {
    return of(group).get("new-in", cluster.name()::equals).orElse(false);
  }

  public Path directoryOf(String group) {
    return own(group).path("data").orElse(usualDirectoryOf(group));
  }

  /** Returns the directories that settings of single groups name. */
  public List<Path> otherDisks() {
    return settings.givenKeys().stream()
        .filter(key -> key.endsWith(".data"))
        .flatMap(key -> settings.path(key).stream())
        .toList();
  }

  public Path usualDirectoryOf(String group) {
    return isMain(group) ? data : data.resolve(SharedLogs.GROUPS).resolve(group);
  }

  public ClusterId clusterOf(String group) {
    return own(group)
        .get("cluster", it -> Development.nameOf(new ClusterId(it), isDevelopment()))
        .orElseGet(() -> isMain(group) ? cluster : new ClusterId(cluster + "." + group));
  }

  public int generationOf(String group) {
    if (own(group).has("new-in") && isDeclaredNew(group) && !own(group).has("generation")) {
      return 0; // that of the host is for the groups that were restored
    }
    return of(group)
        .get("generation", it -> (int) Values.number(it, 0, ReplicaIds.MAX_GENERATION))
        .orElse(0);
  }

  public boolean spreads(String group) {
    return !isMain(group) && of(group).get("spread-leaders", Values::bool).orElse(spreadsLeaders);
  }

  public Optional<Members> firstMembersOf(String group) {
    return own(group).get("members", Members::parse);
  }

  /** Returns whether a group beside the main one may run on other hosts than the rest. */
  public boolean hasOwnMembers(String group) {
    return !isMain(group) && own(group).has("members");
  }

  /** Returns the group's settings, and the host's for what they leave out. */
  public Settings of(String group) {
    return own(group).or(settings);
  }

  public PaxosConfig configOf(String group) {
    return isMain(group)
        ? config.with(of(group))
        : groups.derive(group, PaxosConfig.class, () -> sharedConfig(of(group)));
  }

  /** Returns the configuration of a group without settings of its own. */
  public PaxosConfig sharedConfig() {
    return sharedConfig(settings);
  }

  /** Hundreds of groups need slower timers and shorter queues, which must fit what is given. */
  private PaxosConfig sharedConfig(Settings given) {
    Optional<Duration> tick = time(given, "tick", PaxosConfig::tick);
    Optional<Duration> beat = time(given, "heartbeat", PaxosConfig::heartbeat);
    Duration lease =
        time(given, "lease-duration", PaxosConfig::leaseDuration).orElse(Duration.ZERO);
    Duration leastBeat = beat.or(() -> tick).orElse(Duration.ZERO);
    Duration election =
        time(given, "election-timeout", PaxosConfig::electionTimeout)
            .orElse(
                Collections.max(List.of(Duration.ofSeconds(2), leastBeat.multipliedBy(4), lease)));
    Duration mostBeat = (lease.isZero() ? election : lease).dividedBy(4);
    Duration heartbeat = beat.orElse(max(leastBeat, min(Duration.ofMillis(500), mostBeat)));
    Duration retransmit =
        time(given, "retransmit", PaxosConfig::retransmit)
            .orElse(max(LONE.retransmit(), tick.orElse(Duration.ZERO)));
    Duration timeout =
        given.get("operation-timeout", Values::duration).orElse(config.operationTimeout());
    Duration shortest = min(heartbeat, min(retransmit, timeout));
    Map<String, Object> values = new HashMap<>();
    values.put(
        "tick",
        tick.orElse(
            min(Duration.ofMillis(100), min(shortest, max(LONE.tick(), heartbeat.dividedBy(5))))));
    values.put("heartbeat", heartbeat);
    values.put("election-timeout", election);
    values.put("retransmit", retransmit);
    long largest =
        Math.max(
            given.get("max-command-bytes", Values::intSize).orElse(config.maxCommandBytes()),
            given.get("batch-bytes", Values::intSize).orElse(config.batchBytes()));
    values.put("window-bytes", inCode(PaxosConfig::windowBytes).orElse(Math.max(2 * MIB, largest)));
    values.put("inbox-bytes", inCode(PaxosConfig::inboxBytes).orElse(MIB / 2));
    values.put("apply-queue-bytes", inCode(PaxosConfig::applyQueueBytes).orElse(MIB / 2));
    values.put("snapshot-bytes", inCode(PaxosConfig::snapshotBytes).orElse(16 * MIB));
    return config.with(given.or(Settings.of(values)));
  }

  private Optional<Duration> time(
      Settings given, String key, Function<PaxosConfig, Duration> part) {
    return given.get(key, Values::duration).or(() -> inCode(part));
  }

  private <T> Optional<T> inCode(Function<PaxosConfig, T> part) {
    return Optional.of(part.apply(config)).filter(it -> !it.equals(part.apply(LONE)));
  }

  public FileLogOptions logOf(String group) {
    boolean isAsGiven =
        isMain(group) || log.segmentBytes() != FileLogOptions.DEFAULT.segmentBytes();
    return (isAsGiven ? log : log.withSegmentBytes(4 * MIB)).with(of(group));
  }

  /** The port has the options of the main group. */
  public NettyOptions transportOf(String group) {
    return isMain(group)
        ? transport.with(own(group))
        : groups.derive(group, NettyOptions.class, () -> sharedTransport(group));
  }

  private NettyOptions sharedTransport(String group) {
    NettyOptions lone = NettyOptions.defaults();
    Settings own = own(group);
    PaxosConfig node = configOf(group);
    long needed = Math.max(node.maxCommandBytes(), 4L * node.batchBytes()) + MIB;
    long frame =
        of(group)
            .get("max-frame-bytes", Values::size)
            .orElse(
                transport.maxFrameBytes() != lone.maxFrameBytes()
                    ? transport.maxFrameBytes()
                    : Math.min(lone.maxFrameBytes(), Math.max(4 * MIB, needed)));
    long outbound =
        settings.has("outbound-bytes") || transport.outboundBytes() != lone.outboundBytes()
            ? transport.outboundBytes()
            : Math.max(frame, 2 * node.windowBytes());
    return transport.with(
        own.or(Settings.of(Map.of("max-frame-bytes", frame, "outbound-bytes", outbound))));
  }

  /** Returns the groups that have settings, as their keys spell them. */
  public List<String> groupsWithSettings() {
    return settings.givenKeys().stream()
        .filter(key -> key.startsWith("groups."))
        .map(key -> key.substring(7, key.indexOf('.', 7)))
        .distinct()
        .toList();
  }

  /** Reads every value, so that a wrong one stops the host before it touches its directory. */
  public void check() {
    List<String> spelt = groupsWithSettings();
    for (String group : spelt) {
      try {
        // Two spellings may be of one group or of two, which shows when those start.
        if (spelt.stream().filter(it -> Settings.mayName(it, group)).count() == 1) {
          check(group);
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "the settings of group '" + group + "': " + e.getMessage(), e);
      }
    }
    settings.refuse(key -> key.equals("lost"), "needs a group, as in groups.orders.lost");
    check(GroupNames.MAIN);
    var _ = sharedConfig();
  }

  public void check(String group) {
    Settings own = own(group);
    firstMembersOf(group).ifPresent(HostOptions::requireHosts);
    var _ =
        List.of(
            directoryOf(group),
            clusterOf(group),
            configOf(group),
            logOf(group),
            transportOf(group),
            generationOf(group),
            of(group).isOn("spread-leaders"),
            isLost(group, self.id()),
            own.isOn("join"),
            own.isOn("existing"));
  }

  public static void requireHosts(Members members) {
    members.ids().forEach(id -> ReplicaIds.requireHost(id.value()));
  }

  public static boolean isMain(String group) {
    return group.equals(GroupNames.MAIN);
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  private static Duration max(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
