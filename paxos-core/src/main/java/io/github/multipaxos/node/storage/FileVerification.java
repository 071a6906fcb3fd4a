package io.github.multipaxos.node.storage;

import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.node.base.FailStop;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Verifies the linked files of snapshots in the background, a little for each call (rule L17). A
 * damaged one stops the node, because the state machine uses the same file.
 */
public final class FileVerification {

  private final FileSnapshots files;
  private final Executor executor;
  private final FailStop failStop;
  private final AtomicBoolean isRunning = new AtomicBoolean();

  public FileVerification(FileSnapshots files, Executor executor, FailStop failStop) {
    this.files = files;
    this.executor = executor;
    this.failStop = failStop;
  }

  /** Starts the next step, unless one is running, and returns whether it has. Never blocks. */
  public boolean proceed(long nanos) {
    if (files.hasLinkedFiles() && isRunning.compareAndSet(false, true)) {
      try {
        executor.execute(() -> verify(nanos));
        return true;
      } catch (RejectedExecutionException e) {
        // The node is closing.
      }
    }
    return false;
  }

  /** Returns whether the last step has read a piece, so that the next is likely to. */
  public boolean isUnderWay() {
    return files.isVerifying();
  }

  private void verify(long nanos) {
    try {
      files.verifySome(nanos).ifPresent(this::stop);
    } finally {
      isRunning.set(false);
    }
  }

  private void stop(String damage) {
    failStop.fail(
        "a file of the state is damaged: "
            + damage
            + ". Check the disk, and that the store changes no file that it has linked. Then"
            + " restart the node: it uses an older snapshot, or fetches one from a peer");
  }
}
