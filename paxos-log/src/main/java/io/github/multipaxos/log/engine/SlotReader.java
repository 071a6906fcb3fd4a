package io.github.multipaxos.log.engine;

import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.frame.FrameHeader;
import io.github.multipaxos.log.frame.LogFrameReader;
import io.github.multipaxos.log.frame.LogFrameReader.Integrity;
import io.github.multipaxos.log.frame.LogFrameReader.ScannedFrame;
import io.github.multipaxos.log.record.RecordMaxima;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentHeader;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.log.segment.SlotIndex.Candidate;
import io.github.multipaxos.log.segment.SlotIndex.Extent;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Voted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads decrees or votes from the log. Each instance is used for only one read request. It opens
 * its own channels to the segment files, because interrupting a reading thread closes the channel,
 * which would stop the log's writes if the channel were shared.
 *
 * @param <T> the type that is read: decrees or votes
 */
final class SlotReader<T> {

  private static final int MAX_CACHED_EXTENTS = 16;
  private static final int WINDOW_SLOTS = 256; // slots per index lookup

  private final StorageDirectory directory;
  private final LogOwner owner;
  private final SlotIndex index;
  private final Collector<T> collector;
  private final ToLongFunction<T> size;
  private final Map<Extent, Map<Long, T>> extents = new LinkedHashMap<>();
  private @Nullable Extent latestExtent;
  private Map<Long, T> latestFound = Map.of();

  /**
   * Adds a record's decree or vote to the map, replacing any earlier entry for the slot. Ignores
   * records of other kinds.
   */
  @FunctionalInterface
  private interface Collector<T> {
    void collect(LogRecord record, Map<Long, T> bySlot);
  }

  private SlotReader(
      StorageDirectory directory,
      LogOwner owner,
      SlotIndex index,
      Collector<T> collector,
      ToLongFunction<T> size) {
    this.directory = directory;
    this.owner = owner;
    this.index = index;
    this.collector = collector;
    this.size = size;
  }

  /**
   * Returns a reader that finds, for each slot, the decree that was most recently voted for or
   * learnt.
   */
  static SlotReader<Decree> ofDecrees(StorageDirectory directory, LogOwner owner, SlotIndex index) {
    return new SlotReader<>(directory, owner, index, SlotReader::collectDecree, Decree::bytes);
  }

  /** Returns a reader that finds the latest vote in each slot. */
  static SlotReader<Vote> ofVotes(StorageDirectory directory, LogOwner owner, SlotIndex index) {
    return new SlotReader<>(directory, owner, index, SlotReader::collectVote, Vote::bytes);
  }

  private static void collectDecree(LogRecord record, Map<Long, Decree> bySlot) {
    if (record instanceof Voted voted) {
      bySlot.put(voted.slot(), voted.vote().decree());
    } else if (record instanceof Learnt learnt) {
      bySlot.put(learnt.slot(), learnt.decree());
    }
  }

  private static void collectVote(LogRecord record, Map<Long, Vote> bySlot) {
    if (record instanceof Voted voted) {
      bySlot.put(voted.slot(), voted.vote());
    }
  }

  List<T> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    List<T> found = new ArrayList<>();
    List<Candidate> candidates = List.of();
    long bytes = 0;
    for (long slot = firstSlot; slot <= throughSlot; slot++) {
      if ((slot - firstSlot) % WINDOW_SLOTS == 0) {
        candidates = index.find(slot, slot + Math.min(WINDOW_SLOTS - 1, throughSlot - slot));
      }
      T latest = latest(slot, candidates);
      if (latest == null) {
        break;
      }
      bytes += size.applyAsLong(latest);
      if (bytes > maxBytes && !found.isEmpty()) {
        break;
      }
      found.add(latest);
    }
    return found;
  }

  /** Returns the decree or vote in the slot's newest record; null if the slot has no record. */
  private @Nullable T latest(long slot, List<Candidate> newestFirst) throws IOException {
    for (Candidate candidate : newestFirst) {
      if (candidate.slots().contains(slot)) {
        T latest = contentsOf(candidate.extent()).get(slot);
        if (latest != null) {
          return latest;
        }
      }
    }
    return null;
  }

  private Map<Long, T> contentsOf(Extent extent) throws IOException {
    if (extent != latestExtent) {
      latestFound = cached(extent);
      latestExtent = extent;
    }
    return latestFound;
  }

  private Map<Long, T> cached(Extent extent) throws IOException {
    Map<Long, T> known = extents.remove(extent);
    if (known == null) {
      known = load(extent);
    }
    extents.put(extent, known); // LRU order: most recently used last
    if (extents.size() > MAX_CACHED_EXTENTS) {
      extents.remove(extents.keySet().iterator().next());
    }
    return known;
  }

  private Map<Long, T> load(Extent extent) throws IOException {
    String name = LogFormat.segmentName(extent.at().segment());
    String path = directory.pathOf(name);
    try (StorageFile file = open(name, path)) {
      SegmentHeader header = SegmentHeader.read(file, path, owner, extent.at().segment());
      return load(new Segment(header, file, path), extent);
    }
  }

  /**
   * Opens a segment file. A failure to open an existing file is reported as a transient resource
   * shortage, unless the disk fails: the process may have run out of file descriptors.
   */
  private StorageFile open(String name, String path) throws IOException {
    try {
      return directory.openFile(name);
    } catch (NoSuchFileException e) {
      throw new DamagedLogException(path, 0, "the file is missing, but is still needed");
    } catch (IOException e) {
      throw DiskErrors.shortageOrFailure("cannot open " + path + ": " + FileErrors.reason(e), e);
    }
  }

  private Map<Long, T> load(Segment segment, Extent extent) throws IOException {
    Map<Long, T> found = new HashMap<>();
    LogFrameReader reader = new LogFrameReader(segment, extent.bytes());
    long through = extent.at().offset() + extent.bytes();
    for (long offset = extent.at().offset(); offset < through; ) {
      ScannedFrame frame = reader.read(offset);
      FrameHeader header = frame.header();
      if (header == null || frame.condition() != Integrity.INTACT) {
        throw new DamagedLogException(
            segment.path(),
            offset,
            "its checksum is wrong, but was correct when the log was opened or written");
      }
      collect(reader.payload(frame), header.recordCount(), found);
      offset += header.paddedBytes(segment.header().blockBytes());
    }
    return found;
  }

  /**
   * Decodes the records of a frame into {@code found}, by slot. Later records of a slot replace
   * earlier ones.
   */
  private void collect(ByteBuffer payload, int count, Map<Long, T> found) throws IOException {
    payload.position(RecordMaxima.BYTES);
    for (int i = 0; i < count; i++) {
      collector.collect(RecordCodec.read(payload), found);
    }
  }
}
