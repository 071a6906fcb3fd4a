package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.DiskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a hard link to each file that a store has exchanged with a snapshot, as a log on a real
 * disk does, and notices when one changes.
 */
final class SharedFiles {

  private final Path directory;
  private final Map<Object, Shared> byKey = new LinkedHashMap<>();

  private record Shared(Path link, Path name, String method, long checksum) {}

  SharedFiles(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  /** Adds the files that {@code method} has provided or is about to receive. */
  void add(Path exchanged, String method) throws IOException {
    for (Path file : Image.below(exchanged)) {
      if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && linkTo(keyOf(file)) == null) {
        Path link = directory.resolve(Integer.toString(byKey.size()));
        DiskState.linkOrCopy(file, link);
        byKey.put(
            Objects.requireNonNullElse(keyOf(link), link),
            new Shared(link, exchanged.relativize(file), method, checksum(link)));
      }
    }
  }

  /** Returns the link to the file with this key, or null if no snapshot shares that file. */
  @Nullable Path linkTo(@Nullable Object key) {
    Shared shared = byKey.get(key);
    return shared == null ? null : shared.link;
  }

  void requireUnchanged() throws IOException {
    for (Shared shared : byKey.values()) {
      if (checksum(shared.link) != shared.checksum) {
        throw new Defect(
            "the store has changed the file %s of a snapshot after %s"
                .formatted(shared.name, shared.method),
            shared.method + " links a file that the store writes to later; copy that file");
      }
    }
  }

  private static @Nullable Object keyOf(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  private static long checksum(Path file) throws IOException {
    CRC32C checksum = new CRC32C();
    checksum.update(Files.readAllBytes(file));
    return checksum.getValue();
  }
}
