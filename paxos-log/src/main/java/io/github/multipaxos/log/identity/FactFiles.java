package io.github.multipaxos.log.identity;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.spi.LocalFacts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;

/**
 * Keeps each local fact in a file of one sector, which the log's thread overwrites without a sync.
 * No file stays open, because a host has hundreds of logs. Thread-safe.
 */
public final class FactFiles implements LocalFacts {

  private static final Logger LOG = AsyncLogger.of(FactFiles.class);
  private static final byte VERSION = 1;
  private static final int CHECKSUM_AT = LogFormat.SECTOR_BYTES - Integer.BYTES;

  private final StorageDirectory directory;
  private final long incarnation;
  private final Consumer<Runnable> logThread;
  private final Map<String, byte[]> latest = new ConcurrentHashMap<>();
  private final Set<String> unwritten = ConcurrentHashMap.newKeySet();
  private boolean hasWarned; // used by the log's thread only

  /**
   * Creates the facts of a directory.
   *
   * @param incarnation the id of the directory; a file with another one counts as missing
   * @param logThread runs tasks in order, while the log is open
   */
  public FactFiles(StorageDirectory directory, long incarnation, Consumer<Runnable> logThread) {
    this.directory = directory;
    this.incarnation = incarnation;
    this.logThread = logThread;
  }

  @Override
  public Optional<byte[]> get(String name) {
    byte[] known = latest.get(name);
    return known == null ? read(fileOf(name)) : Optional.of(known.clone());
  }

  private Optional<byte[]> read(String fileName) {
    ByteBuffer sector = ByteBuffer.allocate(LogFormat.SECTOR_BYTES);
    try (StorageFile file = directory.openToRead(fileName)) {
      if (file.read(sector, 0) < LogFormat.SECTOR_BYTES) {
        return Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    }
    sector.rewind();
    if (sector.getInt(CHECKSUM_AT) != checksum(sector)
        || sector.get() != VERSION
        || sector.getLong() != incarnation) {
      return Optional.empty();
    }
    int length = Short.toUnsignedInt(sector.getShort());
    return Optional.of(
        Arrays.copyOfRange(sector.array(), sector.position(), sector.position() + length));
  }

  @Override
  public void put(String name, byte[] value) {
    String fileName = fileOf(name);
    if (value.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "the fact " + name + " has " + value.length + " bytes; the limit is " + MAX_BYTES);
    }
    latest.put(name, value.clone());
    if (unwritten.add(name)) { // so that tasks do not pile up behind a stalled disk
      logThread.accept(
          () -> {
            unwritten.remove(name);
            write(fileName, latest.getOrDefault(name, value));
          });
    }
  }

  private void write(String fileName, byte[] value) {
    ByteBuffer sector = ByteBuffer.allocate(LogFormat.SECTOR_BYTES);
    sector.put(VERSION).putLong(incarnation).putShort((short) value.length).put(value);
    sector.putInt(CHECKSUM_AT, checksum(sector)).rewind();
    try (StorageFile file = openOrCreate(fileName)) {
      file.write(sector, 0);
    } catch (IOException e) {
      if (!hasWarned) {
        hasWarned = true;
        LOG.warn(
            "cannot write a note, the log continues file={} cause={}",
            directory.pathOf(fileName),
            e.toString());
      }
    }
  }

  private StorageFile openOrCreate(String fileName) throws IOException {
    try {
      return directory.openFile(fileName);
    } catch (NoSuchFileException e) {
      return directory.createFile(fileName);
    }
  }

  private static String fileOf(String name) {
    if (!DataDirectoryFiles.isFact(LogFormat.FACT + name)) {
      throw new IllegalArgumentException(
          "the name of a fact must have 1 to 32 lower-case letters, digits or hyphens: " + name);
    }
    return LogFormat.FACT + name;
  }

  private static int checksum(ByteBuffer sector) {
    CRC32C crc = new CRC32C();
    crc.update(sector.slice(0, CHECKSUM_AT));
    return (int) crc.getValue();
  }
}
