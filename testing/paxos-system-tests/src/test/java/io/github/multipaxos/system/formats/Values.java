package io.github.multipaxos.system.formats;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Values that several formats contain. Samples were written from them, so they never change. The
 * fields of each differ from each other and from zero, so that an exchanged or lost one is noticed.
 */
public final class Values {

  public static final ClusterId CLUSTER = new ClusterId("orders");
  public static final long INCARNATION = 0x8182838485868788L;
  public static final long TIME_MILLIS = 1_700_000_000_123L;
  public static final Ballot BALLOT = new Ballot((5L << 40) + 7, NodeId.of(2));
  public static final Ballot LOWER_BALLOT = new Ballot((5L << 40) + 6, NodeId.of(3));
  public static final LogPosition POSITION = new LogPosition(BALLOT, 300);
  public static final Boots BOOTS = new Boots(9, List.of(0x9192939495969798L, 0x2122232425262728L));
  public static final CommandId REQUEST = new CommandId(NodeId.of(3), 11, 1_000);

  public static final List<Command> COMMANDS =
      List.of(
          new Command(REQUEST, Bytes.wrap(pattern(700))), // longer than a sector
          new Command(new CommandId(NodeId.of(1), 12, 1L << 33), Bytes.EMPTY));

  public static final Decree BATCH = new Decree.CommandBatch(TIME_MILLIS, 250, COMMANDS);

  /** Members without settings. */
  public static final ClusterConfiguration PLAIN =
      new ClusterConfiguration(
          5, 8, members(VoterSettings.DEFAULT, VoterSettings.DEFAULT), REQUEST);

  /** Members with a witness, weights, a priority and quorums that are no majorities. */
  public static final ClusterConfiguration WITH_SETTINGS =
      new ClusterConfiguration(
          6,
          8,
          members(new VoterSettings(false, 3, 9), new VoterSettings(true, 2, 0)),
          new Quorums(6, 5, 2),
          REQUEST);

  /** Members of a cluster that has been upgraded. */
  public static final ClusterConfiguration UPGRADED =
      WITH_SETTINGS.withVersions(new Versions(2, 7));

  private Values() {}

  private static SortedMap<NodeId, ConfiguredMember> members(
      VoterSettings first, VoterSettings second) {
    return new TreeMap<>(
        Map.of(
            NodeId.of(1), new ConfiguredMember(Kind.VOTER, "host-a:7001", INCARNATION, first),
            NodeId.of(2), new ConfiguredMember(Kind.VOTER, "[::1]:7002", 22, second),
            NodeId.of(3), new ConfiguredMember(Kind.LEAVING, "", 33),
            NodeId.of(4), new ConfiguredMember(Kind.LEARNER, "höst-d:7004", 0),
            NodeId.of(7), new ConfiguredMember(Kind.JOINING, "host-g:7007", 0)));
  }

  /** Returns the decree that changes to these members. */
  public static Decree stopSign(ClusterConfiguration next) {
    return new Decree.StopSign(next, NodeId.of(1));
  }

  /** Returns bytes of all values, which do not repeat with the length of a sector. */
  public static byte[] pattern(int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) (i + i / 256);
    }
    return bytes;
  }

  /** Returns what a snapshot writes. */
  public static byte[] bytesOf(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return out.toByteArray();
  }
}
