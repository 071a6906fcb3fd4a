package io.github.multipaxos;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.model.WantedMembers;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An editable list of members, for {@link PaxosNode#changeMembers}. It initially contains the
 * current members. All edits take effect together, as one change. Not thread-safe.
 *
 * <h2>While a change waits</h2>
 *
 * <p>New members that join in one change begin to vote together. If one of them never starts, the
 * others keep waiting. If you send another request during that time, its edits are applied on top
 * of the waiting change. The caller of the first request gets an {@link OutcomeUnknownException}.
 * {@link #remove} says how to cancel a replacement.
 *
 * <p>Each step of a change begins with an election, so a {@link NodeListener} usually sees a moment
 * without a leader. A removed member still serves local reads in its own process. Once it has
 * learnt of its removal, it rejects all other operations with the code {@code REMOVED}.
 *
 * <h2>Change an address</h2>
 *
 * <ol>
 *   <li>If the member's certificate has no {@code paxos://} URI, replace it by one that has both
 *       the old and the new host name.
 *   <li>Write the new address into the setting {@code members}, on every server where it lists the
 *       member. If the member that moves uses {@code join-as}, write its new address there.
 *   <li>Restart the members one at a time, beginning with the moved member.
 *   <li>Request {@link #add} with the member's id and its new address. For a learner or a witness,
 *       request {@link #addLearner} or {@link #addWitness} instead.
 * </ol>
 *
 * <p>To reach a peer, a member prefers the address in its own settings to the one that the cluster
 * has recorded. If the peer announces a different address, the member tries both in turn. So even
 * if your settings name a proxy, the member may connect to the peer directly.
 *
 * <h2>Change a role</h2>
 *
 * <p>To turn a voter into a witness, request {@link #addWitness} at a time when no other voter is
 * joining. If the voter is one of the cluster's first members, keep its setting {@code members}
 * when you restart it. To turn a witness into a full member, restart it with a state machine, and
 * then request {@link #add}. A preview does not check whether that member runs a state machine.
 */
public final class MembershipEdit {

  private final SortedMap<NodeId, ConfiguredMember> members;

  /**
   * The voters that a change in progress is removing. If an edit adds one of these voters back, it
   * keeps its previous settings.
   */
  private final SortedMap<NodeId, ConfiguredMember> leaving = new TreeMap<>();

  /** The members that a change in progress is adding as voters. */
  private final Set<NodeId> joining;

  /** The members that vote now, including the leaving ones. */
  private final Set<NodeId> voting;

  /** The members that an edit has removed explicitly. */
  private final Set<NodeId> removed = new TreeSet<>();

  /** The member that each new member replaces, as far as the edits say so. */
  private final SortedMap<NodeId, NodeId> predecessors = new TreeMap<>();

  /** Whether an edit has dropped a new voter without naming another new one in its place. */
  private boolean dropsNewVoter;

  /** The requested quorum sizes; null for majority quorums. */
  private @Nullable Quorums sizes;

  private boolean isUpgrade;

  /** A replica's id is its generation times this number, plus the id of its host. */
  private static final int HOSTS = 10_000;

  private final int lastId;
  private boolean isByHost;

  /**
   * Creates a list with the members of a configuration. Members that are joining are in the list as
   * voters; members that are leaving are not in the list.
   */
  public MembershipEdit(ClusterConfiguration now) {
    this.members = new TreeMap<>();
    this.lastId = now.lastId();
    this.joining = now.all(Kind.JOINING);
    this.voting = now.membership().voters();
    this.sizes = now.quorums().isMajority() ? null : now.quorums();
    SortedMap<NodeId, ConfiguredMember> current = now.members();
    current.forEach(
        (node, member) -> {
          switch (member.kind()) {
            case VOTER, LEARNER -> members.put(node, member);
            case JOINING -> members.put(node, member.as(Kind.VOTER)); // unless removed again
            case LEAVING -> leaving.put(node, member.as(Kind.VOTER)); // unless added again
          }
        });
  }

  /** Applies a caller's edits to the current members, and returns the target membership. */
  public static WantedMembers wanted(ClusterConfiguration now, Consumer<MembershipEdit> change) {
    MembershipEdit edit = new MembershipEdit(now);
    change.accept(edit);
    if (edit.isUpgrade && !now.members().keySet().containsAll(edit.members.keySet())) {
      throw new IllegalArgumentException(
          "it is not known which versions a new member supports; add it first, and upgrade the"
              + " cluster in the next change");
    }
    edit.requireNoAccidentalRemoval();
    return edit.wanted();
  }

  /**
   * Rejects an edit that cancels only half of a replacement in progress. The voter that was to be
   * replaced would leave at once, and could never return. The configuration does not record who
   * replaces whom, so an edit that drops a new voter must name every voter that leaves.
   */
  private void requireNoAccidentalRemoval() {
    Set<NodeId> lost = new TreeSet<>(voting);
    lost.removeAll(members.keySet());
    lost.removeAll(removed);
    lost.removeAll(predecessors.values());
    if (dropsNewVoter && !lost.isEmpty()) {
      throw new IllegalArgumentException(
          "the voters "
              + lost
              + " are leaving, and this change drops a new voter that may replace them; in the same"
              + " change, add each again to keep it, remove it, or name its replacement");
    }
    removed.forEach(this::requireReplacementCancelled);
    predecessors.forEach(
        (successor, old) -> {
          if (!joining.contains(successor)) {
            requireReplacementCancelled(old);
          }
        });
  }

  private void requireReplacementCancelled(NodeId leavingId) {
    if (isLeaving(leavingId.value()) && !dropsNewVoter && !cancelsJoining()) {
      throw new IllegalArgumentException(
          "node "
              + leavingId
              + " is leaving already, when the new members "
              + joining
              + " have caught up; if one of these will never start, replace that one");
    }
  }

  private boolean isLeaving(int id) {
    return leaving.containsKey(NodeId.of(id)) && !members.containsKey(NodeId.of(id));
  }

  private boolean cancelsJoining() {
    return !joining.stream().allMatch(this::isVoter);
  }

  private boolean isNewVoter(NodeId node) {
    return isVoter(node) && !voting.contains(node);
  }

  private void drop(NodeId node) {
    dropsNewVoter |= isNewVoter(node);
    predecessors.remove(node);
    members.remove(node);
  }

  private ConfiguredMember member(NodeId node) {
    ConfiguredMember member = members.getOrDefault(node, leaving.get(node));
    if (member == null) {
      SortedSet<NodeId> all = new TreeSet<>(members.keySet());
      all.addAll(leaving.keySet());
      throw new IllegalArgumentException(
          "node " + node + " is not a member; the members are " + all);
    }
    return member;
  }

  private boolean isVoter(NodeId node) {
    return members.containsKey(node) && members.get(node).kind() == Kind.VOTER;
  }

  /**
   * Makes the following edits name hosts that run several groups, and lets them be repeated. An id
   * below 10,000 then means the replica of that host, whose own id is {@code generation * 10,000 +
   * host}; a new one gets the next such id. A removal or replacement that is complete is skipped.
   */
  public MembershipEdit byHost() {
    isByHost = true;
    return this;
  }

  /** Returns the id of the member that an edit means. */
  private int idOf(int given) {
    if (!isByHost || given >= HOSTS || given < 1 || isListed(given)) {
      return given;
    }
    int generation = lastId / HOSTS;
    int next = (given > lastId % HOSTS || generation == 0 ? generation : generation + 1) * HOSTS;
    return Stream.concat(members.keySet().stream(), leaving.keySet().stream())
        .map(NodeId::value)
        .filter(it -> it % HOSTS == given)
        .findFirst()
        .orElse(next + given);
  }

  private boolean isListed(int id) {
    return members.containsKey(NodeId.of(id)) || leaving.containsKey(NodeId.of(id));
  }

  /** Returns whether a repeated edit may name a member that has left. */
  private boolean hasLeft(int given) {
    return isByHost && given >= 1 && given <= lastId && !isListed(idOf(given));
  }

  /**
   * Adds a voter, which must be running and must have been started with {@link
   * PaxosNode.Builder#joinsAs}. The new member starts voting once it has caught up with the log. If
   * the id is that of a member that is being replaced, that member stays as it is, even if it is a
   * witness.
   *
   * @param id an id higher than that of any current or former member; or that of a learner or a
   *     witness, which becomes a voter with a state machine
   * @param address the {@code host:port} at which the other members reach it
   */
  public MembershipEdit add(int id, String address) {
    int node = idOf(id);
    return vote(node, address, isLeaving(node) && leaving.get(NodeId.of(node)).isWitness());
  }

  /**
   * Adds a learner: a member that applies all commands and serves reads, but does not vote, so
   * writes never wait for it. If the id is that of a voter, this voter becomes a learner.
   *
   * @param id an id higher than that of any current or former member, or that of a voter
   * @param address the {@code host:port} at which the other members reach it
   */
  public MembershipEdit addLearner(int id, String address) {
    String checked = requireAddress(id, address);
    NodeId node = NodeId.of(idOf(id));
    drop(node);
    members.put(node, new ConfiguredMember(Kind.LEARNER, checked, 0));
    return this;
  }

  /**
   * Adds a witness: a member that votes and stores the log, but has no state machine and never
   * leads. It must have been started with {@link PaxosNode#witness}. If the id is that of a voter,
   * this voter becomes a witness; restart it with {@link PaxosNode#witness} once its own status
   * shows the change.
   *
   * @param id an id higher than that of any current or former member, or that of a current member,
   *     which becomes a witness
   * @param address the {@code host:port} at which the other members reach it
   */
  public MembershipEdit addWitness(int id, String address) {
    return vote(idOf(id), address, true);
  }

  /** Returns the address without white space around it, which no node could connect to. */
  private static String requireAddress(int id, String address) {
    Member.parse(NodeId.of(id), address); // checks the host and the port
    return address.strip();
  }

  private MembershipEdit vote(int id, String given, boolean isWitness) {
    String address = requireAddress(id, given);
    NodeId node = NodeId.of(id);
    ConfiguredMember now = members.containsKey(node) ? members.get(node) : leaving.get(node);
    boolean isVoter = now != null && now.kind() == Kind.VOTER;
    ConfiguredMember voter =
        isVoter ? now.at(address) : new ConfiguredMember(Kind.VOTER, address, 0);
    if (voter.isWitness() != isWitness) {
      int weight = voter.settings().weight();
      voter = voter.with(new VoterSettings(isWitness, weight, 0));
    }
    members.put(node, voter);
    return this;
  }

  /**
   * Removes a member, whether it is running or not. Its id cannot be reused. A change that removes
   * the new member of a replacement in progress must also add, replace or remove every leaving
   * voter. Removing only one of the two is rejected.
   *
   * @throws IllegalArgumentException if there is no such member
   */
  public MembershipEdit remove(int id) {
    if (hasLeft(id)) {
      return this;
    }
    NodeId node = NodeId.of(idOf(id));
    member(node); // throws if there is none
    drop(node);
    removed.add(node);
    return this;
  }

  /**
   * Replaces a member with a new one that has a different id. First start the new node with {@link
   * PaxosNode.Builder#joinsAs}. The new member inherits the voting weight and the priority of the
   * old member, and is a witness or a learner if the old member was one. The old member remains a
   * voter until the new member has caught up. Repeating a replacement that is in progress only
   * updates the address.
   *
   * @param oldId the member to remove
   * @param newId an id higher than that of any current or former member
   * @param address the {@code host:port} at which the other members reach the new one
   * @throws IllegalArgumentException if there is no member {@code oldId}, or if {@code newId}
   *     equals {@code oldId} or already belongs to a voter
   */
  public MembershipEdit replace(int oldId, int newId, String address) {
    if (oldId == newId) {
      throw new IllegalArgumentException(
          "node "
              + oldId
              + " cannot be replaced under its own id, because votes under it would be taken for"
              + " those of the old one; start the new node with an id that no member has had");
    }
    boolean isDone = idOf(oldId) == idOf(newId) || (hasLeft(oldId) && isListed(idOf(newId)));
    return isDone ? this : replaceNode(hasLeft(oldId) ? oldId : idOf(oldId), idOf(newId), address);
  }

  private MembershipEdit replaceNode(int oldId, int newId, String address) {
    String checked = requireAddress(newId, address);
    NodeId from = NodeId.of(oldId);
    NodeId to = NodeId.of(newId);
    ConfiguredMember old = member(from);
    if (isNewVoter(from) && isLeaving(newId)) {
      return remove(oldId).add(newId, address); // it stays as it is
    }
    if (voting.contains(to)) {
      throw new IllegalArgumentException(
          "node "
              + newId
              + " is a voter already, so the cluster would shrink; name the id of the new node, or"
              + " remove node "
              + oldId);
    }
    if (!isVoter(to)) {
      members.put(to, new ConfiguredMember(old.kind(), checked, 0, old.settings()));
    } else if (isLeaving(oldId)
        && (joining.contains(to) || !voting.contains(predecessors.getOrDefault(to, to)))) {
      members.put(to, member(to).at(checked)); // repeats or names a replacement
    } else {
      throw new IllegalArgumentException(
          "node " + newId + " is joining already; name the id of another new node");
    }
    members.remove(from);
    predecessors.put(to, predecessors.getOrDefault(from, from));
    predecessors.remove(from);
    return this;
  }

  /**
   * Sets the weight of a voter, which is the number of votes that it contributes to a quorum; the
   * default is 1. A voter with more than half of all votes is a quorum by itself: commands are then
   * acknowledged when they are on its disk, and are lost if this disk is lost. The weight of a
   * present voter cannot change while new voters join.
   *
   * @param id the voter
   * @param votes 1 to {@link VoterSettings#MAX_WEIGHT}
   * @throws IllegalArgumentException if there is no such voter, or if the number is out of range
   */
  public MembershipEdit votes(int id, int votes) {
    ConfiguredMember voter = voter(idOf(id));
    VoterSettings now = voter.settings();
    members.put(
        NodeId.of(idOf(id)), voter.with(new VoterSettings(now.isWitness(), votes, now.priority())));
    return this;
  }

  /**
   * Sets the leadership priority of a voter; the default is 0. Leadership is transferred to the
   * voter with the highest priority once that voter has been up to date for some time.
   *
   * @param id the voter, which must not be a witness
   * @param priority 0 to {@link VoterSettings#MAX_PRIORITY}
   * @throws IllegalArgumentException if there is no such voter, or if it cannot have that priority
   */
  public MembershipEdit priority(int id, int priority) {
    ConfiguredMember voter = voter(idOf(id));
    VoterSettings now = voter.settings();
    members.put(
        NodeId.of(idOf(id)),
        voter.with(new VoterSettings(now.isWitness(), now.weight(), priority)));
    return this;
  }

  private ConfiguredMember voter(int id) {
    ConfiguredMember member = members.get(NodeId.of(id));
    if (member == null || member.kind() != Kind.VOTER) {
      throw new IllegalArgumentException(
          "node " + id + " would not be a voter; add it as one in the same change");
    }
    return member;
  }

  /**
   * Sets the sizes of the prepare and accept quorums, in weighted votes. The sum of the two sizes
   * must exceed the total weight of all voters, so that the quorums intersect. With a small accept
   * quorum, writes are faster and continue with fewer running voters, but more voters must be up to
   * replace a failed leader. Both quorums are majorities by default; custom sizes remain in effect
   * until they are set again or reset by {@link #majorityQuorums}.
   *
   * <p>When a command is acknowledged, only the members of one accept quorum are guaranteed to have
   * stored it. With {@code accept} = 1, the loss of one disk can therefore lose acknowledged
   * commands. With {@code accept} = 1, an election is also impossible while any voter is down,
   * because the prepare quorum needs every voter.
   *
   * @param prepare the size of the phase 1 quorum, which elects a leader
   * @param accept the size of the phase 2 quorum, which commits a command
   */
  public MembershipEdit quorums(int prepare, int accept) {
    int most = VoterSettings.MAX_WEIGHT * ClusterConfiguration.MAX_MEMBERS;
    if (prepare < 1 || accept < 1 || prepare > most || accept > most) {
      throw new IllegalArgumentException(
          "impossible quorum sizes: prepare=" + prepare + ", accept=" + accept);
    }
    sizes = new Quorums(prepare + accept - 1, prepare, accept);
    return this;
  }

  /** Resets the quorum sizes to the default: a majority of the votes. */
  public MembershipEdit majorityQuorums() {
    sizes = null;
    return this;
  }

  /**
   * Upgrades the cluster to the newest feature level and command version that the requesting node
   * supports, without waiting for {@link PaxosConfig#upgradeDelay}. All members must be running and
   * support these versions too. A change that upgrades the cluster cannot also add members, because
   * their supported versions are not known yet. After the upgrade, no member can be rolled back to
   * an older release.
   */
  public MembershipEdit upgrade() {
    isUpgrade = true;
    return this;
  }

  /**
   * Returns the target members and quorums.
   *
   * @throws IllegalArgumentException if the quorums would not intersect, or are larger than the
   *     number of votes
   */
  public WantedMembers wanted() {
    WantedMembers majority = new WantedMembers(members);
    int votes = majority.quorums().votes();
    Quorums quorums =
        sizes == null ? majority.quorums() : new Quorums(votes, sizes.prepare(), sizes.accept());
    return new WantedMembers(members, quorums, isUpgrade);
  }
}
