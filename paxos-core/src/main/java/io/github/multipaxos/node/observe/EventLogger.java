package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.AbandonsTransfer;
import io.github.multipaxos.protocol.step.AwaitsUpgrade;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs the {@linkplain Notice notices} and events of a node. Only conditions that need an
 * operator's attention are logged at WARN. Elections and lost connections are part of every
 * restart, so they are logged at INFO.
 */
public final class EventLogger {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private EventLogger() {}

  public static void write(Notice notice) {
    LOG.atLevel(levelOf(notice)).log("{}", notice);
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
    if (notice instanceof Notice.StepsDown down && down.reason().equals("epoch ended")) {
      return Level.DEBUG; // no leader is lost, and the next line names the new epoch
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
    if (notice instanceof Notice.Leads
        || notice instanceof Notice.Follows
        || notice instanceof Notice.StepsDown
        || notice instanceof Notice.LosesLeader
        || notice instanceof Notice.TransfersLeadership
        || notice instanceof Notice.FetchesSnapshot
        || notice instanceof Notice.Installs
        || notice instanceof Notice.Resumes
        || notice instanceof Notice.EntersEpoch) {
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
