package io.github.multipaxos.files;

import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Copies all files into each snapshot, for a store that knows only streams. */
record CopiedFiles(SnapshotStore store) implements FileSnapshots {

  @Override
  public Path newWorkDirectory() throws IOException {
    return Files.createTempDirectory("paxos-files");
  }

  @Override
  public SnapshotStore.Draft begin(long slot, Path files, Verifier verifier) throws IOException {
    List<FileEntry> entries = new ArrayList<>();
    Map<String, Path> all = FileTrees.filesIn(files);
    for (Map.Entry<String, Path> file : all.entrySet()) {
      entries.add(FileEntry.of(file.getKey(), file.getValue()));
    }
    verifier.verify(Collections.unmodifiableSet(all.keySet()));
    byte[] manifest = Manifest.of(entries).encode(Manifest.Form.WHOLE);
    SnapshotStore.Draft draft = store.begin(slot);
    try {
      draft.write(manifest, 0, manifest.length);
      for (FileEntry entry : entries) {
        copy(files.resolve(entry.name()), entry, draft.stream());
      }
      return draft;
    } catch (IOException | RuntimeException e) {
      draft.close();
      throw e;
    }
  }

  private static void copy(Path file, FileEntry entry, OutputStream to) throws IOException {
    CheckedOutputStream out = new CheckedOutputStream(to, new CRC32C());
    if (Files.copy(file, out) != entry.bytes()
        || (int) out.getChecksum().getValue() != entry.checksum()) {
      throw new IOException(
          entry.name() + " has changed after linkInto(); copy such files instead of linking them");
    }
  }

  @Override
  public Optional<InputStream> openAnyForm(SnapshotId snapshot) throws IOException {
    return store.open(snapshot);
  }

  @Override
  public Optional<InputStream> openLinking(SnapshotId snapshot, Path files) throws IOException {
    return store.open(snapshot);
  }

  @Override
  public long unsharedBytes(SnapshotId snapshot) {
    return snapshot.bytes();
  }

  @Override
  public boolean hasLinkedFiles() {
    return false;
  }

  @Override
  public Optional<String> verifySome(long nanos) {
    return Optional.empty();
  }
}
