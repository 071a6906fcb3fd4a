package io.github.multipaxos.commit;

import io.github.multipaxos.Codec;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Records when a resource was last scanned. The entry outlives a process that dies, and so shows
 * that nobody looks for the branches which it may have left.
 */
final class Heartbeat {

  /** After which {@link InDoubt} lists the resource. */
  static final Duration OVERDUE = Duration.ofSeconds(15);

  static final Duration REFRESH = Duration.ofSeconds(4);

  private final Config<String> config;
  private final String resource;
  private @Nullable String key;
  private long refreshNanos;
  private boolean isClean;

  Heartbeat(Coordination coordination, String resource) {
    this.config = coordination.config(Codec.strings());
    this.resource = resource;
  }

  synchronized void onScanned(String database, boolean isClean) {
    this.isClean = isClean;
    String next = Sighting.PREFIX + "/" + database; // no resource has the empty name
    if (next.equals(key) && !Threads.hasPassed(refreshNanos)) {
      return;
    } else if (key != null && !next.equals(key)) {
      var _ = config.delete(key); // another server has the address
    }
    key = next;
    refreshNanos = Threads.after(REFRESH);
    Sighting now = new Sighting(Sighting.Kind.SCANNED, "-", resource, System.currentTimeMillis());
    var _ = config.put(next, now.text());
  }

  synchronized void onFailure() {
    isClean = false;
  }

  /** Withdraws the entry, unless a branch may be left. Other processes write it again. */
  synchronized CompletableFuture<?> stop() {
    return key != null && isClean ? config.delete(key) : CompletableFuture.completedFuture(null);
  }
}
