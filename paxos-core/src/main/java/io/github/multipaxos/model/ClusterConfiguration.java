package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The members of the cluster during one epoch, which is the part of the log between two
 * configuration changes. Unlike in Kafka or ZooKeeper, a new leader does not begin a new epoch. A
 * {@link Decree.StopSign} ends an epoch, and contains the configuration of the next epoch. The
 * members of the first epoch come from the nodes' startup settings, not from the log.
 *
 * <p>New voters must catch up before they vote. A change that adds voters therefore takes two
 * epochs. In the first epoch of the change, the new voters are {@link Kind#JOINING}. The second
 * epoch of the change (see {@link #completed}) begins when the new voters have caught up.
 *
 * @param epoch the epoch number, starting at 0
 * @param lastId the highest id that a member has ever had. Ids are never reused, because the votes
 *     of a new member could not be distinguished from those of a former member with the same id
 * @param members the members, by id
 * @param quorums the quorum sizes that apply while no member is joining or leaving. While members
 *     are joining or leaving, a quorum is a majority of the current voters' total weight
 * @param request the id of the latest membership request that took effect; {@link #NO_REQUEST} if
 *     there is none. From feature level 3 on, the upper halves of its boot count and its sequence
 *     number hold the {@link #clusterId}; {@link #lastRequest} returns it without them
 * @param versions the cluster's active feature level and command version, which all members support
 */
public record ClusterConfiguration(
    long epoch,
    int lastId,
    SortedMap<NodeId, ConfiguredMember> members,
    Quorums quorums,
    CommandId request,
    Versions versions) {

  /** The level from which a cluster has an id. */
  private static final int ID_LEVEL = 3;

  /** The largest number of members. */
  public static final int MAX_MEMBERS = 255;

  /** The highest epoch number that fits into a {@link Ballot}. */
  public static final long LAST_EPOCH = Long.MAX_VALUE >>> Ballot.ATTEMPT_BITS;

  private static final long LOWER_HALF = 0xFFFF_FFFFL;

  /**
   * The placeholder request id of a configuration that did not result from a client's membership
   * request.
   */
  public static final CommandId NO_REQUEST = new CommandId(NodeId.NOBODY, 0, 0);

  /**
   * The placeholder for a configuration that is not known yet. Until it is known, a node uses the
   * member list from its startup settings.
   */
  public static final ClusterConfiguration UNKNOWN =
      new ClusterConfiguration(0, 0, SortedMaps.empty(), NO_REQUEST);

  /** Creates a configuration in which a majority of the voters' total weight is a quorum. */
  public ClusterConfiguration(
      long epoch, int lastId, SortedMap<NodeId, ConfiguredMember> members, CommandId request) {
    this(epoch, lastId, members, majority(members), request);
  }

  /** Creates a configuration of a cluster that has never been upgraded. */
  public ClusterConfiguration(
      long epoch,
      int lastId,
      SortedMap<NodeId, ConfiguredMember> members,
      Quorums quorums,
      CommandId request) {
    this(epoch, lastId, members, quorums, request, Versions.FIRST);
  }

  /**
   * Copies the members, and checks that the quorum sizes match the voters' total weight and that
   * the member count and the epoch are within their limits.
   */
  public ClusterConfiguration {
    members = SortedMaps.copyOf(members);
    int votes = majority(members).votes();
    if (quorums.votes() != votes) {
      throw new IllegalArgumentException(
          "the quorum sizes are for "
              + quorums.votes()
              + " votes, but the voters would have "
              + votes
              + "; set the quorum sizes in the same change");
    }
    if (members.size() > MAX_MEMBERS) {
      throw new IllegalArgumentException(members.size() + " members; the limit is " + MAX_MEMBERS);
    }
    if (epoch < 0 || epoch > LAST_EPOCH) {
      throw new IllegalArgumentException("epoch " + epoch + " is out of range");
    }
  }

  /** Returns the configuration of the first epoch, in which all members vote. */
  public static ClusterConfiguration first(Collection<NodeId> voters) {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    int lastId = 0;
    for (NodeId voter : voters) {
      members.put(voter, new ConfiguredMember(Kind.VOTER, "", 0));
      lastId = Math.max(lastId, voter.value());
    }
    return new ClusterConfiguration(0, lastId, members, NO_REQUEST);
  }

  /**
   * Returns majority quorums for the members that will vote when the change is complete: voters and
   * joining members. If no member will vote, both quorum sizes are 1.
   */
  public static Quorums majority(SortedMap<NodeId, ConfiguredMember> members) {
    int votes = 0;
    for (ConfiguredMember member : members.values()) {
      boolean isFinal = member.kind() == Kind.VOTER || member.kind() == Kind.JOINING;
      votes += isFinal ? member.settings().weight() : 0;
    }
    return Quorums.majority(Math.max(1, votes));
  }

  /**
   * Returns the random number that tells this cluster from all others, also from those with the
   * same name; 0 until the cluster first serves. It never changes.
   */
  public long clusterId() {
    return hasIdLevel() ? (request.boot() & ~LOWER_HALF) | request.sequence() >>> 32 : 0;
  }

  /**
   * Returns the id of the latest membership request that took effect; {@link #NO_REQUEST} if there
   * is none.
   */
  public CommandId lastRequest() {
    return hasIdLevel()
        ? new CommandId(
            request.origin(), request.boot() & LOWER_HALF, request.sequence() & LOWER_HALF)
        : request;
  }

  /**
   * Returns a copy with the given {@link #clusterId}; this configuration if its feature level has
   * no ids.
   */
  public ClusterConfiguration withClusterId(long id) {
    if (!hasIdLevel()) {
      return this;
    }
    // Not a component of its own: logs and transports that copy the components must keep the id.
    CommandId last = lastRequest();
    CommandId both =
        new CommandId(last.origin(), (id & ~LOWER_HALF) | last.boot(), id << 32 | last.sequence());
    return new ClusterConfiguration(epoch, lastId, members, quorums, both, versions);
  }

  private boolean hasIdLevel() {
    return versions.level() >= ID_LEVEL;
  }

  /** Returns whether the given node is a member that votes. */
  public boolean isVoter(NodeId node) {
    ConfiguredMember member = members.get(node);
    return member != null && member.kind().votes();
  }

  /** Returns the voters and learners of this epoch, and the quorum sizes (rule M10). */
  public Membership membership() {
    SortedSet<NodeId> voters = new TreeSet<>();
    SortedSet<NodeId> learners = new TreeSet<>();
    SortedMap<NodeId, VoterSettings> settings = new TreeMap<>();
    int votes = 0;
    for (var entry : members.entrySet()) {
      ConfiguredMember member = entry.getValue();
      (member.kind().votes() ? voters : learners).add(entry.getKey());
      if (member.kind().votes()) {
        votes += member.settings().weight();
        if (!member.settings().equals(VoterSettings.DEFAULT)) {
          settings.put(entry.getKey(), member.settings());
        }
      }
    }
    boolean isFinal = members.values().stream().noneMatch(it -> it.kind().isTransitional());
    return new Membership(voters, isFinal ? quorums : Quorums.majority(votes), learners, settings);
  }

  /** Returns the ids of the members of the given kind. */
  public SortedSet<NodeId> all(Kind kind) {
    SortedSet<NodeId> found = new TreeSet<>();
    members.forEach(
        (node, member) -> {
          if (member.kind() == kind) {
            found.add(node);
          }
        });
    return found;
  }

  /**
   * Returns the configuration of the next epoch, which starts the change to the {@code wanted}
   * members. If the change adds voters, they are {@link Kind#JOINING} in that epoch, and voters
   * that are to be removed are {@link Kind#LEAVING} until the new ones have caught up.
   *
   * @param wanted the target members and quorum sizes
   * @param by the id of the request
   * @throws IllegalArgumentException if there would be no voter, if only witnesses would vote, if a
   *     new member's id is not above {@link #lastId}, or if a voter would become a learner or a
   *     witness, or get another weight while others join
   */
  public ClusterConfiguration towards(WantedMembers wanted, CommandId by) {
    SortedMap<NodeId, ConfiguredMember> next = new TreeMap<>();
    boolean isAnyJoining = false;
    int highest = lastId;
    for (var entry : wanted.members().entrySet()) {
      NodeId node = entry.getKey();
      requireNewId(node);
      ConfiguredMember member = nextEntry(node, entry.getValue());
      next.put(node, member);
      isAnyJoining |= member.kind() == Kind.JOINING;
      highest = Math.max(highest, node.value());
    }
    for (var entry : members.entrySet()) {
      if (isAnyJoining && entry.getValue().kind().votes()) {
        keepVoting(entry.getKey(), entry.getValue(), next);
      }
    }
    requireLeader(next);
    return new ClusterConfiguration(epoch + 1, highest, next, wanted.quorums(), by, versions)
        .withClusterId(clusterId());
  }

  private static void requireLeader(SortedMap<NodeId, ConfiguredMember> next) {
    if (next.values().stream().noneMatch(member -> member.kind().votes())) {
      throw new IllegalArgumentException("no member would vote; keep or add at least one voter");
    }
    if (next.values().stream().allMatch(member -> !isFullVoter(member))) {
      throw new IllegalArgumentException(
          "only witnesses would vote, and none of them can lead; keep or add at least one voter");
    }
  }

  /** Returns whether the member has a state machine and will vote when the change is complete. */
  private static boolean isFullVoter(ConfiguredMember member) {
    boolean isFinal = member.kind() == Kind.VOTER || member.kind() == Kind.JOINING;
    return isFinal && !member.isWitness();
  }

  /**
   * Returns the entry of a requested member in the next configuration: an existing voter remains a
   * voter, and a new voter starts as {@link Kind#JOINING}. An existing voter keeps its recorded
   * data directory id (incarnation). An existing voter without a recorded directory id, such as an
   * initial member, gets the directory id in {@code wanted}.
   */
  private ConfiguredMember nextEntry(NodeId node, ConfiguredMember wanted) {
    if (wanted.kind() != Kind.VOTER) {
      return wanted;
    }
    ConfiguredMember now = members.get(node);
    return now != null && now.kind().votes()
        ? wanted.votingWith(now.incarnation() == 0 ? wanted.incarnation() : now.incarnation())
        : wanted.as(Kind.JOINING);
  }

  private void requireNewId(NodeId node) {
    if (!members.containsKey(node) && node.value() <= lastId) {
      throw new IllegalArgumentException(
          "node id "
              + node
              + " may have been used before, because ids must ascend; start the new node with an id above "
              + lastId);
    }
  }

  private static void keepVoting(
      NodeId node, ConfiguredMember member, SortedMap<NodeId, ConfiguredMember> next) {
    ConfiguredMember later = next.putIfAbsent(node, member.as(Kind.LEAVING));
    if (later != null && later.kind() == Kind.LEARNER) {
      throw new IllegalArgumentException(
          "node "
              + node
              + " cannot stop voting while other members join; make it a learner in a change of"
              + " its own");
    }
    if (later != null && later.isWitness() && !member.isWitness()) {
      throw new IllegalArgumentException(
          "node "
              + node
              + " cannot become a witness while other members join, because too few voters could"
              + " lead meanwhile; add the new members first, and make the others witnesses in a"
              + " later change");
    }
    // The new weight is meant for the final voters. Among the present ones it could be a quorum.
    if (later != null && later.settings().weight() != member.settings().weight()) {
      throw new IllegalArgumentException(
          "the votes of node "
              + node
              + " cannot change while other members join; change them when the new members vote");
    }
  }

  /** Returns whether a change is in progress: joining members still have to catch up. */
  public boolean isChanging() {
    for (ConfiguredMember member : members.values()) {
      if (member.kind() == Kind.JOINING) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the configuration of the next epoch, in which joining members vote and leaving members
   * are removed.
   *
   * @param incarnations returns the id (incarnation) of a member's data directory; 0 if it is not
   *     known
   */
  public ClusterConfiguration completed(ToLongFunction<NodeId> incarnations) {
    SortedMap<NodeId, ConfiguredMember> next = new TreeMap<>();
    members.forEach(
        (node, member) -> {
          if (member.kind() == Kind.JOINING) {
            next.put(node, member.votingWith(incarnations.applyAsLong(node)));
          } else if (member.kind() != Kind.LEAVING) {
            next.put(node, member);
          }
        });
    return new ClusterConfiguration(epoch + 1, lastId, next, quorums, request, versions);
  }

  /**
   * Returns the configuration of the next epoch with the same members and the given feature level
   * and command version.
   */
  public ClusterConfiguration upgraded(Versions to) {
    return new ClusterConfiguration(epoch + 1, lastId, members, quorums, request, to);
  }

  /**
   * Returns a copy with the given feature level and command version. If the command version in
   * {@code to} is {@link Versions#ANY_COMMANDS} (the value that a witness reports), the copy keeps
   * this configuration's command version.
   */
  public ClusterConfiguration withVersions(Versions to) {
    boolean isAny = to.commands() == Versions.ANY_COMMANDS;
    Versions next = new Versions(to.level(), isAny ? versions.commands() : to.commands());
    return new ClusterConfiguration(epoch, lastId, members, quorums, request, next);
  }

  /**
   * Returns the members that block a cluster upgrade: those that lack a feature level or command
   * version that another member supports.
   *
   * @param supported the versions that each member is known to support. A member without an entry
   *     counts as supporting only the versions that the cluster uses
   */
  public SortedSet<NodeId> delayingUpgrade(Map<NodeId, Versions> supported) {
    int level = versions.level();
    int commands = versions.commands();
    for (Versions each : supported.values()) {
      level = Math.max(level, each.level());
      commands = Math.max(commands, each.commands() == Versions.ANY_COMMANDS ? 1 : each.commands());
    }
    Versions newest = new Versions(level, commands);
    SortedSet<NodeId> delaying = new TreeSet<>(members.keySet());
    delaying.removeIf(member -> supported.getOrDefault(member, versions).supports(newest));
    return delaying;
  }

  /**
   * Returns the configuration for recovery from a permanent loss of quorum: a new member is the
   * only voter. The new cluster has an id of its own, taken from {@code incarnation}, and therefore
   * at least feature level 3.
   *
   * @param next an epoch number higher than any that the cluster has used
   * @param node an id that no member has had before
   * @param incarnation the id (incarnation) of the new member's data directory
   */
  public ClusterConfiguration recovered(long next, NodeId node, long incarnation) {
    SortedMap<NodeId, ConfiguredMember> only = new TreeMap<>();
    only.put(node, new ConfiguredMember(Kind.VOTER, "", incarnation));
    Versions used = new Versions(Math.max(versions.level(), ID_LEVEL), versions.commands());
    return new ClusterConfiguration(next, node.value(), only, majority(only), NO_REQUEST, used)
        .withClusterId(incarnation);
  }

  /**
   * Encodes this configuration in the binary format used in log records, snapshots and network
   * messages.
   */
  public Bytes toBytes() {
    return ConfigurationFormat.encode(this);
  }

  /**
   * Decodes the encoded form that {@link #toBytes} returns.
   *
   * @throws IllegalArgumentException if the bytes are not a valid configuration, or use the format
   *     of a later release
   */
  public static ClusterConfiguration of(Bytes encoded) {
    return ConfigurationFormat.decode(encoded);
  }
}
