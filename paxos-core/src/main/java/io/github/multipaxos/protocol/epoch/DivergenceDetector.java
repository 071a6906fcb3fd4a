package io.github.multipaxos.protocol.epoch;

import static io.github.multipaxos.protocol.epoch.HashPart.differing;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the hashes of the replicas' states, slot by slot (rule L10). The leader collects the
 * hashes of all followers, and broadcasts the majority's hash. A node stops if its hash {@linkplain
 * StateHash#contradicts contradicts} the majority's hash, even if it is the leader. Witnesses have
 * no state and are not counted. If the hashes differ and none of them has a majority, the leader
 * reports the divergence. The leader then shuts down, unless a reachable voter can still break the
 * tie. Only the hashes of the latest slots are kept; a lagging node's state is checked once the
 * node has caught up. Each {@linkplain HashPart part} of a hash has a majority of its own.
 *
 * <p>Beside a witness, the other replica would go on without the leader. So from level 11 on, the
 * leader only records the tie there, and the node puts it into the log (rule BD8).
 */
public final class DivergenceDetector {

  /** The leader is compared with followers that lag by at most so many hashes. */
  private static final int MAX_HASHES = 512;

  private final NodeId self;
  private final Membership membership;
  private final Outbox outbox;
  private final long maxUndecidableTicks;
  private final TreeMap<Long, StateHash> own = new TreeMap<>();
  private final TreeMap<Long, SortedMap<NodeId, StateHash>> reported = new TreeMap<>();

  /** The hashes of the majority for slots that this node has yet to reach. */
  private final TreeMap<Long, StateHash> ahead = new TreeMap<>();

  private final OrderComparison order = new OrderComparison();
  private StateHash newest = StateHash.NONE;
  private StateHash agreed = StateHash.NONE;

  /** Reports up to this slot can add no part to {@link #agreed}. */
  private long settledSlot;

  private long confirmedSlot;
  private long comparedSlot;

  private Set<HashPart> uncompared = EnumSet.noneOf(HashPart.class);

  /** The parts in which the hashes of {@link #undecided} conflict. */
  private Set<HashPart> disputed = EnumSet.noneOf(HashPart.class);

  /** The latest conflicting hashes that no majority has resolved yet. */
  private SortedMap<NodeId, StateHash> undecided = SortedMaps.empty();

  private long undecidedSlot;

  /** The last tick in which the replicas' state hashes had no unresolved conflict. */
  private long undecidedTick;

  private boolean isReported;

  /** Whether the basis of this node's digest has changed, as only that of a sample does. */
  private boolean isSampled;

  /**
   * The tick from which the shutdown timeout for conflicting state hashes counts. The timeout
   * restarts in every tick in which there is no conflict, or a reachable voter can still break the
   * tie.
   */
  private long undecidableTick;

  private final boolean logsTies;
  private boolean isInDoubt;
  private Tie lastTie = Tie.NONE;

  /** Whether no report has changed since {@link #lastTie}, as one does after a rollback. */
  private boolean isTied;

  public DivergenceDetector(ProtocolConfig config, Outbox outbox, Versions used) {
    this.logsTies =
        LevelRules.of(used).hasBounds()
            && config.membership().leaders().size() < config.membership().voters().size();
    this.self = config.self();
    this.membership = config.membership();
    this.outbox = outbox;
    this.maxUndecidableTicks = 2L * config.timing().electionTicks();
  }

  /** Records the hash of this node's own state, and compares it with the hash of the majority. */
  public void onHashed(StateHash hash) {
    isSampled |=
        HashPart.COMMANDS.isIn(newest)
            && HashPart.DIGEST.isIn(hash)
            && !HashPart.DIGEST.isComparable(hash, new StateHash(hash.slot(), newest.basis(), 0));
    newest = hash.slot() >= newest.slot() ? hash : newest; // rule L18 may have one ahead
    order.onOwn(hash);
    own.put(hash.slot(), OrderComparison.withoutOrder(hash));
    trim(own);
    compare(ahead.getOrDefault(hash.slot(), agreed));
    SortedMaps.removeThrough(ahead, hash.slot() - 1);
    onReported(self, hash);
  }

