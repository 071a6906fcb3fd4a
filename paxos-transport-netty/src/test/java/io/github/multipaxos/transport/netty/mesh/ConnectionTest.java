package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.handshake.Local;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.handshake.WireHandshake;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.github.multipaxos.transport.netty.wire.RandomMessages;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real pipeline, without a socket. */
class ConnectionTest {

  private static final NettyOptions OPTIONS = NettyOptions.defaults();

  private final AtomicLong nanos = new AtomicLong();
  private final TestMemory memory = new TestMemory();
  private final FrameDecoder decoder = new FrameDecoder(OPTIONS.maxFrameBytes());

  /** Remembers what a connection tells. */
  private static final class Recorder implements ConnectionEvents {
    private final List<Frame> frames = new ArrayList<>();
    private final List<CloseReason> closeReasons = new ArrayList<>();
    private Peer peer;
    private int wakeUps;

    @Override
    public void established(Connection connection, Peer peer) {
      this.peer = peer;
    }

    @Override
    public void received(Connection connection, Frame frame) {
      frames.add(frame);
    }

    @Override
    public void writable(Connection connection) {
      wakeUps++;
    }

    @Override
    public void closed(Connection connection, CloseReason reason) {
      closeReasons.add(reason);
    }
  }

  private Connection answering(Recorder recorder) {
    return answering(recorder, OPTIONS);
  }

  private Connection answering(Recorder recorder, NettyOptions options) {
    TreeSet<NodeId> members = new TreeSet<>(Set.of(NodeId.of(1), NodeId.of(3)));
    Local local =
        new TestReceiver()
            .withFirstMembers(members)
            .local(TestNode.identity(1, 11, 1), "", memory, OPTIONS.maxFrameBytes());
    return new Connection(
        local, null, Runnable::run, recorder, options, decoder, nanos::get, Instant::now);
  }

  private static byte[] hello() {
    return EncodedFrame.of(RawPeer.hello(3, 1, 33, 5)).toArray();
  }

