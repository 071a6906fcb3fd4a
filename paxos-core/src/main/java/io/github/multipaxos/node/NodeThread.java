package io.github.multipaxos.node;

/**
 * A thread that a node needs to make progress. Code on such a thread must not wait for a future of
 * the node.
 */
final class NodeThread extends Thread {

  private final NodeSettings<?, ?> node;

  NodeThread(NodeSettings<?, ?> node, String threadRole, Runnable task) {
    super(task, node.threadName(threadRole));
    this.node = node;
  }

  boolean isOf(NodeSettings<?, ?> other) {
    return node == other;
  }
}
