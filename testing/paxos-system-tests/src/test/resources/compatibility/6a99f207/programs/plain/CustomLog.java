import io.github.multipaxos.*;
import io.github.multipaxos.model.*;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.*;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Runs and restarts a cluster on a log of its own. Arguments: a directory, and three members. */
public class CustomLog {
  public static void main(String[] args) throws Exception {
    List<Storage> storages = List.of(new Storage(), new Storage(), new Storage());
    for (int run = 0; run < 2; run++) {
      List<PaxosNode<Long, Long>> nodes = new ArrayList<>();
      try {
        for (int id = 1; id <= 3; id++) {
          nodes.add(
              PaxosNode.builder(new Counter(), Codec.longs())
                  .self(id)
                  .members(args[1])
                  .log(new HeapLog(storages.get(id - 1)))
                  .transport(NettyTransport.create())
                  .config(PaxosConfig.builder().operationTimeout(Duration.ofMinutes(1)).build())
                  .start());
        }
        // The second run needs both the snapshot and the records after it.
        for (int i = 0; i < 3; i++) {
          Check.equal("the sum", 20 * run + 5 * (i + 1), nodes.get(i).propose(5L).join());
          long slot = nodes.get(i).snapshot().join();
          Check.equal("the stored snapshot", slot, storages.get(i).list().get(0).slot());
        }
        Check.equal("the last sum", 20 * run + 20, nodes.get(0).propose(5L).join());
      } finally {
        nodes.forEach(PaxosNode::close);
      }
    }
  }

  /** One opening of a storage. */
  static final class HeapLog implements DurableLog, PeerMemory {
    private final Storage storage;
    private final ExecutorService writer = Executors.newSingleThreadExecutor();

    HeapLog(Storage storage) {
      this.storage = storage;
    }

    @Override
    public Identity open(
        ClusterId cluster,
        NodeId node,
        Set<NodeId> voters,
        Consumer<LogRecord> replay,
        FailureListener listener)
        throws IOException {
      if (storage.epoch == null) {
        storage.epoch = Epoch.first(voters);
      }
      Optional<String> mismatch = storage.epoch.mismatchWith(voters);
      if (mismatch.isPresent()) {
        throw new IOException("the log " + mismatch.get());
      }
      storage.boots = storage.boots.opened(new Random().nextLong());
      storage.records.forEach(replay);
      return new Identity(cluster, node, storage.incarnation, storage.boots);
    }

    @Override
    public void append(List<LogRecord> records, Runnable whenDurable) {
      List<LogRecord> copy = List.copyOf(records);
      writer.execute(
          () -> {
            copy.forEach(storage::add);
            whenDurable.run();
          });
    }

    @Override
    public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) {
      Decree decree = storage.decrees.get(firstSlot);
      return decree == null ? List.of() : List.of(decree);
    }

