package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.spi.LogEraser;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Logs that break one promise each. */
final class BrokenLogs {

  private BrokenLogs() {}

  /** Returns another identity than the disk has. */
  static DurableLog misnaming(DurableLog log, UnaryOperator<Identity> misnamer) {
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        return misnamer.apply(target.open(cluster, node, voters, replay, listener));
      }
    }.proxy();
  }

  /** Seals without saying how far its records go. */
  static DurableLog sealingNoSlot(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public Optional<LogEraser> eraser() {
        return Optional.of(
            new Decorator<LogEraser>(target.eraser().orElseThrow()) {
              public CompletableFuture<Long> seal() {
                return CompletableFuture.completedFuture(0L);
              }
            }.proxy());
      }
    }.proxy();
  }

  /** Keeps its facts only as long as it is open. */
  static DurableLog forgettingFacts(DurableLog log) {
    Map<String, byte[]> values = new ConcurrentHashMap<>();
    return new Decorator<DurableLog>(log) {
      public Optional<LocalFacts> facts() {
        return Optional.of(
            new LocalFacts() {
              @Override
              public Optional<byte[]> get(String name) {
                return Optional.ofNullable(values.get(name));
              }

              @Override
              public void put(String name, byte[] value) {
                values.put(name, value);
              }
            });
      }
    }.proxy();
  }

  /** Replays something else than what was appended. */
  static DurableLog replaying(DurableLog log, UnaryOperator<List<LogRecord>> distortion) {
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        List<LogRecord> found = new ArrayList<>();
        Identity identity = target.open(cluster, node, voters, found::add, listener);
        distortion.apply(found).forEach(replay);
        return identity;
      }
    }.proxy();
  }

  static List<LogRecord> withoutTheLast(List<LogRecord> records) {
    return records.subList(0, Math.max(0, records.size() - 1));
  }

  static List<LogRecord> newestFirst(List<LogRecord> records) {
    List<LogRecord> reversed = new ArrayList<>(records);
    Collections.reverse(reversed);
    return reversed;
  }

  /** Returns a log that uses the given peer memory instead of its own. */
  static DurableLog knowing(DurableLog log, PeerMemory peers) {
    return new Decorator<DurableLog>(log) {
      public PeerMemory peers() {
        return peers;
      }
    }.proxy();
  }

  /** Reports each peer record as durable, but never returns one. */
  static PeerMemory shyPeers() {
    return new PeerMemory() {
      @Override
      public Optional<KnownPeer> of(NodeId peer) {
        return Optional.empty();
      }

      @Override
      public void put(KnownPeer met, Runnable whenDurable) {
        whenDurable.run();
      }

      @Override
      public boolean isRejected() {
        return false;
      }

      @Override
      public void reject() {}

      @Override
      public boolean isAdmitted() {
        return true;
      }

      @Override
      public void admit(Runnable whenDurable) {
        whenDurable.run();
      }
    };
  }

  static DurableLog openingForAnybody(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        return target.open(LogProbe.CLUSTER, LogProbe.NODE, voters, replay, listener);
      }
    }.proxy();
  }

  static DurableLog openingForAnyVoters(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        return target.open(cluster, node, LogProbe.VOTERS, replay, listener);
      }
    }.proxy();
  }

  static DurableLog openingWhatIsOpen(MemoryDisk disk, DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        disk.kill();
        return target.open(cluster, node, voters, replay, listener);
      }
    }.proxy();
  }

  static DurableLog swallowingWhatReplayThrows(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        return target.open(cluster, node, voters, record -> swallow(replay, record), listener);
      }
    }.proxy();
  }

  private static void swallow(Consumer<LogRecord> replay, LogRecord record) {
    try {
      replay.accept(record);
    } catch (RuntimeException e) {
      // broken on purpose
    }
  }

  /** Syncs a copy in place of what it has found. */
  static DurableLog believingWhatItFinds(MemoryDisk disk, MemoryLog log) {
    return disk.unsyncedRecords() > 0 ? MemoryLog.threaded(disk.copy()) : log;
  }

  static DurableLog swappingTheFirstCallbacks(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      private Runnable first;
      private int appends;

      public void append(List<LogRecord> records, Runnable whenDurable) {
        appends++;
        if (appends == 1) {
          first = whenDurable;
          target.append(records, () -> {});
        } else if (appends == 2) {
          target.append(
              records,
              () -> {
                whenDurable.run();
                first.run();
              });
        } else {
          target.append(records, whenDurable);
        }
      }
    }.proxy();
  }

  static DurableLog overlappingCallbacks(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public void append(List<LogRecord> records, Runnable whenDurable) {
        target.append(records, () -> new Thread(whenDurable).start());
      }
    }.proxy();
  }

  static DurableLog confirmingBeforeItWrites(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public void append(List<LogRecord> records, Runnable whenDurable) {
        runElsewhere(whenDurable);
        target.append(records, () -> {});
      }
    }.proxy();
  }

  static DurableLog confirmingBeforeItSyncs(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public void append(List<LogRecord> records, Runnable whenDurable) {
        target.append(records, () -> {});
        runElsewhere(whenDurable);
      }
    }.proxy();
  }

  static DurableLog confirmingAtOnceForNothing(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public void append(List<LogRecord> records, Runnable whenDurable) {
        if (records.isEmpty()) {
          runElsewhere(whenDurable);
        } else {
          target.append(records, whenDurable);
        }
      }
    }.proxy();
  }

  static DurableLog syncingForNothing(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public void append(List<LogRecord> records, Runnable whenDurable) {
        LogRecord filler = new LogRecord.Promised(Ballot.NONE);
        target.append(records.isEmpty() ? List.of(filler) : records, whenDurable);
      }
    }.proxy();
  }

  /** Waits for the disk, and then runs the callback on the thread that appends. */
  static DurableLog waitingForTheDisk(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public void append(List<LogRecord> records, Runnable whenDurable) {
        CompletableFuture<Void> durable = new CompletableFuture<>();
        target.append(records, () -> durable.complete(null));
        try {
          durable.get();
          whenDurable.run();
        } catch (InterruptedException | ExecutionException e) {
          Thread.currentThread().interrupt();
        }
      }
    }.proxy();
  }

  /** Reads what {@code reading} makes of a table of all that was appended, durable or not. */
  static DurableLog readingFromATable(DurableLog log, boolean latest) {
    NavigableMap<Long, Decree> table = new TreeMap<>();
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        return target.open(cluster, node, voters, replay.andThen(this::note), listener);
      }

      public void append(List<LogRecord> records, Runnable whenDurable) {
        records.forEach(this::note);
        target.append(records, whenDurable);
      }

      private void note(LogRecord record) {
        if (record instanceof LogRecord.Voted voted) {
          note(voted.slot(), voted.vote().decree());
        } else if (record instanceof LogRecord.Learnt learnt) {
          note(learnt.slot(), learnt.decree());
        }
      }

      private void note(long slot, Decree decree) {
        table.merge(slot, decree, (earlier, later) -> latest ? later : earlier);
      }

      public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) {
        return List.copyOf(table.subMap(firstSlot, true, throughSlot, true).values());
      }
    }.proxy();
  }

  /** Does something to what is read. */
  interface Reading {
    List<Decree> of(DurableLog log, long firstSlot, long throughSlot, long maxBytes)
        throws IOException;
  }

  static DurableLog reading(DurableLog log, Reading reading) {
    return new Decorator<DurableLog>(log) {
      public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
        return reading.of(log, firstSlot, throughSlot, maxBytes);
      }
    }.proxy();
  }

  interface VoteReading {
    List<Vote> of(DurableLog log, long firstSlot, long throughSlot, long maxBytes)
        throws IOException;
  }

  static DurableLog readingVotes(DurableLog log, VoteReading reading) {
    return new Decorator<DurableLog>(log) {
      public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes)
          throws IOException {
        return reading.of(log, firstSlot, throughSlot, maxBytes);
      }
    }.proxy();
  }

  static List<Vote> withTheLatestDecrees(
      DurableLog log, long firstSlot, long throughSlot, long maxBytes) throws IOException {
    List<Vote> votes = new ArrayList<>();
    for (Vote vote : log.readVotes(firstSlot, throughSlot, maxBytes)) {
      long slot = firstSlot + votes.size();
      votes.add(new Vote(vote.ballot(), log.read(slot, slot, maxBytes).get(0)));
    }
    return votes;
  }

  static DurableLog readingOnOneThread(DurableLog log) {
    Thread owner = Thread.currentThread();
    return reading(
        log,
        (inner, firstSlot, throughSlot, maxBytes) -> {
          if (Thread.currentThread() != owner) {
            throw new IOException("broken on purpose");
          }
          return inner.read(firstSlot, throughSlot, maxBytes);
        });
  }

  static List<Decree> nothingTooLarge(
      DurableLog log, long firstSlot, long throughSlot, long maxBytes) throws IOException {
    List<Decree> decrees = log.read(firstSlot, throughSlot, maxBytes);
    return !decrees.isEmpty() && decrees.get(0).bytes() > maxBytes ? List.of() : decrees;
  }

  /** Never syncs and is gone without a word when it is closed. */
  static DurableLog leavingWithoutAWord(MemoryDisk disk) {
    return new Decorator<DurableLog>(MemoryLog.stepped(disk)) {
      public void close() {
        disk.kill();
      }
    }.proxy();
  }

  static DurableLog keepingHold(DurableLog log) {
    return new Decorator<DurableLog>(log) {
      public void close() {}
    }.proxy();
  }

  static DurableLog listeningWith(
      DurableLog log, UnaryOperator<DurableLog.FailureListener> distortion) {
    return new Decorator<DurableLog>(log) {
      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        return target.open(cluster, node, voters, replay, distortion.apply(listener));
      }
    }.proxy();
  }

  /** Does {@code then} with what is appended after a failure. */
  static DurableLog afterAFailure(DurableLog log, AfterFailure then) {
    return new Decorator<DurableLog>(log) {
      private volatile boolean failed;

      public Identity open(
          ClusterId cluster,
          NodeId node,
          Set<NodeId> voters,
          Consumer<LogRecord> replay,
          FailureListener listener)
          throws IOException {
        FailureListener noting =
            (reason, cause) -> {
              failed = true;
              listener.failed(reason, cause);
            };
        return target.open(cluster, node, voters, replay, noting);
      }

      public void append(List<LogRecord> records, Runnable whenDurable) {
        if (failed) {
          then.append(records, whenDurable);
        } else {
          target.append(records, whenDurable);
        }
      }
    }.proxy();
  }

  /** What a broken log does with an append that it should ignore. */
  interface AfterFailure {
    void append(List<LogRecord> records, Runnable whenDurable);
  }

  /** Gets at the disk behind the back of the log that has failed. */
  static void appendBehindItsBack(MemoryDisk disk, List<LogRecord> records) {
    disk.kill();
    MemoryLog log = MemoryLog.stepped(disk);
    try {
      log.open(
          LogProbe.CLUSTER, LogProbe.NODE, LogProbe.VOTERS, record -> {}, (reason, cause) -> {});
      log.append(records, () -> {});
      log.close();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs the task on a new thread, and returns when it has run. */
  static void runElsewhere(Runnable runnable) {
    Thread thread = new Thread(runnable);
    thread.start();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
