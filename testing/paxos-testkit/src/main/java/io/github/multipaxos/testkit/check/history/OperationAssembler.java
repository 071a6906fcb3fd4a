package io.github.multipaxos.testkit.check.history;

import io.github.multipaxos.testkit.check.Operation;
import io.github.multipaxos.testkit.check.history.HistoryEvent.Type;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Combines the events of a history into operations. */
final class OperationAssembler {

  private final HistoryReader reader;
  private final Map<Integer, Operation<Call, Answer>> inFlight = new HashMap<>();
  private final Map<String, String> names = new HashMap<>();
  private final List<Operation<Call, Answer>> operations = new ArrayList<>();
  private final List<Operation<Call, Answer>> failed = new ArrayList<>();
  private long lastNanos = Long.MIN_VALUE;

  OperationAssembler(HistoryReader reader) {
    this.reader = reader;
  }

  RecordedHistory read() throws IOException {
    for (HistoryEvent event = reader.next(); event != null; event = reader.next()) {
      checkTime(event.nanos());
      if (event.type() == Type.INVOKE) {
        invoke(event);
      } else {
        complete(event);
      }
    }
    reader.requireValues();
    inFlight.values().stream()
        .sorted(Comparator.comparingLong(operation -> operation.input().line()))
        .forEach(operations::add);
    if (operations.isEmpty() && failed.isEmpty()) {
      throw reader.malformed(
          "the history has no events, so there is nothing to check; make sure that the recorder has run and has closed the file");
    }
    return new RecordedHistory(operations, failed);
  }

  private void checkTime(long nanos) throws MalformedHistoryException {
    if (nanos < lastNanos) {
      throw reader.malformed("the time goes back; sort the lines by \"time\"");
    } else if (nanos == Operation.NEVER) {
      throw reader.malformed(
          "the time " + nanos + " is reserved for operations that never return; use smaller times");
    }
    lastNanos = nanos;
  }

  private void invoke(HistoryEvent event) throws MalformedHistoryException {
    Call call = new Call(shared(event.op()), shared(event.key()), event.value(), reader.line());
    Operation<Call, Answer> begun = Operation.unknown(event.process(), call, event.nanos());
    Operation<Call, Answer> other = inFlight.put(event.process(), begun);
    if (other != null) {
      throw reader.malformed(
          "process "
              + event.process()
              + " invokes an operation while "
              + other.input()
              + " is in flight; if the client gave up, write an info event first");
    }
  }

  private void complete(HistoryEvent event) throws MalformedHistoryException {
    Operation<Call, Answer> begun = inFlight.remove(event.process());
    if (begun == null || !begun.input().op().equals(event.op())) {
      throw reader.malformed(
          "process "
              + event.process()
              + " has no "
              + Texts.brief(event.op())
              + " in flight; write an invoke before each ok, fail or info");
    }
    if (!event.key().isEmpty() && !event.key().equals(begun.input().key())) {
      throw reader.malformed(
          "the key differs from that of " + begun.input() + ", which this event completes");
    }
    switch (event.type()) {
      case OK -> operations.add(answered(begun, event));
      case FAIL -> failed.add(begun);
      default -> operations.add(begun);
    }
  }

  private Operation<Call, Answer> answered(Operation<Call, Answer> begun, HistoryEvent event) {
    @Nullable Object value = event.value();
    return new Operation<>(
        begun.process(),
        begun.input(),
        new Answer(value, reader.line()),
        begun.invokedNanos(),
        event.nanos());
  }

  /** Returns one shared instance for equal strings, because long histories repeat few names. */
  private String shared(String text) {
    String known = names.putIfAbsent(text, text);
    return known == null ? text : known;
  }
}
