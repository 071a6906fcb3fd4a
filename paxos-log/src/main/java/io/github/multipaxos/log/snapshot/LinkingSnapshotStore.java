package io.github.multipaxos.log.snapshot;

import static java.util.stream.Collectors.toSet;

import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The snapshots of a data directory. Stores those with files as {@link LinkedSnapshot}s, and leaves
 * all others to the {@link FileSnapshotStore}. Thread-safe.
 */
public final class LinkingSnapshotStore implements SnapshotStore, FileSnapshots {

  private static final Logger LOG = AsyncLogger.of(LinkingSnapshotStore.class);

  private final StorageDirectory directory;
  private final FileSnapshotStore plain;
  private final FilePool pool;
  private final FileExchange exchange;
  private final FileScrubber scrubber;

  /** By the ids under which {@link #plain} knows them. Changed under this store's lock. */
  private final Map<SnapshotId, LinkedSnapshot> linked = new ConcurrentHashMap<>();

  /** Snapshots whose form could not be read, so that their ids are unknown. */
  private final Set<SnapshotId> hidden = new HashSet<>();

  /** Snapshots with files that a tool has written in one piece. */
  private final Set<SnapshotId> unlinked = ConcurrentHashMap.newKeySet();

  private @Nullable IncomingFiles incoming;
  private volatile boolean isDamaged;
  private volatile boolean isVerifying;
  private volatile boolean isStoreRecorded;
  private volatile boolean isSuspect;
  private volatile long fetchedThrough;

  private LinkingSnapshotStore(
      StorageDirectory directory, FileSnapshotStore plain, List<String> names) {
    this.directory = directory;
    this.plain = plain;
    this.pool = new FilePool(directory, names);
    this.exchange = new FileExchange(directory, pool);
    this.scrubber = new FileScrubber(directory);
    this.isStoreRecorded = names.contains(LogFormat.HAS_STORE);
    this.isSuspect = names.contains(LogFormat.SUSPECT);
    this.fetchedThrough =
        names.stream().mapToLong(DataDirectoryFiles::fetchedSlotOf).max().orElse(0);
  }

  /** Opens the store, and reads the manifests of its snapshots. */
  public static LinkingSnapshotStore in(
      StorageDirectory directory, ClusterId cluster, List<String> names) throws IOException {
    LinkingSnapshotStore store =
        new LinkingSnapshotStore(directory, FileSnapshotStore.in(directory, cluster, names), names);
    store.exchange.deleteLeftovers(names);
    for (SnapshotId stored : store.plain.list()) {
      store.load(stored);
    }
    store.hideSkipped(names);
    store.resumeTransfer();
    return store;
  }

  /** Keeps the files of the snapshots whose headers could not be read. */
  private void hideSkipped(List<String> names) {
    Set<Long> listed = plain.list().stream().map(SnapshotId::slot).collect(toSet());
    for (String name : names) {
      LogFormat.snapshotOf(name).stream()
          .filter(slot -> !listed.contains(slot))
          .forEach(slot -> hidden.add(new SnapshotId(slot, 0, 0)));
    }
  }

  /** Gives an interrupted transfer its manifest again, from which it finds its position. */
  private void resumeTransfer() {
    SnapshotId stored = plain.incompleteDownload().snapshot();
    if (stored.isNone()) {
      return;
    }
    String name = LogFormat.snapshotName(stored.slot()) + LogFormat.PARTIAL;
    try {
      Optional<LinkedSnapshot> found;
      try (StorageFile file = directory.openFile(name)) {
        found = LinkedSnapshot.in(file, stored);
      }
      if (found.isPresent()) {
        assemble(
            found.get().whole(), 0, Bytes.wrap(found.get().manifest().encode(Manifest.Form.WHOLE)));
      }
    } catch (IOException e) {
      LOG.warn(
          "begins the transfer of a snapshot again file={} cause={}",
          directory.pathOf(name),
          e.toString());
    }
  }

