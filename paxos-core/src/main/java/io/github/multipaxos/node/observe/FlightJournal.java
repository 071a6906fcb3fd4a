package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.step.Notice;
import org.jspecify.annotations.Nullable;

/**
 * Records elections, leadership transfers and snapshot transfers in the JDK Flight Recorder. An
 * election is timed from the loss of a leader until the next leader is known, and a snapshot
 * transfer until the snapshot is installed or discarded. Called during node startup, and afterwards
 * only by the protocol thread.
 */
public final class FlightJournal {

  private final FlightRecording recording;
  private FlightEvents.@Nullable Election election;
  private FlightEvents.@Nullable TransferEvent transfer;
  private FlightEvents.@Nullable LeadershipTransferEvent leadershipTransfer;

  /** Creates the journal at node startup, when no leader is known yet. */
  public FlightJournal(FlightRecording recording) {
    this.recording = recording;
    this.election = recording.election();
  }

  public void observe(NodeEvent event) {
    if (event instanceof NodeEvent.LeaderChanged changed) {
      FlightEvents.Election current = election == null ? recording.election() : election;
      boolean isElected = changed.leader().isPresent();
      if (isElected && current != null) {
        current.end(changed.leader().get(), changed.ballot());
      }
      election = isElected ? null : current;
      changed.leader().ifPresent(this::endLeadershipTransfer);
    }
  }

  public void observe(Notice notice) {
    if (notice instanceof Notice.FetchesSnapshot fetches) {
      transfer = recording.snapshotTransfer(fetches.from());
    } else if (notice instanceof Notice.Installs installs) {
      end(installs.snapshot(), true);
    } else if (notice instanceof Notice.LosesSnapshot loses) {
      end(loses.snapshot(), false);
    } else if (notice instanceof Notice.TransfersLeadership begun) {
      leadershipTransfer = recording.leadershipTransfer(begun.target());
    } else if (notice instanceof Notice.KeepsLeading aborted) {
      endLeadershipTransfer(aborted.ballot().node());
    }
  }

  private void endLeadershipTransfer(NodeId leader) {
    if (leadershipTransfer != null) {
      leadershipTransfer.end(leader);
      leadershipTransfer = null;
    }
  }

  private void end(SnapshotId snapshot, boolean isIntact) {
    if (transfer != null) {
      transfer.end(snapshot, isIntact);
      transfer = null;
    }
  }
}
