package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.protocol.step.StorageTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.LongFunction;

/**
 * A protocol core with the default timing that catches up in simulated time. Its two peers are
 * models, and share one line to it, which also carries the heartbeats of node 2.
 */
final class SimulatedLine {

  static final long MILLIS = 1_000_000;
  private static final long TICK = 20 * MILLIS;
  private static final long READ_NANOS = 200_000;
  private static final int PART_BYTES = 256 << 10;
  private static final byte[] PART = new byte[PART_BYTES];

  private record Task(long nanos, long order, Runnable action) {}

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::nanos).thenComparingLong(Task::order));
  private final Random random = new Random(1);
  private final double bytesPerNano;
  private final long delayNanos;
  private final ProtocolCore core;
  private LongFunction<Decree> log = slot -> Samples.NOOP;
  private SnapshotId snapshot = SnapshotId.NONE;
  private long lastSlot;
  private long now;
  private long planned;
  private long lineFreeNanos;
  private long readerFreeNanos;
  private long diskFreeNanos;
  private long storedBytes;
  private long heartbeatNanos;
  private long dataBytes;

  /** Whether the peers answer with up to 1 MiB, and drop fetches while they read for another. */
  boolean hasOldPeers;

  /** The probability of each of these for a message: it is lost, repeated, or overtaken. */
  double faults;

  /** When node 2 stops answering requests. */
  long deathNanos = Long.MAX_VALUE;

  long storeNanos = 100_000;
  long sentBytes;
  long longestHeartbeatGapNanos;
  long mostQueuedBytes;
  long mostUnstoredBytes;

  SimulatedLine(int megabits, int roundTripMillis, long transferBytesPerSecond) {
    this.bytesPerNano = megabits / 8e3;
    this.delayNanos = roundTripMillis * MILLIS / 2;
    ProtocolLimits limits =
        new ProtocolLimits(256, 8 << 20, PART_BYTES, 64 << 20, transferBytesPerSecond / 50);
    ProtocolTiming timing = new ProtocolTiming(5, 50, 15, LeaseTerms.OFF);
    core =
        new ProtocolCore(
            new ProtocolConfig(NODE_1, 1, Samples.members(3), timing, limits, 1),
            Samples.recovered());
  }

  SimulatedLine(int megabits, int roundTripMillis) {
    this(megabits, roundTripMillis, 1L << 30);
  }

  /** Returns how many bytes the line carries in that time. */
  long bytesIn(int seconds) {
    return (long) (bytesPerNano * seconds * 1000 * MILLIS);
  }

  /** Transfers a log of about that size, and returns the share of the line that it got. */
  double fetchLog(long bytes, LongFunction<Decree> decrees) {
    log = decrees;
    while (dataBytes < bytes) {
      dataBytes += log.apply(++lastSlot).bytes();
    }
    return run();
  }

  /** Transfers a snapshot of that size, and returns the share of the line that it got. */
  double fetchSnapshot(long bytes) {
    lastSlot = 1000;
    snapshot = new SnapshotId(lastSlot, bytes, 1);
    dataBytes = bytes;
    return run();
  }

  double sentPerData() {
    return (double) sentBytes / dataBytes;
  }

  double seconds() {
    return now / 1e9;
  }

  private double run() {
    tick();
    while (core.chosenThrough() < lastSlot) {
      Task next = tasks.remove();
      now = next.nanos();
      if (seconds() > 300) {
        throw new AssertionError("the transfer is stuck after slot " + core.chosenThrough());
      }
      next.action().run();
    }
    return dataBytes / (bytesPerNano * now);
  }

  private void at(long nanos, Runnable action) {
    tasks.add(new Task(nanos, planned++, action));
  }

  private void tick() {
    step(new Event.Tick(now / TICK, now / MILLIS, now / MILLIS));
    if (now % (5 * TICK) == 0) {
      send(NODE_2, new Message.Heartbeat(Samples.ballot(3, 2), now / TICK + 1, 1, lastSlot));
    }
    at(now + TICK, this::tick);
  }

  private void step(Event event) {
    Effects effects = core.step(List.of(event));
    for (Envelope<Message> sent : effects.messages()) {
      deliver(now + delayNanos, () -> serve(sent.to(), sent.message()));
    }
    for (StorageTask task : effects.storageTasks()) {
      if (task instanceof StorageTask.StorePart part) {
        diskFreeNanos = Math.max(diskFreeNanos, now) + storeNanos;
        at(diskFreeNanos, () -> store(part));
      }
    }
  }

  private void store(StorageTask.StorePart part) {
    if (part.offset() != storedBytes) {
      throw new AssertionError("stores " + part.offset() + " after " + storedBytes + " bytes");
    }
    mostUnstoredBytes = Math.max(mostUnstoredBytes, sentBytes - storedBytes);
    storedBytes += part.part().size();
    step(new Event.PartStored(snapshot, storedBytes, false));
  }

  private void serve(NodeId peer, Message request) {
    if (peer.equals(NODE_2) && now >= deathNanos) {
      return;
    }
    if (request instanceof Fetch fetch && !(hasOldPeers && now < readerFreeNanos)) {
      read(peer, decreesFor(fetch));
    } else if (request instanceof SnapshotRequest part) {
      int size = (int) Math.min(PART_BYTES, snapshot.bytes() - part.offset());
      read(peer, new SnapshotPart(snapshot, part.offset(), Bytes.wrap(PART, 0, size)));
    }
  }

  private Decrees decreesFor(Fetch fetch) {
    List<Decree> decrees = new ArrayList<>();
    long room = hasOldPeers ? 1 << 20 : PART_BYTES;
    for (long slot = fetch.firstSlot(); snapshot.isNone() && slot <= fetch.throughSlot(); slot++) {
      room -= log.apply(slot).bytes();
      if (room < 0 && !decrees.isEmpty()) {
        break;
      }
      decrees.add(log.apply(slot));
    }
    return new Decrees(fetch.firstSlot(), decrees, lastSlot, snapshot.slot() + 1);
  }

  private void read(NodeId peer, Message answer) {
    sentBytes += answer.bytes();
    readerFreeNanos = Math.max(readerFreeNanos, now) + READ_NANOS;
    at(readerFreeNanos, () -> send(peer, answer));
  }

  private void send(NodeId from, Message message) {
    lineFreeNanos = Math.max(lineFreeNanos, now) + (long) (message.bytes() / bytesPerNano);
    mostQueuedBytes = Math.max(mostQueuedBytes, (long) ((lineFreeNanos - now) * bytesPerNano));
    deliver(lineFreeNanos + delayNanos, () -> receive(from, message));
  }

  private void deliver(long nanos, Runnable arrival) {
    if (random.nextDouble() >= faults) {
      at(nanos + (random.nextDouble() < faults ? 50 * MILLIS : 0), arrival);
    }
    if (random.nextDouble() < faults) {
      at(nanos + 10 * MILLIS, arrival);
    }
  }

  private void receive(NodeId from, Message message) {
    if (message instanceof Message.Heartbeat) {
      longestHeartbeatGapNanos = Math.max(longestHeartbeatGapNanos, now - heartbeatNanos);
      heartbeatNanos = now;
    }
    step(new Event.Received(from, message));
  }
}
