package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Refuses a directory from which a recovery would take other data than the operator means. */
public final class RecoverySource {

  /** The subdirectories in which hosts and these commands keep logs that are not in use. */
  private static final Set<String> UNUSED =
      Set.of(LogExchange.RETIRED, LogExchange.WORK, LogFormat.STAGED);

  private RecoverySource() {}

  /** Throws if a directory is half written, or has a data directory inside that is not a group. */
  public static void check(Path root) throws IOException {
    if (!Files.isDirectory(root)) {
      return; // reading it reports that
    }
    InPlaceRecovery.requireNotInterrupted(root);
    HostDirectory host = new HostDirectory(root);
    List<Path> directories = new ArrayList<>(List.of(root));
    host.others().forEach(it -> directories.add(host.of(it)));
    Set<Path> own = new HashSet<>();
    for (Path directory : directories) {
      own.add(directory.toRealPath());
    }
    for (Path directory : directories) {
      if (Files.exists(directory.resolve(LogFormat.GROUPS).resolve(LogFormat.UNFINISHED_GROUPS))
          || (Files.exists(directory.resolve(LogFormat.STAGED))
              && !Files.exists(directory.resolve(LogFormat.IDENTITY)))) {
        throw new IOException(
            directory
                + " is incomplete: 'paxos restore', 'recover' or 'migrate' was interrupted there;"
                + " repeat that command");
      }
      requireNoLogBelow(directory, root, own);
    }
  }

  /** A move into a directory that exists puts the newer data inside the older. */
  private static void requireNoLogBelow(Path directory, Path root, Set<Path> own)
      throws IOException {
    for (String name : new ReadOnlyDirectory(directory).list()) {
      Path inner = directory.resolve(name);
      if (UNUSED.contains(name)
          || !Files.isDirectory(inner, LinkOption.NOFOLLOW_LINKS)
          || !Files.isReadable(inner) // such as lost+found
          || own.contains(inner.toRealPath())) {
        continue;
      }
      if (!DataDirectoryFiles.segmentsIn(new ReadOnlyDirectory(inner).list()).isEmpty()) {
        throw new IOException(
            ("%1$s contains another data directory, %2$s, which may have newer data. Nothing was"
                    + " changed. Compare the two with 'paxos log stat'. Then name the inner one"
                    + " instead, or move it out of %1$s or into %3$s")
                .formatted(root, inner, root.resolve(LogExchange.RETIRED)));
      }
      requireNoLogBelow(inner, root, own);
    }
  }
}
