package io.github.multipaxos.host.inquiry;

import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.rules.Answers;
import io.github.multipaxos.host.rules.Grants;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Requests the changes of the members that {@link Grants} decides while the replica of one group
 * leads. Used by the thread of the {@link Inquiries}.
 */
final class GroupLeader {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.host");

  private final HostedGroup hosted;
  private final HostOptions options;
  private final Grants grants;
  private final AtomicLong granted = new AtomicLong();
  private CompletableFuture<?> request = CompletableFuture.completedFuture(null);
  private long requestEpoch;

  GroupLeader(HostedGroup hosted, HostOptions options) {
    this.hosted = hosted;
    this.options = options;
    this.grants = new Grants(options.configOf(hosted.group()).electionTimeout());
  }

  /** Returns how many ids this leader has granted. Called by any thread. */
  long granted() {
    return granted.get();
  }

  /** Returns the ids that wait to be fetched, by ticket. */
  SortedMap<Long, NodeId> grants() {
    return grants.chosen();
  }

  /** Follows the replica, whether it leads or not. */
  void observe(NodeStatus status, long now) {
    for (NodeId id : grants.observe(status, hosted.slot()::lagOf, now)) {
      granted.incrementAndGet();
      LOG.atLevel(status.members().all(Kind.LEAVING).isEmpty() ? Level.INFO : Level.WARN)
          .log(
              "has granted an id group={} host={} id={}",
              hosted.group(),
              ReplicaIds.hostOf(id),
              id);
    }
  }

  /**
   * Returns the hosts of which a leader expects a replica that is not connected. In a fleet, those
   * are all hosts within the size. Otherwise they are the hosts that want an id, and those of the
   * members without a vote, which may wait for their ids or have started with others.
   */
  Set<Integer> absentHosts(NodeStatus status, Map<Integer, Entry> callers) {
    Set<Integer> hosts = new TreeSet<>();
    SortedMap<NodeId, Boolean> connected = Details.of(status).connected();
    if (options.fleet().isPresent()) {
      hosts.addAll(options.hosts());
      status.members().members().keySet().stream()
          .filter(it -> connected.getOrDefault(it, true))
          .forEach(it -> hosts.remove(ReplicaIds.hostOf(it)));
    } else {
      hosts.addAll(ticketsIn(callers).keySet());
      status.members().members().entrySet().stream()
          .filter(it -> !connected.getOrDefault(it.getKey(), true) && !it.getValue().kind().votes())
          .forEach(it -> hosts.add(ReplicaIds.hostOf(it.getKey())));
    }
    return hosts;
  }

  private static SortedMap<Integer, Long> ticketsIn(Map<Integer, Entry> entries) {
    SortedMap<Integer, Long> tickets = new TreeMap<>();
    entries.forEach((host, entry) -> tickets.put(host, entry.ticket()));
    tickets.values().removeIf(it -> it == 0);
    return tickets;
  }

  /** Requests a change if the replica leads, one is due, and no request of its own is open. */
  void lead(Answers answers, IntFunction<String> addresses, long now) {
    ClusterConfiguration members = hosted.slot().ledMembers().orElse(null);
    if (members == null || (!request.isDone() && members.epoch() <= requestEpoch)) {
      return;
    }
    observe(NodeHandle.of(hosted.node()).status(), now);
    int size = options.fleet().map(Fleet::size).orElse(0);
    // The last request must have been observed, or the next one could not be told from it.
    if (grants.hasObserved(members)) {
      (size == 0 ? Optional.<Grants.Change>empty() : grants.remove(members, size, now))
          .or(() -> grants.grant(members, ticketsIn(answers.others()), size, addresses, now))
          .ifPresent(this::request);
    }
  }

  private void request(Grants.Change change) {
    try {
      requestEpoch = hosted.slot().members().epoch();
      request = hosted.node().changeMembers(change.edit());
      LOG.info("{} group={}", change.what(), hosted.group());
    } catch (IllegalArgumentException e) { // the next round decides again
      LOG.debug("left group={} as it is: {}", hosted.group(), e.getMessage());
    }
  }
}
