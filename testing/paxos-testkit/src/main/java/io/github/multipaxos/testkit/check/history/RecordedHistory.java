package io.github.multipaxos.testkit.check.history;

import io.github.multipaxos.testkit.check.Operation;
import java.io.IOException;
import java.util.List;

/**
 * The operations of a history, as a file contains them.
 *
 * @param operations the operations that took effect or may have done so
 * @param failed the operations that certainly did not take effect, represented as operations with
 *     an unknown outcome
 */
public record RecordedHistory(
    List<Operation<Call, Answer>> operations, List<Operation<Call, Answer>> failed) {

  /**
   * Reads a whole history. An operation that is never completed has an unknown outcome.
   *
   * @throws MalformedHistoryException if the input is not a valid history, or has no events
   */
  public static RecordedHistory read(HistoryReader reader) throws IOException {
    return new OperationAssembler(reader).read();
  }
}
