package io.github.multipaxos.log.format;

import io.github.multipaxos.model.ClusterId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Defines the file names, sizes and encodings that all files of a log share. */
public final class LogFormat {

  /**
   * In the directory of a {@code RecordStore}, the identity file names this number, plus the
   * records that the store must have reached, as the last segment. No segment has such a number,
   * because its name has twelve digits.
   */
  public static final long NO_RECORDS = 1_000_000_000_000L;

  /** The size of a sector in bytes. A disk writes a sector completely or not at all. */
  public static final int SECTOR_BYTES = 512;

  /** The name of the lock file, whose content does not matter. */
  public static final String LOCK = "lock";

  /** The name of the identity file, which identifies the node that owns the log. */
  public static final String IDENTITY = "identity";

  /** The name of the peers file, which records the identity of each known peer's data directory. */
  public static final String PEERS = "peers";

  /** The name of an empty file which says that a store on disk belongs to this log. */
  public static final String HAS_STORE = "has-store";

  /** The name of an empty file which has the next start read all files of its snapshot. */
  public static final String SUSPECT = "suspect-files";

  /** Begins the name of an empty file, which ends with the slot of the last fetched snapshot. */
  public static final String FETCHED = "fetched-";

  /** Begins the name of the file of a local fact, which ends with the name of the fact. */
  public static final String FACT = "fact-";

  /** The subdirectory in which a tool writes a new log before it moves the files into place. */
  public static final String STAGED = "paxos.unfinished";

  /** The subdirectory in which a host has a data directory for each group but main. */
  public static final String GROUPS = "groups";

  /** A file in {@link #GROUPS} while a tool writes all groups. No group can have this name. */
  public static final String UNFINISHED_GROUPS = ".unfinished";

  /** The subdirectory in which a host keeps its own notes. */
  public static final String HOST = "host";

  /** The file with which an operator permits the founding of a cluster. */
  public static final String NEW_CLUSTER = "new-cluster";

  /** The suffix of temporary files, which are deleted when the log is opened. */
  public static final String UNFINISHED = ".tmp";

  /**
   * The file name suffix of a snapshot that is still being fetched from a peer. The transfer is
   * resumed after a restart.
   */
  public static final String PARTIAL = ".part";

  /** The suffix of a snapshot's file in which damage was found. */
  public static final String DAMAGED = ".damaged";

  /**
   * Matches snapshot names. The slot number in a name has 19 digits, so a matching name may contain
   * a number above {@link Long#MAX_VALUE}.
   */
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot-([0-9]{19})\\.bin");

  private static final Pattern SEGMENT = Pattern.compile("segment-([0-9]{12})\\.log");

  /** The directory, in that of a log, into which earlier logs are moved. */
  public static final String RETIRED = ".retired";

  /** Begins the name of the log in {@link #RETIRED} that a recovery in place has replaced. */
  public static final String RECOVERY = "recovery-";

  private static final Pattern RESERVE = Pattern.compile("reserve-([1-9][0-9]{0,17})\\.tmp");

  private LogFormat() {}

  /** Returns the name of a removed segment that is kept for reuse. */
  public static String reserveName(long segment) {
    return "reserve-" + segment + UNFINISHED;
  }

  /** Returns the segment that a spare file has been; empty for any other name. */
  public static OptionalLong reserveOf(String name) {
    Matcher number = RESERVE.matcher(name);
    return number.matches()
        ? OptionalLong.of(Long.parseLong(number.group(1)))
        : OptionalLong.empty();
  }

  /** Returns the file name of a segment. */
  public static String segmentName(long segment) {
    return String.format(Locale.ROOT, "segment-%012d.log", segment);
  }

  /** Returns the segment number in a file name; empty if it is not the name of a segment. */
  public static OptionalLong segmentOf(String name) {
    Matcher matcher = SEGMENT.matcher(name);
    return matcher.matches()
        ? OptionalLong.of(Long.parseLong(matcher.group(1)))
        : OptionalLong.empty();
  }

  /** Returns the file name of a complete snapshot. */
  public static String snapshotName(long slot) {
    return String.format(Locale.ROOT, "snapshot-%019d.bin", slot);
  }

  /** Returns the name of a file of snapshots, given the SHA-256 of its content in hexadecimal. */
  public static String pooledName(String hash) {
    return "file-" + hash + ".bin";
  }

  /** Returns the name of a directory through which the files of a snapshot pass. */
  public static String workName(long number) {
    return "work-" + number + ".files";
  }

  /** Returns the slot in a file name; empty if it is not the name of a snapshot. */
  public static OptionalLong snapshotOf(String name) {
    Matcher matcher = SNAPSHOT.matcher(name);
    if (!matcher.matches()) {
      return OptionalLong.empty();
    }
    long slot = Long.parseUnsignedLong(matcher.group(1));
    return slot >= 0 ? OptionalLong.of(slot) : OptionalLong.empty();
  }

  /** Writes a cluster's name: one byte for its length, then up to 64 ASCII characters. */
  public static void putCluster(ByteBuffer to, ClusterId cluster) {
    byte[] name = cluster.name().getBytes(StandardCharsets.US_ASCII);
    to.put((byte) name.length).put(name);
  }

  /** Reads a cluster's name. The caller must have verified the checksum of the enclosing header. */
  public static ClusterId getCluster(ByteBuffer from) {
    byte[] name = new byte[from.get()];
    from.get(name);
    return new ClusterId(new String(name, StandardCharsets.US_ASCII));
  }

  /**
   * Checks that this release can read a format version.
   *
   * @throws UnsupportedFormatException if this release does not support the file's format version
   */
  public static void checkVersion(String path, int found, int supported) throws IOException {
    if (found != supported) {
      throw new UnsupportedFormatException(path, found, supported);
    }
  }

  /** Rounds {@code bytes} up to a multiple of {@code unit}, which must be a power of two. */
  public static int roundUp(int bytes, int unit) {
    return Math.addExact(bytes, unit - 1) & -unit;
  }
}
