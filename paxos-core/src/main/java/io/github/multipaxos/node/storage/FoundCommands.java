package io.github.multipaxos.node.storage;

import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.state.Announcement;
import io.github.multipaxos.record.LogRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Keeps the first commands of a log that is replayed, which show its kind of state machine. */
public final class FoundCommands {

  private static final int COUNT = 2;

  private final TreeMap<Long, List<ByteBuffer>> bySlot = new TreeMap<>();

  FoundCommands() {}

  void onReplayed(LogRecord record) {
    if (record instanceof LogRecord.Learnt learnt) {
      add(learnt.slot(), learnt.decree());
    } else if (record instanceof LogRecord.Voted voted) {
      add(voted.slot(), voted.vote().decree());
    }
  }

  private void add(long slot, Decree decree) {
    if (bySlot.size() >= COUNT && slot > bySlot.lastKey()) {
      return;
    }
    bySlot.remove(slot); // a later vote replaces an earlier one
    if (decree instanceof Decree.CommandBatch batch) {
      for (CommandRun run : batch.commandList().runs()) {
        if (!Announcement.isIn(run)) {
          bySlot.putIfAbsent(
              slot, IntStream.range(0, run.size()).limit(COUNT).mapToObj(run::payload).toList());
        }
      }
    }
  }

  /** Returns the commands, and forgets them, since each keeps its batch in memory. */
  public List<ByteBuffer> take() {
    List<ByteBuffer> first = bySlot.values().stream().flatMap(List::stream).toList();
    bySlot.clear();
    return first;
  }
}
