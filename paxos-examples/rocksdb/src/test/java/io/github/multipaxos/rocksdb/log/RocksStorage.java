package io.github.multipaxos.rocksdb.log;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.RecordStore;
import io.github.multipaxos.testkit.conformance.LogStorage;
import io.github.multipaxos.testkit.conformance.StorageFaults;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.rocksdb.Options;

/**
 * A directory for the conformance suites. RocksDB is told to keep in memory what it has not synced,
 * so a copy of the directory has what a power cut leaves of the records.
 */
final class RocksStorage implements LogStorage, StorageFaults {
  private final Path parent;
  private final Path directory;
  private final Class<? extends RecordStore> type;
  private final Semaphore disk = new Semaphore(1, true);
  private final AtomicBoolean failsNext = new AtomicBoolean();

  /** Takes {@link RocksRecords}, or a class with the same constructor. */
  RocksStorage(Path parent, Class<? extends RecordStore> type) throws IOException {
    this.parent = parent;
    this.directory = Files.createTempDirectory(parent, "log");
    this.type = type;
  }

  @Override
  public DurableLog newLog() throws ReflectiveOperationException {
    RecordStore store =
        type.getConstructor(Path.class, Consumer.class)
            .newInstance(directory.resolve("records"), (Consumer<Options>) RocksStorage::tune);
    InvocationHandler faulty =
        (_, method, arguments) -> {
          if (method.getName().equals("write")) {
            awaitDisk();
          }
          try {
            return method.invoke(store, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    Class<?>[] types = {RecordStore.class};
    return FileLog.in(
        directory, (RecordStore) Proxy.newProxyInstance(type.getClassLoader(), types, faulty));
  }

  private static void tune(Options options) {
    options.setManualWalFlush(true).setAllowFAllocate(false).setDisableAutoCompactions(true);
  }

  private void awaitDisk() throws IOException {
    disk.acquireUninterruptibly();
    disk.release();
    if (failsNext.getAndSet(false)) {
      throw new IOException("broken on purpose");
    }
  }

  /** Copies again until no file has changed meanwhile, so that the copy shows one moment. */
  @Override
  public LogStorage afterKill() throws IOException {
    while (true) {
      RocksStorage copy = new RocksStorage(parent, type);
      Map<Path, Long> before = sizes(directory.toFile());
      try {
        for (Path file : before.keySet()) {
          Files.copy(file, copy.directory.resolve(directory.relativize(file)));
        }
      } catch (NoSuchFileException _) {
        continue;
      }
      if (before.equals(sizes(directory.toFile()))) {
        return copy;
      }
    }
  }

  private static Map<Path, Long> sizes(File folder) {
    Map<Path, Long> sizes = new TreeMap<>();
    for (File file : folder.isDirectory() ? folder.listFiles() : new File[0]) {
      sizes.put(file.toPath(), file.length());
      sizes.putAll(sizes(file));
    }
    return sizes;
  }

  @Override
  public Optional<StorageFaults> faults() {
    return Optional.of(this);
  }

  @Override
  public LogStorage afterPowerCut() throws IOException {
    return afterKill();
  }

  @Override
  public void stallSyncs() {
    disk.acquireUninterruptibly();
  }

  @Override
  public void resumeSyncs() {
    disk.release();
  }

  @Override
  public void failNextSync() {
    failsNext.set(true);
  }
}
