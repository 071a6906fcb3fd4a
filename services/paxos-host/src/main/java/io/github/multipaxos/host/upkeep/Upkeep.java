package io.github.multipaxos.host.upkeep;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.host.disk.GroupNote;
import io.github.multipaxos.host.disk.GroupNote.Origin;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.group.Founders;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.platform.HostClock;
import io.github.multipaxos.host.rules.Hosts;
import io.github.multipaxos.host.upkeep.LeaderSpread.Led;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.text.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Looks at all groups of a host once per election timeout: spreads their leaders, completes the
 * members of new ones, and logs what an operator should correct. Never blocks.
 */
public final class Upkeep {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.host");

  /** How many election timeouts a host must be ready before it gets leaderships, as in rule E8. */
  private static final int SPREAD_TIMEOUTS = 3;

  /** For how many rounds a warning must hold before it is logged. */
  private static final int PATIENCE = 5;

  private static final int LONG_PATIENCE = 30;

  /** How many slots a host may lack and still take over a group. */
  private static final long MAX_BEHIND = 256;

  private final HostOptions options;
  private final HostDirectory directory;
  private final Replicas replicas;
  private final Founders founders;
  private final HostClock clock;
  private final Duration period;
  private final LeaderSpread spread;
  private final Map<String, Boolean> spreads = new HashMap<>();
  private final Map<HostWarning, Integer> warned = new HashMap<>();
  private final Map<String, CompletableFuture<?>> requests = new HashMap<>();

  /** The groups with settings that no started group has matched. */
  private final Set<String> unmatched = ConcurrentHashMap.newKeySet();

  public Upkeep(
      HostOptions options,
      HostDirectory directory,
      Replicas replicas,
      Founders founders,
      HostClock clock) {
    this.options = options;
    this.directory = directory;
    this.replicas = replicas;
    this.founders = founders;
    this.clock = clock;
    this.period = options.sharedConfig().electionTimeout();
    this.spread =
        new LeaderSpread(options.id(), period.toNanos() * SPREAD_TIMEOUTS - period.toNanos() / 2);
    unmatched.addAll(options.groupsWithSettings());
  }

  public Duration period() {
    return period;
  }

  public void onStarted(String group) {
    unmatched.removeIf(it -> Settings.mayName(it, group));
  }

  /** Runs a round, which also logs those warnings of others that last. */
  public void run(List<HostWarning> others) {
    try {
      SortedMap<String, PaxosNode<?, ?>> nodes = replicas.all();
      SortedMap<String, NodeDetails> details = detailsOf(nodes);
      SortedMap<String, NodeStatus> groups = statusOf(details);
      requests.values().removeIf(CompletableFuture::isDone);
      spreads.keySet().retainAll(nodes.keySet());
      Optional<Hosts> source = founders.source();
      Map<String, Integer> moves = spread.due(leadersOf(details), clock.nanos());
      if (!moves.isEmpty()) {
        LOG.info(
            "hands over groups to spread their leaders count={} hosts={}",
            moves.size(),
            new TreeSet<>(moves.values()));
      }
      nodes.forEach(
          (group, node) -> tend(group, node, groups.get(group), moves.get(group), source));
      report(Stream.concat(others.stream(), warnings(groups).stream()).toList());
    } catch (RuntimeException e) { // or the timer would drop this task
      LOG.warn("could not look after the groups", e);
    }
  }

  private static SortedMap<String, NodeDetails> detailsOf(
      SortedMap<String, PaxosNode<?, ?>> nodes) {
    SortedMap<String, NodeDetails> groups = new TreeMap<>(Replicas.MAIN_FIRST);
    nodes.forEach((group, node) -> groups.put(group, node.details()));
    groups.values().removeIf(it -> it.role() == Role.STOPPED || it.failure().isPresent());
    return groups;
  }

  private static SortedMap<String, NodeStatus> statusOf(SortedMap<String, NodeDetails> details) {
    SortedMap<String, NodeStatus> groups = new TreeMap<>(Replicas.MAIN_FIRST);
    details.forEach((group, its) -> groups.put(group, ((Details) its).status()));
    return groups;
  }

  private void tend(
      String group,
      PaxosNode<?, ?> node,
      @Nullable NodeStatus status,
      @Nullable Integer nextLeader,
      Optional<Hosts> source) {
    if (status == null || status.role() != Role.LEADER || requests.containsKey(group)) {
      return;
    }
    GroupNote note = directory.notes().get(group);
    try {
      if (note != null && note.origin() == Origin.PARTIAL) {
        source
            .flatMap(it -> it.nextStepOf(status.members()))
            .ifPresent(step -> requests.put(group, node.changeMembers(step)));
      }
      if (nextLeader != null && !requests.containsKey(group)) {
        status.members().membership().leaders().stream()
            .filter(it -> ReplicaIds.hostOf(it) == nextLeader)
            .findFirst()
            .ifPresent(it -> requests.put(group, node.transferLeadership(it)));
      }
    } catch (IllegalArgumentException e) { // the members have just changed; the next round sees it
      LOG.debug("left group={} as it is: {}", group, e.getMessage());
    }
  }