  private void load(SnapshotId stored) throws IOException {
    String name = LogFormat.snapshotName(stored.slot());
    try (StorageFile file = plain.openFile(name)) {
      LinkedSnapshot.in(file, stored).ifPresent(this::register);
      if (LinkedSnapshot.has(file, Manifest.Form.WHOLE)) {
        unlinked.add(stored);
      }
    } catch (ShortageException e) {
      throw e;
    } catch (IOException e) {
      if (!isListedDespite(stored)) {
        LOG.warn("skips unreadable snapshot file={}", directory.pathOf(name), e);
        hidden.add(stored);
      }
    }
  }

  private void register(LinkedSnapshot snapshot) {
    linked.put(snapshot.stored(), snapshot);
    scrubber.onNewSnapshot();
  }

  /** Returns whether a snapshot is damaged, which the node then finds and deals with as usual. */
  private boolean isListedDespite(SnapshotId stored) {
    try (InputStream content = plain.open(stored).orElse(null)) {
      return content == null;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public synchronized List<SnapshotId> list() {
    List<SnapshotId> list = new ArrayList<>();
    for (SnapshotId stored : plain.list()) {
      LinkedSnapshot found = linked.get(stored);
      if (!hidden.contains(stored)) {
        list.add(found == null ? stored : found.whole());
      }
    }
    return list;
  }

  /** Returns the linked snapshots, newest first. */
  private synchronized List<LinkedSnapshot> listLinked() {
    List<SnapshotId> stored = linked.isEmpty() ? List.of() : plain.list();
    linked.keySet().retainAll(stored); // one of the same slot may have replaced it
    return stored.stream().filter(linked::containsKey).map(linked::get).toList();
  }

  /** Returns the linked snapshot that the state machine's files descend from. */
  private Optional<LinkedSnapshot> newestComplete() {
    return listLinked().stream().filter(it -> pool.hasAll(it.manifest())).findFirst();
  }

  private @Nullable LinkedSnapshot find(SnapshotId whole) {
    return listLinked().stream().filter(it -> it.whole().equals(whole)).findAny().orElse(null);
  }

  @Override
  public Draft begin(long slot) throws IOException {
    return plain.begin(slot);
  }

  @Override
  public Path newWorkDirectory() throws IOException {
    return exchange.newWorkDirectory();
  }

  @Override
  public Draft begin(long slot, Path files, Verifier verifier) throws IOException {
    if (isDamaged) { // the store's link to the damaged file would pass for a new file
      throw new IOException("a file of the state is damaged; restart the node");
    }
    LinkedSnapshot previous;
    FilePool.Hold hold;
    synchronized (this) {
      previous = newestComplete().orElse(null);
      hold = pool.hold(previous == null ? List.of() : previous.manifest().files());
    }
    try {
      Manifest manifest = exchange.takeFrom(files, previous, hold, verifier);
      Set<FileEntry> old = Set.copyOf(previous == null ? List.of() : previous.manifest().files());
      manifest.files().stream().filter(it -> !old.contains(it)).forEach(scrubber::trust);
      return new LinkedDraft(slot, manifest, hold);
    } catch (IOException | RuntimeException e) {
      hold.close();
      afterDraft(slot);
      throw e;
    }
  }

  /** Writes the manifest, and then what it is given. */
  private final class LinkedDraft implements Draft {
    private final long slot;
    private final Draft draft;
    private final Manifest manifest;
    private final FilePool.Hold hold;
    private boolean hasManifest;

    LinkedDraft(long slot, Manifest manifest, FilePool.Hold hold) throws IOException {
      this.slot = slot;
      this.draft = plain.begin(slot);
      this.manifest = manifest;
      this.hold = hold;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      if (!hasManifest) {
        draft.write(manifest.encode(Manifest.Form.LINKED), 0, manifest.length());
        hasManifest = true;
      }
      draft.write(bytes, offset, count);
    }

    @Override
    public SnapshotId finish() throws IOException {
      write(new byte[0], 0, 0);
      synchronized (LinkingSnapshotStore.this) {
        LinkedSnapshot snapshot = new LinkedSnapshot(draft.finish(), manifest);
        register(snapshot);
        return snapshot.whole();
      }
    }

    @Override
    public void close() throws IOException {
      hold.close();
      try (draft) {
        afterDraft(slot);
      }
    }
  }

  @Override
  public Optional<InputStream> open(SnapshotId snapshot) throws IOException {
    LinkedSnapshot found;
    FilePool.Hold hold;
    synchronized (this) {
      found = find(snapshot);
      hold = pool.hold(found == null ? List.of() : found.manifest().files());
    }
    InputStream stream = null;
    try {
      if (found == null) {
        return plain.open(snapshot);
      }
      stream = openVerified(found, hold);
      return Optional.ofNullable(stream);
    } finally {
      if (stream == null) {
        hold.close();
      }
    }
  }

  /** Opens the snapshot's file first: newer snapshots may replace it while its files are read. */
  private @Nullable InputStream openVerified(LinkedSnapshot snapshot, FilePool.Hold hold)
      throws IOException {
    Runnable release = plain.protect(snapshot.stored());
    StorageFile file = plain.openFile(LogFormat.snapshotName(snapshot.whole().slot()));
    boolean isIntact = false;
    try {
      if (!SnapshotHeader.hasContentOf(snapshot.stored(), file)) {
        return null;
      }
      for (FileEntry entry : snapshot.manifest().files()) {
        Optional<String> problem = FileCheck.problemOf(directory, entry);
        if (problem.isPresent()) {
          scrubber.suspect(entry);
          throw new IOException(problem.get());
        }
      }
      isIntact = true;
      return snapshot.stream(
          directory,
          file,
          () -> {
            hold.close();
            release.run();
          });
    } finally {
      if (!isIntact) {
        file.close();
      }
    }
  }

  @Override
  public Optional<InputStream> openAnyForm(SnapshotId snapshot) throws IOException {
    LinkedSnapshot found = find(snapshot);
    return found == null ? plain.open(snapshot) : openChecked(found, false);
  }

  /** Sets all files aside that are found damaged, so that one repair or transfer replaces them. */
  private Optional<InputStream> openChecked(LinkedSnapshot snapshot, boolean readsUnshared)
      throws IOException {
    String first = null;
    for (FileEntry file : snapshot.manifest().files()) {
      boolean isRead =
          isSuspect
              || exchange.mayHaveChanged(file, snapshot)
              || (readsUnshared && !exchange.isShared(file));
      Optional<String> problem =
          new FileCheck(directory, file).proceed(isRead ? Long.MAX_VALUE : 0);
      if (problem.isPresent()) {
        pool.setAside(file);
        first = first == null ? problem.get() : first;
      }
    }
    if (first != null) {
      // Not "damaged": the node would delete the snapshot, and with it the intact files.
      throw new IOException(first);
    }
    if (isSuspect) {
      isSuspect = false;
      directory.delete(LogFormat.SUSPECT);
    }
    return plain.open(snapshot.stored());
  }

  @Override
  public void suspectFiles() {
    try {
      if (hasLinkedFiles() && !directory.list().contains(LogFormat.SUSPECT)) {
        directory.createFile(LogFormat.SUSPECT).close();
        directory.force();
      }
    } catch (IOException e) {
      LOG.warn("cannot have the next start verify the files cause={}", e.toString());
    }
  }

  @Override
  public Optional<InputStream> openLinking(SnapshotId snapshot, Path files) throws IOException {
    LinkedSnapshot found = find(snapshot);
    if (found == null) {
      return plain.open(snapshot);
    }
    Optional<InputStream> stream = openChecked(found, true);
    if (stream.isPresent()) {
      try {
        exchange.linkInto(files, found.manifest());
      } catch (IOException e) {
        stream.get().close();
        throw DiskErrors.shortageOrFailure(
            "cannot link the files of a snapshot into " + files + ": " + e, e);
      }
    }
    return stream;
  }

  @Override
  public boolean repair(SnapshotId snapshot, Collection<Path> candidates) throws IOException {
    LinkedSnapshot found = find(snapshot);
    if (found == null || pool.hasAll(found.manifest())) {
      return false;
    }
    try (InputStream rest = openChecked(found, true).orElse(null)) {
      return rest != null;
    } catch (ShortageException e) {
      throw e;
    } catch (IOException expected) { // all damaged files are known now
      exchange.repair(found.manifest(), candidates);
      return pool.hasAll(found.manifest());
    }
  }

  @Override
  public Optional<Boolean> hasHadStore() {
    return Optional.of(isStoreRecorded || hasLinkedFiles()); // an older release records nothing
  }

  @Override
  public long fetchedThrough() {
    return fetchedThrough;
  }

  @Override
  public void recordFetched(long slot) throws IOException {
    if (slot > fetchedThrough) {
      if (fetchedThrough == 0) {
        directory.createFile(LogFormat.FETCHED + slot).close();
      } else {
        directory.rename(LogFormat.FETCHED + fetchedThrough, LogFormat.FETCHED + slot);
      }
      fetchedThrough = slot;
      directory.force();
    }
  }

  @Override
  public void recordStore() throws IOException {
    if (!isStoreRecorded) {
      directory.createFile(LogFormat.HAS_STORE).close();
      directory.force();
      isStoreRecorded = true;
    }
  }

  @Override
  public synchronized Optional<Bytes> read(SnapshotId snapshot, long offset, int maxBytes)
      throws IOException {
    LinkedSnapshot found = find(snapshot);
    if (found == null || offset > snapshot.bytes()) {
      return plain.read(snapshot, offset, maxBytes);
    }
    byte[] part = new byte[(int) Math.min(maxBytes, snapshot.bytes() - offset)];
    // A peer that finds a file damaged only asks again, so this node has to look.
    found.filesIn(offset, part.length).forEach(scrubber::suspect);
    try (StorageFile file = plain.openFile(LogFormat.snapshotName(snapshot.slot()))) {
      int count = found.read(directory, file, ByteBuffer.wrap(part), offset);
      return count == part.length ? Optional.of(Bytes.wrap(part)) : Optional.empty();
    } catch (NoSuchFileException e) {

      return Optional.empty();
    }
  }

  @Override
  public synchronized long assemble(SnapshotId snapshot, long offset, Bytes part)
      throws IOException {
    IncomingFiles transfer = incoming;
    incoming = null; // unless the part is stored
    if (transfer == null || !transfer.snapshot().equals(snapshot)) {
      LinkedSnapshot found = find(snapshot);
      if (found != null && pool.hasAll(found.manifest())) {
        return snapshot.bytes();
      }
      if (offset != 0 || !IncomingFiles.begins(part) || plain.list().contains(snapshot)) {
        return plain.assemble(snapshot, offset, part);
      }
      transfer = new IncomingFiles(directory, pool, plain, snapshot);
    }
    plain.freeReserve(); // the fetched snapshot takes its room
    boolean hadManifest = transfer.linked().isPresent();
    long bytes;
    try {
      bytes = transfer.add(offset, part);
    } finally {
      // Also after a failure: the plain store may have listed it, in a form for no peer.
      transfer.linked().filter(it -> plain.list().contains(it.stored())).ifPresent(this::register);
    }
    if (bytes > 0 && bytes < snapshot.bytes()) {
      incoming = transfer;
      if (!hadManifest && transfer.linked().isPresent()) {
        deleteUnneededFiles(); // what only an earlier transfer needed
      }
    }
    return bytes;
  }

  @Override
  public synchronized PartialSnapshot incompleteDownload() {
    return incoming == null
        ? plain.incompleteDownload()
        : new PartialSnapshot(incoming.snapshot(), incoming.position());
  }

  @Override
  public synchronized void remove(SnapshotId snapshot) throws IOException {
    LinkedSnapshot found = find(snapshot);
    plain.remove(found == null ? snapshot : found.stored());
    if (!plain
        .list()
        .isEmpty()) { // otherwise the files of the lost snapshot shorten the next transfer
      deleteUnneededFiles();
    }
  }

  @Override
  public synchronized long unlistedThrough() {
    return hidden.stream().mapToLong(SnapshotId::slot).max().orElse(0);
  }

  @Override
  public synchronized boolean setAside(SnapshotId snapshot) {
    LinkedSnapshot found = find(snapshot);
    plain.setAside(found == null ? snapshot : found.stored());
    return true;
  }

  @Override
  public void deleteDamaged() throws IOException {
    plain.deleteDamaged();
  }

  /** Deletes every file that belongs only to snapshots before a slot. */
  public synchronized void eraseBefore(long slot) throws IOException {
    plain.eraseBefore(slot);
    hidden.removeIf(it -> it.slot() < slot);
    afterDraft(slot - 1);
  }

  /** Deletes the file that is kept for the next snapshot to overwrite; false if there is none. */
  public boolean dropReserve() {
    return plain.dropReserve();
  }

  /** Cleans up after an attempt to take a snapshot, whether it has succeeded or not. */
  private synchronized void afterDraft(long slot) throws IOException {
    if (incoming != null && incoming.snapshot().slot() <= slot) {
      incoming = null; // the node has caught up without it
    }
    deleteUnneededFiles();
  }

  /** Deletes the files that no snapshot and no transfer needs. */
  private synchronized void deleteUnneededFiles() throws IOException {
    long newest =
        plain.list().stream()
            .filter(it -> !hidden.contains(it))
            .mapToLong(SnapshotId::slot)
            .max()
            .orElse(0);
    if (hidden.stream().allMatch(it -> it.slot() <= newest)) {
      List<LinkedSnapshot> users = new ArrayList<>(listLinked());
      if (incoming != null) {
        incoming.linked().ifPresent(users::add);
      }
      List<FileEntry> needed = filesOf(users);
      pool.retain(needed);
      scrubber.retain(needed);
    }
  }

  private static List<FileEntry> filesOf(List<LinkedSnapshot> snapshots) {
    return snapshots.stream().flatMap(it -> it.manifest().files().stream()).toList();
  }

  @Override
  public long unsharedBytes(SnapshotId snapshot) {
    for (LinkedSnapshot found : linked.values()) {
      if (found.whole().equals(snapshot)) {
        return found.stored().bytes() + exchange.copiedBytes();
      }
    }
    return unlinked.contains(snapshot) ? 0 : snapshot.bytes();
  }

  @Override
  public Optional<Path> directory() {
    return directory.path();
  }

  @Override
  public boolean hasLinkedFiles() {
    return !linked.isEmpty();
  }

  @Override
  public Optional<String> verifySome(long nanos) {
    FilePool.Hold hold;
    synchronized (this) {
      Optional<FileEntry> next = scrubber.next(() -> filesOf(listLinked()), pool::has, nanos);
      isVerifying = next.isPresent();
      if (next.isEmpty()) {
        return Optional.empty();
      }
      hold = pool.hold(List.of(next.get()));
    }
    try (hold) {
      return scrubber.proceed().flatMap(this::onDamage);
    }
  }

  @Override
  public boolean isVerifying() {
    return isVerifying && hasLinkedFiles();
  }

  private synchronized Optional<String> onDamage(FileScrubber.Damage damage) {
    boolean isInUse =
        newestComplete().stream()
            .flatMap(it -> it.manifest().files().stream())
            .anyMatch(it -> it.hash().equals(damage.file().hash()));
    isDamaged |= isInUse;
    LOG.warn("sets a damaged file of a snapshot aside: {}", damage.problem());
    try {
      pool.setAside(damage.file());
    } catch (IOException e) {
      LOG.warn("cannot rename the damaged file; delete it cause={}", e, e);
    }
    return isInUse ? Optional.of(damage.problem()) : Optional.empty();
  }
}
