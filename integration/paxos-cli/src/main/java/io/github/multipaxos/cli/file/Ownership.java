package io.github.multipaxos.cli.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.log.tool.LogExchange;
import io.github.multipaxos.log.tool.NewCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Gives the files that root has written into a data directory to the user of the service. */
final class Ownership {
  private static final String USER = "unix:uid";
  private static final String GROUP = "unix:gid";
  private static final Set<String> WRITTEN =
      Set.of(
          NewCluster.ORIGIN,
          LogFormat.GROUPS,
          LogFormat.HOST,
          LogExchange.RETIRED,
          LogExchange.WORK);

  private Ownership() {}

  /** Changes nothing if root owns the directory too. A failure only causes a warning. */
  static void keep(Path root, PrintWriter warnings) {
    if (!"root".equals(System.getProperty("user.name"))
        || !root.getFileSystem().supportedFileAttributeViews().contains("unix")
        || !Files.isDirectory(root)) {
      return;
    }
    try {
      keepIn(root.toRealPath());
      HostDirectory host = new HostDirectory(root);
      for (String group : host.others()) {
        keepIn(host.of(group).toRealPath()); // It may be a link to another disk.
      }
    } catch (IOException e) {
      warnings.println(
          "warning: cannot change the owner of %s; give %s to the user of the service with 'chown -R'"
              .formatted(e.getMessage(), root));
    }
  }

  /** A mount point often belongs to root, but what the service has created there does not. */
  private static void keepIn(Path directory) throws IOException {
    for (Path model :
        List.of(directory.resolve(LogFormat.LOCK), directory.resolve(LogFormat.HOST), directory)) {
      if (Files.exists(model) && !isRoots(model)) {
        giveChildren(directory, Ownership::isWritten, model);
        return;
      }
    }
  }

  private static boolean isWritten(Path file) {
    String name = String.valueOf(file.getFileName());
    return WRITTEN.contains(name) || DataDirectoryFiles.isOwn(name);
  }

  private static boolean isRoots(Path file) throws IOException {
    return Files.getAttribute(file, USER, NOFOLLOW_LINKS).equals(0);
  }

  private static void giveChildren(Path directory, DirectoryStream.Filter<Path> which, Path model)
      throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, which)) {
      for (Path file : files) {
        if (Files.isDirectory(file, NOFOLLOW_LINKS)) {
          giveChildren(file, it -> !it.endsWith("lost+found"), model);
        }
        if (isRoots(file) && !Files.isSymbolicLink(file)) {
          for (String attribute : List.of(GROUP, USER)) {
            Object id = Files.getAttribute(model, attribute, NOFOLLOW_LINKS);
            Files.setAttribute(file, attribute, id, NOFOLLOW_LINKS);
          }
        }
      }
    }
  }
}