  /**
   * Records a node's hash. Once all non-witness voters have reported a hash for the slot, stops
   * this node unless a majority of the hashes is consistent with its own.
   */
  public void onReported(NodeId from, StateHash withOrder) {
    if (!from.equals(self)) {
      order.onOther(from, withOrder);
    }
    StateHash hash = OrderComparison.withoutOrder(withOrder);
    if (hash.slot() <= settledSlot || hash.slot() < agreed.slot() || !membership.mayLead(from)) {
      return;
    }
    SortedMap<NodeId, StateHash> hashes =
        reported.computeIfAbsent(hash.slot(), slot -> new TreeMap<>());
    if (hash.equals(hashes.put(from, hash))) {
      return;
    }
    trim(reported);
    isTied &= hash.slot() != lastTie.slot();
    if (isMajority(hashes, hash::equals)) {
      settle(hash);
      return;
    }
    StateHash common = commonParts(hash.slot(), hashes);
    Set<HashPart> open = EnumSet.noneOf(HashPart.class);
    // A replica that is outvoted in one part will stop, and has no say in the others.
    List<StateHash> sound =
        hashes.values().stream()
            .filter(it -> HashPart.WHOLE.isIn(it) || differing(it, common).isEmpty())
            .toList();
    sound.forEach(a -> sound.forEach(b -> open.addAll(differing(a, b))));
    open.removeIf(part -> hasMajority(part, common));
    if (open.isEmpty()) {
      if (hasMajority(HashPart.COMMANDS, common)
          && (disputed.isEmpty() || disputed.stream().anyMatch(part -> part.isIn(common)))) {
        announce(common);
      }
      return;
    }
    StateHash mine = hashes.get(self);
    if (mine != null
        && hashes.keySet().equals(membership.leaders())
        && !isMajority(hashes, other -> differing(other, mine).isEmpty())) {
      onTie(
          Tie.of(hash.slot(), open),
          "at slot "
              + hash.slot()
              + " no majority of the replicas has the same state: "
              + hashes
              + "; if a member has just got a new release, stop it, and start all with the previous"
              + " one. Otherwise the state machine is not deterministic: its results or digests differ. Stop"
              + " all nodes and fix it. Then choose the node whose state is to be kept, replace the"
              + " snapshot files in the data directories of the other nodes by copies of its own,"
              + " and start all nodes again");
    }
    undecided = hashes;
    undecidedSlot = hash.slot();
    disputed = open;
  }

  private void onTie(Tie tie, String whyStop) {
    if (!logsTies && !isInDoubt) { // the witness may have left during a dispute
      throw new SafetyViolation(whyStop);
    }
    if (tie.slot() >= lastTie.slot()) {
      lastTie = tie;
      isTied = true;
    }
  }

  /** Returns whether a tie opens a dispute, and does not stop the leader. */
  public boolean logsTies() {
    return logsTies;
  }

  /** Returns the latest tie, even if the replicas agree again. */
  public Tie lastTie() {
    return lastTie;
  }

  /** Returns whether the present reports for a slot are a tie. */
  public boolean isTiedAt(long slot) {
    return isTied && lastTie.slot() == slot;
  }

  public void setInDoubt(boolean isInDoubt) {
    this.isInDoubt = isInDoubt;
  }

  /** Returns whether the node has said that its state is disputed, or may be. */
  public boolean isInDoubt() {
    return isInDoubt;
  }

  /** Returns the parts that a majority has in common, if the hashes have parts. */
  private StateHash commonParts(long slot, SortedMap<NodeId, StateHash> hashes) {
    StateHash common = new StateHash(slot, 0, 0);
    for (HashPart part : EnumSet.range(HashPart.COMMANDS, HashPart.KEYS)) {
      for (StateHash one : hashes.values()) {
        if (isMajority(hashes, other -> part.isEqual(one, other))) {
          common = part.copy(one, common);
        }
      }
    }
    return common;
  }

