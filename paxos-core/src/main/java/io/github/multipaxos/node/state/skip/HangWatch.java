package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.state.skip.SlotCursor.Place;
import io.github.multipaxos.node.state.skip.SlotCursor.Running;
import io.github.multipaxos.wrapper.CommandName;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reports a command from which the codec or the state machine does not return, and how to skip it
 * (rule L18). The node keeps running, because the command may only be slow.
 *
 * @param <C> the command type
 */
final class HangWatch<C> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** Checks are counted instead of time, so that a pause of the process is not a hang. */
  private static final int CHECKS_PER_SECOND = 10;

  private static final int FIRST_REPORT = 15 * CHECKS_PER_SECOND;
  private static final int MAX_FRAMES = 12;

  /** The methods that sessions and participants call whatever the command at hand is. */
  private static final Set<String> UPKEEP =
      Set.of("onTime", "onSessionEnd", "mayRenew", "commit", "rollback");

  private final BadCommands<C> bad;
  private Place place = Place.NONE;
  private long checks;
  private long nextReport;
  private volatile @Nullable NodeWarning warning;

  HangWatch(BadCommands<C> bad) {
    this.bad = bad;
  }

  /** Called by any thread. */
  Optional<NodeWarning> warning() {
    return Optional.ofNullable(warning);
  }

  /** Called by the watchdog, about ten times a second. */
  void check() {
    SlotCursor<C> cursor = bad.cursor();
    Place now = cursor.runningPlace();
    if (!now.equals(place) || now.equals(Place.NONE)) {
      if (warning != null) {
        warning = null;
        LOG.warn("the command at slot {} has ended after all: do not skip it", place.slot());
      }
      place = now;
      checks = 0;
      nextReport = FIRST_REPORT;
    } else if (++checks == 1) {
      bad.mark().saveIfMoved(); // the thread that does so otherwise may be the one that hangs
    } else if (checks >= FIRST_REPORT && checks % CHECKS_PER_SECOND == 0) {
      report(cursor); // anew, because a peer may have got past the command meanwhile
    }
  }

  private void report(SlotCursor<C> cursor) {
    StackTraceElement[] frames = cursor.thread().getStackTrace();
    Running<C> command = cursor.running();
    if (command == null || !command.place().equals(place)) {
      return;
    }
    String text =
        (command.decoded() == null ? "the codec" : "the state machine")
            + " has not returned for "
            + checks / CHECKS_PER_SECOND
            + " seconds from slot "
            + place.slot()
            + ", command "
            + command.run().id(command.index())
            + bad.calls().label(command.name())
            + ". "
            + adviceOn(command, cursor, frames);
    String stack =
        Arrays.stream(frames)
            .limit(MAX_FRAMES)
            .map(StackTraceElement::toString)
            .collect(Collectors.joining(" < "));
    warning = NodeWarning.of(NodeWarning.COMMAND_HANGS, text + " The stack: " + stack);
    if (checks >= nextReport) {
      nextReport *= 2;
      Throwable trace = new Throwable("stack trace of " + cursor.thread().getName());
      trace.setStackTrace(frames);
      LOG.warn("{}", text, trace);
    }
  }

  private String adviceOn(Running<C> command, SlotCursor<C> cursor, StackTraceElement[] frames) {
    if (bad.calls().isInHandler()) {
      return "If the stack shows that it is only slow, wait. "
          + bad.calls().advice(command.name(), bad.mark().pastOf(place));
    } else if (isInUpkeep(frames)) {
      return "No setting helps, because the command is not the cause: deploy a correction.";
    }
    CommandName name = command.decoded() == null ? command.name().undecoded() : command.name();
    SkipAdvice advice =
        bad.adviceOn(command, bad.suspectOf(command, cursor.polls()), bad.describe(command), name);
    return "If the stack shows that it is only slow, wait. "
        + bad.textOf(advice, "fix the code that hangs, then restart the node", "", List.of(name));
  }

  private static boolean isInUpkeep(StackTraceElement[] frames) {
    for (int i = 1; i < frames.length; i++) {
      if (UPKEEP.contains(frames[i - 1].getMethodName())
          && frames[i].getClassName().matches("io\\.github\\.multipaxos\\.(session|commit)\\..*")) {
        return true;
      }
    }
    return false;
  }
}
