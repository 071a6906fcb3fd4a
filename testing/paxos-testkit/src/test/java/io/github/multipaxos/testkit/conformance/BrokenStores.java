package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.spi.SnapshotStore.Draft;
import io.github.multipaxos.testkit.memory.MemorySnapshots;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Stores of snapshots that break one promise each. */
final class BrokenStores {

  private BrokenStores() {}

  static SnapshotStore listing(SnapshotStore store, UnaryOperator<List<SnapshotId>> distortion) {
    return new Decorator<SnapshotStore>(store) {
      public List<SnapshotId> list() throws IOException {
        return distortion.apply(new ArrayList<>(target.list()));
      }
    }.proxy();
  }

  /** Gives the snapshot its place before there is anything in it. */
  static SnapshotStore listingDrafts(SnapshotStore store) {
    return new Decorator<SnapshotStore>(store) {
      public Draft begin(long slot) throws IOException {
        target.begin(slot).finish();
        return target.begin(slot);
      }
    }.proxy();
  }

  /** Knows only of what this process has taken itself. */
  static SnapshotStore forgettingOnReopening(SnapshotStore store) {
    List<SnapshotId> own = new ArrayList<>();
    return new Decorator<SnapshotStore>(store) {
      public List<SnapshotId> list() throws IOException {
        return target.list().stream().filter(own::contains).toList();
      }

      public Draft begin(long slot) throws IOException {
        return new Decorator<Draft>(target.begin(slot)) {
          public SnapshotId finish() throws IOException {
            SnapshotId snapshot = target.finish();
            own.add(snapshot);
            return snapshot;
          }
        }.proxy();
      }

      public long assemble(SnapshotId snapshot, long offset, Bytes part) throws IOException {
        long bytes = target.assemble(snapshot, offset, part);
        own.add(snapshot);
        return bytes;
      }
    }.proxy();
  }

  static SnapshotStore keepingTheFirstOfASlot(SnapshotStore store) {
    return new Decorator<SnapshotStore>(store) {
      public Draft begin(long slot) throws IOException {
        for (SnapshotId snapshot : target.list()) {
          if (snapshot.slot() == slot) {
            return target.begin(slot + 1);
          }
        }
        return target.begin(slot);
      }
    }.proxy();
  }

  static SnapshotStore drafting(SnapshotStore store, UnaryOperator<SnapshotStore.Draft> by) {
    return new Decorator<SnapshotStore>(store) {
      public Draft begin(long slot) throws IOException {
        return by.apply(target.begin(slot));
      }
    }.proxy();
  }

  static SnapshotStore.Draft misnaming(SnapshotStore.Draft draft) {
    return new Decorator<Draft>(draft) {
      public SnapshotId finish() throws IOException {
        SnapshotId snapshot = target.finish();
        return new SnapshotId(snapshot.slot(), snapshot.bytes(), 1);
      }
    }.proxy();
  }

  static SnapshotStore.Draft writingFromTheFront(SnapshotStore.Draft draft) {
    return new Decorator<Draft>(draft) {
      public void write(byte[] bytes, int offset, int count) throws IOException {
        target.write(bytes, 0, count);
      }
    }.proxy();
  }

  /** Goes by the slot alone. */
  static SnapshotStore openingAnyOfASlot(SnapshotStore store) {
    return new Decorator<SnapshotStore>(store) {
      public Optional<InputStream> open(SnapshotId snapshot) throws IOException {
        for (SnapshotId other : target.list()) {
          if (other.slot() == snapshot.slot()) {
            return target.open(other);
          }
        }
        return target.open(snapshot);
      }
    }.proxy();
  }

  /** Does something to a part that is read. */
  interface PartReading {
    Optional<Bytes> of(SnapshotStore store, SnapshotId snapshot, long offset, int maxBytes)
        throws IOException;
  }

  static SnapshotStore reading(SnapshotStore store, PartReading reading) {
    return new Decorator<SnapshotStore>(store) {
      public Optional<Bytes> read(SnapshotId snapshot, long offset, int maxBytes)
          throws IOException {
        return reading.of(store, snapshot, offset, maxBytes);
      }
    }.proxy();
  }

  static SnapshotStore readingOnOneThread(SnapshotStore store) {
    Thread owner = Thread.currentThread();
    return reading(
        store,
        (inner, snapshot, offset, maxBytes) -> {
          if (Thread.currentThread() != owner) {
            throw new IOException("broken on purpose");
          }
          return inner.read(snapshot, offset, maxBytes);
        });
  }

  /** Does something to a part that is offered. */
  interface Assembling {
    long by(SnapshotStore store, SnapshotId snapshot, long offset, Bytes part) throws IOException;
  }

  static SnapshotStore assembling(SnapshotStore store, Assembling assembling) {
    return new Decorator<SnapshotStore>(store) {
      public long assemble(SnapshotId snapshot, long offset, Bytes part) throws IOException {
        return assembling.by(store, snapshot, offset, part);
      }
    }.proxy();
  }

  /** Takes each part for the one that it was waiting for. */
  static long appendingWhatComes(SnapshotStore store, SnapshotId snapshot, long offset, Bytes part)
      throws IOException {
    return store.assemble(snapshot, store.assemble(snapshot, 0, Bytes.EMPTY), part);
  }

  /** Goes on with the parts that there are, whichever snapshot they are of. */
  static SnapshotStore mixingParts(SnapshotStore store) {
    SnapshotId[] first = {SnapshotId.NONE};
    return assembling(
        store,
        (inner, snapshot, offset, part) -> {
          if (first[0].isNone()) {
            first[0] = snapshot;
          }
          return inner.assemble(first[0], offset, part);
        });
  }

  /** Gives whatever came the name that it should have had. */
  static SnapshotStore believingEveryPart(MemorySnapshots store) {
    return assembling(
        store,
        (inner, snapshot, offset, part) -> {
          long bytes = inner.assemble(snapshot, offset, part);
          if (bytes == 0 && part.size() > 0 && offset > 0) {
            SnapshotStore.Draft draft = inner.begin(snapshot.slot());
            draft.write(part.toArray(), 0, part.size());
            draft.finish();
            return snapshot.bytes();
          }
          return bytes;
        });
  }

  static SnapshotStore hidingTheDownload(SnapshotStore store) {
    return new Decorator<SnapshotStore>(store) {
      public PartialSnapshot incompleteDownload() {
        return PartialSnapshot.NONE;
      }
    }.proxy();
  }

  /** Says that a snapshot is there when its last part has come, and puts it together later. */
  static SnapshotStore finishingTooLate(SnapshotStore store) {
    return assembling(
        store,
        (inner, snapshot, offset, part) ->
            offset + part.size() == snapshot.bytes()
                ? snapshot.bytes()
                : inner.assemble(snapshot, offset, part));
  }

  static SnapshotStore removing(SnapshotStore store, boolean anyOfTheSlot) {
    return new Decorator<SnapshotStore>(store) {
      public void remove(SnapshotId snapshot) throws IOException {
        if (anyOfTheSlot) {
          for (SnapshotId other : target.list()) {
            if (other.slot() == snapshot.slot()) {
              target.remove(other);
            }
          }
        }
      }
    }.proxy();
  }
}
