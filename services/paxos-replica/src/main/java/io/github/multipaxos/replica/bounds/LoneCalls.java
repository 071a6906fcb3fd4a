package io.github.multipaxos.replica.bounds;

import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.TableLimits;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Stands in for the node of a machine that a test or a simulation calls by itself. */
public record LoneCalls(
    boolean mustTimersAdvance, boolean mayTimersRepeat, boolean hasKeyRows, boolean isLossless)
    implements Calls {

  private static final TableLimits LIMITS = TableLimits.defaults();

  public LoneCalls(boolean mustTimersAdvance, boolean mayTimersRepeat) {
    this(mustTimersAdvance, mayTimersRepeat, /* hasKeyRows= */ true, /* isLossless= */ true);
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
  public void onLargeStack(Runnable task) {
    LargeStack.runToEnd(new Thread(null, task, "paxos-stack", LIMITS.stackBytes()));
  }

  @Override
  public boolean isSkipped(ByteBuffer retryKey) {
    return false;
  }

  @Override
  public TableLimits limits() {
    return LIMITS;
  }
}