    @Override
    public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) {
      Vote vote = storage.votes.get(firstSlot);
      return vote == null ? List.of() : List.of(vote);
    }

    @Override
    public long storedBytes(long firstSlot, long throughSlot) {
      return 0;
    }

    @Override
    public void compact(long throughSlot) {} // a log may keep everything

    @Override
    public SnapshotStore snapshots() {
      return storage;
    }

    @Override
    public PeerMemory peers() {
      return this;
    }

    @Override
    public Epoch firstEpoch() {
      return storage.epoch;
    }

    @Override
    public void close() throws IOException {
      writer.shutdown();
      try {
        writer.awaitTermination(1, TimeUnit.MINUTES);
      } catch (InterruptedException e) {
        throw new InterruptedIOException();
      }
    }

    @Override
    public Optional<KnownPeer> of(NodeId peer) {
      return Optional.ofNullable(storage.peers.get(peer));
    }

    @Override
    public void put(KnownPeer recorded, Runnable whenDurable) {
      storage.peers.put(recorded.node(), recorded);
      writer.execute(whenDurable);
    }

    @Override
    public boolean isAdmitted() {
      return storage.isAdmitted;
    }

    @Override
    public void admit(Runnable whenDurable) {
      storage.isAdmitted = true;
      writer.execute(whenDurable);
    }

    @Override
    public boolean isRejected() {
      return storage.isRejected;
    }

    @Override
    public void reject() {
      storage.isRejected = true;
    }
  }

  /** What outlives a node; it takes the place of a database. */
  static final class Storage implements SnapshotStore {
    final long incarnation = new Random().nextLong() | 1;
    final List<LogRecord> records = new CopyOnWriteArrayList<>();
    final Map<Long, Decree> decrees = new ConcurrentHashMap<>();
    final Map<Long, Vote> votes = new ConcurrentHashMap<>();
    final Map<NodeId, KnownPeer> peers = new ConcurrentHashMap<>();
    volatile Boots boots = Boots.NONE;
    volatile Epoch epoch;
    volatile boolean isAdmitted;
    volatile boolean isRejected;

    private final Map<SnapshotId, byte[]> snapshots = new HashMap<>();
    private final ByteArrayOutputStream download = new ByteArrayOutputStream();
    private SnapshotId downloading = SnapshotId.NONE;

    void add(LogRecord record) {
      records.add(record);
      if (record instanceof LogRecord.Voted voted) {
        votes.put(voted.slot(), voted.vote());
        decrees.put(voted.slot(), voted.vote().decree());
      } else if (record instanceof LogRecord.Learnt learnt) {
        decrees.put(learnt.slot(), learnt.decree());
      }
    }

    private static SnapshotId idOf(long slot, byte[] bytes) {
      CRC32C checksum = new CRC32C();
      checksum.update(bytes);
      return new SnapshotId(slot, bytes.length, (int) checksum.getValue());
    }

    private synchronized SnapshotId store(long slot, byte[] bytes) {
      SnapshotId id = idOf(slot, bytes);
      snapshots.keySet().removeIf(it -> it.slot() == slot);
      snapshots.put(id, bytes);
      return id;
    }

    @Override
    public synchronized List<SnapshotId> list() {
      return snapshots.keySet().stream()
          .sorted(Comparator.comparingLong(SnapshotId::slot).reversed())
          .toList();
    }

    @Override
    public Draft begin(long slot) {
      ByteArrayOutputStream written = new ByteArrayOutputStream();
      return new Draft() {
        @Override
        public void write(byte[] bytes, int offset, int count) {
          written.write(bytes, offset, count);
        }

        @Override
        public SnapshotId finish() {
          return store(slot, written.toByteArray());
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public synchronized Optional<InputStream> open(SnapshotId snapshot) {
      return Optional.ofNullable(snapshots.get(snapshot)).map(ByteArrayInputStream::new);
    }

    @Override
    public synchronized Optional<Bytes> read(SnapshotId snapshot, long offset, int maxBytes) {
      return Optional.ofNullable(snapshots.get(snapshot))
          .map(all -> Bytes.wrap(all, (int) offset, (int) Math.min(maxBytes, all.length - offset)));
    }

    @Override
    public synchronized long assemble(SnapshotId snapshot, long offset, Bytes part) {
      if (!snapshot.equals(downloading)) {
        downloading = snapshot;
        download.reset();
      }
      if (offset == download.size()) {
        download.writeBytes(part.toArray());
      }
      if (download.size() < snapshot.bytes()) {
        return download.size();
      }
      byte[] all = download.toByteArray();
      downloading = SnapshotId.NONE;
      download.reset();
      return idOf(snapshot.slot(), all).equals(snapshot) ? store(snapshot.slot(), all).bytes() : 0;
    }

    @Override
    public synchronized PartialSnapshot incompleteDownload() {
      return new PartialSnapshot(downloading, download.size());
    }

    @Override
    public synchronized void remove(SnapshotId snapshot) {
      snapshots.remove(snapshot);
    }
  }
}