  private static byte[] frames(long seed) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Message message : new RandomMessages(seed, 30).oneOfEach()) {
      bytes.writeBytes(EncodedFrame.of(new Frame.MessageFrame(message)).toArray());
    }
    return bytes.toByteArray();
  }

  private static void feed(EmbeddedChannel channel, byte[] bytes, SplittableRandom random) {
    int at = 0;
    while (at < bytes.length && channel.isOpen()) {
      int size = Math.min(bytes.length - at, 1 + random.nextInt(100));
      ByteBuf piece = Unpooled.copiedBuffer(bytes, at, size);
      channel.writeInbound(piece);
      assertThat(piece.refCnt()).isZero();
      at += size;
    }
  }

  @Test
  void deliversFramesHoweverTheirBytesArrive() {
    for (long seed = 0; seed < 50; seed++) {
      Recorder recorder = new Recorder();
      EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));

      feed(channel, hello(), new SplittableRandom(seed));
      feed(channel, frames(seed), new SplittableRandom(seed));

      assertThat(recorder.peer.node()).isEqualTo(NodeId.of(3));
      assertThat(recorder.frames)
          .isEqualTo(
              new RandomMessages(seed, 30)
                  .oneOfEach().stream().<Frame>map(Frame.MessageFrame::new).toList());
      channel.finishAndReleaseAll();
    }
  }

  @Test
  void asksForMoreMessagesOnlyInTheNextTurnOfTheLoop() throws Exception {
    Recorder recorder = new Recorder();
    Connection connection = answering(recorder);
    EmbeddedChannel channel = new EmbeddedChannel(connection);
    feed(channel, hello(), new SplittableRandom(1));

    connection.channelWritabilityChanged(channel.pipeline().context(connection));
    assertThat(recorder.wakeUps).isZero();
    channel.runScheduledPendingTasks();
    assertThat(recorder.wakeUps).isOne();
    channel.finishAndReleaseAll();
  }

  @Test
  void doesNothingButCloseOnRandomBytes() {
    for (long seed = 0; seed < 2000; seed += Integer.getInteger("tests.oneIn", 1)) {
      SplittableRandom random = new SplittableRandom(seed);
      byte[] bytes = new byte[random.nextInt(300)];
      random.nextBytes(bytes);

      closesOrWaits(bytes, random);
    }
  }

  @Test
  void doesNothingButCloseOnMutatedFrames() {
    int kinds = new RandomMessages(0, 30).oneOfEach().size();
    for (long seed = 0; seed < 2000; seed += Integer.getInteger("tests.oneIn", 1)) {
      SplittableRandom random = new SplittableRandom(seed);
      byte[] bytes = frames(seed);
      Set<Integer> bits = new TreeSet<>(); // a bit flipped twice is not flipped
      for (int left = 1 + random.nextInt(3); left > 0; left--) {
        bits.add(random.nextInt(8 * bytes.length));
      }
      bits.forEach(bit -> bytes[bit / 8] ^= (byte) (1 << bit % 8));

      assertThat(closesOrWaits(bytes, random)).isLessThan(kinds);
    }
  }

  /** Returns how many frames got through, to a peer that has completed the handshake. */
  private int closesOrWaits(byte[] bytes, SplittableRandom random) {
    Recorder recorder = new Recorder();
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));
    feed(channel, hello(), random);

    feed(channel, bytes, random);

    channel.checkException();
    recorder.closeReasons.forEach(
        reason -> assertThat(reason.kind()).isEqualTo(CloseReason.Kind.MALFORMED));
    assertThat(recorder.closeReasons).hasSize(channel.isOpen() ? 0 : 1);
    channel.finishAndReleaseAll();
    return recorder.frames.size();
  }

  @Test
  void readsNothingBehindWhatIsMalformed() {
    Recorder recorder = new Recorder();
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));
    feed(channel, hello(), new SplittableRandom(1));
    byte[] broken = frames(1);
    broken[8] ^= 1;

    channel.writeInbound(Unpooled.copiedBuffer(broken));

    assertThat(recorder.frames).isEmpty();
    assertThat(channel.isOpen()).isFalse();
    channel.finishAndReleaseAll();
  }

  @Test
  void takesNoLargeFrameBeforeItKnowsWhoSendsIt() {
    Recorder recorder = new Recorder();
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));

    byte[] length = ByteBuffer.allocate(4).putInt(WireHandshake.MAX_BODY_BYTES + 1).array();
    CRC32C crc = new CRC32C();
    crc.update(length);

    channel.writeInbound(
        Unpooled.buffer().writeBytes(length).writeInt((int) crc.getValue()).writeInt(0));

    assertThat(recorder.closeReasons)
        .extracting(CloseReason::kind)
        .containsExactly(CloseReason.Kind.MALFORMED);
    channel.finishAndReleaseAll();
  }

  @Test
  void readsNothingBehindAHelloThatItRefuses() {
    Recorder recorder = new Recorder();
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));
    byte[] stranger = EncodedFrame.of(RawPeer.hello(9, 1, List.of(1, 9))).toArray();

    channel.writeInbound(Unpooled.copiedBuffer(stranger, hello(), frames(1)));

    assertThat(recorder.peer).isNull();
    assertThat(recorder.frames).isEmpty();
    assertThat(recorder.closeReasons)
        .extracting(CloseReason::kind)
        .containsExactly(CloseReason.Kind.REFUSED);
    channel.finishAndReleaseAll();
  }

  @Test
  void closesOnWhoeverIsLate() {
    Recorder recorder = new Recorder();
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));
    channel.writeInbound(Unpooled.copiedBuffer(Arrays.copyOf(hello(), 20)));

    channel.advanceTimeBy(OPTIONS.handshakeTimeout().toMillis() + 1, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();

    assertThat(channel.isOpen()).isFalse();
    assertThat(recorder.closeReasons)
        .extracting(CloseReason::kind)
        .containsExactly(CloseReason.Kind.HANDSHAKE_TIMEOUT);
    channel.finishAndReleaseAll();
  }

  @Test
  void closesThoughItsRefusalCannotLeave() {
    Recorder recorder = new Recorder();
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));
    channel.pipeline().addFirst(new Swallowing());
    channel.writeInbound(
        Unpooled.copiedBuffer(EncodedFrame.of(RawPeer.hello(9, 1, List.of(1, 9))).toArray()));
    assertThat(channel.isOpen()).isTrue();

    channel.advanceTimeBy(OPTIONS.handshakeTimeout().toMillis() + 1, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();

    assertThat(channel.isOpen()).isFalse();
    assertThat(recorder.closeReasons)
        .extracting(CloseReason::kind)
        .containsExactly(CloseReason.Kind.REFUSED);
    channel.finishAndReleaseAll();
  }

  /** Stands for a socket whose other side reads nothing. */
  private static final class Swallowing extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      ReferenceCountUtil.release(message);
    }
  }

  @Test
  void givesUpWhoeverTakesForEverToFinishAFrame() {
    Recorder recorder = new Recorder();
    Connection connection = answering(recorder);
    EmbeddedChannel channel = new EmbeddedChannel(connection);
    feed(channel, hello(), new SplittableRandom(1));
    byte[] bytes = frames(1);

    for (int second = 0; second < 70 && channel.isOpen(); second++) {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      channel.writeInbound(Unpooled.copiedBuffer(bytes, second / 10, second % 10 == 0 ? 1 : 0));
      connection.check();
      channel.runPendingTasks();
    }

    assertThat(channel.isOpen()).isFalse();
    assertThat(recorder.closeReasons).extracting(CloseReason::detail).asString().contains("finish");
    channel.finishAndReleaseAll();
  }

  @Test
  void doesNotTakeSilenceAmissThatItAskedFor() {
    Recorder recorder = new Recorder();
    Connection connection = answering(recorder);
    EmbeddedChannel channel = new EmbeddedChannel(connection);
    feed(channel, hello(), new SplittableRandom(1));
    long maxWait = OPTIONS.silenceTimeout().toNanos();

    connection.setAutoRead(false);
    nanos.addAndGet(5 * maxWait);
    connection.check();
    boolean isLively = connection.hasReceivedWithin(maxWait);
    connection.setAutoRead(true);
    connection.check();
    boolean isOpenAfterPause = channel.isOpen();
    nanos.addAndGet(maxWait + 1);
    connection.check();

    assertThat(isLively).isFalse();
    assertThat(isOpenAfterPause).isTrue();
    assertThat(channel.isOpen()).isFalse();
    channel.finishAndReleaseAll();
  }

  @Test
  void saysThatItIsAliveOnceItHasBeenIdleForAsLongAsIsSet() {
    Duration keepAlive = Duration.ofMinutes(3);
    NettyOptions options =
        NettyOptions.builder().keepAlive(keepAlive).silenceTimeout(Duration.ofHours(1)).build();
    Connection connection = answering(new Recorder(), options);
    EmbeddedChannel channel = new EmbeddedChannel(connection);
    feed(channel, hello(), new SplittableRandom(1));
    channel.<ByteBuf>readOutbound().release(); // its own hello

    nanos.addAndGet(keepAlive.toNanos() - 1);
    connection.check();
    assertThat(channel.<ByteBuf>readOutbound()).isNull();
    nanos.incrementAndGet();
    connection.check();

    ByteBuf alive = channel.readOutbound();
    assertThat(alive).isNotNull();
    alive.release();
    channel.finishAndReleaseAll();
  }

  @Test
  void saysAndTakesNothingUntilTheDiskHasNotedWhoTheOtherSideIs() {
    Recorder recorder = new Recorder();
    memory.holdUp(true);
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));

    channel.writeInbound(Unpooled.copiedBuffer(hello()));
    channel.writeInbound(
        Unpooled.copiedBuffer(EncodedFrame.of(new Frame.Alive(LogPosition.NONE, 0)).toArray()));
    assertThat(recorder.peer).isNull();
    assertThat(channel.<ByteBuf>readOutbound()).isNull();
    memory.holdUp(false);

    assertThat(recorder.peer.node()).isEqualTo(NodeId.of(3));
    channel.<ByteBuf>readOutbound().release();
    channel.writeInbound(Unpooled.copiedBuffer(frames(1)));
    assertThat(recorder.frames).isNotEmpty();
    channel.finishAndReleaseAll();
  }

  @Test
  void closesOnAMessageThatDoesNotWaitForTheHandshake() {
    Recorder recorder = new Recorder();
    memory.holdUp(true);
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));

    channel.writeInbound(Unpooled.copiedBuffer(hello()));
    channel.writeInbound(Unpooled.copiedBuffer(frames(1)));
    memory.holdUp(false);

    assertThat(recorder.peer).isNull();
    assertThat(recorder.frames).isEmpty();
    assertThat(recorder.closeReasons.get(0).kind()).isEqualTo(CloseReason.Kind.MALFORMED);
    channel.finishAndReleaseAll();
  }

  @Test
  void closesItsSocketIfItWasClosedBeforeTheSocketOpened() {
    Recorder recorder = new Recorder();
    Connection connection = answering(recorder);
    connection.close(CloseReason.Kind.CLOSED, "this node closes");

    EmbeddedChannel channel = new EmbeddedChannel(connection);

    assertThat(channel.isOpen()).isFalse();
    assertThat(recorder.closeReasons)
        .extracting(CloseReason::kind)
        .containsExactly(CloseReason.Kind.CLOSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "recvAddress(..) failed with error(-104): "})
  void reportsASocketErrorInTheWordsOfTheOperatingSystem(String prefix) {
    Recorder recorder = new Recorder();
    EmbeddedChannel channel = new EmbeddedChannel(answering(recorder));

    channel.pipeline().fireExceptionCaught(new IOException(prefix + "Connection reset by peer"));
    channel.runPendingTasks();

    assertThat(recorder.closeReasons)
        .extracting(CloseReason::detail)
        .containsExactly("the connection failed: Connection reset by peer");
  }
}
