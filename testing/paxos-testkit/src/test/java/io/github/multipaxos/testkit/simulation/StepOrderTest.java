package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.simulation.engine.CoreObserver;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepOrderTest {

  /** Counts the records and vows that were reported before the step that they belong to. */
  private static final class Early implements RunObserver<Long, Long>, CoreObserver {
    private final Map<Object, Boolean> stepped = new IdentityHashMap<>();
    private final List<Object> early = new ArrayList<>();
    private long durable;

    @Override
    public void onStep(NodeId node, Effects effects) {
      effects.records().forEach(record -> stepped.put(record, true));
      effects.vows().stream().map(Envelope::message).forEach(vow -> stepped.put(vow, true));
    }

    @Override
    public void onDurable(NodeId node, LogRecord record) {
      durable++;
      requireStepped(record);
    }

    @Override
    public void onSend(NodeId from, NodeId to, Message message) {
      if (message instanceof Vow) {
        requireStepped(message);
      }
    }

    private void requireStepped(Object thing) {
      if (!stepped.containsKey(thing)) {
        early.add(thing);
      }
    }
  }

  /** Only a sole voter syncs within its step. */
  @Test
  void reportsWhatAStepCausesAfterTheStep() {
    Early observer = new Early();

    Report report =
        Simulation.of(1, SimulationTest.Counter::new)
            .commands(Codec.longs(), random -> 1L)
            .faults(Faults.none())
            .observer(observer)
            .run();

    assertThat(report.coverage().counts()).containsKey("log synced during the iteration");
    assertThat(observer.durable).isPositive();
    assertThat(observer.early).isEmpty();
  }
}
