package io.github.multipaxos.node.group;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.client.MembershipStatus;
import io.github.multipaxos.node.client.PendingMembershipChange;
import io.github.multipaxos.node.identity.KnownCluster;
import io.github.multipaxos.node.identity.NamedDirectories;
import io.github.multipaxos.node.identity.VoterIdentities;
import io.github.multipaxos.node.identity.VotingAdmission;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.peers.RelayTransport;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.spi.PeerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Handles the parts of a membership change that lie outside the protocol: connects to the members
 * of a new configuration, lets this node vote once it has joined, and submits the changes that
 * callers request.
 */
public final class EpochTracker {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final Identity self;
  private final boolean isWitness;
  private final Versions supported;
  private final Members local;
  private final VoterIdentities identities;
  private final PeerMemory peers;
  private final NamedDirectories named;
  private final KnownCluster cluster;
  private final RelayTransport relays;
  private final StatusView statusView;
  private final VotingAdmission admission;
  private final Consumer<ClusterConfiguration> operations;
  private final FailStop failStop;
  private final Consumer<Event> inbox;
  private final PendingMembershipChange pending;
  private final AtomicLong requests = new AtomicLong();
  private volatile ClusterConfiguration configuration;
  private volatile NodeId holdsBack = NodeId.NOBODY; // a leader that serves below the lowest level
  private boolean isChanging; // each step asks
  private final Map<NodeId, Long> identified = new TreeMap<>();

  EpochTracker(
      NodeSettings<?, ?> settings,
      HostResources host,
      StatusView statusView,
      ProtocolTiming timing,
      Consumer<ClusterConfiguration> operations) {
    this.self = host.identity();
    this.isWitness = settings.isWitness();
    this.supported = settings.supported();
    this.local = settings.members();
    this.peers = host.log().peers();
    this.named = host.links().directories();
    this.cluster = host.links().cluster();
    this.identities =
        new VoterIdentities(
            self, host.log().firstEpoch().voters(), peers, cluster, this::configuration);
    this.relays = host.links().relays();
    this.statusView = statusView;
    this.admission = host.links().admission();
    this.operations = operations;
    this.failStop = host.failStop();
    this.inbox = host.links().founding()::put;
    this.pending =
        new PendingMembershipChange(
            timing.retransmitTicks(), timing.electionTicks(), statusView::absent, inbox);
    this.configuration = settings.firstConfiguration();
    this.isChanging = configuration.isChanging();
    operations.accept(configuration);
  }

  /** Returns the latest committed cluster configuration on this node. Called by any thread. */
  public ClusterConfiguration configuration() {
    return configuration;
  }

  /**
   * Returns this node's newest supported feature level and command version. Called by any thread.
   */
  public Versions supported() {
    return supported;
  }

  /** Returns the address of a member, {@code host:port}; empty if it is not known. */
  String address(NodeId node) {
    ConfiguredMember member = configuration.members().get(node);
    String recorded = member == null ? "" : member.address();
    return local.get(node).map(Member::address).orElse(recorded);
  }

  /** Returns what this node knows of the data directories of the voters. */
  public VoterIdentities identities() {
    return identities;
  }

  /**
   * Applies a configuration change, if the latest step of the protocol core has committed one, and
   * updates the pending membership request. Called by the protocol thread.
   */
  void afterStep(ProtocolCore core, Effects effects, long tick) {
    for (int i = 0; i < effects.notices().size(); i++) {
      pending.observe(effects.notices().get(i));
    }
    follow(core);
    if (isChanging) {
      identifyJoiningMembers();
    }
    Ballot leader = core.servingLeader();
    if (core.isHeldBack()) {
      leader = core.leader(); // so that an operator can request the upgrade on this node
      holdsBack = leader.node();
    } else if (!holdsBack.equals(NodeId.NOBODY)) {
      holdsBack = NodeId.NOBODY;
    }
    pending.observe(configuration, core.hasChosenInEpoch(), leader, tick);
  }

  /** Returns why this node does not serve under its leader (rule M12). Called by any thread. */
  public Optional<String> obstacle() {
    NodeId leader = holdsBack;
    return leader.equals(NodeId.NOBODY)
        ? Optional.empty()
        : Optional.of(
            ("the cluster has level %d, and this release serves only from level %d on; node %s leads"
                    + " with an earlier release. Run 'paxos members upgrade', with --all if the host has several groups, or stop that node")
                .formatted(configuration.versions().level(), LevelRules.SERVED, leader));
  }

