package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Looks at the warnings of a node periodically, and logs each when it begins. Not thread-safe. */
public final class WarningLog {

  /** The code that finds one of these logs it, often with a stack trace that the warning lacks. */
  private static final Set<String> LOGGED_ELSEWHERE =
      Set.of(
          NodeWarning.APPLY_FAILED,
          NodeWarning.COMMAND_HANGS,
          NodeWarning.DOWNLOAD_FAILED,
          NodeWarning.NOT_ERASED,
          NodeWarning.NOT_JOINED,
          NodeWarning.SHORTAGE,
          NodeWarning.SKIP_REFUSED,
          NodeWarning.SNAPSHOT_FAILED,
          NodeWarning.STATE_DISPUTED,
          NodeWarning.TWO_HISTORIES,
          NodeWarning.UNSAFE_STATE);

  /** A start or a burst can cause these, so they need a person only after {@link #PATIENCE}. */
  private static final Set<String> OFTEN_BRIEF =
      Set.of(
          NodeWarning.DELIVERY_FAILED,
          NodeWarning.NOT_COMPARED,
          NodeWarning.OVERLOADED,
          NodeWarning.SILENT_PEER,
          NodeWarning.SKIP_NOT_STORED,
          NodeWarning.SLOW_LEADER);

  private static final Duration PATIENCE = Duration.ofSeconds(15);

  /** A warning that returns within this time has not begun again. */
  private static final Duration MEMORY = Duration.ofMinutes(1);

  /** The message is no part of it, because its figures keep changing. */
  private record Topic(String code, Optional<NodeId> peer) {}

  private static final class Episode {
    long sightings;
    long seenNanos;
    List<String> logged = List.of();
  }

  private final Logger log;
  private final Supplier<List<NodeWarning>> warnings;
  private final long periodNanos;
  private final Map<Topic, Episode> episodes = new HashMap<>();
  private long lookedNanos;
  private boolean hasThrown;

  public WarningLog(Logger log, Supplier<List<NodeWarning>> warnings, Duration period, long now) {
    this.log = log;
    this.warnings = warnings;
    this.periodNanos = period.toNanos();
    this.lookedNanos = now;
  }

  /** Looks at the warnings, if the period has passed. */
  public void check(long now) {
    if (now - lookedNanos >= periodNanos) {
      lookedNanos = now;
      messages().forEach((topic, messages) -> onSeen(topic, messages, now));
      episodes.values().removeIf(it -> now - it.seenNanos >= MEMORY.toNanos());
    }
  }

  private Map<Topic, List<String>> messages() {
    Map<Topic, List<String>> found = new LinkedHashMap<>();
    try {
      for (NodeWarning it : warnings.get()) {
        if (!LOGGED_ELSEWHERE.contains(it.code())) {
          found
              .computeIfAbsent(new Topic(it.code(), it.peer()), any -> new ArrayList<>())
              .add(it.message());
        }
      }
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Exception | Error e) { // the application's supplier must not stop the node
      if (!hasThrown) {
        hasThrown = true;
        log.warn(
            "cannot log the warnings of this node; check the supplier given to warnings(…)", e);
      }
    }
    return found;
  }

  private void onSeen(Topic topic, List<String> messages, long now) {
    Episode episode = episodes.computeIfAbsent(topic, any -> new Episode());
    episode.seenNanos = now;
    episode.sightings++;
    boolean isDue =
        !OFTEN_BRIEF.contains(topic.code()) || episode.sightings * periodNanos > PATIENCE.toNanos();
    if (isDue && messages.size() > episode.logged.size()) {
      messages.stream()
          .filter(it -> !episode.logged.contains(it))
          .forEach(it -> log.warn("{}: {}", topic.code(), it));
      episode.logged = messages;
    }
  }
}
