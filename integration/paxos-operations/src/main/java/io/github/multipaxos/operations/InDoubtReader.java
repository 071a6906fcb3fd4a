package io.github.multipaxos.operations;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.commit.InDoubt;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads the transactions in doubt from one replica, without asking the others. */
final class InDoubtReader {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** The gauges of one scrape share a read, and wait only once for a replica that hangs. */
  private static final long FRESH_NANOS = 250_000_000;

  private final PaxosClient<Request, Reply, ?> client;
  private List<InDoubt> last = List.of();
  private @Nullable String problem;
  private long staleNanos = System.nanoTime();

  InDoubtReader(PaxosClient<Request, Reply, ?> client) {
    this.client = client;
  }

  /** Returns them, oldest first, or throws an {@link IllegalStateException} that says why not. */
  synchronized List<InDoubt> read() {
    if (System.nanoTime() - staleNanos >= 0) {
      try {
        last = InDoubt.parse(entries(), Instant.now());
        problem = null;
      } catch (ExecutionException e) {
        problem = String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
      } catch (TimeoutException e) {
        problem = "the replica did not answer in time";
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // a probe needs this thread
        problem = "the read was interrupted";
      }
      staleNanos = System.nanoTime() + FRESH_NANOS;
    }
    if (problem != null) {
      throw new IllegalStateException(problem);
    }
    return last;
  }

  private Map<String, String> entries()
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<String, String> entries = new HashMap<>();
    String after = "";
    Reply page;
    do {
      Request query =
          Request.newBuilder()
              .setName(InDoubt.PREFIX)
              .setListEntries(Request.ListEntries.newBuilder().setAfter(after))
              .build();
      page =
          client
              .query(Consistency.LOCAL, query, TIMEOUT)
              .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .value();
      for (Entry entry : page.getEntriesList()) {
        entries.put(entry.getKey(), entry.getValue().toStringUtf8());
        after = entry.getKey();
      }
    } while (page.getHasMore());
    return entries;
  }
}
