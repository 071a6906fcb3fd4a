package io.github.multipaxos.testkit.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The samples of the suites leave out no field, and convert themselves to bytes and back. */
class SamplesTest {

  private static final LogRecord REACHED = new LogRecord.Reached(SampleRecords.ballot(2, 3), 5, 4);

  @Test
  void varyEveryFieldOfMessagesIndependently() throws Exception {
    assertThat(unvariedFields(SampleMessages.everyKind())).isEmpty();
  }

  @Test
  void varyEveryFieldOfRecordsIndependently() throws Exception {
    assertThat(unvariedFields(SampleRecords.everyKind())).isEmpty();
  }

  /** Returns the fields that a constant, or another field, could replace without being noticed. */
  private static List<String> unvariedFields(List<?> samples) throws Exception {
    Map<RecordField, List<Object>> values = new HashMap<>();
    collect(samples, values);
    List<String> unvaried = new ArrayList<>();
    values.forEach(
        (field, seen) -> {
          if (seen.stream().distinct().count() < 2) {
            unvaried.add(field + " is constant");
          }
          values.forEach(
              (other, same) -> {
                if (other.type() == field.type() && !other.equals(field) && same.equals(seen)) {
                  unvaried.add(field + " equals " + other.name());
                }
              });
        });
    return unvaried;
  }

  private record RecordField(Class<?> type, String name) {}

  private static void collect(Object value, Map<RecordField, List<Object>> values)
      throws Exception {
    if (value instanceof Map<?, ?> map) {
      collect(map.values(), values);
    } else if (value instanceof Collection<?> all) {
      for (Object each : all) {
        collect(each, values);
      }
    } else if (value instanceof Record) {
      for (RecordComponent field : value.getClass().getRecordComponents()) {
        Object inner = field.getAccessor().invoke(value);
        values
            .computeIfAbsent(
                new RecordField(value.getClass(), field.getName()), _ -> new ArrayList<>())
            .add(inner);
        collect(inner, values);
      }
    }
  }

  @Test
  void convertMessagesToTheFramesOfTheWireAndBack() {
    for (Message message : SampleMessages.everyKind()) {
      byte[] bytes = message.toBytes();
      assertThat(bytes).isEqualTo(EncodedFrame.of(message).toArray());

      Message read = Message.fromBytes(bytes);
      Arrays.fill(bytes, (byte) 0);

      assertThat(read).isEqualTo(message);
    }
  }

  @Test
  void convertRecordsToTheBytesOfASegmentAndBack() throws Exception {
    for (LogRecord record : SampleRecords.everyKind()) {
      byte[] bytes = record.toBytes();
      assertThat(RecordCodec.read(ByteBuffer.wrap(bytes))).isEqualTo(record);

      LogRecord read = LogRecord.fromBytes(bytes);
      Arrays.fill(bytes, (byte) 0);

      assertThat(read).isEqualTo(record);
    }
  }

  @Test
  void convertTheRecordsThatNoSegmentHas() {
    for (LogRecord record : List.of(REACHED, new LogRecord.Lost("größe at 7"))) {
      assertThat(LogRecord.fromBytes(record.toBytes())).isEqualTo(record);
      assertThatIOException().isThrownBy(() -> RecordCodec.read(ByteBuffer.wrap(record.toBytes())));
    }
  }

  @Test
  void areRefusedWithAnotherLength() {
    assertOtherLengthsFail(SampleMessages.large(1, 9).toBytes(), Message::fromBytes, "no message");
    assertOtherLengthsFail(SampleRecords.voted(1).toBytes(), LogRecord::fromBytes, "no log record");
  }

  private static void assertOtherLengthsFail(byte[] whole, Consumer<byte[]> read, String text) {
    for (int length = 0; length < whole.length + 3; length++) {
      byte[] bytes = Arrays.copyOf(whole, length);
      if (length != whole.length) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> read.accept(bytes))
            .withMessageContainingAll(text, "toBytes()");
      }
    }
  }

  @Test
  void areRefusedAsMessagesIfABitHasChanged() {
    byte[] whole = SampleMessages.large(1, 9).toBytes();
    for (int bit = 0; bit < 8 * whole.length; bit++) {
      byte[] bytes = whole.clone();
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));

      assertThatIllegalArgumentException().isThrownBy(() -> Message.fromBytes(bytes));
    }
  }

  @Test
  void doNotIncludeTheOtherFramesOfTheWire() {
    byte[] alive = EncodedFrame.of(new Frame.Alive(LogPosition.NONE, 1)).toArray();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Message.fromBytes(alive))
        .withMessageContaining("a frame without a message");
  }

  @Test
  void nameTheMissingModuleIfOnlyTheCoreIsThere() throws Exception {
    URL core = Message.class.getProtectionDomain().getCodeSource().getLocation();
    try (var alone = new URLClassLoader(new URL[] {core}, ClassLoader.getPlatformClassLoader())) {
      var fromBytes = alone.loadClass(Message.class.getName()).getMethod("fromBytes", byte[].class);

      assertThatExceptionOfType(InvocationTargetException.class)
          .isThrownBy(() -> fromBytes.invoke(null, (Object) new byte[0]))
          .havingCause()
          .isInstanceOf(IllegalStateException.class)
          .withMessageContaining("paxos-transport-netty");
    }
  }
}
