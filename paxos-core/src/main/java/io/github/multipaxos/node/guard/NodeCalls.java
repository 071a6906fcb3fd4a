package io.github.multipaxos.node.guard;

import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.HostedWork;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.NodeThread;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.state.skip.BadCommands;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.TableLimits;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects the transactions of tables with the guards and the settings of their node. */
record NodeCalls(
    NodeSettings<?, ?> settings, UserCode userCode, BadCommands<?> bad, Supplier<Versions> versions)
    implements Calls {

  NodeCalls {
    LargeStack.expectCallsWith(settings.attachments().tables().stackBytes());
  }

  @Override
  public boolean begin(@Nullable String handler) {
    return bad.calls().begin(handler, bad.cursor());
  }

  @Override
  public void end() {
    bad.calls().end();
  }

  @Override
  public void onSecondOverflow() {
    bad.calls().onSecondOverflow(bad.cursor());
  }

  @Override
  public void onLargeStack(Runnable task) {
    // The trial of a command runs inside a query.
    Activity activity =
        userCode.queries().worker() != null ? userCode.queries() : userCode.stateMachine();
    Runnable moved =
        () -> {
          takeOver(activity);
          task.run();
        };
    LargeStack.runToEnd(
        new NodeThread(settings, "stack", HostedWork.inherit(moved), limits().stackBytes()));
    takeOver(activity);
  }

  /** Points the watchdog, and the guard against proposals, at the calling thread. */
  private void takeOver(Activity activity) {
    bad.cursor().moveToCurrentThread();
    activity.end();
    activity.begin();
  }

  @Override
  public boolean mustTimersAdvance() {
    return LevelRules.of(versions.get()).hasBounds();
  }

  @Override
  public boolean mayTimersRepeat() {
    return LevelRules.of(versions.get()).hasReleaseChecks();
  }

  @Override
  public boolean hasTimerTurns() {
    return LevelRules.of(versions.get()).hasTimerTurns();
  }

  @Override
  public boolean hasKeyRows() {
    return LevelRules.of(versions.get()).hasKeyRows();
  }

  @Override
  public boolean isLossless() {
    return LevelRules.of(versions.get()).isLossless();
  }

  @Override
  public boolean isSkipped(ByteBuffer retryKey) {
    return bad.skips().containsRetryKey(retryKey);
  }

  @Override
  public TableLimits limits() {
    return settings.attachments().tables();
  }
}
