package io.github.multipaxos.log.segment;

import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Allocates segments. Segment files freed by compaction are kept as spares and reused without being
 * zeroed. The disk space of a reused file is already allocated, so syncing the file needs no file
 * system metadata update.
 *
 * <p>If there is no segment to reuse, a zero-filled file is preallocated in the background, so that
 * appends do not wait for it and a full disk is noticed early. If preallocation fails, for instance
 * because the disk is full, the allocator retries until it succeeds, and appends stall once the
 * current segment is full. An error of a failing disk is retried only once, and then fails the log.
 */
public final class SegmentAllocator {

  private static final Logger LOG = AsyncLogger.of(SegmentAllocator.class);

  /** The maximum number of spare files that are kept open, each with a file descriptor. */
  static final int MAX_OPEN_RESERVES = 8;

  private final StorageDirectory directory;
  private final long segmentBytes;
  private final ZeroFiller filler;
  private final LogScheduler threads;
  private final FailureListener listener;
  private final AllocationBackoff backoff;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition allocated = lock.newCondition();
  private final Deque<Reserve> reserves = new ArrayDeque<>(); // guarded by lock
  private final Deque<String> closedReserves = new ArrayDeque<>(); // guarded by lock
  private final Set<Long> damaged = new HashSet<>(); // guarded by lock
  private long awaitedBytes; // size of the segment the log is waiting for; guarded by lock
  private boolean isAllocating; // guarded by lock
  private boolean closed; // guarded by lock
  private volatile long firstReusable; // changed under lock
  private final AtomicLong fills = new AtomicLong();
  private volatile BooleanSupplier makeRoom = () -> false;

  /** A preallocated or recycled file that is ready to become a segment. */
  private record Reserve(String name, StorageFile file, long bytes) {}

  /**
   * Creates an allocator with no spare segment files.
   *
   * @param segmentBytes the usual length of a segment
   * @param threads runs the background preallocation of spare files
   * @param listener is notified when preallocation fails, for instance on a full disk, and when it
   *     works again
   */
  public SegmentAllocator(
      StorageDirectory directory,
      long segmentBytes,
      LogScheduler threads,
      FailureListener listener) {
    this.directory = directory;
    this.segmentBytes = segmentBytes;
    this.filler = new ZeroFiller(directory, segmentBytes, threads);
    this.threads = threads;
    this.listener = listener;
    this.backoff = new AllocationBackoff(listener);
  }

  /** Sets what frees disk space before a shortage is reported, and returns whether it has. */
  public void makeRoomWith(BooleanSupplier action) {
    makeRoom = action;
  }

  /**
   * Preallocates a spare segment file (a reserve) if there is none. If preallocation fails,
   * notifies the listener and retries until a file is ready. If the current segment fills up first,
   * appended records wait in memory.
   */
  public void fillReserve() {
    if (!backoff.isActive()) { // otherwise the next attempt is already scheduled
      fillReserves();
    }
  }

  private void fillReserves() {
    if (!tryBegin()) {
      return;
    }
    boolean isDone = false;
    try {
      while (!isDone) {
        long bytes = neededBytes();
        if (bytes > 0) {
          add(prepare(bytes));
        }
        if (bytes == 0 || !backoff.isActive()) {
          backoff.onPrepared();
          isDone = endUnlessAwaited();
        }
      }
    } catch (CancellationException e) {
      LOG.debug("stops preparing the next segment: the log is closing");
    } catch (ShortageException e) {
      threads.schedule(backoff.onFailed(e.getMessage()), this::fillReserves);
    } catch (IOException e) {
      LOG.warn("{}; the log tries once more when it needs the segment", e.getMessage());
      leaveToTheLog();
    } catch (RuntimeException | Error e) {
      listener.failed("cannot prepare the next segment of the log: " + e, e);
    } finally {
      if (!isDone) { // otherwise another thread may have begun the next preparation
        end();
      }
    }
  }

  /** Ends a shortage, so that the log prepares its segment itself, and fails if it cannot. */
  private void leaveToTheLog() {
    backoff.onPrepared();
    await(0);
    threads.wake();
  }

