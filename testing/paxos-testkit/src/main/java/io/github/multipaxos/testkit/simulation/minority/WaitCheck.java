package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that an operator is told of a member for which the cluster has waited a minute (V5), and
 * that the pacing for a start ends. Progress is taken from the state machines, not from the claims
 * of the nodes. Nobody waits for a learner.
 */
final class WaitCheck {

  /** A minute, and some time in which the nodes notice and warn. */
  private static final int SILENT_SECONDS = 80;

  /** A warning that only flickers reaches nobody. */
  private static final int NAMED_SECONDS = 10;

  /** Five minutes, and some time in which the pacing eases. */
  private static final int PACING_SECONDS = 315;

  private static final int GAIN_SECONDS = 10;

  /** A member is behind if a healthy one would need so long for its backlog. */
  private static final int BEHIND_SECONDS = 3;

  /** These warnings of a member do not say that the cluster waits for it. */
  private static final Set<String> UNRELATED =
      Set.of(NodeWarning.OPTIONS, NodeWarning.OVERLOADED, NodeWarning.NOT_COMPARED);

  private enum Wait {
    VOTER("has been a voter that is behind and does not gain"),
    JOINER("has been joining without gaining"),
    PROMOTION("has been joining although it is not behind"),
    ERASURE("has held up an erasure without gaining"),
    PACING("has paced the writers");

    final String words;

    Wait(String words) {
      this.words = words;
    }
  }

  /** What was seen of one member in each second. */
  private static final class History {
    final List<Integer> backlogs = new ArrayList<>();
    final BitSet named = new BitSet();
    final Map<Wait, Integer> seconds = new EnumMap<>(Wait.class);
    int starts;
    int turnSeconds; // since its process began to pace, if it has been behind ever since
  }

  private final Cluster cluster;
  private final Map<Integer, History> histories = new TreeMap<>();
  private boolean isUndecided;

  WaitCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void onSecondEnded() {
    List<NodeDetails> views =
        cluster.members().stream().map(Member::details).flatMap(Optional::stream).toList();
    views.stream()
        .flatMap(it -> it.warnings().stream().map(NodeWarning::code))
        .distinct()
        .forEach(code -> cluster.verdict().count("second with the warning " + code));
    NodeDetails healthy = cluster.healthyReplicas().get(0).node().details();
    isUndecided = false;
    for (Member member : cluster.members()) {
      ConfiguredMember configured = healthy.members().members().get(member.nodeId());
      if (configured != null && configured.kind() != ConfiguredMember.Kind.LEARNER) {
        Set<NodeId> due = healthy.erasing();
        // A witness cannot begin its part of an erasure before a replica has finished.
        boolean isErasing =
            due.contains(member.nodeId()) && (!member.isWitness() || due.size() == 1);
        look(member, configured.kind().votes(), isErasing, views);
      }
    }
  }

  /** Returns whether a wait goes on that will be a violation unless it ends or gets a warning. */
  boolean isUndecided() {
    return isUndecided;
  }

  private void look(Member member, boolean votes, boolean isErasing, List<NodeDetails> views) {
    History history = histories.computeIfAbsent(member.id(), any -> new History());
    int second = history.backlogs.size();
    int backlog = member.backlog();
    history.backlogs.add(backlog);
    // A real transport closes a link that carries nothing, but the one in memory does not.
    history.named.set(
        second, member.isCutOff() || views.stream().anyMatch(it -> names(it, member.nodeId())));
    boolean isBehind = backlog > BEHIND_SECONDS * cluster.speed();
    boolean gains = isBehind && backlog < history.backlogs.get(Math.max(0, second - GAIN_SECONDS));
    boolean paces =
        views.stream().anyMatch(it -> it.pacingMember().equals(Optional.of(member.nodeId())));

    judge(member, history, Wait.VOTER, votes && isBehind && !gains && !paces);
    judge(member, history, Wait.JOINER, !votes && isBehind && !gains);
    judge(member, history, Wait.PROMOTION, !votes && !isBehind);
    judge(member, history, Wait.ERASURE, votes && isErasing && !gains && !paces);
    judge(member, history, Wait.PACING, paces);
    if (!cluster.hasWitness()) { // beside a witness, the majority needs the pacing for good
      judgeTurn(member, history, isBehind, paces);
    }
  }

  private void judge(Member member, History history, Wait wait, boolean goesOn) {
    int seconds = goesOn ? history.seconds.getOrDefault(wait, 0) + 1 : 0;
    history.seconds.put(wait, seconds);
    int end = history.backlogs.size();
    if (seconds < SILENT_SECONDS) {
      isUndecided |= goesOn && !history.named.get(end - 1);
      return;
    }
    if (seconds == SILENT_SECONDS) {
      cluster.verdict().count("long wait " + wait);
    }
    if (history.named.get(end - SILENT_SECONDS, end).cardinality() < NAMED_SECONDS) {
      String sentence = member + " " + wait.words + " for " + seconds + " s without a warning";
      cluster.verdict().fail("V5", sentence);
    }
  }

  private void judgeTurn(Member member, History history, boolean isBehind, boolean paces) {
    boolean goesOn = isBehind && history.starts == member.starts();
    history.starts = member.starts();
    history.turnSeconds =
        goesOn && (paces || history.turnSeconds > 0) ? history.turnSeconds + 1 : 0;
    if (paces && history.turnSeconds > PACING_SECONDS) {
      String sentence = member + " still paces after " + history.turnSeconds + " s";
      cluster.verdict().fail("V5", sentence);
    } else {
      isUndecided |= paces && goesOn;
    }
  }

  /** A member without a connection has no warning, but the status shows it, and it has an alert. */
  private boolean names(NodeDetails view, NodeId member) {
    NodeId viewer = view.identity().node();
    PeerStatus peer = view.peers().get(member);
    boolean isHealthy = cluster.healthy().stream().anyMatch(it -> it.nodeId().equals(viewer));
    return (isHealthy && peer != null && !peer.isConnected())
        || view.warnings().stream()
            .filter(it -> !UNRELATED.contains(it.code()))
            .anyMatch(it -> it.peer().orElse(viewer).equals(member));
  }
}
