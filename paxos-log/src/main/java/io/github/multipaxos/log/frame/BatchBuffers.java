package io.github.multipaxos.log.frame;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The direct buffers that the encoders of many logs share. A log needs one only while it writes a
 * batch, so the memory depends on the number of writers and not on that of logs. Thread-safe.
 */
public final class BatchBuffers {

  private static final int MAX_KEPT = 8;

  private final Deque<ByteBuffer> free = new ArrayDeque<>();

  synchronized @Nullable ByteBuffer poll() {
    return free.pollFirst(); // the latest, which is the most likely to be in the CPU's cache
  }

  synchronized void offer(ByteBuffer buffer) {
    if (free.size() < MAX_KEPT) {
      free.addFirst(buffer);
    }
  }
}
