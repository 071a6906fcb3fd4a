package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import java.util.List;

/** Directives for elections and leadership transfers. */
final class ElectionDirectives {

  static final List<Directive> ALL =
      List.of(
          new Directive("campaign N", ElectionDirectives::campaign),
          new Directive("elect N [brief]", ElectionDirectives::elect),
          new Directive("transfer N [to M]", ElectionDirectives::transferLeadership));

  private ElectionDirectives() {}

  private static void campaign(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    Campaign.campaign(run.cluster(), node);
  }

  private static void elect(ScenarioRun run, Words words) {
    if (words.take("brief")) {
      run.transcript().detail(Transcript.Detail.BRIEF);
    }
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    Campaign.elect(run.cluster(), node);
  }

  private static void transferLeadership(ScenarioRun run, Words words) {
    NodeId target = words.takeAfter("to").map(Words::node).orElse(NodeId.NOBODY);
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    node.step(List.of(new Event.TransferLeadership(target)));
  }
}
