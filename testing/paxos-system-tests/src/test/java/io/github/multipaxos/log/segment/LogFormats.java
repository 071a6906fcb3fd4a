package io.github.multipaxos.log.segment;

import static io.github.multipaxos.system.formats.Values.BALLOT;
import static io.github.multipaxos.system.formats.Values.BATCH;
import static io.github.multipaxos.system.formats.Values.BOOTS;
import static io.github.multipaxos.system.formats.Values.CLUSTER;
import static io.github.multipaxos.system.formats.Values.COMMANDS;
import static io.github.multipaxos.system.formats.Values.INCARNATION;
import static io.github.multipaxos.system.formats.Values.LOWER_BALLOT;
import static io.github.multipaxos.system.formats.Values.POSITION;
import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static io.github.multipaxos.system.formats.Values.UPGRADED;
import static io.github.multipaxos.system.formats.Values.pattern;
import static io.github.multipaxos.system.formats.Values.stopSign;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.examples.local.ScratchDirectory;
import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.frame.BatchEncoder;
import io.github.multipaxos.log.frame.FrameHeader;
import io.github.multipaxos.log.identity.DualCopyFile;
import io.github.multipaxos.log.identity.FactFiles;
import io.github.multipaxos.log.identity.IdentityCopy;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.log.identity.PeersFile;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.record.RecordMaxima;
import io.github.multipaxos.log.snapshot.FileSnapshotStore;
import io.github.multipaxos.log.snapshot.LinkingSnapshotStore;
import io.github.multipaxos.log.snapshot.SnapshotHeader;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.system.formats.Format;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/** The files of a data directory. Only this package can write the header of a segment. */
public final class LogFormats {

  private static final LogOwner OWNER = new LogOwner(CLUSTER, NodeId.of(3), INCARNATION);
  private static final Set<NodeId> VOTERS = Set.of(NodeId.of(1), NodeId.of(2), OWNER.node());
  private static final int BLOCK_BYTES = 1024;
  private static final int SEGMENT_BYTES = 16 * BLOCK_BYTES;
  private static final String SEGMENT = "segment-000000000001.log";
  private static final String SNAPSHOT = "snapshot-0000000000000005000.bin";

  private static final Decree FLAT_BATCH = flatBatch();

  private LogFormats() {}

  /** Returns the formats, with their examples. */
  public static List<Format> all() {
    return List.of(
        identity(),
        peers(),
        fact(),
        records(),
        flatRecords(),
        segment(RecordCodec.OLDEST_VERSION, BATCH),
        segment(RecordCodec.VERSION, FLAT_BATCH)
            .example("all-flat", () -> writeSegment(FLAT_BATCH), it -> replays(it, FLAT_BATCH)),
        snapshot(),
        snapshotWithFiles());
  }

  /** Returns a batch with a run of one command and a run of two. */
  private static Decree flatBatch() {
    List<Command> commands = new ArrayList<>(COMMANDS);
    commands.add(new Command(new CommandId(NodeId.of(1), 12, (1L << 33) + 1), Bytes.utf8("next")));
    return new Decree.CommandBatch(TIME_MILLIS, 250, commands);
  }

  private static Format identity() {
    Epoch epoch = new Epoch(4, new TreeSet<>(VOTERS));
    return twoCopies(
        new Format("identity", Format.number(IdentityCopy.class, "VERSION")),
        IdentityFile.LAYOUT,
        new IdentityCopy(OWNER, epoch, 20, BOOTS, 6, 8),
        new IdentityCopy(OWNER, epoch, 21, BOOTS, 7, 8));
  }

  private static Format peers() {
    KnownPeer first = new KnownPeer(NodeId.of(1), -41, 9, -42, POSITION);
    KnownPeer second = new KnownPeer(NodeId.of(2), 43, 10, 44, new LogPosition(LOWER_BALLOT, 290));
    var peers = new TreeMap<>(Map.of(first.node(), first, second.node(), second));
    return twoCopies(
        new Format("peers", Format.number(PeersCopy.class, "VERSION")),
        PeersFile.LAYOUT,
        new PeersCopy(INCARNATION, 20, true, false, peers),
        new PeersCopy(INCARNATION, 21, false, true, peers));
  }

  private static Format fact() {
    byte[] value = {1, 2, 3};
    return new Format("fact", Format.number(FactFiles.class, "VERSION"))
        .example(
            "fact-example",
            () -> {
              SimulatedDirectory directory = directory();
              new FactFiles(directory, INCARNATION, Runnable::run).put("example", value);
              return directory.bytes("fact-example");
            },
            bytes -> {
              SimulatedDirectory directory = directoryWith("fact-example", bytes);
              assertThat(new FactFiles(directory, INCARNATION, Runnable::run).get("example"))
                  .contains(value);
              assertThat(new FactFiles(directory, 1, Runnable::run).get("example")).isEmpty();
            });
  }

