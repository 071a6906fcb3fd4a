package io.github.multipaxos.testkit.replay;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The whole log of a test's cluster, as the data of its member 1.
 *
 * @param path the file that has the log, or is going to
 * @param decrees the chosen ones, from slot 1 on
 * @param snapshot that after the last slot; null if there is none yet
 */
public record TestLog(Path path, List<Decree> decrees, @Nullable Bytes snapshot)
    implements StoredData {

  /** Returns the log of a saved release. */
  public static TestLog of(Path path, SavedRelease saved) {
    return new TestLog(
        path, saved.steps().stream().map(SavedRelease.Step::decree).toList(), saved.snapshot());
  }

  /**
   * Collects the decrees through a slot that has been applied. A majority has voted for each of
   * them, and so the vote with the highest ballot on any disk has the chosen decree.
   *
   * @throws IllegalStateException if a disk has given up a part of its log
   */
  public static TestLog of(Path path, List<MemoryDisk> disks, long last) {
    Map<Long, Vote> votes = new HashMap<>();
    Map<Long, Decree> chosen = new HashMap<>();
    for (MemoryDisk disk : disks) {
      for (LogRecord record : disk.durableRecords()) {
        if (record instanceof LogRecord.Voted it) {
          votes.merge(
              it.slot(),
              it.vote(),
              (one, other) -> one.ballot().compareTo(other.ballot()) >= 0 ? one : other);
        } else if (record instanceof LogRecord.Learnt it) {
          chosen.put(it.slot(), it.decree());
        } else if (record instanceof LogRecord.Compacted) {
          throw incomplete();
        }
      }
    }
    votes.forEach((slot, vote) -> chosen.putIfAbsent(slot, vote.decree()));
    List<Decree> decrees = new ArrayList<>();
    for (long slot = 1; slot <= last; slot++) {
      decrees.add(Optional.ofNullable(chosen.get(slot)).orElseThrow(TestLog::incomplete));
    }
    return new TestLog(path, decrees, null);
  }

  private static IllegalStateException incomplete() {
    return new IllegalStateException(
        "snapshots have replaced the beginning of the log; save the release in a test that takes no"
            + " snapshot or backup, and erases nothing");
  }

  @Override
  public ClusterId cluster() {
    return new ClusterId("test");
  }

  @Override
  public NodeId node() {
    return NodeId.of(1);
  }

  @Override
  public Optional<Backup> backup() {
    return Optional.empty();
  }

  @Override
  public long newestSnapshot() {
    return snapshot == null ? 0 : decrees.size();
  }

  @Override
  public List<Long> starts() {
    return snapshot == null ? List.of(0L) : List.of(0L, newestSnapshot());
  }

  @Override
  public long chosenThrough() {
    return decrees.size();
  }

  @Override
  public long settledThrough() {
    return decrees.size();
  }

  @Override
  public long lastSlot() {
    return decrees.size();
  }

  @Override
  public List<Decree> openVotes() {
    return List.of();
  }

  @Override
  public Optional<byte[]> fact(String name) {
    return Optional.empty();
  }

  @Override
  public List<String> damage() {
    return List.of();
  }

  @Override
  public boolean isInUse() {
    return false;
  }

  @Override
  public boolean hasStore() {
    return false;
  }

  @Override
  public <T, E extends Exception> T readSnapshot(long slot, SnapshotReader<T, E> reader)
      throws IOException, E {
    return reader.read(
        new ByteArrayInputStream(Optional.ofNullable(snapshot).orElseThrow().toArray()));
  }

  @Override
  public void readDecrees(long after, DecreeReader reader) throws IOException {
    int next = Math.toIntExact(after);
    while (next < decrees.size() && reader.read(next + 1L, decrees.get(next))) {
      next++;
    }
  }
}
