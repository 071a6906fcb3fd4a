package io.github.multipaxos.node.state;

import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * The header of every snapshot: its format version, and the cluster configuration as of its slot.
 * Tools and peers can read it without reading the state that follows.
 */
public final class SnapshotPreamble {

  private static final int MAGIC = 0x4D50584E; // "MPXN"
  private static final int VERSION = 4;

  /**
   * Has the skipped commands and the names of the members. A release that would forget them must
   * not read the snapshot.
   */
  private static final int WITH_SKIPS = 5;

  /** Also has the releases of the members, and the names and the digest of the state. */
  private static final int WITH_RELEASES = 6;

  /** Also has the {@link MachineKind} and the hazard of the state. */
  private static final int WITH_KIND = 7;

  /** Also has the erasures. The formats before it are only read. */
  static final int WITH_ERASURES = 8;

  /** Also has the names of results and events. It is only read. */
  private static final int WITH_ANSWERS = 9;

  /** Also has the {@link GrantOrder}. Written from level 15 on. */
  static final int WITH_GRANTS = 10;

  private static final int MAX_CONFIGURATION_BYTES = 1 << 18;

  private SnapshotPreamble() {}

  /** The content of a header. */
  record Header(
      ClusterConfiguration configuration,
      boolean hasFacts,
      boolean hasReleases,
      boolean hasKind,
      boolean hasErasures,
      boolean hasAnswers,
      boolean hasGrants) {}

  /** Writes the header of the oldest format that is read, for a snapshot that is migrated. */
  public static void write(ClusterConfiguration configuration, DataOutputStream out)
      throws IOException {
    write(configuration, VERSION, out);
  }

  static void write(ClusterConfiguration configuration, int format, DataOutputStream out)
      throws IOException {
    out.writeInt(MAGIC);
    out.writeInt(format);
    byte[] members = configuration.toBytes().toArray();
    out.writeInt(members.length);
    out.write(members);
  }

  /**
   * Reads the cluster configuration from the header of a snapshot, and skips the files before it.
   *
   * @throws IOException if the format version is not supported, or if the header is damaged
   */
  public static ClusterConfiguration read(DataInputStream in) throws IOException {
    return readHeader(in).configuration;
  }

  static Header readHeader(DataInputStream in) throws IOException {
    long first = in.readLong();
    Optional<Manifest.Form> files = Manifest.Form.of(first);
    if (files.isPresent()) {
      long contentBytes = Manifest.readAfterForm(in).contentBytes();
      in.skipNBytes(files.get() == Manifest.Form.WHOLE ? contentBytes : 0);
      first = in.readLong();
    }
    int magic = (int) (first >> Integer.SIZE);
    int version = (int) first;
    if (magic != MAGIC || version < VERSION || version > WITH_GRANTS) {
      throw new IOException(
          "the snapshot is written in format "
              + version
              + ", and this release reads format "
              + VERSION
              + " to "
              + WITH_GRANTS
              + (version < VERSION
                  ? "; see docs/operate/old-formats.md: 'paxos migrate' converts the directories of a FileLog"
                  : "; run the release that wrote it, or a later one"));
    }
    int length = in.readInt();
    if (length < 0 || length > MAX_CONFIGURATION_BYTES) {
      throw new IOException("the snapshot has a cluster configuration of " + length + " bytes");
    }
    try {
      return new Header(
          ClusterConfiguration.of(Bytes.wrap(in.readNBytes(length))),
          version >= WITH_SKIPS,
          version >= WITH_RELEASES,
          version >= WITH_KIND,
          version >= WITH_ERASURES,
          version >= WITH_ANSWERS,
          version >= WITH_GRANTS);
    } catch (IllegalArgumentException e) {
      throw new IOException("the snapshot has " + e.getMessage(), e);
    }
  }
}