  private List<Led> leadersOf(SortedMap<String, NodeDetails> groups) {
    List<Led> leaders = new ArrayList<>();
    groups.forEach(
        (group, details) -> {
          int leader = details.leader().map(ReplicaIds::hostOf).orElse(0);
          boolean mayMove =
              spreads.computeIfAbsent(group, options::spreads)
                  && !details.members().isChanging()
                  && preferredOf(details.members().membership()).size() > 1;
          leaders.add(new Led(group, leader, mayMove ? candidatesOf(details) : Set.of()));
        });
    return leaders;
  }

  /** Returns those of the highest priority. Rules E8 and E14 decide when a single one leads. */
  private static List<NodeId> preferredOf(Membership members) {
    int highest =
        members.voters().stream().mapToInt(it -> members.settings(it).priority()).max().orElse(0);
    return members.leaders().stream()
        .filter(it -> members.settings(it).priority() == highest)
        .toList();
  }

  /** Names only voters from which rules E8 and E13 would not take the leadership again. */
  public static Set<Integer> candidatesOf(NodeDetails details) {
    NodeStatus status = ((Details) details).status();
    Membership members = status.members().membership();
    Set<Integer> hosts = new HashSet<>();
    for (NodeId voter : preferredOf(members)) {
      PeerStatus peer = status.peers().get(voter);
      boolean isReady =
          peer == null
              ? voter.equals(status.identity().node())
              : peer.isConnected()
                  && (status.role() != Role.LEADER
                      || peer.behind().orElse(Long.MAX_VALUE) <= MAX_BEHIND);
      if (isReady
          && !details.slowMembers().contains(voter)
          && !details.laggingMembers().contains(voter)) {
        hosts.add(ReplicaIds.hostOf(voter));
      }
    }
    return hosts;
  }

  private void report(List<HostWarning> warnings) {
    warned.keySet().retainAll(warnings);
    boolean isStarting = replicas.isStarting();
    for (HostWarning warning : warnings) {
      if (isStarting && warning.kind() == HostWarning.Kind.UNSTARTED) {
        continue; // The application may be starting that group, or may start it next.
      }
      int rounds = warned.merge(warning, 1, Integer::sum);
      if (rounds == (warning.isWait() ? LONG_PATIENCE : PATIENCE)) {
        LOG.warn("{}", warning.text());
      } else if (warning.isWait() && rounds == 2) {
        LOG.info("{}", warning.text());
      }
    }
  }

  /** Called by any thread. */
  public List<HostWarning> warnings() {
    return warnings(statusOf(detailsOf(replicas.all())));
  }

  private List<HostWarning> warnings(SortedMap<String, NodeStatus> groups) {
    return Stream.concat(
            unmatched.stream().sorted().map(this::unusedSettingsOf),
            mistakes(groups).stream().map(HostWarning::other))
        .toList();
  }

  private HostWarning unusedSettingsOf(String group) {
    return new HostWarning(
        HostWarning.Kind.UNSTARTED,
        options.settings().givenKeys().stream()
                .filter(it -> it.startsWith("groups." + group + "."))
                .map(options.settings()::nameOf)
                .toList()
            + " have no effect, because no group of that name has been started; correct the name, or remove them");
  }

  private List<String> mistakes(SortedMap<String, NodeStatus> groups) {
    List<String> warnings = new ArrayList<>();
    if (options.fleet().isPresent()) { // its groups converge by themselves
      return warnings;
    }
    Set<Integer> hosts =
        founders.source().<Set<Integer>>map(it -> it.members().keySet()).orElse(Set.of());
    SortedMap<Integer, List<String>> awaited = new TreeMap<>();
    List<String> others = new ArrayList<>();
    groups.forEach(
        (group, status) -> {
          if (!hosts.isEmpty() && status.members().lastId() > 0 && !hostsIn(status).equals(hosts)) {
            others.add(group);
          }
          for (NodeId joining : status.members().all(Kind.JOINING)) {
            if (!Details.of(status).connected().getOrDefault(joining, true)) {
              awaited
                  .computeIfAbsent(ReplicaIds.hostOf(joining), it -> new ArrayList<>())
                  .add(group);
            }
          }
        });
    awaited.forEach(
        (host, waiting) ->
            warnings.add(
                "the groups %s wait for host %d to join; start them there. If they run, 'paxos status' says why that host is not connected"
                    .formatted(waiting, host)));
    if (!others.isEmpty()) {
      warnings.add(
          "the groups %s do not have the hosts %s; unless a change of the members is running, repeat it"
              .formatted(others, hosts));
    }
    return warnings;
  }

  private static Set<Integer> hostsIn(NodeStatus status) {
    Set<Integer> hosts = new TreeSet<>();
    status.members().members().keySet().forEach(it -> hosts.add(ReplicaIds.hostOf(it)));
    return hosts;
  }
}
