package io.github.multipaxos.files;

import io.github.multipaxos.spi.ShortageException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stream of a snapshot whose manifest, if it has one, has been read. Call one of the methods
 * that return the rest, which is what a snapshot without files consists of.
 */
public final class OpenedSnapshot {

  private final @Nullable Manifest manifest;
  private final boolean isWhole;
  private final InputStream in;

  private OpenedSnapshot(@Nullable Manifest manifest, boolean isWhole, InputStream in) {
    this.manifest = manifest;
    this.isWhole = isWhole;
    this.in = in;
  }

  /** Reads the beginning of a snapshot of any form. */
  public static OpenedSnapshot of(InputStream snapshot) throws IOException {
    PushbackInputStream in = new PushbackInputStream(snapshot, Manifest.FORM_BYTES);
    byte[] first = in.readNBytes(Manifest.FORM_BYTES);
    Optional<Manifest.Form> form =
        first.length < Manifest.FORM_BYTES
            ? Optional.empty()
            : Manifest.Form.of(ByteBuffer.wrap(first).getLong());
    if (form.isEmpty()) {
      in.unread(first);
      return new OpenedSnapshot(null, false, in);
    }
    Manifest manifest = Manifest.readAfterForm(new DataInputStream(in));
    return new OpenedSnapshot(manifest, form.get() == Manifest.Form.WHOLE, in);
  }

  /** Returns the manifest; empty if the snapshot has no files. */
  public Optional<Manifest> manifest() {
    return Optional.ofNullable(manifest);
  }

  /** Returns the rest. */
  public InputStream skipFiles() throws IOException {
    if (manifest != null && isWhole) {
      in.skipNBytes(manifest.contentBytes());
    }
    return in;
  }

  /** Writes the manifest and the files to another snapshot, and returns the rest. */
  public InputStream copyFiles(OutputStream out) throws IOException {
    if (manifest != null && isWhole) {
      out.write(manifest.encode(Manifest.Form.WHOLE));
      copy(manifest.contentBytes(), out);
    }
    return in;
  }

  /**
   * Creates the files that the stream contains in a directory, synced, and returns the rest.
   *
   * @throws ShortageException if that fails and the disk is sound. The stream has been verified, so
   *     the disk may be full
   */
  public InputStream extractFiles(Path directory) throws IOException {
    if (manifest != null && isWhole) {
      try {
        for (FileEntry file : manifest.files()) {
          extract(file.bytes(), FileTrees.place(directory, file.name()));
        }
      } catch (IOException e) {
        throw DiskErrors.shortageOrFailure(
            "cannot write the " + manifest.contentBytes() + " bytes of the store's files: " + e, e);
      }
    }
    return in;
  }

  private void extract(long bytes, Path path) throws IOException {
    try (OutputStream out =
        Channels.newOutputStream(
            OwnerOnly.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
      copy(bytes, out);
    }
    FileTrees.sync(path);
  }

  private void copy(long bytes, OutputStream out) throws IOException {
    byte[] window = new byte[1 << 16];
    for (long left = bytes; left > 0; ) {
      int count = in.read(window, 0, (int) Math.min(window.length, left));
      if (count < 0) {
        throw new EOFException("the snapshot ends within a file");
      }
      out.write(window, 0, count);
      left -= count;
    }
  }
}
