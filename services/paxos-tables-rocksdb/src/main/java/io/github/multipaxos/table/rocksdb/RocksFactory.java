package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.OwnerOnly;
import io.github.multipaxos.table.tree.TreeStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads the native library of RocksDB, and opens stores. */
public final class RocksFactory implements TreeStore.Factory {
  private static boolean isLoaded;

  @Override
  public TreeStore open(
      Path directory, long memoryBytes, long batchBytes, TreeStore.Failures failures)
      throws IOException {
    load(OwnerOnly.createDirectories(directory)); // RocksDB gives its files the mode 644
    Tuning tuning = Tuning.of(memoryBytes, batchBytes);
    Rehearsal.requireFit(directory, tuning);
    return new RocksTrees(directory, tuning, failures);
  }

  /**
   * A container's temporary directory may be read-only or forbid programs, so the own one is next.
   */
  static synchronized void load(Path directory) throws IOException {
    String first =
        Objects.requireNonNullElse(
            System.getenv("ROCKSDB_SHAREDLIB_DIR"), System.getProperty("java.io.tmpdir"));
    List<String> problems = new ArrayList<>();
    for (Path parent : List.of(Path.of(first), directory)) {
      try {
        if (!isLoaded) {
          loadIn(Files.createTempDirectory(parent.toAbsolutePath(), "paxos-rocksdb"));
          isLoaded = true;
        }
        return;
      } catch (NoClassDefFoundError e) {
        throw new IOException(
            "tables.store=disk needs org.rocksdb:rocksdbjni, on which paxos-tables-rocksdb depends; add its jar",
            e);
      } catch (IOException | RuntimeException | LinkageError e) {
        problems.add(e.toString());
      }
    }
    throw new IOException(
        "tables.store=disk cannot load the native library of org.rocksdb:rocksdbjni: "
            + String.join("; ", problems)
            + ". It needs libstdc++, and a directory that may hold programs, which ROCKSDB_SHAREDLIB_DIR can name. Or set tables.store=heap");
  }

  /**
   * Left to itself, RocksDB leaves a copy after each kill, and hangs in a second try after a link
   * error.
   */
  private static void loadIn(Path scratch) throws IOException {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(scratch.toString());
      RocksDB.loadLibrary();
    } finally {
      try {
        FileTrees.delete(scratch);
      } catch (IOException e) {
        // Windows deletes no library that is loaded.
      }
    }
  }
}
