package io.github.multipaxos.operations;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Role;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Keeps the last events of a node as sentences, and counts elections and changes of the leader. */
final class EventHistory implements NodeListener {

  private static final int LIMIT = 50;
  private static final String STOPPED = "stopped: ";

  private final InstantSource clock;
  private final Deque<TimedEvent> entries = new ArrayDeque<>();
  private long elections;
  private long leaderChanges;
  private Ballot lastLeader = Ballot.NONE;

  /**
   * An event, or the same event several times in a row.
   *
   * @param time when it happened last
   * @param text what happened
   * @param count how many times in a row
   */
  record TimedEvent(Instant time, String text, int count) {

    TimedEvent shownTo(Audience audience) {
      return text.startsWith(STOPPED)
          ? new TimedEvent(time, STOPPED + audience.quote(text.substring(STOPPED.length())), count)
          : this;
    }
  }

  EventHistory(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public synchronized void onEvent(NodeEvent event) {
    if (isCandidate(event)) {
      elections++;
    } else if (event instanceof NodeEvent.LeaderChanged changed && changed.leader().isPresent()) {
      countLeader(changed.ballot());
    }
    textOf(event).ifPresent(this::add);
  }

  /** Sets the ballot of the leader that the node knew before the first event. */
  synchronized void startWithLeader(Ballot ballot) {
    lastLeader = ballot;
  }

  /**
   * Counts a leader change, unless the previous leader only continues in a later epoch. Each step
   * of a membership change begins an epoch with an election, which does not indicate a problem.
   */
  private void countLeader(Ballot leader) {
    if (leader.isAbove(lastLeader)) {
      boolean continues =
          leader.node().equals(lastLeader.node()) && leader.epoch() > lastLeader.epoch();
      leaderChanges += continues ? 0 : 1;
      lastLeader = leader;
    }
  }

  private void add(String text) {
    TimedEvent last = entries.peekLast();
    int count = 1;
    if (last != null && last.text().equals(text)) {
      entries.removeLast();
      count += last.count();
    } else if (entries.size() == LIMIT) {
      entries.removeFirst();
    }
    entries.addLast(new TimedEvent(clock.instant(), text, count));
  }

  /** Returns the text of an event; empty if another event says the same. */
  private static Optional<String> textOf(NodeEvent event) {
    if (isCandidate(event)) {
      return Optional.of("this node asks for votes, because it knows no leader");
    } else if (event instanceof NodeEvent.LeaderChanged changed) {
      return Optional.of(changed.leader().map(it -> "node " + it + " leads").orElse("no leader"));
    } else if (event instanceof NodeEvent.MemberConnected connected) {
      return Optional.of("node " + connected.member() + " connected");
    } else if (event instanceof NodeEvent.MemberDisconnected lost) {
      return Optional.of("node " + lost.member() + " disconnected: " + lost.reason());
    } else if (event instanceof NodeEvent.MembersChanged changed) {
      return Optional.of("the voters are " + changed.members().membership().voters());
    } else if (event instanceof NodeEvent.Stopped stopped) {
      return Optional.of(stopped.failure().map(it -> STOPPED + it).orElse("closed"));
    }
    return Optional.empty();
  }

  private static boolean isCandidate(NodeEvent event) {
    return event instanceof NodeEvent.RoleChanged changed && changed.role() == Role.CANDIDATE;
  }

  /** Returns the last events, the newest first. */
  synchronized List<TimedEvent> newestFirst(Audience audience) {
    List<TimedEvent> all = new ArrayList<>(entries);
    all.replaceAll(it -> it.shownTo(audience));
    Collections.reverse(all);
    return all;
  }

  /** Returns how many times this node has asked for votes. */
  synchronized long elections() {
    return elections;
  }

  /**
   * Returns how many times another node became the leader, or the leader was elected again within
   * an epoch.
   */
  synchronized long leaderChanges() {
    return leaderChanges;
  }
}
