package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import org.jspecify.annotations.Nullable;

/**
 * Tells the leader which feature level and command version this node supports, as long as either is
 * newer than the cluster's active one (rule M11). Repeats the report periodically: the leader
 * expires old reports, in case their sender has been restarted with an older release.
 */
public final class VersionReports {

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final Versions used;
  private Ballot leader = Ballot.NONE;
  private long reportTick;
  private NodeId postponedFor = NodeId.NOBODY;
  private @Nullable Heartbeat postponed;

  public VersionReports(ProtocolConfig config, Outbox outbox, Versions used) {
    this.config = config;
    this.outbox = outbox;
    this.used = used;
  }

  /** Keeps a heartbeat for {@link #resume}. */
  public void postpone(NodeId from, Heartbeat heartbeat) {
    postponedFor = from;
    postponed = heartbeat;
  }

  /** Reports at once, because whoever sees this node ready may request an upgrade. */
  public void resume(long tick) {
    if (postponed != null) {
      onHeartbeat(postponedFor, postponed, tick);
    }
  }

  /** Responds to the leader's heartbeat with a version report, if one is due. */
  public void onHeartbeat(NodeId from, Heartbeat heartbeat, long tick) {
    postponed = null;
    boolean isDue =
        !heartbeat.ballot().equals(leader)
            || tick - reportTick >= config.timing().electionTicks() / 2;
    Versions supported = config.upgrades().supported();
    if (isDue && !used.supports(supported) && !from.equals(config.self())) {
      leader = heartbeat.ballot();
      reportTick = tick;
      outbox.send(from, new SupportedVersions(leader, heartbeat.round(), supported));
    }
  }
}
