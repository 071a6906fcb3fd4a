package io.github.multipaxos.log.format;

import io.github.multipaxos.log.file.StorageDirectory;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes the files of a log in its data directory by their exact names. */
public final class DataDirectoryFiles {

  private static final Set<String> FIXED =
      Set.of(
          LogFormat.LOCK,
          LogFormat.IDENTITY,
          LogFormat.PEERS,
          LogFormat.HAS_STORE,
          LogFormat.SUSPECT);

  private static final Pattern UNFINISHED =
      Pattern.compile("(identity|peers|next-[0-9]+|reserve-[0-9]+|snapshot-[0-9]{19}\\.bin)\\.tmp");

  private static final Pattern PARTIAL = Pattern.compile("snapshot-[0-9]{19}\\.bin\\.part");

  private static final Pattern FETCHED = Pattern.compile(LogFormat.FETCHED + "[0-9]{1,18}");

  private static final Pattern FACT = Pattern.compile(LogFormat.FACT + "[a-z0-9-]{1,32}");

  private static final Pattern POOLED =
      Pattern.compile("file-[0-9a-f]{64}\\.bin(\\.part|\\.damaged)?");
  private static final Pattern WORK = Pattern.compile("work-[0-9]+\\.files");

  /** The names of directories that operating systems create in the root of a file system. */
  private static final Set<String> SYSTEM_FILES =
      Set.of("lost+found", "System Volume Information", "$RECYCLE.BIN");

  private DataDirectoryFiles() {}

  /**
   * Returns whether this is a temporary file of the log. Leftover temporary files are deleted when
   * the log is opened.
   */
  public static boolean isUnfinished(String name) {
    return UNFINISHED.matcher(name).matches();
  }

  /** Returns the slot in the name of a {@link LogFormat#FETCHED} file; 0 for any other name. */
  public static long fetchedSlotOf(String name) {
    return FETCHED.matcher(name).matches()
        ? Long.parseLong(name.substring(LogFormat.FETCHED.length()))
        : 0;
  }

  /** Returns whether the file holds a local fact. */
  public static boolean isFact(String name) {
    return FACT.matcher(name).matches();
  }

  /** Returns whether the file is a snapshot that is still being fetched. */
  public static boolean isPartial(String name) {
    return PARTIAL.matcher(name).matches();
  }

  /** Returns whether this is a file of a store on disk, which snapshots share. */
  public static boolean isPooled(String name) {
    return POOLED.matcher(name).matches();
  }

  /** Returns whether this is a directory through which the files of a snapshot pass. */
  public static boolean isWorkDirectory(String name) {
    return WORK.matcher(name).matches();
  }

  /** Returns the segment number of each segment file in {@code names}, in ascending order. */
  public static List<Long> segmentsIn(List<String> names) {
    List<Long> segments = new ArrayList<>();
    for (String name : names) {
      LogFormat.segmentOf(name).ifPresent(segments::add);
    }
    segments.sort(null);
    return segments;
  }

  /** Returns whether a log creates files with this name. */
  public static boolean isOwn(String name) {
    return FIXED.contains(name)
        || fetchedSlotOf(name) > 0
        || LogFormat.segmentOf(name).isPresent()
        || LogFormat.snapshotOf(name).isPresent()
        || isUnfinished(name)
        || isFact(name)
        || isPartial(name)
        || isPooled(name)
        || isWorkDirectory(name);
  }

  /**
   * Returns whether the file is ignored when checking that the directory for a new log is empty.
   * Hidden files are ignored, because volume mounts and file managers create them. So are the notes
   * and the other groups of a host, which may be there before its main group, and the file that
   * permits the founding of a cluster.
   */
  public static boolean isIgnored(String name) {
    return name.startsWith(".")
        || name.equals(LogFormat.GROUPS)
        || name.equals(LogFormat.HOST)
        || name.equals(LogFormat.NEW_CLUSTER)
        || SYSTEM_FILES.contains(name);
  }

  /** Returns whether the directory exists and contains a log, or parts of one. Writes nothing. */
  public static boolean containsLog(StorageDirectory directory) throws IOException {
    try {
      return directory.list().stream().anyMatch(DataDirectoryFiles::isData);
    } catch (NoSuchFileException | NotDirectoryException e) {
      return false;
    }
  }

  private static boolean isData(String name) {
    return isOwn(name) && !isUnfinished(name) && !name.equals(LogFormat.LOCK);
  }

  /**
   * Throws if the directory contains files of an earlier log. Called when the identity file is
   * missing. Creating a new log in such a directory would silently discard the node's earlier
   * promises and votes.
   */
  public static void refuseRemains(StorageDirectory directory, List<String> names)
      throws IOException {
    Optional<String> remains = names.stream().filter(DataDirectoryFiles::isData).findFirst();
    if (remains.isPresent()) {
      throw new IOException(
          directory.pathOf(LogFormat.IDENTITY)
              + " is missing, but the directory contains "
              + remains.get()
              + " of an earlier log. Restore all files of that log from the same copy. "
              + Advice.IF_NOT_RESTORABLE);
    }
  }

  /**
   * Throws if the directory for a new log contains unrelated files, because the configured path is
   * then probably wrong. The check does not apply to a directory that already contains a log.
   */
  public static void refuseForeignFiles(StorageDirectory directory) throws IOException {
    List<String> names = directory.list();
    List<String> foreign = names.stream().filter(it -> !isOwn(it) && !isIgnored(it)).toList();
    if (!names.contains(LogFormat.IDENTITY) && names.contains(LogFormat.STAGED)) {
      throw new IOException(
          directory
              + " contains "
              + LogFormat.STAGED
              + ": 'paxos restore', 'recover' or 'migrate' was interrupted; repeat that command");
    }
    if (!names.contains(LogFormat.IDENTITY) && !foreign.isEmpty()) {
      int more = foreign.size() - 1;
      throw new IOException(
          directory
              + " is not the data directory of a node: it contains "
              + foreign.get(0)
              + (more == 0 ? "" : " and " + more + (more == 1 ? " other file" : " other files"))
              + " that this library did not create. Nothing was changed. Configure an empty"
              + " directory, or one that does not exist yet");
    }
  }
}
