package io.github.multipaxos.transport.netty.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Compares the short path with the generated classes. */
class CommonFramesTest {

  private static final List<Message> COMMON = common();

  private static List<Message> common() {
    List<Message> messages = new ArrayList<>();
    for (long seed = 0; seed < 300; seed++) {
      messages.addAll(new RandomMessages(seed, 60).oneOfEach());
    }
    messages.removeIf(it -> CommonFrames.encode(it) == null);
    return messages;
  }

  @Test
  void writesTheSameBytesAndReadsThemBack() {
    assertThat(COMMON)
        .hasAtLeastOneElementOfType(Message.Accept.class)
        .hasAtLeastOneElementOfType(Message.Accepted.class)
        .hasAtLeastOneElementOfType(Message.Chosen.class);
    for (Message message : COMMON) {
      assertThat(EncodedFrame.of(message).toArray())
          .isEqualTo(EncodedFrame.of(new Frame.MessageFrame(message)).toArray());
      assertThat(CommonFrames.decode(TestFrames.body(message))).isEqualTo(message);
    }
  }

  @Test
  void readsAChangedFrameAsTheyDoOrNotAtAll() throws MalformedFrameException {
    SplittableRandom random = new SplittableRandom(1);
    int read = 0;
    for (Message message : COMMON) {
      byte[] original = TestFrames.body(message);
      for (int i = 0; i < 100; i++) {
        int length = i % 4 == 0 ? 1 + random.nextInt(original.length + 3) : original.length;
        byte[] body = Arrays.copyOf(original, length);
        for (int changes = random.nextInt(3); changes > 0; changes--) {
          int at = random.nextInt(Math.min(length, 60));
          body[random.nextInt(4) == 0 ? length - 1 - at : at] ^= (byte) (1 << random.nextInt(8));
        }
        Message found = CommonFrames.decode(body);
        if (found != null) {
          read += found.equals(message) ? 0 : 1;
          assertThat(FrameDecoder.decodeAny(body, new PartLimit(1 << 20)))
              .isEqualTo(new Frame.MessageFrame(found));
        }
      }
    }
    assertThat(read).isGreaterThan(1000);
  }
}
