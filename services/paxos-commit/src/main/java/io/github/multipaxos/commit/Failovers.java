package io.github.multipaxos.commit;

import io.github.multipaxos.Codec;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Versioned;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Knows the branches that a server has taken over from another. Its predecessor may have committed
 * them, after which their decisions were deleted, so a missing decision proves nothing. The first
 * resolver that sees a new timeline lists them in an entry: the timeline, and then their names.
 */
final class Failovers {

  static final String PREFIX = "xa/timeline/";

  private final Config<String> config;
  private final String resource;
  private String identity = "";
  private List<String> known = List.of();

  Failovers(Coordination coordination, String resource) {
    this.config = coordination.config(Codec.strings());
    this.resource = resource;
  }

  /**
   * Returns the names of the branches that were taken over.
   *
   * @param prepared by a scan that began on that timeline
   */
  List<String> inherited(String database, String timeline, Set<BranchId> prepared) {
    List<String> words = recall(database);
    if (timeline.isEmpty()) {
      return List.of();
    } else if (words.isEmpty() || !words.get(0).equals(timeline)) {
      words = record(database, timeline, prepared, !words.isEmpty());
      remember(database, words);
    }
    return words.subList(1, words.size());
  }

  private synchronized List<String> recall(String database) {
    return identity.equals(database) ? known : List.of();
  }

  private synchronized void remember(String database, List<String> words) {
    identity = database;
    known = words;
  }

  private List<String> record(
      String database, String timeline, Set<BranchId> prepared, boolean hasSeenAnother) {
    while (true) {
      Optional<Versioned<String>> entry = Threads.join(config.get(PREFIX + database));
      List<String> old =
          entry.map(it -> Arrays.asList(it.value().split(" ", -1))).orElse(List.of());
      if (!old.isEmpty() && old.get(0).equals(timeline)) {
        return old;
      }
      List<String> words = new ArrayList<>(List.of(timeline));
      if (hasSeenAnother || entry.isPresent()) {
        prepared.forEach(it -> words.add(it.toString()));
        Threads.LOG.warn(
            "another server has taken over a database; unless it was a synchronous standby, committed work may be lost resource={} timeline={}",
            resource,
            timeline);
      }
      try {
        long version = entry.map(Versioned::version).orElse(0L);
        if (Threads.join(config.compareAndSet(PREFIX + database, version, String.join(" ", words)))
            .isPresent()) {
          return words;
        }
      } catch (RejectedException e) {
        Threads.LOG.debug("only this process knows a timeline resource={}", resource, e);
        return words; // a full store must not stop the resolver, which is what empties it
      }
    }
  }
}
