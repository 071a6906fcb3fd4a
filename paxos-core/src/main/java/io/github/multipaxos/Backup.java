package io.github.multipaxos;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.UnfinishedFile;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The header at the beginning of a backup. The header is followed by a snapshot of the replicated
 * state. {@link PaxosNode#backup} takes a backup, and {@code paxos restore} creates a new cluster
 * from a backup. {@link PaxosNode#adopt} makes one from data that no cluster has had.
 *
 * <p>The backup of a plain state machine also restores into the same machine with sessions or
 * remote clients, which begin without a session. The node cannot tell two plain state machines
 * apart, unless they use {@code CborSnapshots}.
 *
 * <p>A session that is in the backup stays in the restored cluster until it expires, but a client
 * of a {@code Replica} or of another {@code Endpoint} cannot continue it. A client of your own
 * {@code SessionMachine} can. If that client repeats a command from before the backup, the command
 * is not applied again. The new cluster does not know a session that was opened after the backup.
 *
 * <p>Slots and {@link Tokens} jump ahead of those that the old cluster used after the backup, so
 * that fencing tokens keep rising. Each member gets a new node id, so that the commands of old and
 * new members are never confused.
 *
 * <p>{@code paxos restore} refuses a clock that is behind the backup, unless it gets {@code
 * --trust-clock}. The replicated clock never goes back, so it then stays ahead until the real one
 * has caught up.
 *
 * @param cluster the cluster that the backup belongs to
 * @param node the node that took the backup
 * @param slot the last slot whose commands are reflected in the backup
 * @param taken when the backup was taken, by the wall clock of {@code node}
 * @param bytes the length of the state after this header, in bytes
 * @param checksum the CRC-32C of the state after this header
 */
public record Backup(
    ClusterId cluster, NodeId node, long slot, Instant taken, long bytes, int checksum) {

  private static final int MAGIC = 0x4D505842; // "MPXB"
  private static final int VERSION = 1;
  private static final int BUFFER_BYTES = 1 << 16;

  /** Returns the encoded header, which ends with a checksum of its own. */
  public byte[] header() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(MAGIC);
      out.writeInt(VERSION);
      out.writeUTF(cluster.name());
      out.writeInt(node.value());
      out.writeLong(slot);
      out.writeLong(taken.toEpochMilli());
      out.writeLong(this.bytes);
      out.writeInt(checksum);
      out.writeInt(checksumOf(bytes.toByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException(e); // an in-memory stream does not throw
    }
    return bytes.toByteArray();
  }

  private static int checksumOf(byte[] header) {
    CRC32C crc = new CRC32C();
    crc.update(header);
    return (int) crc.getValue();
  }

  /**
   * Reads the header of a backup. Afterwards the stream is positioned at the replicated state.
   *
   * @throws IOException if the stream is not a backup, is damaged, or was written by a later
   *     release
   */
  public static Backup readHeader(InputStream from) throws IOException {
    DataInputStream in = new DataInputStream(from);
    try {
      if (in.readInt() != MAGIC) {
        throw new IOException("it is not a backup of a cluster");
      }
      int version = in.readInt();
      if (version != VERSION) {
        throw new IOException(
            "it is a backup in format "
                + version
                + ", and this release reads format "
                + VERSION
                + "; use the release that wrote it, or a later one");
      }
      Backup read =
          new Backup(
              new ClusterId(in.readUTF()),
              NodeId.of(in.readInt()),
              in.readLong(),
              Instant.ofEpochMilli(in.readLong()),
              in.readLong(),
              in.readInt());
      int checksum = in.readInt();
      byte[] header = read.header();
      if (checksum != checksumOf(Arrays.copyOf(header, header.length - Integer.BYTES))) {
        throw new IOException("its header is damaged; use another backup");
      }
      return read;
    } catch (EOFException e) {
      throw new IOException("it is too short to be a backup of a cluster", e);
    } catch (IllegalArgumentException e) {
      throw new IOException("its header is damaged; use another backup", e);
    }
  }

  /**
   * Saves a backup to a new file. The data is written to a temporary file with the extension {@code
   * unfinished} in the same directory. That file is renamed once it is complete, verified and
   * durable. If this process crashes, the next backup to the same path deletes the temporary file.
   * The saved file is readable only by its owner. Does not close the stream.
   *
   * @param from a backup, from {@link PaxosNode#backup()} or from a network
   * @throws FileAlreadyExistsException if the file exists; it is not changed
   * @throws IOException if the backup is incomplete or damaged, or if the file cannot be written
   */
  public static Backup save(InputStream from, Path file) throws IOException {
    Path target = file.toAbsolutePath();
    UnfinishedFile.requireNew(target);
    try (UnfinishedFile unfinished = UnfinishedFile.create(target)) {
      Backup saved = readHeader(from);
      OutputStream to = Channels.newOutputStream(unfinished.channel());
      to.write(saved.header());
      saved.copyContent(from, to);
      unfinished.finish();
      FileTrees.syncNames(target.getParent());
      return saved;
    } catch (FileAlreadyExistsException e) {
      UnfinishedFile.requireNew(target); // throws with a more helpful message
      throw e;
    }
  }

  /**
   * Reads a whole backup file, verifies its checksums, and returns its header.
   *
   * @throws IOException if the file is not a backup, or is incomplete or damaged; the message names
   *     the file
   */
  public static Backup verify(Path file) throws IOException {
    return verify(file, OutputStream.nullOutputStream());
  }

  /**
   * Verifies a file as {@link #verify(Path)} does, and copies the state that follows the header to
   * {@code content}. Do not use the copy if this throws an exception.
   */
  public static Backup verify(Path file, OutputStream content) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
      Backup read = readHeader(in);
      read.copyContent(in, content);
      if (in.read() >= 0) {
        throw new IOException("it has more data than its header says; use another backup");
      }
      return read;
    } catch (NoSuchFileException e) {
      throw new IOException(file + " does not exist", e);
    } catch (IOException e) {
      throw new IOException("cannot restore from " + file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Copies the state that follows the header, and verifies its length and checksum.
   *
   * @throws IOException if the content is incomplete or damaged
   */
  private void copyContent(InputStream from, OutputStream to) throws IOException {
    CRC32C crc = new CRC32C();
    byte[] buffer = new byte[BUFFER_BYTES];
    long left = bytes;
    while (left > 0) {
      int count = from.read(buffer, 0, (int) Math.min(buffer.length, left));
      if (count < 0) {
        throw new IOException(
            "it is incomplete: " + left + " of " + bytes + " bytes are missing; take another one");
      }
      crc.update(buffer, 0, count);
      to.write(buffer, 0, count);
      left -= count;
    }
    if ((int) crc.getValue() != checksum) {
      throw new IOException("its content is damaged: the checksum is wrong; use another backup");
    }
  }
}