  private static <C extends DualCopyFile.Copy> Format twoCopies(
      Format format, DualCopyFile.Layout<C> layout, C first, C second) {
    String name = layout.name();
    return format.example(
        name,
        () -> {
          SimulatedDirectory directory = directory();
          try (StorageFile file = directory.createFile(name)) {
            file.write(first.encode(), layout.offset(0));
            file.write(second.encode(), layout.offset(1));
          }
          return directory.bytes(name);
        },
        bytes -> {
          try (StorageFile file = directoryWith(name, bytes).openFile(name)) {
            assertThat(layout.reader().read(name, file, 0)).isEqualTo(first);
            assertThat(layout.reader().read(name, file, 1)).isEqualTo(second);
          }
        });
  }

  private static Format records() {
    Codec<LogRecord> codec = Codec.of(LogFormats::write, LogFormats::read);
    return new Format("records", RecordCodec.OLDEST_VERSION)
        .covering(LogRecord.class, LogRecord.Reached.class, LogRecord.Lost.class)
        .values(
            codec,
            new LogRecord.Promised(BALLOT),
            new LogRecord.Voted(301, new Vote(BALLOT, BATCH)),
            new LogRecord.Learnt(302, Decree.Noop.INSTANCE),
            new LogRecord.ChosenThrough(303),
            new LogRecord.Installed(304),
            new LogRecord.Compacted(305))
        .value("Learnt-stop-sign", codec, new LogRecord.Learnt(306, stopSign(UPGRADED)))
        .onlyRead("Voted");
  }

  /** Format 3 has the records of format 2, and these. */
  private static Format flatRecords() {
    Codec<LogRecord> codec = Codec.of(LogFormats::write, LogFormats::read);
    return new Format("records", RecordCodec.VERSION)
        .value("Voted-flat", codec, new LogRecord.Voted(301, new Vote(BALLOT, FLAT_BATCH)))
        .value("Learnt-flat", codec, new LogRecord.Learnt(302, FLAT_BATCH));
  }

