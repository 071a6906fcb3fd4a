package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.ReadIndexRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class SharedFrameTest {

  private static final int MAX_BYTES = 1 << 20;

  private final UnpooledByteBufAllocator alloc = new UnpooledByteBufAllocator(true);
  private final SharedFrame frame = new SharedFrame(new ReadIndexRequest(1, 2));

  private long usedBytes() {
    return alloc.metric().usedDirectMemory() + alloc.metric().usedHeapMemory();
  }

  private ByteBuf take(ByteBufAllocator from) {
    ByteBuf taken = frame.take(from, MAX_BYTES);
    assertThat(taken).isNotNull();
    return taken;
  }

  @Test
  void isEncodedOnceForAllWhoHoldIt() {
    frame.retain();
    frame.retain();

    ByteBuf first = take(alloc);
    long used = usedBytes();
    ByteBuf second = take(alloc);

    assertThat(usedBytes()).isEqualTo(used).isPositive();
    assertThat(ByteBufUtil.equals(first, second)).isTrue();
    first.release();
    assertThat(second.readableBytes()).isPositive();
    second.release();
    assertThat(usedBytes()).isZero();
  }

  @Test
  void leavesNoBufferBehindWhenTheLastHolderDropsIt() {
    frame.retain();
    frame.retain();

    take(alloc).release();
    assertThat(usedBytes()).isPositive();
    frame.release();

    assertThat(usedBytes()).isZero();
  }

  @Test
  void isEncodedAgainForWhoeverComesLater() {
    frame.retain();
    take(alloc).release();
    assertThat(usedBytes()).isZero();

    frame.retain();
    take(alloc).release();

    assertThat(usedBytes()).isZero();
  }

  @Test
  void isNotEncodedIfItIsTooLarge() {
    frame.retain();
    frame.retain();

    assertThat(frame.take(alloc, 3)).isNull();
    assertThat(usedBytes()).isZero();
    take(alloc).release();

    assertThat(usedBytes()).isZero();
  }

  @Test
  void isTheVeryMessageAndNotItsEqual() {
    ReadIndexRequest message = new ReadIndexRequest(1, 1);

    assertThat(new SharedFrame(message).isOf(message)).isTrue();
    assertThat(new SharedFrame(message).isOf(new ReadIndexRequest(1, 1))).isFalse();
  }

  @Test
  void keepsToTheLimitOfEachPeer() {
    frame.retain();
    frame.retain();
    take(alloc).release();

    assertThat(frame.take(alloc, 3)).isNull();
    assertThat(usedBytes()).isZero();
  }
}
