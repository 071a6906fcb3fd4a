package io.github.multipaxos.rocksdb.run;

import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A temporary directory with members. Closing it, or Ctrl-C, kills them and deletes it. */
final class Site implements Closeable {
  private final Path directory;
  private final long transferRate;
  private final List<MemberProcess> members = new ArrayList<>();
  private final Thread hook = new Thread(this::discardAtExit, "clean-up");

  private Site(Path directory, long transferRate) {
    this.directory = directory;
    this.transferRate = transferRate;
  }

  /** Creates a site below {@code parent}, whose members fetch snapshots at the given rate. */
  static Site in(Path parent, long transferRate) throws IOException {
    Site site = new Site(Files.createTempDirectory(parent, "paxos-rocksdb-"), transferRate);
    Runtime.getRuntime().addShutdownHook(site.hook);
    return site;
  }

  /** Fails unless {@code parent} is a directory with that many bytes free. */
  static void requireSpace(Path parent, long bytes) throws IOException {
    if (!Files.isDirectory(parent)) {
      throw new IOException(parent + " is not a directory; create it, or change --directory");
    }
    long free = Files.getFileStore(parent).getUsableSpace();
    if (free < bytes) {
      throw new IOException(
          String.format(
              "this run needs %,d MiB, but %s has %,d MiB free; choose a smaller size, or another"
                  + " --directory",
              bytes >> 20, parent, free >> 20));
    }
  }

  /** Returns a member that has not been launched; see {@link MemberMain#main}. */
  synchronized MemberProcess member(int id, String membersOrAddress) {
    Path own = directory.toAbsolutePath().resolve("member-" + id);
    MemberProcess member = new MemberProcess(own, id, membersOrAddress, transferRate);
    members.add(member);
    return member;
  }

  @Override
  public void close() throws IOException {
    discard();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      // The hook is running, and finds nothing left to do.
    }
  }

  private synchronized void discard() throws IOException {
    for (MemberProcess member : members) {
      member.discard();
    }
    TemporaryDirectory.remove(directory);
  }

  private void discardAtExit() {
    try {
      discard();
    } catch (IOException e) {
      System.err.println("cannot delete " + directory + ": " + e);
    }
  }
}
