package io.github.multipaxos.log.recovery;

import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.frame.ForgedFrame;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that intact files of a later release are refused as such, and not as damaged. */
class UnsupportedFormatTest {

  private static final String FIRST = "segment-000000000001.log";

  private final SimulatedDirectory directory = new SimulatedDirectory();

  @BeforeEach
  void writeOneFrame() throws IOException {
    CheckedLog node = new CheckedLog(directory);
    node.open();
    node.persist(promised(1));
    node.close();
  }

  private void change(Consumer<ByteBuffer> change) {
    byte[] bytes = directory.bytes(FIRST).clone();
    ForgedFrame.change(bytes, 1536, change);
    directory.damage(FIRST, bytes);
  }

  private void assertRefused(String... words) {
    assertThatThrownBy(() -> CheckedLog.recover(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(FIRST)
        .hasMessageContainingAll(words);
  }

  @Test
  void aFrameOfALaterVersion() {
    change(frame -> frame.putShort(ForgedFrame.VERSION_AT, (short) 3));

    assertRefused("format 3", "use the release that wrote it");
  }

  @Test
  void recordsOfALaterVersion() {
    change(frame -> frame.putShort(ForgedFrame.RECORD_VERSION_AT, (short) 4));

    assertRefused("format 4", "formats 2 to 3", "use the release that wrote it");
  }

  @Test
  void recordsOfAnotherGroup() {
    change(frame -> frame.putInt(ForgedFrame.GROUP_AT, 7));

    assertRefused("group 7", "offset 1536", "only group 0");
  }

  @Test
  void aFrameOutOfSequence() {
    change(frame -> frame.putLong(ForgedFrame.SEQUENCE_AT, 2));

    assertRefused("offset 1536", "frame 2 was found where frame 3 is expected");
  }

  @Test
  void aRecordOfAnUnknownType() {
    change(frame -> frame.put(ForgedFrame.RECORD_TYPE_AT, (byte) 99));

    assertRefused("offset 1536", "record of unknown type 99");
  }

  @Test
  void anIdentityOfALaterVersion() {
    byte[] bytes = directory.bytes("identity").clone();
    for (int copy : new int[] {0, 1 << 14}) {
      ByteBuffer buffer =
          ByteBuffer.wrap(bytes, copy, 128 + 3 * 8).slice(); // process, epoch, voter
      buffer.putShort(4, (short) 4);
      CRC32C crc = new CRC32C();
      crc.update(buffer.slice(0, 124));
      crc.update(buffer.slice(128, 3 * 8));
      buffer.putInt(124, (int) crc.getValue());
    }
    directory.damage("identity", bytes);

    assertThatThrownBy(() -> CheckedLog.recover(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("identity has format 4");
  }

  /** A copy of the constant, so that the format cannot change by accident. */
  @Test
  void theFormatsOfThisRelease() throws IOException {
    LogRecord record = promised(1);
    CheckedLog node = new CheckedLog(directory);
    node.open();
    node.persist(record);

    ByteBuffer bytes = ByteBuffer.wrap(directory.bytes(FIRST));

    assertThat(bytes.getInt(0)).isEqualTo(0x4D505853);
    assertThat(bytes.getInt(4)).isEqualTo(0x00020000);
    assertThat(bytes.getLong(512)).isEqualTo(0x00000001_233746cbL);
    assertThat(bytes.getInt(520)).isEqualTo(0x4D505846);
    assertThat(bytes.getInt(524)).isEqualTo(0x00020002);
  }
}
