package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LentBuffersTest {

  private final EventLoops loops = EventLoops.open("lending", Duration.ZERO, error -> {});

  @AfterEach
  void close() {
    loops.close();
  }

  @Test
  void lendsAReleasedBufferAgainAndEmpty() throws Exception {
    ByteBuf first = borrow(8).writeLong(7);
    first.release();

    ByteBuf second = borrow(100);

    assertThat(second).isSameAs(first);
    assertThat(second.isReadable()).isFalse();
    second.release();
  }

  @Test
  void overwritesNoFrameThatASlowPeerStillNeeds() throws Exception {
    List<ByteBuf> unsent = new ArrayList<>();
    for (int i = 0; i < 3 * LentBuffers.BUFFERS; i++) {
      ByteBuf shared = borrow(8).writeLong(i);
      unsent.add(shared.retainedDuplicate());
      shared.release(); // the quick peer has it
    }

    for (int i = 0; i < unsent.size(); i++) {
      assertThat(unsent.get(i).readLong()).isEqualTo(i);
      unsent.get(i).release();
    }
  }

  @Test
  void hasRoomForAFrameOfAnySize() throws Exception {
    for (int bytes : List.of(1, LentBuffers.BUFFER_BYTES, LentBuffers.BUFFER_BYTES + 1)) {
      ByteBuf buffer = borrow(bytes);
      assertThat(buffer.writableBytes()).isGreaterThanOrEqualTo(bytes);
      buffer.release();
    }
  }

  @Test
  void freesItsMemoryWithTheLoopButNotUnderABorrower() throws Exception {
    ByteBuf held = borrow(8).writeLong(7);
    ByteBuf returned = borrow(8);
    returned.release();

    loops.close();

    await().until(() -> returned.refCnt() == 0);
    assertThat(held.readLong()).isEqualTo(7);
    assertThat(held.release()).isTrue();
  }

  private ByteBuf borrow(int bytes) throws Exception {
    Callable<ByteBuf> borrow = () -> LentBuffers.ALLOCATOR.directBuffer(bytes, bytes);
    return loops.loop().submit(borrow).get();
  }
}
