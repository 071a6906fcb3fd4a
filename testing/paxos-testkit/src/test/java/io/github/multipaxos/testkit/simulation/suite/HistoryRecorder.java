package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.testkit.check.KeyValue.Input;
import io.github.multipaxos.testkit.check.KeyValue.Output;
import io.github.multipaxos.testkit.check.Operation;
import io.github.multipaxos.testkit.simulation.RunObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Records the history of all operations, for a checker that knows nothing else. */
final class HistoryRecorder implements RunObserver<Input, Output> {

  private final SortedMap<Long, OpenCall> inFlight = new TreeMap<>();
  private final List<Operation<Input, Output>> completed = new ArrayList<>();

  private record OpenCall(int client, Input input, long nanos) {}

  @Override
  public void onRequest(long operation, int client, @Nullable Input command, long nanos) {
    inFlight.put(operation, new OpenCall(client, command, nanos));
  }

  @Override
  public void onAnswer(long operation, @Nullable Output result, long nanos) {
    OpenCall asked = inFlight.remove(operation);
    completed.add(new Operation<>(asked.client, asked.input, result, asked.nanos, nanos));
  }

  @Override
  public void onRejected(long operation, long nanos) {
    inFlight.remove(operation);
  }

  /** Returns the history. Operations without an answer may have been applied. */
  List<Operation<Input, Output>> history() {
    List<Operation<Input, Output>> history = new ArrayList<>(completed);
    for (OpenCall asked : inFlight.values()) {
      history.add(Operation.unknown(asked.client, asked.input, asked.nanos));
    }
    return history;
  }
}
