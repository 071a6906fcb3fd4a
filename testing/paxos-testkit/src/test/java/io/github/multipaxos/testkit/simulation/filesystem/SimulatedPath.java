package io.github.multipaxos.testkit.simulation.filesystem;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import org.jspecify.annotations.Nullable;

/** A path that leaves the handling of names to a path of the platform, which is never opened. */
record SimulatedPath(SimulatedFileSystem system, Path names) implements Path {

  private @Nullable Path orNull(@Nullable Path other) {
    return other == null ? null : with(other);
  }

  private Path with(Path other) {
    return new SimulatedPath(system, other);
  }

  private static Path namesOf(Path path) {
    if (path instanceof SimulatedPath simulated) {
      return simulated.names;
    }
    throw new ProviderMismatchException(path.toString());
  }

  @Override
  public FileSystem getFileSystem() {
    return system;
  }

  @Override
  public boolean isAbsolute() {
    return names.getRoot() != null;
  }

  @Override
  public @Nullable Path getRoot() {
    return orNull(names.getRoot());
  }

  @Override
  public @Nullable Path getFileName() {
    return orNull(names.getFileName());
  }

  @Override
  public @Nullable Path getParent() {
    return orNull(names.getParent());
  }

  @Override
  public int getNameCount() {
    return names.getNameCount();
  }

  @Override
  public Path getName(int index) {
    return with(names.getName(index));
  }

  @Override
  public Path subpath(int begin, int end) {
    return with(names.subpath(begin, end));
  }

  @Override
  public boolean startsWith(Path other) {
    return names.startsWith(namesOf(other));
  }

  @Override
  public boolean endsWith(Path other) {
    return names.endsWith(namesOf(other));
  }

  @Override
  public Path normalize() {
    return with(names.normalize());
  }

  @Override
  public Path resolve(Path other) {
    return with(names.resolve(namesOf(other)));
  }

  @Override
  public Path relativize(Path other) {
    return with(names.relativize(namesOf(other)));
  }

  @Override
  public Path toAbsolutePath() {
    return system.getPath("/").resolve(this);
  }

  @Override
  public Path toRealPath(LinkOption... options) throws IOException {
    system.provider().checkAccess(this);
    return toAbsolutePath().normalize();
  }

  @Override
  public int compareTo(Path other) {
    return names.compareTo(namesOf(other));
  }

  @Override
  public URI toUri() {
    throw new UnsupportedOperationException();
  }

  @Override
  public WatchKey register(
      WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String toString() {
    return names.toString();
  }
}
