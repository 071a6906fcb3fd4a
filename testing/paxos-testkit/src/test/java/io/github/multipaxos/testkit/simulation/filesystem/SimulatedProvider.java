package io.github.multipaxos.testkit.simulation.filesystem;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operations on the names of one {@link SimulatedFileSystem}, with the errors of POSIX. */
final class SimulatedProvider extends FileSystemProvider {
  private static final String OTHER_MOUNT = "Invalid cross-device link";

  private final SimulatedFileSystem system;

  SimulatedProvider(SimulatedFileSystem system) {
    this.system = system;
  }

  private Entry get(Path path) throws IOException {
    system.requireRunning();
    return system.find(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
  }

  private Volume.Naming naming(Path path, @Nullable Entry entry) throws IOException {
    Entry directory = get(path.toAbsolutePath().getParent());
    if (!directory.isDirectory) {
      throw new NotDirectoryException(path.toString());
    }
    return new Volume.Naming(directory, path.getFileName().toString(), entry);
  }

  private Volume volumeOfNew(Path path) throws IOException {
    if (system.find(path).isPresent()) {
      throw new FileAlreadyExistsException(path.toString());
    }
    return naming(path, null).directory().volume;
  }

  private Entry create(Path path, boolean isDirectory) throws IOException {
    Entry entry = new Entry(volumeOfNew(path), isDirectory);
    entry.modifiedMillis = system.beginChange();
    if (isDirectory) {
      try {
        entry.volume.require(Volume.DIRECTORY_BYTES);
      } catch (IOException e) {
        throw new FileSystemException(path.toString(), null, e.getMessage());
      }
    }
    entry.volume.change(naming(path, entry));
    return entry;
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    boolean isNew =
        options.contains(StandardOpenOption.CREATE_NEW)
            || (options.contains(StandardOpenOption.CREATE) && system.find(path).isEmpty());
    FileChannel channel =
        new SimulatedChannel(system, isNew ? create(path, false) : get(path), options);
    return options.contains(StandardOpenOption.TRUNCATE_EXISTING) ? channel.truncate(0) : channel;
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options);
  }

  @Override
  public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
    create(path, true);
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    Entry entry = get(existing);
    if (volumeOfNew(link) != entry.volume) {
      throw new FileSystemException(link.toString(), existing.toString(), OTHER_MOUNT);
    }
    system.beginChange();
    entry.volume.change(naming(link, entry));
  }

  @Override
  public void delete(Path path) throws IOException {
    Entry entry = get(path);
    if (!entry.children.isEmpty()) {
      throw new DirectoryNotEmptyException(path.toString());
    }
    system.beginChange();
    entry.volume.change(naming(path, null));
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    byte[] content = Files.readAllBytes(source);
    if (List.of(options).contains(StandardCopyOption.REPLACE_EXISTING)) {
      deleteIfExists(target);
    }
    if (get(source).isDirectory) {
      createDirectory(target);
    } else {
      Files.write(target, content, StandardOpenOption.CREATE_NEW);
    }
  }

  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    Entry entry = get(source);
    Volume.Naming added = naming(target, entry);
    Optional<Entry> old = system.find(target);
    if (added.directory().volume != entry.volume) {
      if (List.of(options).contains(StandardCopyOption.ATOMIC_MOVE)) {
        throw new AtomicMoveNotSupportedException(
            source.toString(), target.toString(), OTHER_MOUNT);
      }
      copy(source, target, options);
      delete(source);
    } else if (old.orElse(null) != entry) { // between two links of one file, rename does nothing
      if (old.isPresent() && options.length == 0) {
        throw new FileAlreadyExistsException(target.toString());
      }
      if (old.isPresent() && !old.get().children.isEmpty()) {
        throw new DirectoryNotEmptyException(target.toString());
      }
      system.beginChange();
      entry.volume.change(naming(source, null), added);
    }
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
    if (!get(directory).isDirectory) {
      throw new NotDirectoryException(directory.toString());
    }
    List<Path> paths = new ArrayList<>();
    for (String name : get(directory).children.keySet()) {
      if (filter.accept(directory.resolve(name))) {
        paths.add(directory.resolve(name));
      }
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return paths.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return get(one) == get(other);
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return get(path).volume;
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    get(path);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    if (type != BasicFileAttributes.class) {
      throw new UnsupportedOperationException(type.getName());
    }
    return type.cast(get(path).attributes());
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options)
      throws IOException {
    if (!names.equals("unix:nlink")) {
      throw new UnsupportedOperationException(names);
    }
    return Map.of("nlink", get(path).volume.linksOf(get(path)));
  }

  @Override
  public <V extends FileAttributeView> @Nullable V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return null;
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isHidden(Path path) {
    return false;
  }

  @Override
  public String getScheme() {
    return "simulated";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path getPath(URI uri) {
    throw new UnsupportedOperationException();
  }
}
