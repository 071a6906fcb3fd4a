package io.github.multipaxos.log.memory;

import io.github.multipaxos.log.file.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file of a {@link SimulatedDirectory}. */
final class SimulatedFile implements StorageFile {

  private final Inode inode;
  private final Names names;
  private final DirectoryFaults faults;
  private final Draws random;

  SimulatedFile(Inode inode, Names names, DirectoryFaults faults, Draws random) {
    this.inode = inode;
    this.names = names;
    this.faults = faults;
    this.random = random;
  }

  @Override
  public long size() throws IOException {
    faults.requirePower();
    return inode.size();
  }

  @Override
  public int read(ByteBuffer target, long offset) throws IOException {
    faults.read();
    int bytes = (int) Math.max(0, Math.min(target.remaining(), inode.size() - offset));
    if (!inode.isReadable(offset, bytes)) {
      throw failure();
    }
    if (bytes > 0) {
      target.put(inode.cached(), (int) offset, bytes);
    }
    return bytes;
  }

  @Override
  public void write(ByteBuffer source, long offset) throws IOException {
    boolean isLast = operate("write");
    claim(offset + source.remaining());
    boolean fails = faults.takeFailure();
    write(source, offset, isLast || fails ? partOf(source, offset) : source.remaining());
    faults.requirePower();
    if (fails) {
      throw failure();
    }
  }

  /**
   * Writes and syncs data. If power fails meanwhile, any of its sectors may have reached the disk.
   */
  @Override
  public void writeDurably(ByteBuffer source, long offset) throws IOException {
    operate("write"); // if power fails now, the data is written but not durable
    int bytes = source.remaining();
    claim(offset + bytes);
    boolean fails = faults.takeFailure();
    write(source, offset, bytes);
    faults.requirePower();
    if (fails) {
      inode.failToForce(random.sectors(1));
      throw failure();
    }
    faults.beforeOperation("force " + names.nameOf(inode));
    inode.force((int) offset, bytes);
  }

  private void write(ByteBuffer source, long offset, int bytes) {
    byte[] content = new byte[bytes];
    source.get(content);
    inode.write(content, (int) offset);
  }

  /**
   * Returns how many bytes of an interrupted write take effect. The write ends between two sectors,
   * because a disk writes each sector completely or not at all.
   */
  private int partOf(ByteBuffer source, long offset) {
    long end = offset + random.below(source.remaining() + 1);
    return (int) Math.max(0, end - end % Inode.SECTOR_BYTES - offset);
  }

  private boolean operate(String verb) throws IOException {
    return faults.operate(verb + " " + names.nameOf(inode));
  }

  private void claim(long bytes) throws IOException {
    faults.claim(bytes - inode.size(), names);
  }

  private static IOException failure() {
    return new IOException("Input/output error");
  }

  @Override
  public void allocate(long bytes) throws IOException {
    boolean isLast = operate("allocate");
    claim(bytes);
    inode.resize(isLast ? (int) random.between(inode.size(), bytes) : (int) bytes);
    faults.requirePower();
  }

  @Override
  public void truncate(long bytes) throws IOException {
    operate("truncate");
    inode.resize((int) Math.min(bytes, inode.size()));
    faults.requirePower();
  }

  @Override
  public void force(boolean metadata) throws IOException {
    boolean isLast = operate("force");
    if (faults.takeFailure()) {
      inode.failToForce(random.sectors(1));
      throw failure();
    }
    if (!isLast || random.chance(0.5)) {
      inode.force();
    }
    faults.requirePower();
  }

  @Override
  public void close() {
    // There are no resources to release.
  }
}
