package io.github.multipaxos.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * The disposable directory {@code tables} within that of a group (rule ST1). An application may
 * have had a directory of that name there for years, so ours has a mark, and no other is touched.
 */
public final class TableFiles {
  private static final String NAME = "tables";
  private static final String MARK = "DISPOSABLE";

  private TableFiles() {}

  /** Creates the directory anew, and returns a path in it that does not exist yet. */
  public static Path create(Path home) throws IOException {
    delete(home);
    Path tables = home.resolve(NAME);
    if (Files.exists(tables, LinkOption.NOFOLLOW_LINKS) && !isEmptyDirectory(tables)) {
      throw new IOException(
          "tables.store=disk needs "
              + tables
              + " for itself, but that is a link or has files that this library did not create. Nothing was changed; move it away");
    }
    OwnerOnly.createFile(OwnerOnly.createDirectories(tables).resolve(MARK));
    FileTrees.syncNames(tables); // After a power cut, no file may be there without the mark.
    return tables.resolve("db");
  }

  private static boolean isEmptyDirectory(Path path) throws IOException {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && !FileTrees.hasFiles(path);
  }

  /** Deletes the directory if it is ours. The caller holds the lock of the group's directory. */
  public static void delete(Path home) throws IOException {
    Path tables = home.resolve(NAME);
    if (Files.exists(tables.resolve(MARK))) {
      FileTrees.delete(tables.resolve("db"));
      FileTrees.syncNames(tables);
      Files.delete(tables.resolve(MARK));
      try {
        Files.delete(tables);
      } catch (FileSystemException e) {
        // It is a mount point, or somebody has put other files there.
      }
    }
  }
}
