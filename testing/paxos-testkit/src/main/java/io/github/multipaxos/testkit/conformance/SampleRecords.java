package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.record.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Provides log records, ballots and decrees with ordinary and extreme values. */
final class SampleRecords {

  private static final long HUGE = 1L << 62;

  /** The library's own commands have negative boot counts (rule C7). */
  static final CommandId ANNOUNCEMENT = new CommandId(NodeId.of(1), -1, 1);

  private SampleRecords() {}

  static Ballot ballot(long counter, int node) {
    return new Ballot(counter, NodeId.of(node));
  }

  static Decree decree(String text) {
    return decree(Bytes.utf8(text));
  }

  static Decree decree(Bytes payload) {
    return new Decree.CommandBatch(
        1_700_000_000_000L, 7, List.of(new Command(new CommandId(NodeId.of(1), 1, 1), payload)));
  }

  static Decree decreeOfBytes(int payloadBytes) {
    return decree(Bytes.wrap(new byte[payloadBytes]));
  }

  static LogRecord voted(long slot, long counter, String text) {
    return new LogRecord.Voted(slot, new Vote(ballot(counter, 1), decree(text)));
  }

  static LogRecord voted(long slot) {
    return voted(slot, 1, "decree of slot " + slot);
  }

  static List<LogRecord> votedThrough(long throughSlot) {
    List<LogRecord> records = new ArrayList<>();
    for (long slot = 1; slot <= throughSlot; slot++) {
      records.add(voted(slot));
    }
    return records;
  }

  static List<Decree> decreesThrough(long throughSlot) {
    List<Decree> decrees = new ArrayList<>();
    for (long slot = 1; slot <= throughSlot; slot++) {
      decrees.add(decree("decree of slot " + slot));
    }
    return decrees;
  }

  /** Returns records of every kind, with small, large and unusual values. */
  static List<LogRecord> everyKind() {
    List<LogRecord> records = new ArrayList<>();
    records.add(new LogRecord.Promised(ballot(1, 1)));
    records.add(new LogRecord.Promised(ballot(HUGE, Integer.MAX_VALUE)));
    long slot = 1;
    for (Decree decree : everyDecree()) {
      records.add(new LogRecord.Voted(slot, new Vote(ballot(HUGE, 7), decree)));
      records.add(new LogRecord.Learnt(slot, decree));
      slot++;
    }
    records.add(new LogRecord.Voted(HUGE, new Vote(ballot(1, 2), Decree.Noop.INSTANCE)));
    records.add(new LogRecord.ChosenThrough(slot - 1));
    records.add(new LogRecord.ChosenThrough(HUGE));
    records.add(new LogRecord.Installed(1));
    records.add(new LogRecord.Installed(HUGE));
    records.add(new LogRecord.Compacted(0));
    records.add(new LogRecord.Compacted(3));
    return records;
  }

  /** Returns decrees of every kind, with small, large and unusual values. */
  static List<Decree> everyDecree() {
    byte[] everyByte = new byte[300];
    for (int i = 0; i < everyByte.length; i++) {
      everyByte[i] = (byte) i;
    }
    CommandId smallest = new CommandId(NodeId.of(1), 1, 1);
    CommandId largest = new CommandId(NodeId.of(Integer.MAX_VALUE), HUGE, HUGE);
    return List.of(
        Decree.Noop.INSTANCE,
        new Decree.CommandBatch(0, 0, List.of(new Command(smallest, Bytes.EMPTY))),
        new Decree.CommandBatch(
            HUGE,
            HUGE - 1,
            List.of(
                new Command(largest, Bytes.wrap(everyByte)),
                new Command(smallest, Bytes.wrap(everyByte, 17, 256)),
                new Command(largest, Bytes.EMPTY))),
        new Decree.StopSign(ClusterConfiguration.first(List.of(NodeId.of(1))), NodeId.NOBODY),
        new Decree.StopSign(configuration(), NodeId.of(Integer.MAX_VALUE)),
        new Decree.StopSign(
            configuration().withVersions(new Versions(2, Integer.MAX_VALUE - 1)), NodeId.of(1)),
        new Decree.StopSign(
            configuration().withVersions(new Versions(Versions.NEWEST_LEVEL, 7)).withClusterId(-2),
            NodeId.of(2)),
        decreeOfBytes(1 << 20),
        flat(List.of(new Command(smallest, Bytes.EMPTY))),
        flat(
            List.of(
                new Command(smallest, Bytes.wrap(everyByte)),
                new Command(new CommandId(NodeId.of(1), 1, 2), Bytes.EMPTY),
                new Command(new CommandId(NodeId.of(1), 1, 3), Bytes.wrap(everyByte, 17, 256)),
                new Command(ANNOUNCEMENT, Bytes.utf8("names")),
                new Command(largest, Bytes.utf8("another run")))));
  }

  /** Returns a batch whose bytes are only a part of an array. */
  private static Decree flat(List<Command> commands) {
    Bytes encoded = CommandList.copyOf(commands).encoded();
    ByteBuffer around = ByteBuffer.allocate(encoded.size() + 2).position(1);
    encoded.copyTo(around);
    return new Decree.CommandBatch(
        HUGE, 7, CommandList.decode(Bytes.wrap(around.array(), 1, encoded.size())));
  }

  /** Returns a configuration with members of every kind, and with extreme values. */
  static ClusterConfiguration configuration() {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    int id = 1;
    for (ConfiguredMember.Kind kind : ConfiguredMember.Kind.values()) {
      members.put(NodeId.of(id++), new ConfiguredMember(kind, "größe.example:65535", -id));
    }
    members.put(
        NodeId.of(Integer.MAX_VALUE),
        new ConfiguredMember(ConfiguredMember.Kind.VOTER, "", Long.MIN_VALUE));
    for (VoterSettings settings :
        List.of(
            VoterSettings.WITNESS,
            new VoterSettings(false, VoterSettings.MAX_WEIGHT, 0),
            new VoterSettings(false, 2, VoterSettings.MAX_PRIORITY))) {
      members.put(
          NodeId.of(id++),
          new ConfiguredMember(ConfiguredMember.Kind.VOTER, "host:1", id, settings));
    }
    int votes = ClusterConfiguration.majority(members).votes();
    return new ClusterConfiguration(
        ClusterConfiguration.LAST_EPOCH,
        Integer.MAX_VALUE,
        members,
        new Quorums(votes, votes - 1, 2),
        new CommandId(NodeId.of(1), HUGE, HUGE - 1));
  }
}
