package io.github.multipaxos.files;

import io.github.multipaxos.model.SnapshotId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The list of files at the beginning of a snapshot that has files. Their contents follow in this
 * order, and then what a snapshot without files consists of.
 */
public final class Manifest {

  /** The length of the part that says whether a snapshot has a manifest. */
  public static final int FORM_BYTES = 8;

  private static final int VERSION = 5;
  private static final int HEAD_BYTES = FORM_BYTES + Integer.BYTES;
  private static final int MAX_BODY_BYTES = 16 << 20;
  private static final int HASH_BYTES = 32;

  /** Where the contents of the files are. */
  public enum Form {
    /** After the manifest. Peers and backups get this form. */
    WHOLE(0x4D50584D), // "MPXM"
    /** Elsewhere, and the manifest is followed by what follows them. */
    LINKED(0x4D50584C); // "MPXL"

    private final int magic;

    Form(int magic) {
      this.magic = magic;
    }

    /**
     * Returns the form that the first eight bytes of a snapshot state; empty if it has no files.
     */
    public static Optional<Form> of(long first) {
      for (Form form : values()) {
        if (first == ((long) form.magic << Integer.SIZE | VERSION)) {
          return Optional.of(form);
        }
      }
      return Optional.empty();
    }
  }

  private final List<FileEntry> files;
  private final byte[] body;
  private final long contentBytes;

  private Manifest(List<FileEntry> files, byte[] body) throws IOException {
    this.files = List.copyOf(files);
    this.body = body;
    Set<String> names = new HashSet<>();
    long sum = 0;
    for (FileEntry file : files) {
      sum += file.bytes();
      if (file.bytes() < 0 || sum < 0 || !isRelative(file.name()) || !names.add(file.name())) {
        throw new IOException("a snapshot cannot have the file " + file);
      }
    }
    this.contentBytes = sum;
  }

  /** Returns whether a name stays inside the directory against which it is resolved. */
  private static boolean isRelative(String name) {
    for (String part : name.split("/", -1)) {
      if (part.isEmpty() || part.equals(".") || part.equals("..") || part.contains("\0")) {
        return false;
      }
    }
    return File.separatorChar == '/' || !(name.contains("\\") || name.contains(":"));
  }

  /** Returns the manifest of these files, in this order. */
  public static Manifest of(List<FileEntry> files) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(body);
    out.writeInt(files.size());
    for (FileEntry file : files) {
      out.writeUTF(file.name());
      out.writeLong(file.bytes());
      out.writeInt(file.checksum());
      out.write(HexFormat.of().parseHex(file.hash()));
    }
    if (body.size() > MAX_BODY_BYTES) {
      throw new IOException(
          "the list of "
              + files.size()
              + " files exceeds 16 MiB; make the store use fewer and larger files");
    }
    return new Manifest(files, body.toByteArray());
  }

  /** Reads a manifest whose first {@link #FORM_BYTES} have been read. */
  public static Manifest readAfterForm(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] body = length < 0 || length > MAX_BODY_BYTES ? new byte[0] : in.readNBytes(length);
    if (body.length != length || in.readInt() != Crc.of(body)) {
      throw new IOException("the snapshot's list of files is damaged");
    }
    DataInputStream entries = new DataInputStream(new ByteArrayInputStream(body));
    List<FileEntry> files = new ArrayList<>();
    for (int left = entries.readInt(); left > 0; left--) {
      String name = entries.readUTF();
      long bytes = entries.readLong();
      int checksum = entries.readInt();
      byte[] hash = new byte[HASH_BYTES];
      entries.readFully(hash);
      files.add(new FileEntry(name, bytes, checksum, HexFormat.of().formatHex(hash)));
    }
    return new Manifest(files, body);
  }

  /** Returns whether the first bytes of a snapshot with files suffice to read its manifest. */
  public static boolean isComplete(ByteBuffer beginning) {
    return beginning.limit() >= HEAD_BYTES
        && beginning.limit() - HEAD_BYTES - Integer.BYTES
            >= Math.min(beginning.getInt(FORM_BYTES), MAX_BODY_BYTES);
  }

  public byte[] encode(Form form) {
    return ByteBuffer.allocate(length())
        .putInt(form.magic)
        .putInt(VERSION)
        .putInt(body.length)
        .put(body)
        .putInt(Crc.of(body))
        .array();
  }

  public List<FileEntry> files() {
    return files;
  }

  /** Returns the length of the encoded manifest, which is the same in both forms. */
  public int length() {
    return HEAD_BYTES + body.length + Integer.BYTES;
  }

  /** Returns the length of all files together. */
  public long contentBytes() {
    return contentBytes;
  }

  /** Given the id of a snapshot in one form, returns its id in the other. */
  public SnapshotId convert(SnapshotId snapshot, Form to) {
    long bytes = snapshot.bytes() + (to == Form.WHOLE ? contentBytes : -contentBytes);
    long restBytes = Math.min(bytes, snapshot.bytes()) - length();
    int whole = Crc.of(encode(Form.WHOLE));
    for (FileEntry file : files) {
      whole = Crc.join(whole, file.checksum(), file.bytes());
    }
    // The rest is the same in both, so only the checksums of the beginnings are exchanged.
    int difference = whole ^ Crc.of(encode(Form.LINKED));
    return new SnapshotId(
        snapshot.slot(), bytes, Crc.join(difference, snapshot.checksum(), restBytes));
  }
}
