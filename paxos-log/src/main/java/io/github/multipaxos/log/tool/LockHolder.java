package io.github.multipaxos.log.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process that has a log open, according to the operating system's list of locks. The tool does
 * not test the lock by acquiring it, because that could make a node that starts at the same moment
 * fail.
 *
 * @param isKnown whether the state of the lock could be determined from {@code /proc/locks}
 * @param process the id of the process that holds the lock, as it appears in the list; empty if
 *     there is none or it is unknown
 */
public record LockHolder(boolean isKnown, Optional<String> process) {

  // 3: POSIX  ADVISORY  WRITE 4711 fd:01:1835020 0 EOF
  private static final Pattern LOCK =
      Pattern.compile("\\d+: POSIX +ADVISORY +WRITE +(-?\\d+) +\\w+:\\w+:(\\d+) .*");

  /**
   * Looks up the process that has locked {@code lockFile} in {@code lockList}, normally {@code
   * /proc/locks}.
   */
  public static LockHolder of(Path lockFile, Path lockList) {
    try {
      String inode = String.valueOf(Files.getAttribute(lockFile, "unix:ino"));
      for (String line : Files.readAllLines(lockList)) {
        Matcher lock = LOCK.matcher(line);
        if (lock.matches() && lock.group(2).equals(inode)) {
          return new LockHolder(true, Optional.of(lock.group(1)));
        }
      }
      return new LockHolder(true, Optional.empty());
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
      return new LockHolder(
          false, Optional.empty()); // the system has no such list, or there is no lock file yet
    }
  }

  /** Returns whether a node may be writing to the log during the inspection. */
  public boolean mayBeInUse() {
    return !isKnown || process.isPresent();
  }
}
