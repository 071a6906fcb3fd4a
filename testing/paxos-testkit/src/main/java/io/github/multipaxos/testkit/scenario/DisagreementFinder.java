package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks a cluster with a broken rule for the one thing that matters to clients: no two nodes apply
 * different decrees in the same slot. The finer rules of the {@link AgreementChecker} fail as soon
 * as the rule is broken, long before that.
 */
final class DisagreementFinder extends AgreementChecker {

  private final Map<Long, AppliedDecree> bySlot = new TreeMap<>();

  private record AppliedDecree(NodeId node, Decree decree) {}

  DisagreementFinder(Membership membership) {
    super(membership);
  }

  @Override
  void onDurable(NodeId node, LogRecord record) {}

  @Override
  void onLearnt(NodeId node, long slot, Decree decree) {
    epochs().add(slot, decree);
    AppliedDecree first = bySlot.putIfAbsent(slot, new AppliedDecree(node, decree));
    if (first != null) {
      require(
          first.decree.equals(decree),
          "agreement: in slot %s, node %s has applied %s and node %s applies %s",
          slot,
          first.node,
          ValueFormatter.of(first.decree),
          node,
          ValueFormatter.of(decree));
    }
  }

  @Override
  void check(ScriptedNode node) {}
}
