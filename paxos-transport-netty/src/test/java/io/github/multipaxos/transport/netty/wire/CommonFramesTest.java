package io.github.multipaxos.transport.netty.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** Variants of one Accepted, which changing bits does not produce. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "aa0108 0a04 0801 1002 108300", // a padded number that the lengths do not include
        "aa0106 0a04 0801 1002 1000", // a zero after the end of the message
        "aa010c 0a08 0801 108280808010 1003", // a node of 2^32 + 2
        "aa0108 0a8480808010 0801 1002 1003", // a length of 2^32 + 4
        "aa010a 0a04 0801 1002 1003 1004", // a second slot
        ""
      })
  void leavesOtherEncodingsToThem(String hex) {
    assertThat(decode("aa0108 0a04 0801 1002 1003"))
        .isEqualTo(new Message.Accepted(new Ballot(1, NodeId.of(2)), 3));

    assertThat(decode(hex)).isNull();
  }

  private static @Nullable Message decode(String hex) {
    return CommonFrames.decode(HexFormat.of().parseHex(hex.replace(" ", "")));
  }
}
