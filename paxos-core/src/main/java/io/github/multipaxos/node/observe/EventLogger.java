package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.AbandonsTransfer;
import io.github.multipaxos.protocol.step.AwaitsUpgrade;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Notice.StepsDown.Cause;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs the {@linkplain Notice notices} and events of a node. Only conditions that need an
 * operator's attention are logged at WARN. Elections and lost connections are part of every
 * restart, so they are logged at INFO, and their ballots at DEBUG. {@link ReadinessLog} names the
 * leader.
 */
public final class EventLogger {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private EventLogger() {}

  /** Logs a notice at the level that {@link NoticeLevels} has given it. */
  public static void write(Notice notice, Level level) {
    if (level == Level.INFO) {
      LOG.debug("{}", notice);
      LOG.atInfo().log(() -> plainText(notice));
    } else {
      LOG.atLevel(level).log("{}", notice);
    }
  }

  static String plainText(Notice notice) {
    if (notice instanceof Notice.StepsDown down) {
      return "steps down reason=\"" + down.reason() + "\"";
    }
    return notice.toString().replaceFirst(" ballot=\\S+", "");
  }

  public static void warn(String sentence) {
    LOG.warn("{}", sentence);
  }

  static Level levelOf(Notice notice) {
    if (notice instanceof MachineNotice.StatesDiffer) {
      return Level.ERROR;
    }
    if (notice instanceof Notice.KeepsLeading keeps) {
      return keeps.target().equals(NodeId.NOBODY) ? Level.INFO : Level.WARN;
    }
    if (notice instanceof Notice.StepsDown down) {
      // With any other reason, a candidate gives up, or the next line names the leader.
      boolean isOwnFault = down.cause() == Cause.PAUSED || down.cause() == Cause.NO_QUORUM;
      return isOwnFault ? Level.INFO : Level.DEBUG;
    }
    if (notice instanceof Notice.LosesSnapshot
        || notice instanceof Notice.RefusesTransfer
        || notice instanceof Notice.CannotBeReplaced
        || notice instanceof MachineNotice.FindsItsDiskSlow
        || notice instanceof Notice.AwaitsVotes
        || notice instanceof Notice.AwaitsVoters
        || notice instanceof AwaitsUpgrade
        || notice instanceof AbandonsTransfer
        || notice instanceof MachineNotice.ClockDiffers
        || notice instanceof Notice.Ignores) {
      return Level.WARN;
    }
    if (notice instanceof Notice.TransfersLeadership
        || notice instanceof Notice.FetchesSnapshot
        || notice instanceof Notice.Installs
        || notice instanceof Notice.Resumes) {
      return Level.INFO;
    }
    return Level.DEBUG;
  }

  public static void write(NodeEvent event) {
    write(event, Level.INFO);
  }

  /** Logs an event, with the given level if it concerns a connection. */
  public static void write(NodeEvent event, Level ofConnections) {
    if (event instanceof NodeEvent.MemberConnected connected) {
      LOG.atLevel(ofConnections).log("connected member={}", connected.member());
    } else if (event instanceof NodeEvent.MemberDisconnected lost) {
      LOG.atLevel(ofConnections)
          .log("disconnected member={} reason=\"{}\"", lost.member(), lost.reason());
    } else if (event instanceof NodeEvent.Stopped stopped) {
      stopped
          .failure()
          .ifPresentOrElse(
              why -> LOG.error("stopped reason=\"{}\"", why), () -> LOG.info("closed"));
    }
  }
}
