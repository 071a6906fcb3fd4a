package io.github.multipaxos.replica.bounds;

import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.QueryPool;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Stands in for the node of a machine that a test or a simulation calls by itself. */
public record LoneCalls(boolean mustTimersAdvance, boolean mayTimersRepeat, boolean hasKeyRows)
    implements Calls {

  public LoneCalls(boolean mustTimersAdvance, boolean mayTimersRepeat) {
    this(mustTimersAdvance, mayTimersRepeat, /* hasKeyRows= */ true);
  }

  @Override
  public boolean begin(@Nullable String handler) {
    return true;
  }

  @Override
  public void end() {}

  @Override
  public void onSecondOverflow() {}

  @Override
  public long stackBytes() {
    return LargeStack.DEFAULT_CALL_BYTES;
  }

  @Override
  public void onLargeStack(Runnable task) {
    LargeStack.runToEnd(new Thread(null, task, "paxos-stack", stackBytes()));
  }

  @Override
  public boolean isSkipped(ByteBuffer retryKey) {
    return false;
  }

  @Override
  public QueryPool queries() {
    return QueryPool.COMMON;
  }
}
