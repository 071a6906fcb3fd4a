package io.github.multipaxos.log.record;

import static io.github.multipaxos.log.fixture.TestRecords.ballot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecordCodecTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);

  static Stream<LogRecord> records() {
    Ballot highest = new Ballot(Long.MAX_VALUE, NodeId.of(Integer.MAX_VALUE));
    Decree.CommandBatch batch =
        new Decree.CommandBatch(
            -1,
            12,
            List.of(
                new Command(new CommandId(NodeId.of(1), 2, 3), Bytes.utf8("x=red")),
                new Command(new CommandId(NodeId.of(1), 2, 4), Bytes.utf8("y=blue")),
                new Command(new CommandId(NodeId.of(9), Long.MAX_VALUE, -7), Bytes.EMPTY),
                new Command(
                    new CommandId(NodeId.NOBODY, 0, 0),
                    Bytes.wrap(new byte[] {0, 1, 2, 3}, 1, 2))));
    ClusterConfiguration first =
        ClusterConfiguration.first(new TreeSet<>(List.of(NodeId.of(1), NodeId.of(2))));
    Decree stopSign =
        new Decree.StopSign(
            first.towards(
                new WantedMembers(
                    new TreeMap<>(
                        Map.of(NodeId.of(7), new ConfiguredMember(Kind.VOTER, "höst:7", 0)))),
                new CommandId(NodeId.of(2), 3, 4)),
            NodeId.of(1));
    return Stream.of(
        new LogRecord.Voted(4, new Vote(highest, stopSign)),
        new LogRecord.Learnt(5, stopSign),
        new LogRecord.Promised(Ballot.NONE),
        new LogRecord.Promised(highest),
        new LogRecord.Voted(1, new Vote(ballot(7), Decree.Noop.INSTANCE)),
        new LogRecord.Voted(Long.MAX_VALUE, new Vote(highest, batch)),
        new LogRecord.Learnt(2, batch),
        new LogRecord.Learnt(3, Decree.Noop.INSTANCE),
        new LogRecord.ChosenThrough(0),
        new LogRecord.ChosenThrough(Long.MAX_VALUE));
  }

  private static ByteBuffer encoded(LogRecord record) {
    ByteBuffer buffer = ByteBuffer.allocate((int) RecordCodec.bytes(record));
    RecordCodec.write(record, buffer);
    assertThat(buffer.hasRemaining()).isFalse();
    return buffer.flip();
  }

  @ParameterizedTest
  @MethodSource("records")
  void readsWhatItWrote(LogRecord record) throws IOException {
    ByteBuffer bytes = encoded(record);

    LogRecord read = RecordCodec.read(bytes);

    assertThat(read).isEqualTo(record);
    assertThat(bytes.hasRemaining()).isFalse();
  }

  /** Earlier releases have written a batch command by command. */
  private static ByteBuffer earlierVote() {
    return ByteBuffer.wrap(
        HexFormat.of()
            .parseHex(
                "00000045" // length
                    + "02" // Voted
                    + "0000000000000102" // slot
                    + "0000000000000007"
                    + "00000003" // ballot
                    + "02" // CommandBatch
                    + "0000018bcfe56800" // time of a quorum of clocks
                    + "0000000000000000" // elapsed time
                    + "00000001" // one command
                    + "00000001"
                    + "0000000000000004"
                    + "0000000000000005" // its id
                    + "00000003" // its payload
                    + "726564"));
  }

  @Test
  void readsTheDocumentedBytesOfSingleCommands() throws MalformedRecordException {
    assertThat(RecordCodec.read(earlierVote()))
        .isEqualTo(
            new LogRecord.Voted(
                258, new Vote(new Ballot(7, NodeId.of(3)), TestRecords.decree("red"))));
  }

  /**
   * This format exists on the disks of users. If this test fails, increase the version and keep a
   * decoder for the old format.
   */
  @Test
  void writesTheDocumentedBytesOfAFlatBatch() {
    LogRecord record = new LogRecord.Learnt(258, TestRecords.decree("red"));

    String hex = HexFormat.of().formatHex(encoded(record).array());

    assertThat(hex)
        .isEqualTo(
            "00000045" // length
                + "03" // Learnt
                + "0000000000000102" // slot
                + "04" // flat CommandBatch
                + "0000018bcfe56800" // time of a quorum of clocks
                + "0000000000000000" // elapsed time
                + "00000027" // length of the list
                + "0000000100000001" // one command in one run
                + "000000010000000000000004000000000000000500000001" // the run
                + "00000003" // where the payload ends
                + "726564");
  }

  @ParameterizedTest
  @MethodSource("records")
  void refusesEveryPrefix(LogRecord record) {
    byte[] bytes = encoded(record).array();

    for (int length = 0; length < bytes.length; length++) {
      ByteBuffer prefix = ByteBuffer.wrap(bytes, 0, length);
      assertThatThrownBy(() -> RecordCodec.read(prefix))
          .isInstanceOf(MalformedRecordException.class);

      ByteBuffer shortened = ByteBuffer.wrap(bytes.clone(), 0, length);
      if (length > 4) {
        shortened.putInt(0, length - 4);
        assertThatThrownBy(() -> RecordCodec.read(shortened))
            .isInstanceOf(MalformedRecordException.class);
      }
    }
  }

  @Test
  void takesNoMoreMemoryThanThereAreBytesWhateverTheyClaim() {
    ByteBuffer commands = earlierVote().putInt(4 + 1 + 8 + 12 + 1 + 16, Integer.MAX_VALUE);
    ByteBuffer payload = earlierVote().putInt(4 + 1 + 8 + 12 + 1 + 16 + 4 + 20, Integer.MAX_VALUE);
    ByteBuffer flat = encoded(new LogRecord.Learnt(1, TestRecords.decree("red")));
    flat.putInt(4 + 1 + 8 + 1 + 16, Integer.MAX_VALUE);

    assertThatThrownBy(() -> RecordCodec.read(flat))
        .isInstanceOf(MalformedRecordException.class)
        .hasMessageContaining("batch of 2147483647 bytes");
    assertThatThrownBy(() -> RecordCodec.read(commands))
        .isInstanceOf(MalformedRecordException.class)
        .hasMessageContaining("batch of 2147483647 commands");
    assertThatThrownBy(() -> RecordCodec.read(payload))
        .isInstanceOf(MalformedRecordException.class)
        .hasMessageContaining("command of 2147483647 bytes");
  }

  @Test
  void givesARecordOrAnErrorForAnyBytes() {
    Random random = new Random(42);
    List<LogRecord> seeds = records().toList();
    int read = 0;
    int refused = 0;
    for (int round = 0; round < 300_000 / ONE_IN; round++) {
      byte[] bytes = encoded(seeds.get(round % seeds.size())).array();
      if (round % 3 == 0) {
        random.nextBytes(bytes);
        ByteBuffer.wrap(bytes).putInt(0, bytes.length - 4).put(4, (byte) (1 + random.nextInt(5)));
      } else {
        for (int flips = 0; flips < round % 3; flips++) {
          bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
      }
      try {
        RecordCodec.read(ByteBuffer.wrap(bytes));
        read++;
      } catch (MalformedRecordException e) {
        refused++;
      }
    }
    assertThat(read).isPositive();
    assertThat(refused).isPositive();
  }
}