  private static boolean hasMajority(HashPart part, StateHash common) {
    return part != HashPart.WHOLE && part.isIn(common);
  }

  /**
   * Shuts this node down if it has collected conflicting state hashes as the leader, and the
   * conflict cannot be resolved. Called on every tick. The leader continues as long as a reachable
   * replica has yet to report its hash, or lacks the sample that is in dispute. Once all reachable
   * replicas have reported and no hash has a majority, the leader shuts down after two election
   * timeouts: its own state may lack acknowledged commands, so reads could return wrong results. A
   * divergence that lasts for one election timeout is reported once.
   *
   * @param isActive returns whether a voter is reachable
   */
  public void onTick(long tick, Predicate<NodeId> isActive) {
    if (undecided.isEmpty()) {
      undecidedTick = tick;
      undecidableTick = tick;
      isReported = false;
      return;
    }
    if (!isReported && !isInDoubt && tick - undecidedTick >= maxUndecidableTicks / 2) {
      isReported = true;
      outbox.notice(new MachineNotice.StatesDiffer(new TreeMap<>(undecided)));
    }
    if (canBeDecided(isActive)) {
      undecidableTick = tick;
    } else if (tick - undecidableTick >= maxUndecidableTicks && undecidedSlot > lastTie.slot()) {
      onTie(
          Tie.of(undecidedSlot, disputed),
          "the states of the reachable replicas differ, and no majority can be reached to decide: "
              + undecided
              + ". Start the missing members; a majority then decides. If that is not possible,"
              + " find out which data directory has the correct state before you start any node"
              + " again: a member may have been started with an older copy of its directory");
    }
  }

  /**
   * Lets the leader's state count as confirmed where no comparison could contradict it: the leader
   * is a majority of the replicas alone, or it keeps its quorum without such a majority, as with a
   * witness.
   */
  public void confirmIfUnopposed(long chosenThrough, Predicate<NodeId> isActive) {
    if (confirmedSlot >= chosenThrough || !undecided.isEmpty() || isInDoubt) {
      return;
    }
    Set<NodeId> active = new TreeSet<>(membership.voters());
    active.removeIf(voter -> !voter.equals(self) && !isActive.test(voter));
    if (membership.isMajorityOfStates(new TreeSet<>(List.of(self)))
        || (membership.isAcceptQuorum(active) && !membership.isMajorityOfStates(active))) {
      confirmedSlot = chosenThrough;
    }
  }

  /** Returns the last slot at which the digest of this node was that of a majority (rule TB12). */
  public long confirmedSlot() {
    return confirmedSlot;
  }

  private boolean canBeDecided(Predicate<NodeId> isActive) {
    return membership.leaders().stream()
        .filter(voter -> !undecided.containsKey(voter) || lacksSample(undecided.get(voter)))
        .anyMatch(voter -> voter.equals(self) || isActive.test(voter));
  }

  /**
   * Returns whether a replica takes no side only until the next sample. A leader that has just been
   * restored has no digest yet, and so cannot know whether the others are samples.
   */
  private boolean lacksSample(StateHash hash) {
    return (isSampled || !HashPart.DIGEST.isIn(newest))
        && disputed.size() == 1
        && disputed.contains(HashPart.DIGEST)
        && undecided.values().stream().allMatch(other -> differing(hash, other).isEmpty());
  }

  private boolean isMajority(SortedMap<NodeId, StateHash> hashes, Predicate<StateHash> which) {
    Set<NodeId> same = new TreeSet<>();
    for (Map.Entry<NodeId, StateHash> each : hashes.entrySet()) {
      if (which.test(each.getValue())) {
        same.add(each.getKey());
      }
    }
    return membership.isMajorityOfStates(same);
  }

  /**
   * Records the state hash on which a majority agrees. Stops this node if its own hash for the same
   * slot contradicts the majority's hash.
   */
  public void onAgreed(StateHash withOrder) {
    order.onOther(NodeId.NOBODY, withOrder);
    settle(OrderComparison.withoutOrder(withOrder));
  }

