package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PrefaceTest {

  /** Returns a valid preface with a few bytes changed, or with its end cut off or extended. */
  static byte[] damaged(Preface preface, Random random) {
    byte[] valid = preface.toArray();
    byte[] bytes =
        Arrays.copyOf(valid, random.nextInt(4) == 0 ? 1 + random.nextInt(100) : valid.length);
    for (int changes = random.nextInt(3); changes > 0; changes--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return bytes;
  }

  @Test
  void isReadOnlyOnceItIsComplete() throws Exception {
    for (String name : List.of("a", "x".repeat(64))) {
      ByteBuf arrived = Unpooled.buffer();
      for (byte next : Preface.call(name).toArray()) {
        assertThat(Preface.read(arrived)).isNull();
        assertThat(Preface.mayBegin(arrived.writeByte(next))).isTrue();
      }

      assertThat(Preface.read(arrived.writeByte(22))).isEqualTo(Preface.call(name));
      assertThat(arrived.readableBytes()).isEqualTo(1);
    }
  }

  @Test
  void refusesNamesThatNoGroupCanHave() {
    for (String name : List.of("", "x".repeat(65), "a\nb", "../a", "é")) {
      ByteBuf bytes = Unpooled.wrappedBuffer(Preface.call(name).toArray());

      assertThatThrownBy(() -> Preface.read(bytes)).isInstanceOf(MalformedFrameException.class);
    }
  }

  @Test
  void letsACallProceedOnlyAfterTheExactAnswerInAnyPieces() {
    Random random = new Random(1);
    Preface answer = new Preface(Preface.VERSION, Preface.ACCEPTED, 7, "orders");
    byte[] valid = answer.toArray();
    for (int round = 0; round < 2_000; round++) {
      byte[] bytes = damaged(answer, random);
      List<Object> results = new ArrayList<>();
      EmbeddedChannel socket =
          new EmbeddedChannel(
              new GroupCall(
                  "orders", 2, Duration.ofDays(1), () -> results.add(true), results::add));

      for (int at = 0; at < bytes.length && results.isEmpty(); ) {
        int count = 1 + random.nextInt(bytes.length - at);
        socket.writeInbound(Unpooled.copiedBuffer(bytes, at, count));
        at += count;
      }
      socket.finishAndReleaseAll();

      assertThat(results).as("round " + round).hasSize(1);
      if (Arrays.equals(bytes, valid)) {
        assertThat(results).containsExactly(true);
      } else if (Arrays.mismatch(bytes, valid) < valid.length) {
        assertThat(results.get(0)).as("round " + round).isInstanceOf(IOException.class);
      }
    }
  }
}