  /** Enters the configuration of the protocol core, if that is newer. */
  void follow(ProtocolCore core) {
    if (core.configuration().epoch() > configuration.epoch()) {
      enter(core.configuration());
    }
  }

  private void enter(ClusterConfiguration chosen) {
    named.onConfiguration(chosen);
    cluster.onConfiguration(chosen);
    ClusterConfiguration next = cluster.configuration();
    if (!next.versions().equals(configuration.versions())) {
      LOG.debug(
          "the cluster uses level={} command_version={}",
          next.versions().level(),
          next.versions().commands());
    }
    if (!next.membership().voters().equals(configuration.membership().voters())
        || !next.membership().learners().equals(configuration.membership().learners())) {
      LOG.info(
          "the members are voters={} learners={}",
          next.membership().voters(),
          next.membership().learners());
    }
    configuration = next;
    isChanging = next.isChanging();
    Optional<Stop> misplaced = admission.otherDirectoryIn(next);
    misplaced.ifPresent(failStop::fail);
    missingStateMachine(next.epoch()).ifPresent(this::onMissingStateMachine);
    // Until it has joined, this node calls only those whom its settings name, or who call it.
    boolean hasJoined = cluster.hasJoinedBy(next) && misplaced.isEmpty();
    relays.begin(hasJoined ? addresses(next) : local, next.membership());
    identities.forget(it -> MembershipStatus.of(it, next).isRemoved());
    operations.accept(next); // first, so that whoever hears of a removal is also rejected for it
    statusView.enter(next);
    MembershipStatus memberStatus = MembershipStatus.of(self.node(), next);
    if (memberStatus.isRemoved()) {
      LOG.warn("{}; stop this node when local reads are not needed", memberStatus.problem());
    }
    if (admission.onConfiguration(next)) {
      inbox.accept(new Event.Admitted());
    }
  }

  /**
   * Stops only if no other node may lead. Otherwise a later configuration may have made this node a
   * witness, and the next heartbeat decides (rule M9).
   */
  private void onMissingStateMachine(String problem) {
    if (configuration.membership().leaders().stream().allMatch(self.node()::equals)) {
      throw new SafetyViolation(problem);
    }
    LOG.warn("stops unless the members have changed again: {}", problem);
  }

  /**
   * Returns an error message if this node was started as a witness, but its current configuration
   * requires it to have a state machine. Skips the check unless this node is in the leader's
   * configuration {@code epoch}, because a node that is catching up may still have an outdated
   * configuration. Called by any thread.
   */
  Optional<String> missingStateMachine(long epoch) {
    ClusterConfiguration now = configuration;
    ConfiguredMember member = now.members().get(self.node());
    if (isWitness && now.epoch() == epoch && member != null && !member.isWitness()) {
      return Optional.of(
          "node "
              + self.node()
              + " was started as a witness, without a state machine, but the cluster has it as a "
              + member.kind().name().toLowerCase(Locale.ROOT)
              + " member with one; start it with a state machine, or make it a witness with"
              + " changeMembers(to -> to.addWitness(…)) or 'paxos members witness' on another member");
    }
    return Optional.empty();
  }

  /**
   * Returns the members with their addresses. An address in this node's settings overrides the one
   * in the replicated configuration. Otherwise, if a majority of the members changed address, no
   * quorum could be reached to commit their new addresses.
   */
  private Members addresses(ClusterConfiguration next) {
    List<Member> members = new ArrayList<>();
    next.members()
        .forEach(
            (node, member) -> {
              if (!node.equals(self.node())) {
                local
                    .get(node)
                    .or(() -> addressOf(node, member, next.members().containsKey(self.node())))
                    .ifPresent(it -> add(it, members));
              }
            });
    local.get(self.node()).ifPresent(it -> add(it, members));
    return Members.of(members);
  }

  /**
   * Adds a member to the list. If the list has another member with the same address, that member is
   * assumed to have been replaced and is removed.
   */
  private static void add(Member member, List<Member> members) {
    members.removeIf(it -> it.address().equalsIgnoreCase(member.address()));
    members.add(member);
  }

