package io.github.multipaxos.testkit.simulation.filesystem;

import io.github.multipaxos.log.memory.Inode;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file or a directory, whatever its names are. */
final class Entry {
  final Volume volume;
  final boolean isDirectory;
  final Inode content = new Inode();

  /** What a directory holds, as a process sees it. */
  final SortedMap<String, Entry> children = new TreeMap<>();

  /** What a directory holds on the disk. */
  final SortedMap<String, Entry> durableChildren = new TreeMap<>();

  long modifiedMillis;
  boolean isDamaged;

  private record Attributes(
      Object fileKey, boolean isDirectory, long size, FileTime lastModifiedTime)
      implements BasicFileAttributes {
    @Override
    public FileTime lastAccessTime() {
      return lastModifiedTime;
    }

    @Override
    public FileTime creationTime() {
      return lastModifiedTime;
    }

    @Override
    public boolean isRegularFile() {
      return !isDirectory;
    }

    @Override
    public boolean isSymbolicLink() {
      return false;
    }

    @Override
    public boolean isOther() {
      return false;
    }
  }

  Entry(Volume volume, boolean isDirectory) {
    this.volume = volume;
    this.isDirectory = isDirectory;
  }

  BasicFileAttributes attributes() {
    return new Attributes(this, isDirectory, content.size(), FileTime.fromMillis(modifiedMillis));
  }

  /** Adds this entry and all below it to a set, in a fixed order, and returns the set. */
  Set<Entry> collect(Set<Entry> found) {
    if (found.add(this)) {
      children.values().forEach(it -> it.collect(found));
    }
    return found;
  }
}
