package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.NodeWarning;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Who reads the status. Some of its texts quote a command, a key or an exception of the
 * application, and nobody can tell whether those have a secret (rule SV13).
 */
enum Audience {
  /** Has all rights, and sees every text. */
  OPERATOR,

  /** Has only the read password, and sees no text that may quote the application. */
  STAFF;

  private static final String WITHHELD = "(not shown with the read password; ask an operator)";

  /** The warnings whose messages quote nothing of the application. A new code is withheld. */
  private static final Set<String> HARMLESS =
      Set.of(
          NodeWarning.APPLY_FAILED,
          NodeWarning.DELIVERY_FAILED,
          NodeWarning.LAGGING_PEER,
          NodeWarning.LARGE_STATE,
          NodeWarning.NOT_COMPARED,
          NodeWarning.NOT_JOINED,
          NodeWarning.OLD_DUPLICATES,
          NodeWarning.OPTIONS,
          NodeWarning.OVERLOADED,
          NodeWarning.SILENT_PEER,
          NodeWarning.SKIP_NOT_STORED,
          NodeWarning.SLOW_LEADER,
          NodeWarning.STATE_FULL,
          NodeWarning.TIMERS_OVERDUE,
          NodeWarning.TIMERS_PARKED,
          NodeWarning.TWO_HISTORIES,
          NodeWarning.WRITERS_PACED);

  /** Returns what is shown of a text that may quote the application. */
  String quote(String text) {
    return this == OPERATOR ? text : WITHHELD;
  }

  String messageOf(NodeWarning warning) {
    return this == OPERATOR || HARMLESS.contains(warning.code())
        ? warning.message()
        : "the warning " + warning.code() + " " + WITHHELD;
  }

  NodeHealth healthOf(NodeDetails details) {
    NodeHealth health = details.health();
    if (this == OPERATOR) {
      return health;
    }
    Map<String, String> shown = new HashMap<>();
    details.warnings().forEach(it -> shown.put(it.message(), messageOf(it)));
    String failure = details.failure().orElse(null);
    return new NodeHealth(
        health.isLive(),
        health.isReady(),
        health.reasons().stream()
            .map(
                it ->
                    failure != null && it.contains(failure)
                        ? "the node has stopped: " + WITHHELD
                        : shown.getOrDefault(it, it))
            .distinct()
            .toList());
  }
}
