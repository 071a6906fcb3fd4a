package io.github.multipaxos;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The health of a node, for liveness and readiness probes and for operators.
 *
 * <p><b>Live</b> means that the node is running and processing events; restart a process that is
 * not live. A node is not live either if its restore of a fetched snapshot hangs: it has read
 * nothing for 20 minutes and for four times as long as it had been reading, or the restore of its
 * store on disk has lasted a day. A failure of another node never affects this node's liveness,
 * because restarting this node would not fix it.
 *
 * <p>While a node starts, it is not ready, and it is live unless the start hangs. The reading of
 * its snapshot then has the same limit. Any other step, such as reading the log, may last a day.
 *
 * <p><b>Ready</b> means that the node answers clients. All of these conditions must hold:
 *
 * <ul>
 *   <li>The node knows a leader. If it leads itself, it is connected to a quorum.
 *   <li>It has processed events within the last 2 seconds.
 *   <li>It has caught up since its start or a network partition. It may then be behind by a quarter
 *       of {@link PaxosConfig#operationTimeout}, but by no more than {@link #MAX_SLOTS_BEHIND}.
 *   <li>It is not fetching a snapshot.
 *   <li>No slot in which it has voted has lacked a quorum for longer than {@link #MAX_STALL}.
 *   <li>It has none of the warnings {@link NodeWarning#SHORTAGE}, {@link NodeWarning#NOT_JOINED},
 *       {@link NodeWarning#DOWNLOAD_FAILED} and {@link NodeWarning#STATE_DISPUTED}.
 * </ul>
 *
 * @param isLive whether the node is running and processes events
 * @param isReady whether clients should use this node
 * @param reasons why the node is not live or not ready, and what else needs attention, as
 *     sentences; the most important one first, and empty if all is well
 */
public record NodeHealth(boolean isLive, boolean isReady, List<String> reasons) {

  /** A node that has processed no events for longer than this is not live. */
  public static final Duration MAX_SINCE_ITERATION = Duration.ofSeconds(30);

  /**
   * A node whose state machine lags by more slots than this is not ready. For comparison, a busy
   * cluster commits a few thousand slots per second.
   */
  public static final long MAX_SLOTS_BEHIND = 10_000;

  /** A node is not ready if a slot has lacked a quorum of votes for longer than this. */
  public static final Duration MAX_STALL = Duration.ofSeconds(10);

  /** A node that has processed no events for longer than this is not ready. */
  private static final Duration MAX_BLOCKED = Duration.ofSeconds(2);

  /** Takes an unmodifiable copy of the reasons. */
  public NodeHealth {
    reasons = List.copyOf(reasons);
  }

  static NodeHealth of(NodeDetails details) {
    if (details.role() == Role.STOPPED || details.failure().isPresent()) {
      String why =
          details.failure().map(it -> "the node has stopped: " + it).orElse("the node is closed");
      return new NodeHealth(false, false, withWarnings(List.of(why), details));
    }
    boolean isLive = details.sinceIteration().compareTo(MAX_SINCE_ITERATION) <= 0;
    long behind = details.knownSlot() - details.appliedSlot();
    List<String> reasons = new ArrayList<>();
    boolean isBlocked = details.sinceIteration().compareTo(MAX_BLOCKED) > 0;
    if (isBlocked) {
      reasons.add(blocked(details.sinceIteration()));
    }
    List<String> obstacles =
        Stream.of(
                NodeWarning.STATE_DISPUTED,
                NodeWarning.SHORTAGE,
                NodeWarning.DOWNLOAD_FAILED,
                NodeWarning.NOT_JOINED)
            .flatMap(code -> warningsOf(details, code))
            .map(NodeWarning::message)
            .toList();
    reasons.addAll(obstacles);
    if (!details.awaited().isEmpty()) {
      reasons.add(notConfirmed(details));
    } else if (details.leader().isEmpty()) {
      boolean isMember = details.members().members().containsKey(details.identity().node());
      boolean hasTakenPart = isMember && !details.ballot().equals(Ballot.NONE);
      boolean hasLostQuorum = hasTakenPart && spareVoters(details, Set.of()) < 0;
      if (hasLostQuorum || warningsOf(details, NodeWarning.NOT_JOINED).findAny().isEmpty()) {
        reasons.add(noLeader(details)); // otherwise the warning says what it waits for
      }
    } else if (spareVoters(details, Set.of()) < 1) {
      addUnreachable(details, reasons);
    }
    boolean isStalled = behind <= 0 && details.stall().compareTo(MAX_STALL) > 0;
    if (isStalled) {
      reasons.add(stalled(details.stall()));
    }
    addRefusals(details, reasons);
    details.transfer().ifPresent(it -> reasons.add(fetching(it)));
    boolean isBehind = behind > MAX_SLOTS_BEHIND || (behind > 0 && !details.lag().isZero());
    if (isBehind) {
      reasons.add(catchingUp(details.lag(), behind));
    }
    boolean isUpToDate = details.transfer().isEmpty() && !isBehind;
    boolean isServing =
        details.leader().isPresent() && !lacksQuorum(details) && obstacles.isEmpty();
    return new NodeHealth(
        isLive,
        !isBlocked && isUpToDate && isServing && !isStalled,
        withWarnings(reasons, details));
  }

  private static List<String> withWarnings(List<String> reasons, NodeDetails details) {
    return Stream.concat(reasons.stream(), details.warnings().stream().map(NodeWarning::message))
        .distinct()
        .toList();
  }

  private static String catchingUp(Duration lag, long behind) {
    long seconds = lag.toSeconds();
    return String.format(
            Locale.ROOT, "catching up, %,d slot%s behind", behind, behind == 1 ? "" : "s")
        + (seconds > 0 ? ", not up to date for " + seconds + " s" : "");
  }

  private static String blocked(Duration since) {
    return "no events processed for "
        + since.toSeconds()
        + " s: the disk or a callback blocks the protocol thread; the log has its stack trace";
  }

  private static String stalled(Duration stall) {
    return "nothing has been chosen for "
        + stall.toSeconds()
        + " s: a voter that the leader needs answers, but does not vote. Check the voters for a"
        + " full or blocked disk";
  }

  private static String notConfirmed(NodeDetails details) {
    List<NodeId> absent = startable(details.awaited(), details);
    return "waiting for "
        + nodes(details.awaited())
        + " to confirm this data directory: it is new, and this node does not vote before"
        + (absent.isEmpty() ? "" : ". Start " + addresses(absent, details));
  }

  private static String noLeader(NodeDetails details) {
    if (details.transfer().isPresent()) { // the members in the status may be out of date
      return "no leader yet: this node must catch up to learn the current members";
    }
    if (!details.members().members().containsKey(details.identity().node())) {
      return notAMember(details);
    }
    List<NodeId> unreachable = unreachableVoters(details);
    if (spareVoters(details, Set.of()) < 0 && !unreachable.isEmpty()) {
      return noQuorum(unreachable, details);
    }
    List<NodeId> absent = startable(unreachable, details);
    return "no leader yet: an election is in progress"
        + (absent.isEmpty()
            ? ""
            : ". If this lasts, start "
                + addresses(absent, details)
                + ", and check the status of the other voters for a full disk");
  }

  private static String notAMember(NodeDetails details) {
    int lastId = details.members().lastId();
    if (details.identity().node().value() <= lastId) {
      // Released versions of "paxos members" look for "it was removed from the cluster".
      return "this node is not a member: it was removed from the cluster. Stop it when the change"
          + " is complete. To add it as a new member, give it an empty data directory and an id"
          + " above "
          + lastId;
    }
    List<NodeId> absent = startable(details.peers().keySet(), details);
    boolean isAlone = !absent.isEmpty() && !details.connected().containsValue(true);
    return "this node is not a member yet: "
        + (isAlone
            ? "it cannot reach " + addresses(absent, details)
            : "add it on a member. If it was added already, the status of that member says why"
                + " the two do not connect");
  }

  private static String noQuorum(List<NodeId> unreachable, NodeDetails details) {
    List<NodeId> absent = startable(unreachable, details);
    return "no quorum: "
        + unreachable.size()
        + " of "
        + details.members().membership().voters().size()
        + " unreachable"
        + (absent.isEmpty()
            ? ""
            : ". Start " + addresses(absent, details) + ", or restore the connection")
        + ". If they were replaced, ask a new member for its status"
        + ". If these nodes or their data are permanently lost, see 'paxos recover'";
  }

  /**
   * Filters {@code nodes} to those that the operator may need to start. Omits a node if either side
   * has refused the connection, because that node is already running, or would be refused again. It
   * also omits a member at this node's own address, which this node is about to replace.
   */
  private static List<NodeId> startable(Collection<NodeId> nodes, NodeDetails details) {
    return nodes.stream()
        .filter(
            node -> !details.peers().containsKey(node) || !details.peers().get(node).isRefused())
        .filter(node -> !hasOwnAddress(node, details))
        .toList();
  }

  private static boolean hasOwnAddress(NodeId node, NodeDetails details) {
    ConfiguredMember self = details.members().members().get(details.identity().node());
    PeerStatus peer = details.peers().get(node);
    return self != null
        && peer != null
        && !peer.address().isEmpty()
        && peer.address().equals(self.address());
  }

  /**
   * Adds a reason for each refused connection. An operator must fix the cause of a refusal even if
   * the cluster still has a quorum.
   */
  private static void addRefusals(NodeDetails details, List<String> reasons) {
    details
        .peers()
        .forEach(
            (node, peer) -> {
              if (peer.isRefused()) {
                peer.describeProblem(node).ifPresent(reasons::add);
              }
            });
  }

  private static void addUnreachable(NodeDetails details, List<String> reasons) {
    List<NodeId> unreachable = unreachableVoters(details);
    if (unreachable.stream().anyMatch(details::isSilent)) { // starting them would not help
      reasons.add(
          (lacksQuorum(details) ? "no quorum: " : "")
              + nodes(unreachable)
              + (unreachable.size() == 1 ? " does" : " do")
              + " not answer"
              + (lacksQuorum(details) ? "" : "; the cluster stops if one more voter fails"));
    } else if (lacksQuorum(details) && !unreachable.isEmpty()) {
      reasons.add(noQuorum(unreachable, details));
    } else if (!unreachable.isEmpty()) {
      reasons.add(
          nodes(unreachable)
              + (unreachable.size() == 1 ? " is" : " are")
              + " unreachable"
              + (spareVoters(details, Set.of()) < 0
                  ? " from this node"
                  : "; the cluster stops if one more voter fails"));
    }
  }

  /**
   * Returns whether this node is the leader but is not connected to a quorum. Such a leader soon
   * steps down.
   */
  private static boolean lacksQuorum(NodeDetails details) {
    return details.role() == Role.LEADER && spareVoters(details, Set.of()) < 0;
  }

  private static List<NodeId> unreachableVoters(NodeDetails details) {
    return details.members().membership().voters().stream()
        .filter(voter -> details.peers().containsKey(voter))
        .filter(voter -> !details.peers().get(voter).isConnected())
        .toList();
  }

  private static String fetching(SnapshotTransfer transfer) {
    long percent = transfer.bytes() * 100 / Math.max(1, transfer.totalBytes());
    return "fetching a snapshot, " + percent + " %";
  }

  private static String nodes(Collection<NodeId> nodes) {
    return (nodes.size() == 1 ? "node " : "nodes ")
        + join(nodes.stream().map(NodeId::toString).toList());
  }

  private static String addresses(Collection<NodeId> nodes, NodeDetails details) {
    return join(nodes.stream().map(node -> name(node, details)).toList());
  }

  private static String name(NodeId node, NodeDetails details) {
    PeerStatus peer = details.peers().get(node);
    return peer == null ? "node " + node : peer.name(node);
  }

  private static String join(List<String> items) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }

  /**
   * Counts as {@link NodeDetails#spareVoters} does, but without these voters in place of the
   * lagging ones.
   */
  static int spareVoters(NodeDetails details, Set<NodeId> excluded) {
    Membership membership = details.members().membership();
    boolean canVote =
        details.role() != Role.STOPPED
            && details.awaited().isEmpty()
            && details.shortage().isEmpty();
    Set<NodeId> reachable = new TreeSet<>();
    for (NodeId voter : membership.voters()) {
      PeerStatus peer = details.peers().get(voter);
      if (peer == null ? canVote : peer.isConnected()) {
        reachable.add(voter);
      }
    }
    reachable.removeAll(excluded);
    return membership.spareFailures(reachable);
  }

  static Stream<NodeWarning> warningsOf(NodeDetails details, String code) {
    return details.warnings().stream().filter(it -> it.code().equals(code));
  }
}
