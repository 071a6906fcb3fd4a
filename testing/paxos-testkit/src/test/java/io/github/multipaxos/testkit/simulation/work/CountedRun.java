package io.github.multipaxos.testkit.simulation.work;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.testkit.check.KeyValue.Input;
import io.github.multipaxos.testkit.check.KeyValue.Output;
import io.github.multipaxos.testkit.simulation.Finding;
import io.github.multipaxos.testkit.simulation.RunObserver;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import io.github.multipaxos.testkit.simulation.engine.CoreObserver;
import io.github.multipaxos.testkit.simulation.suite.Suite;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * Runs a seed in which nodes are away for long under load. Fails if a step does more work than its
 * events and its effects explain (invariant I25). Returns how many slots a node was behind when it
 * voted, at most. Public, because {@link StepCounter} loads it.
 */
public final class CountedRun
    implements LongUnaryOperator, RunObserver<Input, Output>, CoreObserver {

  /** The most calls and iterations for each element of a step. About 200 are needed. */
  private static final long PER_ELEMENT = 300;

  private final Map<NodeId, Long> chosenThrough = new HashMap<>();
  private long mostBehind;

  /**
   * Runs the seed.
   *
   * @throws SimulationFailure if an invariant is violated
   */
  @Override
  public long applyAsLong(long seed) {
    Optional<Finding> finding = Suite.lagging(seed).observer(this).attempt().finding();
    if (finding.isPresent()) {
      throw finding.get().failure();
    }
    return mostBehind;
  }

  @Override
  public void onStep(NodeId node, Effects effects) {
    long work = StepCounter.count();
    long elements = elementsIn(effects);
    for (Object event : StepCounter.events()) {
      elements += elementsIn((Event) event);
      observeLag(node, (Event) event);
    }
    if (work > PER_ELEMENT * elements) {
      throw new SimulationFailure(
          "I25",
          String.format(
              "a step of node %s takes %s calls and iterations, more than the limit of %s for its"
                  + " %s elements; the events are %s",
              node, work, PER_ELEMENT * elements, elements, StepCounter.events()));
    }
  }

  private void observeLag(NodeId node, Event event) {
    if (event instanceof Event.Received received && received.message() instanceof Accept accept) {
      long behind = accept.slot() - chosenThrough.getOrDefault(node, 0L);
      mostBehind = Math.max(mostBehind, behind);
    }
  }

  @Override
  public void onChosen(NodeId node, Effects.ChosenDecree chosen) {
    chosenThrough.put(node, chosen.slot());
  }

  private static long elementsIn(Effects effects) {
    long elements =
        1L + effects.messages().size() + effects.records().size() + effects.vows().size();
    for (Effects.ChosenDecree chosen : effects.chosen()) {
      elements += elementsIn(chosen.decree());
    }
    return elements + effects.outcomes().size() + effects.reads().size();
  }

  private static long elementsIn(Event event) {
    return event instanceof Event.Received received ? elementsIn(received.message()) : 1;
  }

  private static long elementsIn(Message message) {
    if (message instanceof Accept accept) {
      return elementsIn(accept.decree());
    } else if (message instanceof Decrees decrees) {
      return 1 + decrees.decrees().stream().mapToLong(CountedRun::elementsIn).sum();
    } else if (message instanceof Promise promise) {
      return 1 + promise.votes().size();
    } else if (message instanceof Forward forward) {
      return 1 + forward.commands().size();
    }
    return 1;
  }

  private static long elementsIn(Decree decree) {
    return decree instanceof Decree.CommandBatch commands ? 1 + commands.commands().size() : 1;
  }
}
