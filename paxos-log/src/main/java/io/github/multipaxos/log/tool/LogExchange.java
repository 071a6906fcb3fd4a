package io.github.multipaxos.log.tool;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.TableFiles;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.format.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Exchanges the log of one data directory for a new one. It works only inside that directory, which
 * may therefore be a mount point. Every step can be repeated after a crash.
 *
 * <p>The old identity file leaves first, and the new one arrives last. In between, the directory
 * has a <em>fence</em> of two entries that earlier releases understand too. {@link
 * LogFormat#STAGED} makes a node refuse to start, with the advice to repeat the command. {@link
 * #PLACEHOLDER} counts as a part of a log, so that a host never takes the directory for empty. A
 * node ignores both while there is an identity file.
 *
 * @param directory the data directory, whose lock the caller holds
 */
public record LogExchange(Path directory) {

  /** The hidden subdirectory that holds both logs while they are exchanged. */
  public static final String WORK = ".recovery";

  /** The hidden subdirectory for old logs, which hosts use too. */
  public static final String RETIRED = LogFormat.RETIRED;

  private static final String PLACEHOLDER = LogFormat.FACT + "recovery";

  Path work() {
    return directory.resolve(WORK);
  }

  /** Returns where the new log is written. A group that is given up gets none. */
  public Path incoming() {
    return work().resolve("new");
  }

  /** Returns where the old files are collected. It exists until all of them have left. */
  public Path outgoing() {
    return work().resolve("old");
  }

  Path retired() {
    return directory.resolve(RETIRED);
  }

  /** Deletes the new log of an attempt that has moved nothing, and creates the subdirectories. */
  void prepare() throws IOException {
    cleanUp();
    for (Path created : List.of(retired(), outgoing())) {
      new DiskDirectory(created).create();
    }
    sync(work(), directory);
  }

  /** Returns whether the old identity file has left, and the other old files are to follow. */
  boolean hasBegun() {
    return Files.exists(outgoing().resolve(LogFormat.IDENTITY));
  }

  /** Returns whether there is a new log that a node cannot open yet. */
  boolean isPending() {
    return Files.exists(incoming().resolve(LogFormat.IDENTITY));
  }

  /** Keeps any node from opening the old log again. */
  void begin() throws IOException {
    if (!Files.exists(directory.resolve(LogFormat.STAGED))) {
      Files.createDirectory(directory.resolve(LogFormat.STAGED));
    }
    if (!Files.exists(directory.resolve(PLACEHOLDER))) {
      Files.createFile(directory.resolve(PLACEHOLDER));
    }
    sync(directory);
    if (Files.exists(directory.resolve(LogFormat.IDENTITY))) {
      move(List.of(LogFormat.IDENTITY), directory, outgoing());
    }
    sync(outgoing(), directory);
  }

  /** Does what is left of the exchange. The old log ends in {@link #RETIRED}, under this name. */
  void complete(String name) throws IOException {
    if (Files.exists(outgoing())) {
      begin();
      TableFiles.delete(directory);
      List<String> old = StoredReplica.filesIn(directory);
      move(old.stream().filter(it -> !it.equals(PLACEHOLDER)).toList(), directory, outgoing());
      Files.move(outgoing(), retired().resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
    // If this rename were lost, the next attempt would take the new files for old ones.
    sync(retired(), work());
    if (isPending()) {
      List<String> files = StoredReplica.filesIn(incoming());
      move(
          files.stream().filter(it -> !it.equals(LogFormat.IDENTITY)).toList(),
          incoming(),
          directory);
      move(List.of(LogFormat.IDENTITY), incoming(), directory);
    }
    sync(incoming(), directory);
    removeFence();
  }

  void removeFence() throws IOException {
    Files.deleteIfExists(directory.resolve(PLACEHOLDER));
    Files.deleteIfExists(directory.resolve(LogFormat.STAGED));
    sync(directory);
  }

  /** Deletes the work directory. Fails instead if that holds a file of the old log. */
  void cleanUp() throws IOException {
    Files.deleteIfExists(outgoing());
    FileTrees.delete(work());
    sync(directory);
  }

  /** Moves files durably. */
  public static void move(List<String> names, Path from, Path to) throws IOException {
    for (String name : names) {
      Files.move(from.resolve(name), to.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
    sync(to, from);
  }

  /** Makes the names in those of the directories durable that exist. */
  static void sync(Path... directories) throws IOException {
    for (Path changed : directories) {
      if (Files.isDirectory(changed)) {
        new DiskDirectory(changed).force();
      }
    }
  }
}