  private static Optional<Member> addressOf(NodeId node, ConfiguredMember member, boolean isPeer) {
    if (!isPeer && member.address().isEmpty()) {
      return Optional.empty(); // this node was removed, and needs no peers
    }
    if (member.kind() == Kind.LEAVING && member.address().isEmpty()) {
      return Optional.empty(); // an initial member: if it is up, it connects to this node
    }
    try {
      return Members.parse(node + "=" + member.address()).get(node);
    } catch (IllegalArgumentException e) {
      LOG.warn(
          "cannot connect to member={} address=\"{}\"; restart this node with the address of that"
              + " member in its own list; a shorter list removes no member",
          node,
          member.address());
      return Optional.empty();
    }
  }

  private void identifyJoiningMembers() {
    for (NodeId joining : configuration.all(Kind.JOINING)) {
      long incarnation = peers.of(joining).map(KnownPeer::incarnation).orElse(0L);
      if (incarnation != identified.getOrDefault(joining, 0L)) {
        identified.put(joining, incarnation);
        inbox.accept(new Event.PeerIdentified(joining, incarnation));
      }
    }
  }

  /**
   * Requests a membership change. The future completes when the change is committed and a quorum of
   * the new voters has all decrees of earlier configurations; {@code PaxosNode} documents the
   * failures.
   *
   * @param change returns the target members, given the current ones
   * @throws IllegalArgumentException if the target members are invalid
   */
  CompletableFuture<ClusterConfiguration> change(
      Function<ClusterConfiguration, WantedMembers> change) {
    ClusterConfiguration now = cluster.configuration();
    if (!now.members().containsKey(self.node())) { // its member list may be out of date
      return CompletableFuture.failedFuture(MembershipStatus.changeRejected(self.node(), now));
    }
    CommandId id = new CommandId(self.node(), self.boot(), requests.incrementAndGet());
    WantedMembers wanted = change.apply(now);
    Development.requireAlone(self, wanted.members().keySet());
    if (wanted.isUpgrade() && isWitness) {
      throw new IllegalArgumentException(
          "node "
              + self.node()
              + " is a witness and does not know the command versions; request the upgrade on a"
              + " member with a state machine");
    }
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>(wanted.members());
    members.replaceAll(this::withAddress);
    members.replaceAll(identities::withDirectory);
    requireDistinctAddresses(members);
    ClusterConfiguration next =
        withAddresses(now).towards(new WantedMembers(members, wanted.quorums()), id);
    Versions newest =
        holdsBack.equals(NodeId.NOBODY)
            ? supported
            : new Versions(LevelRules.SERVED, now.versions().commands());
    return pending.begin(wanted.isUpgrade() ? next.withVersions(newest) : next);
  }

  /**
   * Checks that no two members have the same address. If two members shared an address, their peers
   * would assume that one had replaced the other, and would stop connecting to the replaced one.
   */
  private static void requireDistinctAddresses(SortedMap<NodeId, ConfiguredMember> wanted) {
    SortedMap<String, NodeId> owners = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    wanted.forEach(
        (node, member) -> {
          NodeId other = member.address().isEmpty() ? null : owners.put(member.address(), node);
          if (other != null) {
            throw new IllegalArgumentException(
                "nodes "
                    + other
                    + " and "
                    + node
                    + " would have the same address, "
                    + member.address()
                    + "; correct it, or remove the dead one of them in the same change");
          }
        });
  }

  /**
   * Fills in the missing addresses of all current members from this node's settings. Leaving
   * members are included, because new members must connect to them too.
   */
  private ClusterConfiguration withAddresses(ClusterConfiguration now) {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>(now.members());
    members.replaceAll(this::withAddress);
    return new ClusterConfiguration(
        now.epoch(), now.lastId(), members, now.quorums(), now.request(), now.versions());
  }

  /** Fills in a member's missing address from this node's settings, for use by new members. */
  private ConfiguredMember withAddress(NodeId node, ConfiguredMember member) {
    Optional<Member> known = member.address().isEmpty() ? local.get(node) : Optional.empty();
    return known.map(it -> member.at(it.address())).orElse(member);
  }

  /** Fails the pending membership change, if any, because the node is closing. */
  void close(String why) {
    pending.close(why);
  }
}
