package io.github.multipaxos.commit;

import io.github.multipaxos.Codec;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Publishes what a resolver has seen, in an entry that expires unless it is written again. */
final class Report {

  private static final int MAX_LINES = 1000;
  private static final Duration REFRESH = Duration.ofSeconds(10);
  private static final Duration TTL = Duration.ofSeconds(30);

  private final Config<String> config;
  private final String key;
  private @Nullable String published;
  private long refreshNanos;

  Report(Coordination coordination, String name) {
    this.config = coordination.config(Codec.strings()).expiringAfter(TTL);
    this.key = Sighting.PREFIX + name;
  }

  /** Makes the next call write, because another process may have written meanwhile. */
  synchronized void reset() {
    published = null;
  }

  synchronized void publish(List<Sighting> sightings) {
    String text =
        sightings.stream().limit(MAX_LINES).map(Sighting::text).collect(Collectors.joining("\n"));
    if (text.equals(published) && (text.isEmpty() || !Threads.hasPassed(refreshNanos))) {
      return;
    }
    published = text;
    refreshNanos = Threads.after(REFRESH);
    CompletableFuture<?> write = text.isEmpty() ? config.delete(key) : config.put(key, text);
    var _ =
        write.whenCompleteAsync(
            (done, failure) -> {
              if (failure != null) {
                reset();
              }
            });
  }
}