  private void settle(StateHash hash) {
    settledSlot = Math.max(settledSlot, hash.slot());
    announce(hash);
  }

  private void announce(StateHash hash) {
    boolean hasMoreParts =
        hash.slot() == agreed.slot() && (hash.basis() & agreed.basis()) == agreed.basis();
    if (hash.slot() > agreed.slot() || (hasMoreParts && !hash.equals(agreed))) {
      agreed = hash;
      undecided = SortedMaps.empty();
      disputed.clear();
      SortedMaps.removeThrough(reported, hash.slot() - 1);
      SortedMaps.removeThrough(own, hash.slot() - 1);
      if (hash.slot() > newest.slot() && ahead.size() < MAX_HASHES) {
        ahead.put(hash.slot(), hash);
      }
      compare(hash);
    }
  }

  private void compare(StateHash agreed) {
    StateHash mine = own.get(agreed.slot());
    if (mine == null) {
      return;
    }
    Set<HashPart> parts = EnumSet.allOf(HashPart.class);
    parts.removeIf(part -> part.isComparable(mine, agreed) || !isExpected(part, mine, agreed));
    uncompared = parts;
    Set<HashPart> differing = differing(mine, agreed);
    if (!differing.isEmpty()) {
      String skip =
          "only some members have skipped a command: compare their status, and see the runbook";
      boolean isSkipLikely = differing.contains(HashPart.COMMANDS);
      throw new SafetyViolation(
          "the state of node "
              + self
              + " at slot "
              + agreed.slot()
              + " differs from that of the majority in "
              + differing.stream().map(HashPart::text).collect(Collectors.joining(" and "))
              + ", hash="
              + Long.toHexString(mine.hash())
              + " majority="
              + Long.toHexString(agreed.hash())
              + (isSkipLikely ? ". First check whether " + skip : "")
              + ". If it has just got a new release of the application, go back to the previous"
              + " one: "
              + HashPart.adviceOn(differing)
              + ". If the others have got a new release, this node may"
              + " be the correct one: keep its directory, and see the runbook. Or its state machine is not deterministic, or its"
              + " memory or disk is faulty: fix that. If it stops again, delete the snapshots in"
              + " its data directory and the files of a store on disk; it then learns the state"
              + " again from its peers. Or a member was started with an older copy of its data directory: then"
              + " keep the directory of this node, which may hold acknowledged commands that the"
              + " others have lost"
              + (isSkipLikely ? "" : ". Or " + skip));
    }
    comparedSlot = agreed.slot();
    if (HashPart.DIGEST.isComparable(mine, agreed)) {
      confirmedSlot = Math.max(confirmedSlot, agreed.slot());
    }
  }

  /** Nobody misses a digest that no release has. Results are absent only for a while. */
  private static boolean isExpected(HashPart part, StateHash mine, StateHash agreed) {
    return part.isIn(mine)
        || part.isIn(agreed)
        || (part == HashPart.RESULTS && HashPart.COMMANDS.isIn(mine));
  }

  /** Returns the slot of the last comparison of this node's hash with that of a majority. */
  public long comparedSlot() {
    return comparedSlot;
  }

  /** Returns the parts of this node's state that the last comparison has had to leave out. */
  public Set<HashPart> uncompared() {
    return uncompared;
  }

  private static void trim(TreeMap<Long, ?> map) {
    while (map.size() > MAX_HASHES) {
      map.pollFirstEntry();
    }
  }

  /** Returns the latest hash of this node's state. */
  public StateHash newest() {
    return newest;
  }

  /** Returns the latest hash on which a majority agrees, with the order that this node has. */
  public StateHash agreed() {
    return order.addOwnTo(agreed);
  }

  /** Returns the nodes with another order; {@link NodeId#NOBODY} stands for the leader. */
  public Set<NodeId> otherOrders() {
    return order.differing();
  }
}
