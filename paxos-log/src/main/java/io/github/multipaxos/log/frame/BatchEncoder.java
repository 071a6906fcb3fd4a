package io.github.multipaxos.log.frame;

import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.record.RecordMaxima;
import io.github.multipaxos.log.segment.SegmentOffset;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.log.segment.SlotRanges;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Installed;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Voted;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a batch of records into frames. The records of a batch are synced together. Reuses its
 * buffer for the next batch. Used by one thread at a time.
 *
 * <p>The caller first adds the records. When the position of the batch in the log is known, the
 * batch is {@linkplain #seal sealed}: its headers and checksums, which depend on that position, are
 * filled in. A frame is at most {@link SlotIndex#EXTENT_BYTES} long, unless a single record is
 * longer. This limit bounds the amount of data that must be read to retrieve one record.
 */
public final class BatchEncoder {

  private static final int INITIAL_BYTES = 1 << 17;
  private static final int MAX_RETAINED_BYTES = 8 << 20; // larger buffers are released after use
  private static final int MAX_BYTES = 1 << 28;

  private static final int PAGE_BYTES = 1 << 12;
  private static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);
  private static final byte[] ZEROS = new byte[1 << 12];

  private final LogOwner owner;
  private final int blockBytes;
  private final RecordMaxima maxima;
  private final List<BufferedFrame> frames = new ArrayList<>();
  private boolean compacts;
  private long installedSlot;
  private boolean isFinished;
  private SectorStamps stamps;
  private final @Nullable BatchBuffers shared;
  private ByteBuffer buffer;

  /**
   * Creates an encoder.
   *
   * @param maxima the highest ballot, slot and compacted slot in the records already in the log
   */
  public BatchEncoder(LogOwner owner, int blockBytes, RecordMaxima maxima) {
    this(owner, blockBytes, maxima, null);
  }

  /** Creates an encoder that borrows its buffer from {@link #clear} until {@link #release}. */
  public BatchEncoder(
      LogOwner owner, int blockBytes, RecordMaxima maxima, @Nullable BatchBuffers shared) {
    this.shared = shared;
    this.buffer = shared == null ? aligned(INITIAL_BYTES) : NO_BUFFER;
    this.owner = owner;
    this.blockBytes = blockBytes;
    this.maxima = maxima;
    this.stamps = new SectorStamps(owner, 1);
  }

  /**
   * Allocates a page-aligned buffer: direct I/O can write aligned pages without copying them first.
   */
  private static ByteBuffer aligned(int bytes) {
    int pages = LogFormat.roundUp(bytes, PAGE_BYTES);
    return ByteBuffer.allocateDirect(pages + PAGE_BYTES).alignedSlice(PAGE_BYTES).slice(0, pages);
  }

  /** A frame of the batch: its position in the buffer and the slots it contains. */
  public static final class BufferedFrame {
    private final int start;
    private final SlotRanges slots = new SlotRanges();
    // The oldest format that has all its records.
    private short recordVersion = RecordCodec.OLDEST_VERSION;
    private int recordCount;
    private int payloadBytes;
    private int paddedBytes;

    private BufferedFrame(int start) {
      this.start = start;
    }

    /** Returns where the frame begins in the batch. */
    public int start() {
      return start;
    }

    /** Returns the slots for which the frame contains a decree. */
    public SlotRanges slots() {
      return slots;
    }

    /** Returns the length of the frame in the file, with its padding. */
    public int paddedBytes() {
      return paddedBytes;
    }
  }

  /** Returns whether the batch contains a {@link Compacted} record. */
  public boolean compacts() {
    return compacts;
  }

  /**
   * Returns the highest slot for which the batch records the installation of a peer's snapshot
   * ({@link Installed}); 0 if the batch has no such record.
   */
  public long installedSlot() {
    return installedSlot;
  }

  /** Starts a new batch. */
  public void clear() {
    compacts = false;
    isFinished = false;
    installedSlot = 0;
    frames.clear();
    if (shared != null) {
      ByteBuffer borrowed = shared.poll();
      buffer = borrowed != null ? borrowed : aligned(INITIAL_BYTES);
    } else if (buffer.capacity() > MAX_RETAINED_BYTES) {
      buffer = aligned(INITIAL_BYTES);
    }
    buffer.clear();
  }

  /** Ends the batch, whether it was written or not, and returns a borrowed buffer. */
  public void release() {
    if (shared != null && buffer.isDirect()) {
      if (buffer.capacity() <= MAX_RETAINED_BYTES) {
        shared.offer(buffer);
      }
      buffer = NO_BUFFER;
    }
  }

  /** Adds a record to the end of the batch. */
  public void add(LogRecord record) {
    long bytes = RecordCodec.bytes(record);
    if (frames.isEmpty() || isFull(bytes)) {
      beginFrame();
    }
    ensureCapacity(bytes);
    RecordCodec.write(record, buffer);
    maxima.add(record);
    compacts |= record instanceof Compacted;
    newest().recordCount++;
    newest().recordVersion =
        (short) Math.max(newest().recordVersion, RecordCodec.versionOf(record));
    if (record instanceof Voted voted) {
      newest().slots.add(voted.slot());
    } else if (record instanceof Learnt learnt) {
      newest().slots.add(learnt.slot());
    } else if (record instanceof Installed installed) {
      installedSlot = Math.max(installedSlot, installed.slot());
    }
  }

  /**
   * Turns the batch into a fence, the marker that all earlier data is durable. A fence consists of
   * two frames without records. Each frame contains the position up to which the log is synced, and
   * the {@link RecordMaxima}. The two frames are in different blocks, so if one block is damaged,
   * recovery can still read the log's highest ballot from the other.
   */
  public void addFence() {
    beginFrame();
    beginFrame();
  }

  private BufferedFrame newest() {
    return frames.get(frames.size() - 1);
  }

  private boolean isFull(long more) {
    BufferedFrame frame = newest();
    long payloadBytes = buffer.position() - frame.start - FrameHeader.BYTES + more;
    return frame.recordCount > 0
        && (payloadBytes > SlotIndex.EXTENT_BYTES
            || SectorFixups.frameBytes((int) payloadBytes) > SlotIndex.EXTENT_BYTES);
  }

  /**
   * Starts a frame whose payload begins with the {@link RecordMaxima} of all earlier records. If
   * those records are damaged later, the maxima give recovery an upper bound on the lost ballots
   * and slots (rule D6).
   */
  private void beginFrame() {
    if (!frames.isEmpty()) {
      endFrame();
    }
    ensureCapacity(FrameHeader.BYTES + RecordMaxima.BYTES);
    BufferedFrame frame = new BufferedFrame(buffer.position());
    frames.add(frame);
    buffer.position(frame.start + FrameHeader.BYTES);
    maxima.write(buffer);
  }

  /**
   * Completes the current frame: saves the first eight bytes of each sector, which the sector's
   * {@linkplain SectorStamps stamp} will overwrite, and pads the frame to a whole block.
   */
  private void endFrame() {
    BufferedFrame frame = newest();
    frame.payloadBytes = buffer.position() - frame.start - FrameHeader.BYTES;
    int frameBytes = SectorFixups.frameBytes(frame.payloadBytes);
    frame.paddedBytes = LogFormat.roundUp(frameBytes, blockBytes);
    int frameEnd = frame.start + frame.paddedBytes;
    ensureCapacity(frameEnd - buffer.position());
    while (buffer.position() < frameEnd) {
      buffer.put(ZEROS, 0, Math.min(ZEROS.length, frameEnd - buffer.position()));
    }
    SectorFixups.save(buffer, frame.start, frame.payloadBytes);
  }

  /** Completes the batch and returns its length in the file. */
  public int finish() {
    if (!isFinished && !frames.isEmpty()) {
      endFrame();
    }
    isFinished = true;
    return buffer.position();
  }

  /**
   * Grows the buffer if necessary, so that it has room for {@code bytes} more bytes plus padding.
   */
  private void ensureCapacity(long bytes) {
    long needed = buffer.position() + bytes + blockBytes;
    if (needed <= buffer.capacity()) {
      return;
    }
    if (needed > MAX_BYTES) {
      throw new IllegalArgumentException(
          "records appended in one batch exceed 256 MiB; append them in smaller batches");
    }
    long doubled = Math.max(needed, 2L * buffer.capacity());
    ByteBuffer larger = aligned((int) Math.min(MAX_BYTES, doubled));
    buffer = larger.put(buffer.flip());
  }

  /** Returns the frames of the batch, in order. */
  public List<BufferedFrame> frames() {
    return frames;
  }

  /**
   * Writes the {@linkplain SectorStamps sector stamps}, checksums and headers for the given
   * position, and returns the bytes to write there.
   *
   * @param at the position at which the batch will be written
   * @param sequence the sequence number of its first frame
   * @param watermark everything before this position is already durable
   */
  public ByteBuffer seal(SegmentOffset at, long sequence, SegmentOffset watermark) {
    finish();
    if (stamps.segment() != at.segment()) {
      stamps = new SectorStamps(owner, at.segment());
    }
    for (int i = 0; i < frames.size(); i++) {
      seal(frames.get(i), at.offset() + frames.get(i).start, sequence + i, watermark);
    }
    return buffer.flip();
  }

  private void seal(BufferedFrame frame, long offset, long sequence, SegmentOffset watermark) {
    SectorFixups.stamp(buffer, frame.start, frame.payloadBytes, stamps, offset);
    int storedBytes = SectorFixups.frameBytes(frame.payloadBytes) - FrameHeader.BYTES;
    ByteBuffer stored = buffer.slice(frame.start + FrameHeader.BYTES, storedBytes);
    FrameHeader header =
        new FrameHeader(
            FrameHeader.VERSION,
            frame.recordVersion,
            0,
            frame.payloadBytes,
            frame.recordCount,
            sequence,
            watermark,
            stamps.checksum(offset, stored));
    header.write(buffer, frame.start, stamps, offset);
  }
}
