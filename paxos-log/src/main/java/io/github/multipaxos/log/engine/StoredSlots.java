package io.github.multipaxos.log.engine;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import java.io.IOException;
import java.util.List;

/** Reads decrees and votes back from the log, even during compaction. Thread-safe. */
final class StoredSlots {

  private final StorageDirectory directory;
  private final LogOwner owner;
  private final SlotIndex index;
  private final LogCompactor compactor;

  StoredSlots(StorageDirectory directory, LogOwner owner, SlotIndex index, LogCompactor compactor) {
    this.directory = directory;
    this.owner = owner;
    this.index = index;
    this.compactor = compactor;
  }

  List<Decree> decrees(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return read(SlotReader.ofDecrees(directory, owner, index), firstSlot, throughSlot, maxBytes);
  }

  List<Vote> votes(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return read(SlotReader.ofVotes(directory, owner, index), firstSlot, throughSlot, maxBytes);
  }

  private <T> List<T> read(SlotReader<T> reader, long firstSlot, long throughSlot, long maxBytes)
      throws IOException {
    try {
      return reader.read(firstSlot, throughSlot, maxBytes);
    } catch (IOException e) {
      if (compactor.mayLack(firstSlot)) {
        return List.of(); // its segment was removed during the read
      }
      throw e;
    }
  }

  /** Returns how many bytes must be read from the log to retrieve the given range of slots. */
  long bytes(long firstSlot, long throughSlot) {
    return index.bytes(firstSlot, throughSlot);
  }
}
