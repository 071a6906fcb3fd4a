package io.github.multipaxos.log.format;

import java.io.IOException;

/** Thrown when intact data is in a format that this release does not support. */
public final class UnsupportedFormatException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String problem;

  UnsupportedFormatException(String path, int found, int supported) {
    this(path, found, supported, "use the release that wrote it, or a later one");
  }

  /** Creates the exception for a format for which there is more specific advice. */
  public UnsupportedFormatException(String path, int found, int supported, String advice) {
    super(
        path
            + " has format "
            + found
            + ", but this release supports format "
            + supported
            + "; "
            + advice);
    this.problem = "it has format " + found + ", but this release supports format " + supported;
  }

  /**
   * Returns the description of the problem, without the file path and the advice for the operator.
   */
  public String problem() {
    return problem;
  }
}
