package io.github.multipaxos.log;

import io.github.multipaxos.log.engine.StoreLog;
import io.github.multipaxos.log.open.DirectoryLog;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.RecordStore;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A {@link DurableLog} that stores its data as files in one directory.
 *
 * <p>Records that are appended while a sync is running share the next sync (group commit). If
 * records are damaged after they were reported durable, the log reports the damage instead of
 * silently dropping them. Records that were being written when the power failed are dropped during
 * recovery, and a warning is logged. A directory belongs to one node of one cluster, and only one
 * process can open it at a time.
 *
 * <p>One thread appends; any thread may read. The {@code whenDurable} callbacks run on the log's
 * writer thread, or on the caller's thread within {@link #appendNow}.
 */
public interface FileLog extends DurableLog {

  /**
   * Returns a log in {@code directory} with default settings. Opening it creates the directory if
   * necessary.
   */
  static FileLog in(Path directory) {
    return DirectoryLog.in(directory);
  }

  /** Returns a log in {@code directory}. Opening it creates the directory if necessary. */
  static FileLog in(Path directory, FileLogOptions options) {
    return DirectoryLog.in(directory, options);
  }

  /**
   * Returns a log that keeps its records in a store of your own, and all else in {@code directory}:
   * the identity of the node, its peers, and its snapshots, which link the files of a {@code
   * DiskState}. The log opens and closes the store. The store may use a subdirectory, which it
   * creates when it is opened. {@link #append} blocks while 64 MiB wait to be written.
   *
   * <p>The log refuses to open if the store belongs to another directory, or has fewer records than
   * it had when the log was last opened or closed, or when its promise last rose. It has no {@link
   * #eraser}, and stops the node if the store's disk is full. The subcommands of {@code paxos} that
   * read or create a data directory do not know your store.
   */
  static FileLog in(Path directory, RecordStore records) {
    return new StoreLog(directory, records);
  }

  /**
   * Returns a log in the directory of the setting {@code data}, with {@linkplain
   * FileLogOptions#with the options of the settings}.
   *
   * @throws IllegalArgumentException if {@code data} is missing, or a value is invalid
   */
  static FileLog from(Settings settings) {
    return DirectoryLog.from(settings);
  }

  /** Returns the file {@code new-cluster} in the directory of this log. */
  @Override
  Optional<Path> foundingFile();

  @Override
  void close() throws IOException;
}
