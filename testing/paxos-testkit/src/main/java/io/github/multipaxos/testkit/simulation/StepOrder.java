package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.simulation.engine.CoreObserver;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports the durable records and the vows of a step after the step itself. A node that syncs its
 * log during an iteration has already sent the vows when it reports the step.
 */
final class StepOrder implements RunObserver<Object, Object>, CoreObserver {

  private final RunObserver<?, ?> observer;
  private final CoreObserver core;
  private final List<Runnable> delayed = new ArrayList<>();
  private @Nullable NodeId iterating;

  StepOrder(RunObserver<?, ?> observer) {
    this.observer = observer;
    this.core = observer instanceof CoreObserver both ? both : new CoreObserver() {};
  }

  /** Begins an iteration of that node. One node at a time runs an iteration. */
  void beginIteration(NodeId node) {
    iterating = node;
  }

  @Override
  public void onStep(NodeId node, Effects effects) {
    core.onStep(node, effects);
    endIteration();
  }

  /** Ends the iteration. It may have made no step. */
  void endIteration() {
    iterating = null;
    delayed.forEach(Runnable::run);
    delayed.clear();
  }

  @Override
  public void onChosen(NodeId node, Effects.ChosenDecree chosen) {
    core.onChosen(node, chosen);
  }

  @Override
  public void onDurable(NodeId node, LogRecord record) {
    report(node, () -> observer.onDurable(node, record));
  }

  @Override
  public void onSend(NodeId from, NodeId to, Message message) {
    if (message instanceof Message.Vow) {
      report(from, () -> observer.onSend(from, to, message));
    } else {
      observer.onSend(from, to, message);
    }
  }

  @Override
  public void onLogRead(NodeId node, List<LogRecord> found) {
    observer.onLogRead(node, found);
  }

  private void report(NodeId node, Runnable event) {
    if (node.equals(iterating)) {
      delayed.add(event);
    } else {
      event.run();
    }
  }
}
