package io.github.multipaxos.node.storage;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.spi.DurableLog;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Handles log failures and resource shortages, such as a full disk. A failure stops the node.
 * During a shortage the node accepts no new commands from its clients.
 */
public final class LogAlarm implements DurableLog.FailureListener {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final FailStop failStop;
  private @Nullable String shortage;
  private @Nullable Consumer<Optional<String>> onShortage;

  public LogAlarm(FailStop failStop) {
    this.failStop = failStop;
  }

  /**
   * Sets the callback for shortages. It receives the reason when a shortage begins, and an empty
   * value when the shortage ends. If a shortage was reported while the log was being opened, the
   * callback receives it at once.
   */
  public synchronized void setShortageListener(Consumer<Optional<String>> onShortage) {
    this.onShortage = onShortage;
    if (shortage != null) {
      onShortage.accept(Optional.of(shortage));
    }
  }

  @Override
  public void failed(String reason, Throwable cause) {
    if (FailStop.isFatal(cause)) { // such as an OutOfMemoryError: not a disk failure
      failStop.onError("log", cause);
    } else {
      failStop.fail(reason, cause);
    }
  }

  @Override
  public synchronized void shortage(String reason) {
    if (!reason.equals(shortage)) {
      shortage = reason;
      LOG.error("rejects new commands until the shortage ends reason={}", reason);
    }
    if (onShortage != null) {
      onShortage.accept(Optional.of(reason));
    }
  }

  @Override
  public synchronized void shortageEnded() {
    if (shortage != null) {
      LOG.info("the shortage has ended, accepts commands again reason={}", shortage);
      shortage = null;
      if (onShortage != null) {
        onShortage.accept(Optional.empty());
      }
    }
  }
}
