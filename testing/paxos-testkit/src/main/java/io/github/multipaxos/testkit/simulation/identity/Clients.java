package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.testkit.simulation.site.Site;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The clients of both clusters. Checks invariant I11: an answer reflects every write that was
 * acknowledged in that cluster before the request.
 */
final class Clients {

  private final Machines site;
  private final Map<Cluster, Long> acknowledged = new HashMap<>();
  private long requested;
  private long answered;

  Clients(Machines site) {
    this.site = site;
  }

  long requested() {
    return requested;
  }

  long answered() {
    return answered;
  }

  /** Sends a write or a linearizable read to a node, and runs {@code then} if it succeeds. */
  void ask(Machine machine, boolean isWrite, Runnable then) {
    Optional<LedgerNode> process = machine.process();
    if (process.isEmpty()) {
      return;
    }
    requested++;
    Directory directory = machine.directory();
    long before = directory.owner().map(it -> acknowledged.getOrDefault(it, 0L)).orElse(0L);
    CompletableFuture<Ledger.State> answer =
        isWrite ? process.get().write(site.random().nextLong()) : process.get().read();
    var _ =
        answer.thenAccept(
            state -> {
              answered++;
              machine.onActed(isWrite ? "acknowledges a write" : "answers a linearizable read");
              if (canTellLeaders(directory) && state.commands() < before + (isWrite ? 1 : 0)) {
                site.fail(
                    "I11",
                    machine + " answers " + state + " after " + before + " acknowledged commands");
              }
              directory
                  .owner()
                  .ifPresent(it -> acknowledged.merge(it, state.commands(), Math::max));
              then.run();
            });
  }

  /** Returns whether the node can tell its leader from that of another cluster (rule N12). */
  private static boolean canTellLeaders(Directory directory) {
    return directory.knowsMembership()
        || directory.owner().filter(Cluster::beganWithId).isPresent();
  }

  /** Sends that many writes to a cluster, each when the one before is acknowledged. */
  void writeInTurn(Cluster cluster, long writes) {
    if (writes > 0) {
      site.any(it -> it.runsFor(cluster))
          .ifPresent(it -> ask(it, true, () -> soon(() -> writeInTurn(cluster, writes - 1))));
    }
  }

  private void soon(Runnable task) {
    site.timeline().after(0, task);
  }

  /**
   * Keeps sending requests to nodes, whether they are members or not.
   *
   * @param writes the share of writes among the requests
   */
  void keepAsking(Predicate<Machine> which, double writes) {
    site.timeline()
        .after(
            site.random().tailed(0, 300 * Site.MILLIS),
            () -> {
              site.any(which).ifPresent(it -> ask(it, site.random().chance(writes), () -> {}));
              keepAsking(which, writes);
            });
  }
}
