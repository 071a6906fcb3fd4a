package io.github.multipaxos;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The health of a node, for liveness and readiness probes and for operators.
 *
 * <p><b>Live</b> means that the node is running and processing events; restart a process that is
 * not live. A failure of another node never affects this node's liveness, because restarting this
 * node would not fix it.
 *
 * <p><b>Ready</b> means that the node answers clients: it knows a leader that gets its proposals
 * chosen, is behind by no more than a quarter of {@link PaxosConfig#operationTimeout}, and can
 * write to its disk.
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
    NodeStatus status = details.status();
    if (status.role() == Role.STOPPED || status.failure().isPresent()) {
      String why =
          status.failure().map(it -> "the node has stopped: " + it).orElse("the node is closed");
      return new NodeHealth(false, false, withWarnings(List.of(why), details));
    }
    boolean isLive = status.sinceIteration().compareTo(MAX_SINCE_ITERATION) <= 0;
    long behind = status.knownSlot() - status.appliedSlot();
    List<String> reasons = new ArrayList<>();
    boolean isBlocked = status.sinceIteration().compareTo(MAX_BLOCKED) > 0;
    if (isBlocked) {
      reasons.add(blocked(status.sinceIteration()));
    }
    List<String> obstacles =
        Stream.of(
                NodeWarning.STATE_DISPUTED,
                NodeWarning.SHORTAGE,
                NodeWarning.DOWNLOAD_FAILED,
                NodeWarning.NOT_JOINED)
            .flatMap(details::warnings)
            .map(NodeWarning::message)
            .toList();
    reasons.addAll(obstacles);
    if (!status.awaited().isEmpty()) {
      reasons.add(notConfirmed(status));
    } else if (status.leader().isEmpty()) {
      boolean isMember = status.members().members().containsKey(status.identity().node());
      boolean hasTakenPart = isMember && !status.ballot().equals(Ballot.NONE);
      boolean hasLostQuorum = hasTakenPart && status.spareVoters() < 0;
      if (hasLostQuorum || details.warnings(NodeWarning.NOT_JOINED).findAny().isEmpty()) {
        reasons.add(noLeader(status)); // otherwise the warning says what it waits for
      }
    } else if (status.spareVoters() < 1) {
      addUnreachable(details, reasons);
    }
    boolean isStalled = behind <= 0 && details.stall().compareTo(MAX_STALL) > 0;
    if (isStalled) {
      reasons.add(stalled(details.stall()));
    }
    addRefusals(status, reasons);
    status.transfer().ifPresent(it -> reasons.add(fetching(it)));
    boolean isBehind = behind > MAX_SLOTS_BEHIND || (behind > 0 && !details.lag().isZero());
    if (isBehind) {
      reasons.add(catchingUp(details.lag(), behind));
    }
    boolean isUpToDate = status.transfer().isEmpty() && !isBehind;
    boolean isServing = status.leader().isPresent() && !lacksQuorum(status) && obstacles.isEmpty();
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

  private static String notConfirmed(NodeStatus status) {
    List<NodeId> absent = startable(status.awaited(), status);
    return "waiting for "
        + nodes(status.awaited())
        + " to confirm this data directory: it is new, and this node does not vote before"
        + (absent.isEmpty() ? "" : ". Start " + addresses(absent, status));
  }

  private static String noLeader(NodeStatus status) {
    if (status.transfer().isPresent()) { // the members in the status may be out of date
      return "no leader yet: this node must catch up to learn the current members";
    }
    if (!status.members().members().containsKey(status.identity().node())) {
      return notAMember(status);
    }
    List<NodeId> unreachable = unreachableVoters(status);
    if (status.spareVoters() < 0 && !unreachable.isEmpty()) {
      return noQuorum(unreachable, status);
    }
    List<NodeId> absent = startable(unreachable, status);
    return "no leader yet: an election is in progress"
        + (absent.isEmpty()
            ? ""
            : ". If this lasts, start "
                + addresses(absent, status)
                + ", and check the status of the other voters for a full disk");
  }

  private static String notAMember(NodeStatus status) {
    int lastId = status.members().lastId();
    if (status.identity().node().value() <= lastId) {
      // Released versions of "paxos members" look for "it was removed from the cluster".
      return "this node is not a member: it was removed from the cluster. Stop it when the change"
          + " is complete. To add it as a new member, give it an empty data directory and an id"
          + " above "
          + lastId;
    }
    List<NodeId> absent = startable(status.peers().keySet(), status);
    boolean isAlone = !absent.isEmpty() && !status.connected().containsValue(true);
    return "this node is not a member yet: "
        + (isAlone
            ? "it cannot reach " + addresses(absent, status)
            : "add it on a member. If it was added already, the status of that member says why"
                + " the two do not connect");
  }

  private static String noQuorum(List<NodeId> unreachable, NodeStatus status) {
    List<NodeId> absent = startable(unreachable, status);
    return "no quorum: "
        + unreachable.size()
        + " of "
        + status.members().membership().voters().size()
        + " unreachable"
        + (absent.isEmpty()
            ? ""
            : ". Start " + addresses(absent, status) + ", or restore the connection")
        + ". If they were replaced, ask a new member for its status"
        + ". If these nodes or their data are permanently lost, see 'paxos recover'";
  }

  /**
   * Filters {@code nodes} to those that the operator may need to start. Omits a node if either side
   * has refused the connection, because that node is already running, or would be refused again. It
   * also omits a member at this node's own address, which this node is about to replace.
   */
  private static List<NodeId> startable(Collection<NodeId> nodes, NodeStatus status) {
    return nodes.stream()
        .filter(node -> !status.peers().containsKey(node) || !status.peers().get(node).isRefused())
        .filter(node -> !hasOwnAddress(node, status))
        .toList();
  }

  private static boolean hasOwnAddress(NodeId node, NodeStatus status) {
    ConfiguredMember self = status.members().members().get(status.identity().node());
    PeerStatus peer = status.peers().get(node);
    return self != null
        && peer != null
        && !peer.address().isEmpty()
        && peer.address().equals(self.address());
  }

  /**
   * Adds a reason for each refused connection. An operator must fix the cause of a refusal even if
   * the cluster still has a quorum.
   */
  private static void addRefusals(NodeStatus status, List<String> reasons) {
    status
        .peers()
        .forEach(
            (node, peer) -> {
              if (peer.isRefused()) {
                peer.describeProblem(node).ifPresent(reasons::add);
              }
            });
  }

  private static void addUnreachable(NodeDetails details, List<String> reasons) {
    NodeStatus status = details.status();
    List<NodeId> unreachable = unreachableVoters(status);
    if (unreachable.stream().anyMatch(details::isSilent)) { // starting them would not help
      reasons.add(
          (lacksQuorum(status) ? "no quorum: " : "")
              + nodes(unreachable)
              + (unreachable.size() == 1 ? " does" : " do")
              + " not answer"
              + (lacksQuorum(status) ? "" : "; the cluster stops if one more voter fails"));
    } else if (lacksQuorum(status) && !unreachable.isEmpty()) {
      reasons.add(noQuorum(unreachable, status));
    } else if (!unreachable.isEmpty()) {
      reasons.add(
          nodes(unreachable)
              + (unreachable.size() == 1 ? " is" : " are")
              + " unreachable"
              + (status.spareVoters() < 0
                  ? " from this node"
                  : "; the cluster stops if one more voter fails"));
    }
  }

  /**
   * Returns whether this node is the leader but is not connected to a quorum. Such a leader soon
   * steps down.
   */
  private static boolean lacksQuorum(NodeStatus status) {
    return status.role() == Role.LEADER && status.spareVoters() < 0;
  }

  private static List<NodeId> unreachableVoters(NodeStatus status) {
    return status.members().membership().voters().stream()
        .filter(voter -> status.peers().containsKey(voter))
        .filter(voter -> !status.peers().get(voter).isConnected())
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

  private static String addresses(Collection<NodeId> nodes, NodeStatus status) {
    return join(nodes.stream().map(node -> name(node, status)).toList());
  }

  private static String name(NodeId node, NodeStatus status) {
    PeerStatus peer = status.peers().get(node);
    return peer == null ? "node " + node : peer.name(node);
  }

  private static String join(List<String> items) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }
}