  private static byte[] write(LogRecord record) {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(RecordCodec.bytes(record)));
    RecordCodec.write(record, bytes);
    return bytes.array();
  }

  private static LogRecord read(ByteBuffer bytes) {
    try {
      return RecordCodec.read(bytes);
    } catch (MalformedRecordException e) {
      throw new AssertionError(e);
    }
  }

  private static Format segment(int recordVersion, Decree last) {
    int header = Format.number(SegmentHeader.class, "VERSION");
    SegmentHeader later = new SegmentHeader(OWNER, 7, SEGMENT_BYTES, BLOCK_BYTES, 9_216, 33);
    return new Format("segment", header, FrameHeader.VERSION, recordVersion)
        .read(SEGMENT, bytes -> replays(bytes, last))
        .example(
            "later-header",
            () -> Codec.bytes().decode(later.encode()),
            bytes -> {
              try (StorageFile file = directoryWith(SEGMENT, bytes).openFile(SEGMENT)) {
                assertThat(SegmentHeader.parse(file, SEGMENT)).isEqualTo(later);
              }
            });
  }

  private static List<LogRecord> inSegment(Decree last) {
    return List.of(
        new LogRecord.Promised(BALLOT),
        new LogRecord.Voted(301, new Vote(BALLOT, BATCH)),
        new LogRecord.Compacted(100),
        new LogRecord.Learnt(302, last));
  }

  /** Writes a batch of several sectors, and a fence. */
  private static byte[] writeSegment(Decree last) {
    SegmentHeader header = new SegmentHeader(OWNER, 1, SEGMENT_BYTES, BLOCK_BYTES, 0, 1);
    ByteBuffer file = ByteBuffer.allocate(SEGMENT_BYTES);
    file.put(header.encodeBlock());
    BatchEncoder encoder = new BatchEncoder(OWNER, BLOCK_BYTES, new RecordMaxima());
    inSegment(last).forEach(encoder::add);
    file.put(encoder.seal(header.firstFrame(), 1, header.firstFrame()));
    encoder.clear();
    encoder.addFence();
    SegmentOffset end = new SegmentOffset(1, file.position());
    file.put(encoder.seal(end, 2, end));
    return file.array();
  }

  private static void replays(byte[] segment, Decree last) throws IOException {
    List<LogRecord> replayed = new ArrayList<>();
    CompletableFuture<String> failure = new CompletableFuture<>();
    FileLogOptions options =
        FileLogOptions.DEFAULT.withBlockBytes(BLOCK_BYTES).withSegmentBytes(SEGMENT_BYTES);
    try (ScratchDirectory scratch = ScratchDirectory.create("segment-");
        FileLog log = FileLog.in(scratch.path(), options)) {
      IdentityFile.create(
          new DiskDirectory(scratch.path()), CLUSTER, OWNER.node(), VOTERS, () -> INCARNATION);
      Files.write(scratch.path().resolve(SEGMENT), segment);
      log.open(CLUSTER, OWNER.node(), VOTERS, replayed::add, (why, cause) -> failure.complete(why));

      assertThat(replayed).isEqualTo(inSegment(last));
      assertThat(log.read(301, 302, Long.MAX_VALUE)).containsExactly(BATCH, last);
    }
    assertThat(failure).isNotDone();
  }

  private static Format snapshot() {
    byte[] content = pattern(700);
    SnapshotId id = idOf(content);
    String part = SNAPSHOT + ".part";
    return new Format("snapshot-file", Format.number(SnapshotHeader.class, "VERSION"))
        .example(
            SNAPSHOT,
            () -> {
              SimulatedDirectory directory = directory();
              try (SnapshotStore.Draft draft = storeIn(directory).begin(id.slot())) {
                draft.write(content, 0, content.length);
                draft.finish();
              }
              return directory.bytes(SNAPSHOT);
            },
            bytes -> assertHolds(storeIn(directoryWith(SNAPSHOT, bytes)), id, content))
        .example(
            part,
            () -> {
              SimulatedDirectory directory = directory();
              storeIn(directory).assemble(id, 0, Bytes.wrap(content, 0, 300));
              return directory.bytes(part);
            },
            bytes -> {
              SnapshotStore store = storeIn(directoryWith(part, bytes));
              assertThat(store.incompleteDownload()).isEqualTo(new PartialSnapshot(id, 300));
              store.assemble(id, 300, Bytes.wrap(content, 300, 400));
              assertHolds(store, id, content);
            });
  }

  /** The stream that peers and backups get, and the file that remains of it in a directory. */
  private static Format snapshotWithFiles() {
    return new Format("manifest", Format.number(Manifest.class, "VERSION"))
        .example(
            "whole",
            LogFormats::streamWithFiles,
            bytes -> {
              OpenedSnapshot opened = OpenedSnapshot.of(new ByteArrayInputStream(bytes));
              assertThat(opened.manifest().orElseThrow().files()).containsExactly(linkedFile());
              assertThat(opened.skipFiles()).hasBinaryContent(pattern(50));
            })
        .example(
            SNAPSHOT,
            () -> {
              SimulatedDirectory directory = directory();
              byte[] whole = streamWithFiles();
              LinkingSnapshotStore.in(directory, CLUSTER, List.of())
                  .assemble(idOf(whole), 0, Bytes.wrap(whole));
              return directory.bytes(SNAPSHOT);
            },
            bytes -> {
              SimulatedDirectory directory = directoryWith(SNAPSHOT, bytes);
              try (StorageFile file =
                  directory.createFile("file-" + linkedFile().hash() + ".bin")) {
                file.write(ByteBuffer.wrap(pattern(300)), 0);
              }
              byte[] whole = streamWithFiles();
              assertHolds(
                  LinkingSnapshotStore.in(directory, CLUSTER, directory.list()),
                  idOf(whole),
                  whole);
            });
  }

  private static FileEntry linkedFile() {
    FileEntry.Hasher hasher = new FileEntry.Hasher();
    hasher.add(ByteBuffer.wrap(pattern(300)));
    return hasher.finish("db/000012.sst");
  }

  private static byte[] streamWithFiles() throws IOException {
    byte[] manifest = Manifest.of(List.of(linkedFile())).encode(Manifest.Form.WHOLE);
    return ByteBuffer.allocate(manifest.length + 350)
        .put(manifest)
        .put(pattern(300))
        .put(pattern(50))
        .array();
  }

  private static SnapshotId idOf(byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    return new SnapshotId(5_000, content.length, (int) crc.getValue());
  }

  private static void assertHolds(SnapshotStore store, SnapshotId id, byte[] content)
      throws IOException {
    assertThat(store.list()).containsExactly(id);
    try (InputStream in = store.open(id).orElseThrow()) {
      assertThat(in.readAllBytes()).isEqualTo(content);
    }
  }

  private static SnapshotStore storeIn(SimulatedDirectory directory) throws IOException {
    return FileSnapshotStore.in(directory, CLUSTER, directory.list());
  }

  private static SimulatedDirectory directory() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory();
    directory.create();
    return directory;
  }

  private static SimulatedDirectory directoryWith(String name, byte[] bytes) throws IOException {
    SimulatedDirectory directory = directory();
    try (StorageFile file = directory.createFile(name)) {
      file.write(ByteBuffer.wrap(bytes), 0);
    }
    return directory;
  }
}
