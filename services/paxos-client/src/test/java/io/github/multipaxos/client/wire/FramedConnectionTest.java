package io.github.multipaxos.client.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.github.multipaxos.client.proto.Wire;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FramedConnectionTest {

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final End sender = new End(channel);
  private final List<Boolean> taken = new ArrayList<>();

  private static final class End extends FramedConnection<Wire.Reply> {
    final List<Wire.Reply> received = new ArrayList<>();

    End(EmbeddedChannel channel) {
      super(channel, Wire.Reply.parser());
      channel.pipeline().addLast(this);
    }

    @Override
    protected boolean admits(long length, boolean isWhole) {
      return true;
    }

    @Override
    protected void onFrame(Wire.Reply frame) {
      received.add(frame);
    }

    @Override
    protected void onMalformed() {
      throw new AssertionError("a malformed frame");
    }
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private Wire.Reply send(int id, int bytes) {
    Wire.Reply frame =
        Wire.Reply.newBuilder().setId(id).setResult(ByteString.copyFrom(new byte[bytes])).build();
    sender.send(frame, done -> taken.add(done.isSuccess()));
    return frame;
  }

  private List<Wire.Reply> received() {
    EmbeddedChannel other = new EmbeddedChannel();
    End receiver = new End(other);
    for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
      other.writeInbound(next);
    }
    return receiver.received;
  }

  @Test
  void joinsSmallFramesInOneWrite() {
    List<Wire.Reply> sent = List.of(send(1, 10), send(2, 0), send(3, 100));
    assertThat(taken).isEmpty();

    channel.runPendingTasks();

    assertThat(channel.outboundMessages()).hasSize(1);
    assertThat(received()).isEqualTo(sent);
    assertThat(taken).containsExactly(true, true, true);
  }

  @Test
  void keepsTheOrderOfSmallAndLargeFrames() {
    Random random = new Random(1);
    List<Wire.Reply> sent = new ArrayList<>();
    for (int id = 1; id <= 500; id++) {
      sent.add(send(id, random.nextInt(1 << random.nextInt(15))));
    }

    channel.runPendingTasks();

    assertThat(received()).isEqualTo(sent);
    assertThat(taken).hasSize(500).containsOnly(true);
  }

  @Test
  void joinsFramesWithAndWithoutACallback() {
    Wire.Reply plain = Wire.Reply.newBuilder().setId(7).build();
    sender.send(plain);
    channel.runPendingTasks();
    sender.send(plain);
    Wire.Reply watched = send(8, 10);
    channel.runPendingTasks();

    assertThat(received()).containsExactly(plain, plain, watched);
    assertThat(taken).containsExactly(true);
  }

  @Test
  void endsARunOfTinyFramesByTheirNumber() {
    for (int id = 1; id <= 33; id++) {
      send(id, 0);
    }
    sender.flush();

    assertThat(channel.outboundMessages()).hasSize(2);
  }

  @Test
  void closesIfThereIsNoMemoryForARun() {
    channel
        .config()
        .setAllocator(
            new AbstractByteBufAllocator() {
              @Override
              protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
                throw new OutOfMemoryError("no buffer");
              }

              @Override
              protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
                throw new OutOfMemoryError("no buffer");
              }

              @Override
              public boolean isDirectBufferPooled() {
                return false;
              }
            });
    send(1, 10);

    sender.flush();

    assertThat(channel.isOpen()).isFalse();
    assertThat(taken).containsExactly(false);
    assertThatThrownBy(channel::checkException).hasMessage("no buffer");
  }

  @Test
  void sendsItsRunBeforeItEnds() {
    Wire.Reply last = send(1, 10);

    assertThat(sender.end()).isTrue();
    send(2, 10);

    assertThat(received()).containsExactly(last);
    assertThat(taken).containsExactly(true);
  }

  @Test
  void callsBackForARunThatAClosedChannelDrops() {
    channel.close().syncUninterruptibly();
    send(1, 10);
    send(2, 10);

    sender.end();

    assertThat(taken).containsExactly(false, false);
  }
}
