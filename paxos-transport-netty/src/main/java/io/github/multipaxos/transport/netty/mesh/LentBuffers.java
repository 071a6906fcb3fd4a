package io.github.multipaxos.transport.netty.mesh;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.ArrayList;
import java.util.List;

/**
 * Lends an event loop the same few buffers again and again. Without TLS, a buffer is nearly always
 * released within the call that reads or writes it. Netty's pool serves every other case, but is
 * slow in a new JVM and costly to compile. Used only on event loops.
 */
final class LentBuffers extends AbstractByteBufAllocator {

  static final ByteBufAllocator ALLOCATOR = new LentBuffers();

  /** The most that Netty reads at once. */
  static final int BUFFER_BYTES = 64 << 10;

  static final int BUFFERS = 4;

  private static final ByteBufAllocator UNPOOLED =
      new UnpooledByteBufAllocator(/* preferDirect= */ true, /* disableLeakDetector= */ true);

  /** The list has one reference to each buffer, so any further one is that of a borrower. */
  private static final FastThreadLocal<List<ByteBuf>> OF_LOOP =
      new FastThreadLocal<>() {
        @Override
        protected List<ByteBuf> initialValue() {
          return new ArrayList<>(BUFFERS);
        }

        @Override
        protected void onRemoval(List<ByteBuf> buffers) {
          buffers.forEach(ByteBuf::release);
        }
      };

  private LentBuffers() {
    super(/* preferDirect= */ true);
  }

  /** Returns a buffer that may be larger than was asked for, and that may be unable to grow. */
  @Override
  protected ByteBuf newDirectBuffer(int bytes, int maxBytes) {
    if (bytes <= BUFFER_BYTES) {
      List<ByteBuf> own = OF_LOOP.get();
      for (int i = 0; i < BUFFERS; i++) {
        if (i == own.size()) {
          own.add(UNPOOLED.directBuffer(BUFFER_BYTES, BUFFER_BYTES));
        }
        if (own.get(i).refCnt() == 1) {
          return own.get(i).clear().retain();
        }
      }
    }
    return ByteBufAllocator.DEFAULT.directBuffer(bytes, maxBytes);
  }

  @Override
  protected ByteBuf newHeapBuffer(int bytes, int maxBytes) {
    return ByteBufAllocator.DEFAULT.heapBuffer(bytes, maxBytes);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return true;
  }
}
