package io.github.multipaxos.transport.netty.mesh;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Applies back-pressure: stops reading from all peers when the node has too many messages waiting,
 * and continues when the node calls {@link #resume}.
 *
 * <p>Another thread may call {@link #resume} between the moment when the node reports that it is
 * full and the moment when the event loop stops reading. A {@code resume} that arrives before the
 * pause would have no effect, and reading would stay paused. To avoid missing a call of {@code
 * resume}, the gate counts these calls. After pausing, the event loop resumes at once if the count
 * shows that {@code resume} was called in the meantime.
 */
final class ReadGate {

  private final EventLoops loops;
  private final Set<Connection> readers = new LinkedHashSet<>();
  private final AtomicLong resumes = new AtomicLong();
  private final AtomicBoolean opening = new AtomicBoolean();
  private volatile boolean paused;

  ReadGate(EventLoops loops) {
    this.loops = loops;
  }

  /** Adds a connection, which pauses and resumes together with the others. */
  void add(Connection reader) {
    readers.add(reader);
    if (paused) {
      reader.setAutoRead(false);
    }
  }

  /** Removes a connection that was closed. */
  void remove(Connection reader) {
    readers.remove(reader);
  }

  /**
   * Returns the number of {@link #resume} calls so far, to be passed to {@link #pause}. Call it
   * before delivering a received message to the node, so that a concurrent {@code resume} is not
   * missed.
   */
  long mark() {
    return resumes.get();
  }

  /** Stops reading, unless {@link #resume} has been called since {@code mark} was taken. */
  void pause(long mark) {
    if (!paused) {
      paused = true;
      readers.forEach(reader -> reader.setAutoRead(false));
    }
    if (resumes.get() != mark) {
      open();
    }
  }

  /** Resumes reading. Called by any thread. */
  void resume() {
    resumes.incrementAndGet();
    if (paused && opening.compareAndSet(false, true)) {
      loops.execute(this::open);
    }
  }

  private void open() {
    opening.set(false);
    if (paused) {
      paused = false;
      readers.forEach(reader -> reader.setAutoRead(true));
    }
  }
}
