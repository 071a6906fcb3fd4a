package io.github.multipaxos.node.base;

/**
 * An internal thread of a node. Code on such a thread must not wait for a future of the node, which
 * could deadlock.
 */
public final class NodeThread extends Thread {

  private final NodeSettings<?, ?> node;
  private final boolean hasLargeStack;

  public NodeThread(NodeSettings<?, ?> node, String threadRole, Runnable task) {
    this(node, threadRole, task, 0);
  }

  /** Creates a thread with a stack of this size; 0 for the default. */
  public NodeThread(NodeSettings<?, ?> node, String threadRole, Runnable task, long stackBytes) {
    super(null, task, node.threadName(threadRole), stackBytes);
    this.node = node;
    this.hasLargeStack = stackBytes > 0;
  }

  public boolean isOf(NodeSettings<?, ?> other) {
    return node == other;
  }

  /**
   * Returns a placeholder for a large stack, because the JVM would pause all threads to walk it.
   */
  @Override
  public StackTraceElement[] getStackTrace() {
    return hasLargeStack
        ? new StackTraceElement[] {
          new StackTraceElement("a second run after a stack overflow", "", "too deep to show", -1)
        }
        : super.getStackTrace();
  }
}
