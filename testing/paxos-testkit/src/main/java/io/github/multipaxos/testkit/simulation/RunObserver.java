package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Observes the events of a run, in the order in which they happen. Must not affect the run.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public interface RunObserver<C, R> {

  /** A node sends a message. */
  default void onSend(NodeId from, NodeId to, Message message) {}

  /** A record is durable on the disk of a node. */
  default void onDurable(NodeId node, LogRecord record) {}

  /** The process of a node has ended. */
  default void onProcessEnd(NodeId node) {}

  /** The process of a node starts. */
  default void onProcessStart(NodeId node) {}

  /** A node that starts has read its log, with these records and marks of lost records. */
  default void onLogRead(NodeId node, List<LogRecord> found) {}

  /**
   * A term begins on a node, in which {@code PaxosNode.whileLeading} would run its task with this
   * token. The term of a deposed leader may overlap those of its successors, and even begin after
   * them.
   */
  default void onTermStart(NodeId node, long token) {}

  /** A term ends: its leader task would be interrupted, or its process has ended. */
  default void onTermEnd(NodeId node, long token) {}

  /** A client starts an operation. */
  default void onRequest(long operation, int client, @Nullable C command, long nanos) {}

  /** An operation is answered. */
  default void onAnswer(long operation, @Nullable R result, long nanos) {}

  /** An operation is rejected, and has no effect. */
  default void onRejected(long operation, long nanos) {}

  /** The outcome of an operation is unknown, or it was a read whose answer may be stale. */
  default void onUnknown(long operation, long nanos) {}
}
