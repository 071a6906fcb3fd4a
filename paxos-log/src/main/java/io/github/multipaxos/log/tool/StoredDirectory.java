package io.github.multipaxos.log.tool;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.identity.FactFiles;
import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.log.legacy.LegacyFormats;
import io.github.multipaxos.log.snapshot.LinkedSnapshot;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The data directory of one group, as it was when this object was created. */
final class StoredDirectory implements StoredData {

  private static final Path LOCKS = Path.of("/proc/locks");

  private final Path directory;
  private final Consumer<String> progress;
  private final ReadOnlyDirectory files;
  private final LockHolder lock;
  private final Contents contents = new Contents();
  private final ChosenDecrees log = new ChosenDecrees((slot, decree) -> {});
  private final Identity identity;

  StoredDirectory(Path directory, Consumer<String> progress) throws IOException {
    this.directory = directory;
    this.progress = progress;
    files = new ReadOnlyDirectory(directory);
    lock = LockHolder.of(directory.resolve(LogFormat.LOCK), LOCKS);
    RecoverySource.check(directory);
    inspect().checkIsLog();
    if (LegacyFormats.isIn(files)) {
      throw new IOException(TextFormat.needsMigration(directory));
    }
    // The snapshots come last: a running node compacts its log only behind a newer one.
    LogVisitor both = new TeeVisitor(contents, ReadProgress.of(directory, "verified", progress));
    inspect().walk(new TeeVisitor(both, log));
    inspect().walkSnapshots(both);
    for (LogFinding finding : contents.findings) {
      if (finding.kind() == LogFinding.Kind.UNREADABLE) {
        throw new IOException(TextFormat.finding(finding) + "; " + finding.advice());
      }
    }
    if (contents.identity == null) {
      throw new IOException(
          directory + " is damaged, and no intact file names its node; use another member's");
    }
    identity = contents.identity;
  }

  private LogInspection inspect() {
    return LogInspection.of(files, lock.mayBeInUse());
  }

  /** Collects everything but the records. */
  private static final class Contents implements LogVisitor {

    private final List<SnapshotFileInfo> snapshots = new ArrayList<>();
    private final List<LogFinding> findings = new ArrayList<>();
    private @Nullable Identity identity;

    @Override
    public void identity(Identity found) {
      identity = found;
    }

    @Override
    public void snapshot(SnapshotFileInfo found) {
      if (found.isIntact() && !found.isFetched()) {
        snapshots.add(found);
      }
    }

    @Override
    public void finding(LogFinding finding) {
      snapshots.removeIf(it -> it.file().equals(finding.file())); // it is of another cluster
      findings.add(finding);
    }
  }

  @Override
  public Path path() {
    return directory;
  }

  @Override
  public ClusterId cluster() {
    return identity.cluster();
  }

  @Override
  public NodeId node() {
    return identity.node();
  }

  @Override
  public Optional<Backup> backup() {
    return Optional.empty();
  }

  @Override
  public List<Decree> openVotes() {
    return log.votesAfter(chosenThrough());
  }

  private Stream<SnapshotId> snapshots() {
    return contents.snapshots.stream().map(SnapshotFileInfo::snapshot);
  }

  private SnapshotId snapshotOf(long slot) {
    return snapshots().filter(it -> it.slot() == slot).findFirst().orElseThrow();
  }

  @Override
  public long newestSnapshot() {
    return snapshots().mapToLong(SnapshotId::slot).max().orElse(0);
  }

  @Override
  public List<Long> starts() {
    long end = chosenThrough();
    return Stream.concat(Stream.of(0L), snapshots().map(SnapshotId::slot))
        .filter(it -> log.gaplessAfter(it) == end)
        .sorted()
        .distinct()
        .toList();
  }

  @Override
  public long chosenThrough() {
    return log.gaplessAfter(newestSnapshot());
  }

  @Override
  public long settledThrough() {
    return Math.max(chosenThrough(), log.settledThrough());
  }

  @Override
  public long lastSlot() {
    return Math.max(chosenThrough(), log.lastSlot());
  }

  @Override
  public Optional<byte[]> fact(String name) {
    return new FactFiles(files, identity.incarnation(), write -> {}).get(name);
  }

  @Override
  public List<String> damage() {
    return contents.findings.stream()
        .filter(it -> it.kind() == LogFinding.Kind.DAMAGED)
        .map(TextFormat::finding)
        .toList();
  }

  @Override
  public boolean isInUse() {
    return lock.process().isPresent();
  }

  @Override
  public boolean hasStore() {
    return Files.exists(directory.resolve(LogFormat.HAS_STORE));
  }

  @Override
  public <T, E extends Exception> T readSnapshot(long slot, SnapshotReader<T, E> reader)
      throws IOException, E {
    SnapshotId snapshot = snapshotOf(slot);
    try (InputStream in = open(snapshot)) {
      Progress read = Progress.ofBytes("read", snapshot.bytes(), progress);
      return RereadSnapshot.read(directory, read.count(in), snapshot.checksum(), reader);
    }
  }

  private InputStream open(SnapshotId snapshot) throws IOException {
    try {
      return LinkedSnapshot.openWhole(files, snapshot);
    } catch (NoSuchFileException e) {
      throw RereadSnapshot.changed(directory);
    }
  }

  @Override
  public void readDecrees(long after, DecreeReader reader) throws IOException {
    InOrder inOrder = new InOrder(after, chosenThrough(), reader);
    try {
      if (inOrder.wantsMore()) {
        inspect().walk(new TeeVisitor(new ChosenDecrees(inOrder::add), inOrder));
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    if (inOrder.wantsMore()) {
      throw RereadSnapshot.changed(directory);
    }
  }

  /** Holds a decree back until those before it have been found. */
  private final class InOrder implements LogVisitor {

    private final Map<Long, Decree> early = new HashMap<>();
    private final DecreeReader reader;
    private final Progress read;
    private long next;
    private long through;

    InOrder(long after, long through, DecreeReader reader) {
      this.next = after + 1;
      this.through = through;
      this.reader = reader;
      this.read = Progress.of(through - after, "slots read", progress);
    }

    void add(long slot, Decree decree) {
      if (slot >= next && slot <= through) {
        early.put(slot, decree);
      }
      try {
        for (Decree due; wantsMore() && (due = early.remove(next)) != null; next++) {
          through = reader.read(next, due) ? through : next;
          read.add(1);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public boolean wantsMore() {
      return next <= through;
    }
  }
}
