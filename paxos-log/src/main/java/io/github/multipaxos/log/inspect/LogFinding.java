package io.github.multipaxos.log.inspect;

import io.github.multipaxos.log.format.Advice;
import io.github.multipaxos.log.format.LogFormat;
import java.nio.file.Path;

/**
 * A problem that an inspection found in a log.
 *
 * @param kind the kind of problem
 * @param file the path of the file
 * @param offset the offset in the file; {@link #WHOLE_FILE} if the problem concerns the whole file
 * @param bytes the number of bytes affected; 0 if the problem concerns the whole file
 * @param problem what is wrong
 * @param advice what the operator should do next
 * @param mayLoseRecords whether records of the log may be lost
 */
public record LogFinding(
    Kind kind,
    String file,
    long offset,
    long bytes,
    String problem,
    String advice,
    boolean mayLoseRecords) {

  /** The offset of a finding that concerns the whole file. */
  public static final long WHOLE_FILE = -1;

  static final String RESTART =
      "check the disk, leave the file as it is and start the node: it fetches the lost records from"
          + " its peers. If the node refuses to start, restore the file exactly as it was. "
          + Advice.IF_NOT_RESTORABLE;
  static final String RESTART_WITHOUT =
      "start the node: it fetches the lost records from its peers. If the node refuses to start,"
          + " restore the file. "
          + Advice.IF_NOT_RESTORABLE;
  private static final String EMPTY_FRAME =
      "check the disk. Nothing is lost: the place belonged to a fence, which contains no records";
  private static final String OTHER_RELEASE = "use the release that wrote it, or a later one";

  /** The kind of problem. */
  public enum Kind {
    /** Durable data is corrupt or missing, or reading it causes an I/O error. */
    DAMAGED,
    /**
     * The data is intact, but was written by another release in a format that this release cannot
     * read.
     */
    UNREADABLE,
    /**
     * A crash interrupted the last write. This is harmless, because the write was never
     * acknowledged.
     */
    TORN_TAIL
  }

  static LogFinding damaged(String file, long offset, long bytes, String problem) {
    Path name = Path.of(file).getFileName();
    boolean isSegment = name != null && LogFormat.segmentOf(name.toString()).isPresent();
    String advice = isSegment && offset != WHOLE_FILE ? RESTART : Advice.RESTORE;
    return new LogFinding(Kind.DAMAGED, file, offset, bytes, problem, advice, isSegment);
  }

  static LogFinding damaged(String file, String problem) {
    return damaged(file, WHOLE_FILE, 0, problem);
  }

  static LogFinding unreadable(String file, long offset, long bytes, String problem) {
    return new LogFinding(Kind.UNREADABLE, file, offset, bytes, problem, OTHER_RELEASE, false);
  }

  LogFinding withAdvice(String other) {
    return new LogFinding(kind, file, offset, bytes, problem, other, mayLoseRecords);
  }

  /**
   * Returns a copy of this finding that reports no data loss. Used for a damaged frame that
   * contained no records.
   */
  LogFinding ofEmptyFrame() {
    return new LogFinding(kind, file, offset, bytes, problem, EMPTY_FRAME, false);
  }

  static LogFinding tornTail(String file, long offset, long bytes) {
    return new LogFinding(
        Kind.TORN_TAIL,
        file,
        offset,
        bytes,
        "a crash interrupted the last write, which was never acknowledged",
        "nothing; the node drops the incomplete write when it starts",
        false);
  }
}
