package io.github.multipaxos.testkit.scenario;

import java.util.List;

/** Directives that let time pass. */
final class TimeDirectives {

  static final List<Directive> ALL =
      List.of(
          new Directive("tick N|all [TIMES]", TimeDirectives::tick),
          new Directive("pause N TICKS", TimeDirectives::pause),
          new Directive("stabilize [ticks=N] [brief]", TimeDirectives::stabilize));

  private TimeDirectives() {}

  private static void tick(ScenarioRun run, Words words) {
    ScriptedCluster cluster = run.cluster();
    String target = words.next("a node, or `all`,");
    int times = words.nextNumber(1);
    words.end();
    for (int i = 0; i < times; i++) {
      if (target.equals("all")) {
        tickAll(cluster);
      } else {
        cluster.nodeUp(Words.node(target)).pass(1);
      }
    }
  }

  private static void tickAll(ScriptedCluster cluster) {
    cluster.nodes().stream().filter(ScriptedNode::isUp).forEach(node -> node.pass(1));
  }

  /** Pauses a process: many ticks pass, and the node learns of them in one step. */
  private static void pause(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    long ticks = Words.number(words.next("the number of ticks"));
    words.end();
    node.pass(ticks);
  }

  /**
   * Delivers all messages. Then, the given number of times, ticks all clocks and delivers all
   * messages again.
   */
  private static void stabilize(ScenarioRun run, Words words) {
    long ticks = words.option("ticks", 0);
    if (words.take("brief")) {
      run.transcript().detail(Transcript.Detail.BRIEF);
    }
    words.end();
    run.cluster().stabilize();
    for (long i = 0; i < ticks; i++) {
      tickAll(run.cluster());
      run.cluster().stabilize();
    }
  }
}
