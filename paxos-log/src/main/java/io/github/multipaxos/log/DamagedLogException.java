package io.github.multipaxos.log;

import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.format.Advice;
import java.io.IOException;

/**
 * Thrown when durable data of the log is missing, has a wrong checksum, or cannot be read. After a
 * read error, {@link #getCause} returns the underlying I/O exception. The failed operation has not
 * modified the log's files, and has not returned any record with a wrong checksum.
 */
public final class DamagedLogException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;
  private final String problem;

  /**
   * Creates an exception that advises the operator to restore the file.
   *
   * @param file the path of the file
   * @param offset where the damage begins
   * @param problem a description of the damage, without position and advice
   */
  public DamagedLogException(String file, long offset, String problem) {
    this(
        file,
        offset,
        problem,
        "check the disk and restore the file exactly as it was; do not truncate or delete it,"
            + " because it may contain promises and votes that other nodes rely on. "
            + Advice.IF_NOT_RESTORABLE);
  }

  /**
   * Creates an exception with custom advice.
   *
   * @param remedy what the operator should do after {@code paxos log verify}
   */
  public DamagedLogException(String file, long offset, String problem, String remedy) {
    super(
        file
            + " is damaged at offset "
            + offset
            + ": "
            + problem
            + ". Nothing was changed. Run: java -jar paxos.jar log verify "
            + directoryOf(file)
            + ". Then "
            + remedy);
    this.problem = problem;
    this.file = file;
    this.offset = offset;
  }

  private DamagedLogException(String file, long offset, IOException cause, String problem) {
    super(
        file
            + " cannot be read at offset "
            + offset
            + ": "
            + FileErrors.reason(cause)
            + ". Nothing was changed, and the data may be intact. Check the disk and the"
            + " permissions of the file, then restart the node",
        cause);
    this.problem = problem;
    this.file = file;
    this.offset = offset;
  }

  /**
   * Creates an exception for data that the operating system cannot read. The data itself may be
   * intact.
   *
   * @param what a description of the data, such as "the segment header"
   */
  public static DamagedLogException unreadable(
      String file, long offset, String what, IOException cause) {
    String problem = what + " cannot be read (" + FileErrors.reason(cause) + ")";
    return new DamagedLogException(file, offset, cause, problem);
  }

  private static String directoryOf(String file) {
    int end = Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\'));
    return end < 0 ? "DIR" : file.substring(0, end);
  }

  /** Returns the description of the damage, without position and advice. */
  public String problem() {
    return problem;
  }

  /** Returns the path of the damaged file. */
  public String file() {
    return file;
  }

  /** Returns the offset in the file at which the damage begins. */
  public long offset() {
    return offset;
  }
}
