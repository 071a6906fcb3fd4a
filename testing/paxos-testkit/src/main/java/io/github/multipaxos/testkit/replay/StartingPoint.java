package io.github.multipaxos.testkit.replay;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.AppliedCommands;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.skip.Skips;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A replayed state, from which a cluster in memory continues. That cluster keeps the slots, the
 * time and the versions, and knows nothing of the earlier members or their addresses.
 *
 * @param at the last slot that the state includes
 * @param earlier the configuration at that slot
 * @param results the hash of no results
 */
public record StartingPoint(
    ClusterId cluster,
    Moment at,
    ClusterConfiguration earlier,
    AppliedResults.Mark results,
    Snapshot application) {

  /** Any number will do, as long as all members have the same. */
  private static final long HISTORY = 1;

  /** Returns the disks of the members 1 to {@code size}, which have only a snapshot. */
  public List<MemoryDisk> disks(int size) throws IOException {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    for (int id = 1; id <= size; id++) {
      members.put(NodeId.of(id), new ConfiguredMember(ConfiguredMember.Kind.VOTER, "", id));
    }
    ClusterConfiguration configuration =
        new ClusterConfiguration(1, size, members, ClusterConfiguration.NO_REQUEST)
            .withVersions(earlier.recovered(1, members.firstKey(), HISTORY).versions())
            .withClusterId(HISTORY);
    long slot = Math.max(1, at.slot());
    List<MemoryDisk> disks = new ArrayList<>();
    for (var member : members.entrySet()) {
      MemoryDisk disk = new MemoryDisk(member.getValue().incarnation());
      try (SnapshotStore.Draft draft = disk.snapshots().begin(slot)) {
        write(configuration, slot, draft.stream());
        draft.finish();
      }
      begin(disk, member.getKey(), members.keySet(), slot);
      disks.add(disk);
    }
    return disks;
  }

  private void write(ClusterConfiguration configuration, long slot, OutputStream out)
      throws IOException {
    PrefixHashes prefixes = new PrefixHashes();
    prefixes.add(slot, HISTORY);
    OutputStream bytes = new BufferedOutputStream(out);
    new Checkpoint(
            configuration,
            slot,
            at.timeMillis(),
            HISTORY,
            prefixes,
            results,
            new AppliedCommands(),
            Skips.NONE,
            MemberNames.NONE,
            application)
        .writeTo(new DataOutputStream(bytes));
    bytes.flush();
  }

  private void begin(MemoryDisk disk, NodeId node, Set<NodeId> voters, long slot)
      throws IOException {
    try (MemoryLog log = MemoryLog.stepped(disk)) {
      log.open(cluster, node, voters, record -> {}, (reason, cause) -> {});
      log.append(
          List.of(new LogRecord.Installed(slot), new LogRecord.Promised(Ballot.lowestOf(1))),
          () -> {});
      log.sync();
    }
  }
}
