package io.github.multipaxos.table.store;

import io.github.multipaxos.NodeWarning;
import org.jspecify.annotations.Nullable;

/**
 * A likely mistake of the application, of which the status warns.
 *
 * @param code the code of the warning
 * @param kind stays the same while the numbers in the message change
 * @param cause only for the log, because it may quote the data of users
 */
public record Finding(String code, String kind, String message, @Nullable Throwable cause) {

  /** Creates a finding with the code {@link NodeWarning#UNSAFE_STATE}. */
  Finding(String kind, String message, @Nullable Throwable cause) {
    this(NodeWarning.UNSAFE_STATE, kind, message, cause);
  }
}