  private boolean tryBegin() {
    lock.lock();
    try {
      if (isAllocating || closed) {
        return false;
      }
      isAllocating = true;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the length of the next spare file to preallocate; 0 if none is needed. */
  private long neededBytes() {
    lock.lock();
    try {
      if (awaitedBytes > 0 && !hasReserve(awaitedBytes)) {
        return awaitedBytes;
      }
      return hasReserve(segmentBytes) ? 0 : segmentBytes;
    } finally {
      lock.unlock();
    }
  }

  private boolean hasReserve(long bytes) {
    return reserves.stream().anyMatch(reserve -> reserve.bytes() == bytes);
  }

  /**
   * Ends the background preallocation, unless the log is still waiting for a segment. Returns
   * whether preallocation has ended. {@link #fillReserve} restarts preallocation.
   */
  private boolean endUnlessAwaited() {
    lock.lock();
    try {
      if (awaitedBytes > 0 && !hasReserve(awaitedBytes)) {
        return false;
      }
      end();
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void end() {
    lock.lock();
    try {
      isAllocating = false;
      allocated.signalAll();
      wakeIfAwaited(); // the log may have started waiting after the reserve was added
    } finally {
      lock.unlock();
    }
  }

  private void add(Reserve reserve) {
    lock.lock();
    try {
      if (isSealed(reserve.name())) { // it was being recycled at the time of the seal
        closeQuietly(reserve);
        return;
      }
      reserves.add(reserve);
      allocated.signalAll();
      wakeIfAwaited();
    } finally {
      lock.unlock();
    }
  }

  private void wakeIfAwaited() {
    if (awaitedBytes > 0 && hasReserve(awaitedBytes)) {
      threads.wake();
    }
  }

  /** Opens a spare file that was kept closed, or else creates one. */
  private Reserve prepare(long bytes) throws IOException {
    String name = bytes == segmentBytes ? pollClosed() : null;
    if (name != null) {
      try {
        Reserve reserve = openOrDelete(name);
        if (reserve != null) {
          return reserve;
        }
      } catch (IOException e) { // the next start deletes it
        LOG.debug("cannot delete a reserve file={}", directory.pathOf(name), e);
      }
    }
    return fill(bytes);
  }

  private @Nullable String pollClosed() {
    lock.lock();
    try {
      return closedReserves.poll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Creates a zero-filled spare file. Each spare file gets a unique temporary name, because the
   * previous spare file may not have been renamed to a segment yet.
   */
  private Reserve fill(long bytes) throws IOException {
    String name = "next-" + fills.incrementAndGet() + LogFormat.UNFINISHED;
    try {
      return new Reserve(name, filler.fill(name, bytes), bytes);
    } catch (IOException e) {
      if (makeRoom.getAsBoolean()) {
        return fill(bytes);
      }
      throw DiskErrors.shortageOrFailure(
          "cannot prepare the next "
              + bytes
              + " bytes of the log in "
              + directory // not the file, whose name differs in each attempt
              + ": "
              + FileErrors.reason(e),
          e);
    }
  }

  /**
   * Sets the number of bytes of the current segment that are in use, scaled to the usual length.
   * Zero-filling of the next segment uses this value to adjust its speed, so that it finishes
   * before the current segment is full.
   */
  public void setUsedBytes(long bytes) {
    filler.setUsedBytes(bytes);
  }

  /**
   * Excludes a damaged segment from reuse: a bad sector in it would make newly written data appear
   * damaged.
   */
  public void markDamaged(long segment) {
    lock.lock();
    try {
      damaged.add(segment);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns how many spare files to keep: enough for the expected growth of the log, so that it
   * writes no zeros before the next compaction, and a few if that growth is not known. Only removed
   * segments are kept, so the directory does not grow beyond the peak size of the log.
   *
   * @param removed how many segments this compaction removes
   */
  public int reserveLimit(int removed, long expectedBytes) {
    long expected = Math.min(expectedBytes / segmentBytes, Integer.MAX_VALUE - 1) + 1;
    return Math.max((int) expected, Math.min(removed + 1, MAX_OPEN_RESERVES));
  }

  /**
   * Keeps the file of a compacted segment for reuse, without erasing its content. Deletes the file
   * instead if it is damaged, if its length is not the configured one, or if there are enough spare
   * files. Before this call, the identity file must state that the segment is not needed any more.
   * The caller must sync the directory afterwards.
   *
   * @param limit the maximum number of segments to keep for reuse, including those already kept
   */
  public void recycle(long segment, int limit) throws IOException {
    String name = LogFormat.segmentName(segment);
    if (!isReusable(segment, limit) || !hasUsualLength(name)) {
      // outside the lock: a slow deletion must not block the allocation of a segment
      directory.delete(name);
      return;
    }
    String reserve = LogFormat.reserveName(segment);
    directory.rename(name, reserve);
    Reserve opened = keepsClosed(reserve) ? null : openOrDelete(reserve);
    if (opened != null) {
      add(opened);
    }
  }

  /**
   * Keeps a spare file without opening it if enough others are open, and returns whether it did.
   */
  private boolean keepsClosed(String name) {
    lock.lock();
    try {
      return reserves.size() >= MAX_OPEN_RESERVES && !isSealed(name) && closedReserves.add(name);
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Reserve openOrDelete(String name) throws IOException {
    try {
      return new Reserve(name, directory.openFile(name), segmentBytes);
    } catch (IOException e) {
      LOG.debug("keeps no reserve file={} cause={}", directory.pathOf(name), e.toString());
      directory.delete(name);
      return null;
    }
  }

  private boolean isReusable(long segment, int limit) {
    lock.lock();
    try {
      boolean isSound = !damaged.remove(segment) && segment >= firstReusable;
      return !closed && isSound && reserves.size() + closedReserves.size() < limit;
    } finally {
      lock.unlock();
    }
  }

  private boolean hasUsualLength(String name) {
    try (StorageFile file = directory.openFile(name)) {
      return file.size() == segmentBytes;
    } catch (IOException e) {
      return false; // then it cannot be reused
    }
  }

  /**
   * Creates a segment durably, from the oldest spare file of the right length, or from a new file
   * if there is none.
   *
   * <p>The header is durable before the file is renamed, and the rename is durable before anything
   * else is written to the file. Any stale data in a recycled file therefore carries an earlier
   * segment number, and cannot be mistaken for new data. The file stays open throughout, so that no
   * new file descriptor is needed if there is a spare file.
   *
   * @throws ShortageException if there is no spare file and none can be created now; {@link
   *     #fillReserve} retries until there is one
   */
  public Segment allocate(SegmentHeader header) throws IOException {
    Reserve taken = take(header.segmentBytes());
    String name = LogFormat.segmentName(header.segment());
    try {
      taken.file().writeDurably(header.encodeBlock(), 0);
      taken.file().force(true);
      directory.rename(taken.name(), name);
      directory.force();
      return new Segment(header, taken.file(), directory.pathOf(name));
    } catch (IOException e) {
      taken.file().close();
      throw new IOException(
          "cannot create segment " + directory.pathOf(name) + ": " + FileErrors.reason(e), e);
    }
  }

  private Reserve take(long bytes) throws IOException {
    filler.setUrgent(true);
    try {
      Reserve taken = poll(bytes);
      return taken != null ? taken : prepare(bytes);
    } catch (ShortageException e) {
      await(bytes);
      throw e;
    } finally {
      filler.setUrgent(false);
    }
  }

  /**
   * Removes and returns the oldest spare segment file with the given length; null if there is none.
   * May block until a running preallocation finishes.
   */
  private @Nullable Reserve poll(long bytes) throws ShortageException {
    lock.lock();
    try {
      while (!hasReserve(bytes) && isAllocating && bytes == segmentBytes && !isShort()) {
        allocated.awaitUninterruptibly();
      }
      for (Iterator<Reserve> each = reserves.iterator(); each.hasNext(); ) {
        Reserve reserve = each.next();
        if (reserve.bytes() == bytes) {
          each.remove();
          awaitedBytes = 0;
          return reserve;
        }
      }
      if (isShort()) {
        throw new ShortageException("the next segment of the log is not prepared yet", null);
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  private boolean isShort() {
    return awaitedBytes > 0 || backoff.isActive();
  }

  private void await(long bytes) {
    lock.lock();
    try {
      awaitedBytes = bytes;
    } finally {
      lock.unlock();
    }
  }

  /** Makes sure of a spare file of this length that has never had data. */
  public void prepareUnused(long bytes) throws IOException {
    lock.lock();
    try {
      if (reserves.stream()
          .anyMatch(it -> it.bytes() == bytes && LogFormat.reserveOf(it.name()).isEmpty())) {
        return;
      }
    } finally {
      lock.unlock();
    }
    try {
      add(fill(bytes));
    } catch (CancellationException e) {
      throw new IOException("the log is closing", e);
    }
  }

  /**
   * Ends the reuse of the segments before this one, and of the spare files that they have become.
   * Called by the thread that allocates segments.
   */
  public void sealBefore(long segment) {
    lock.lock();
    try {
      firstReusable = segment;
      closedReserves.clear();
      reserves.stream().filter(it -> isSealed(it.name())).forEach(this::closeQuietly);
      reserves.removeIf(it -> isSealed(it.name()));
    } finally {
      lock.unlock();
    }
    threads.runInBackground(
        () -> {
          try {
            deleteSealedReserves(); // the log needs their room for new files
          } catch (IOException e) {
            LOG.debug("leaves a reserve to the end of the erasure", e);
          }
        });
  }

  /** Returns the first segment after the latest seal; 0 if there was none since the start. */
  public long firstReusable() {
    return firstReusable;
  }

  private boolean isSealed(String name) {
    return LogFormat.reserveOf(name).stream().anyMatch(it -> it < firstReusable);
  }

  private void closeQuietly(Reserve reserve) {
    try {
      reserve.file().close();
    } catch (IOException e) {
      LOG.debug("cannot close a reserve file={}", directory.pathOf(reserve.name()), e);
    }
  }

  /** Deletes the spare files that a seal has taken out of use. */
  public synchronized void deleteSealedReserves() throws IOException {
    for (String name : directory.list()) {
      if (isSealed(name)) {
        directory.delete(name);
      }
    }
  }

  /** Stops preallocation, and deletes the spare files. */
  public void close() throws IOException {
    filler.close();
    lock.lock();
    try {
      closed = true;
      while (isAllocating) {
        allocated.awaitUninterruptibly();
      }
      while (!reserves.isEmpty()) {
        Reserve reserve = reserves.remove();
        reserve.file().close();
        deleteQuietly(reserve.name());
      }
      while (!closedReserves.isEmpty()) {
        deleteQuietly(closedReserves.remove());
      }
    } finally {
      lock.unlock();
    }
  }

  /** The other spare files must be closed even if the directory is gone. */
  private void deleteQuietly(String name) {
    try {
      directory.delete(name);
    } catch (IOException e) { // the next start deletes it
      LOG.debug("cannot delete a reserve file={}", directory.pathOf(name), e);
    }
  }
}
