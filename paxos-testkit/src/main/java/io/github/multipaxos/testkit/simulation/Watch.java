package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RunObserver} with other method names.
 *
 * @param <C> the command type
 * @param <R> the result type
 * @deprecated Use {@link RunObserver}.
 */
@Deprecated
public interface Watch<C, R> extends RunObserver<C, R> {

  /** Receives the calls of {@link #onSend}. */
  default void sends(NodeId from, NodeId to, Message message) {}

  @Override
  default void onSend(NodeId from, NodeId to, Message message) {
    sends(from, to, message);
  }

  /** Receives the calls of {@link #onDurable}. */
  default void isDurable(NodeId node, LogRecord record) {}

  @Override
  default void onDurable(NodeId node, LogRecord record) {
    isDurable(node, record);
  }

  /** Receives the calls of {@link #onProcessEnd}. */
  default void ends(NodeId node) {}

  @Override
  default void onProcessEnd(NodeId node) {
    ends(node);
  }

  /** Receives the calls of {@link #onProcessStart}. */
  default void starts(NodeId node) {}

  @Override
  default void onProcessStart(NodeId node) {
    starts(node);
  }

  /** Receives the calls of {@link #onLogRead}. */
  default void finds(NodeId node, List<LogRecord> found) {}

  @Override
  default void onLogRead(NodeId node, List<LogRecord> found) {
    finds(node, found);
  }

  /** Receives the calls of {@link #onRequest}. */
  default void asks(long operation, int client, @Nullable C command, long nanos) {}

  @Override
  default void onRequest(long operation, int client, @Nullable C command, long nanos) {
    asks(operation, client, command, nanos);
  }

  /** Receives the calls of {@link #onAnswer}. */
  default void answers(long operation, @Nullable R result, long nanos) {}

  @Override
  default void onAnswer(long operation, @Nullable R result, long nanos) {
    answers(operation, result, nanos);
  }

  /** Receives the calls of {@link #onRejected}. */
  default void rejects(long operation, long nanos) {}

  @Override
  default void onRejected(long operation, long nanos) {
    rejects(operation, nanos);
  }

  /** Receives the calls of {@link #onUnknown}. */
  default void losesTrackOf(long operation, long nanos) {}

  @Override
  default void onUnknown(long operation, long nanos) {
    losesTrackOf(operation, nanos);
  }
}
