package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.state.skip.AppliedMark.Past;
import io.github.multipaxos.wrapper.CallName;
import io.github.multipaxos.wrapper.CommandName;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Follows the applier through the transactions of one request, and fails those that the setting
 * {@code fail-calls} names (rule BD11). The watchdog may ask about a call that has run for long.
 */
public final class CallCursor {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final List<CallName> named;
  private int number;
  private boolean isInCall;
  private @Nullable String handler;

  CallCursor(List<CallName> named) {
    this.named = named;
  }

  /** Begins a request, which is not the continuation of an interrupted one. */
  public void onRequest() {
    number = 0;
  }

  /** Begins the next call of the request at the cursor, and returns whether it may run. */
  public boolean begin(@Nullable String ofHandler, SlotCursor<?> at) {
    number++;
    isInCall = true;
    handler = ofHandler;
    VarHandle.releaseFence();
    for (int i = 0; i < named.size(); i++) {
      if (named.get(i).request().slot() == at.place().slot() && named.get(i).equals(nameAt(at))) {
        LOG.warn("fails {} without running it, as fail-calls says name={}", what(), named.get(i));
        return false;
      }
    }
    return true;
  }

  public void end() {
    isInCall = false;
  }

  /** Logs every name, because a member on which the call succeeds needs it to replay its log. */
  public void onSecondOverflow(SlotCursor<?> at) {
    LOG.warn("{} has overflowed tables.stack, and is undone name={}", what(), nameAt(at));
  }

  private CallName nameAt(SlotCursor<?> at) {
    return new CallName(Objects.requireNonNull(at.running()).name(), number);
  }

  private String what() {
    return Objects.requireNonNullElse(handler, "a command");
  }

  /** Returns whether the application is in a call that skipping the command would not avoid. */
  boolean isInHandler() {
    return isInCall && handler != null;
  }

  /** Returns the name of the present call as words to append, or nothing outside a call. */
  String label(CommandName request) {
    return isInCall ? ", call " + new CallName(request, number) : "";
  }

  /** Returns what an operator can do about the handler that hangs or has failed. */
  String advice(CommandName request, Past past) {
    CallName name = new CallName(request, number);
    String start = "The call is " + what() + ", so skipping the command does not help. ";
    if (past == Past.APPLIED || past == Past.PASSED_BY_PEER) {
      return start
          + "This node or a peer has got past the call: restart this node with the release, the"
          + " heap and the setting fail-calls with which that was done.";
    }
    return start
        + "First deploy a correction. The last resort is to fail the call, which parks a timer and"
        + " drops the work of onSessionEnd(). Only if no member has ever got past it, restart all"
        + " replicas with the setting fail-calls="
        + Stream.concat(named.stream(), Stream.of(name))
            .distinct()
            .map(CallName::toString)
            .collect(Collectors.joining(","))
        + " (docs/operate/runbook.md#a-timer-or-another-call-of-tables-stops-every-member).";
  }
}
