package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.protocol.step.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Directives for the clients of a node. */
final class ClientDirectives {

  static final List<Directive> ALL =
      List.of(
          new Directive(
              "propose N x=red [y=blue …] [within TICKS] [filled BYTES]",
              ClientDirectives::propose),
          new Directive("read N [lease] [stale TICKS] [within TICKS]", ClientDirectives::read),
          new Directive("close N", ClientDirectives::close));

  /** The deadline of an operation if the scenario does not set one. */
  private static final long DEFAULT_DEADLINE_TICKS = 1000;

  private ClientDirectives() {}

  private static void propose(ScenarioRun run, Words words) {
    long within = words.takeAfter("within").map(Words::number).orElse(DEFAULT_DEADLINE_TICKS);
    long bytes = words.takeAfter("filled").map(Words::number).orElse(0L);
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    List<Event> proposals = new ArrayList<>();
    proposals.add(node.clients().propose(words.next("a command"), bytes, within));
    for (String command : words.rest()) {
      proposals.add(node.clients().propose(command, bytes, within));
    }
    node.step(proposals);
  }

  private static void read(ScenarioRun run, Words words) {
    long within = words.takeAfter("within").map(Words::number).orElse(DEFAULT_DEADLINE_TICKS);
    Optional<Long> staleTicks = words.takeAfter("stale").map(Words::number);
    boolean isLeased = words.take("lease");
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    Event read =
        staleTicks.isPresent()
            ? node.clients().readStale(staleTicks.get(), within)
            : isLeased ? node.clients().readLeased(within) : node.clients().read(within);
    node.step(List.of(read));
  }

  private static void close(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    node.step(List.of(new Event.Closing()));
  }
}
