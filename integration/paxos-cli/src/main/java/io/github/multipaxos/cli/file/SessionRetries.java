package io.github.multipaxos.cli.file;

import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Recognizes the commands that a client has sent again in its session. */
final class SessionRetries {

  /** The log does not show when a session expires, so the least recently used are forgotten. */
  private static final int MAX_SESSIONS = 100_000;

  private final Map<SessionId, Seen> sessions = new LinkedHashMap<>(16, 0.75f, true);

  private static final class Seen {
    final NavigableSet<Long> sequences = new TreeSet<>();
    long acknowledgedThrough;
  }

  /** Notes a command, and returns whether its session has had or acknowledged its number. */
  boolean isRetry(SessionCommand.Exec<?> command) {
    Seen seen = sessions.computeIfAbsent(command.session(), it -> new Seen());
    if (sessions.size() > MAX_SESSIONS) {
      sessions.remove(sessions.keySet().iterator().next());
    }
    seen.acknowledgedThrough = Math.max(seen.acknowledgedThrough, command.acknowledgedThrough());
    seen.sequences.headSet(seen.acknowledgedThrough, true).clear();
    return command.sequence() <= seen.acknowledgedThrough
        || !seen.sequences.add(command.sequence());
  }
}
