package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.FramedConnection;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Twenty results of 1 MiB for a client that is slow, on a server with room for sixteen. */
class OutputTest {

  private static final long OF_OTHERS = Load.MAX_UNSENT_BYTES - (16 << 20);

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Load load =
      new Load(new Limits(1, 1, 1, 1, 1, 1, 1, 1, 1, Duration.ZERO, Duration.ZERO));
  private final List<Throwable> dismissals = new ArrayList<>();
  private final List<Integer> encoded = new ArrayList<>();
  private final Output output = new Output(new Silent(channel), channel, load, dismissals::add);

  static final class Silent extends FramedConnection<Wire.ToServer> {
    Silent(EmbeddedChannel channel) {
      super(channel, Wire.ToServer.parser());
    }

    @Override
    protected boolean admits(long length, boolean isWhole) {
      return false;
    }

    @Override
    protected void onFrame(Wire.ToServer frame) {}

    @Override
    protected void onMalformed() {}
  }

  private void setReading(boolean isReading) {
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, isReading);
  }

  @BeforeEach
  void answerAWindow() {
    assertThat(load.unsentBytes.take(OF_OTHERS)).isTrue();
    setReading(false);
    var reply = Wire.Reply.newBuilder().setResult(ByteString.copyFrom(new byte[1 << 20]));
    Wire.ToClient frame = Wire.ToClient.newBuilder().setReply(reply).build();
    for (int i = 0; i < 20; i++) {
      int number = i;
      assertThat(load.largeResultBytes.take(1 << 20)).isTrue();
      output.encodeInTurn(
          1 << 20,
          () -> {
            encoded.add(number);
            output.sendInTurn(frame);
          });
    }
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void encodesResultsBeyondItsBudgetWhenTheClientHasReadTheOthers() {
    assertThat(encoded).hasSize(4);
    assertThat(output.heldReplies()).isEqualTo(20);

    setReading(true);
    output.resume();
    channel.flushOutbound();

    assertThat(encoded).isEqualTo(IntStream.range(0, 20).boxed().toList());
    assertThat(channel.outboundMessages()).hasSize(20);
    assertThat(dismissals).isEmpty();
    assertThat(load.largeResultBytes.used()).isZero();
    assertThat(load.unencodedResults.used()).isZero();
  }

  @Test
  void dropsThemWithAClientThatReadsNothing() {
    output.send(Wire.ToClient.getDefaultInstance()); // stays in the channel
    load.unsentBytes.give(OF_OTHERS);

    output.onTick(System.nanoTime() + Duration.ofSeconds(3).toNanos());
    assertThat(dismissals).hasSize(1);
    output.close();

    assertThat(output.heldReplies()).isZero();
    assertThat(load.largeResultBytes.used()).isZero();
    assertThat(load.unencodedResults.used()).isZero();
  }
}
