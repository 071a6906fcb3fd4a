package io.github.multipaxos.session;

import io.github.multipaxos.retry.StoredResults;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds all sessions, their deadlines and their results. The table changes only when commands are
 * applied.
 */
final class SessionTable {

  private final SessionLimits limits;
  private final TreeMap<SessionId, SessionState> sessions = new TreeMap<>();
  private final TreeSet<SessionDeadline> deadlines = new TreeSet<>();
  private final ResultCache cache;
  private long lastSlot;
  private int openedInSlot;

  /** The first of the deadlines, which every command asks for. */
  private long nextExpiryMillis = Long.MAX_VALUE;

  private record SessionDeadline(long millis, SessionId session)
      implements Comparable<SessionDeadline> {
    @Override
    public int compareTo(SessionDeadline other) {
      int byTime = Long.compare(millis, other.millis);
      return byTime != 0 ? byTime : session.compareTo(other.session);
    }
  }

  /**
   * The table-wide counters, from which session ids and the eviction order of results are derived.
   *
   * @param lastSlot the last slot in which a session was opened
   * @param openedInSlot the number of sessions opened in that slot
   * @param lastNumber the number of results cached so far
   */
  record Counters(long lastSlot, int openedInSlot, long lastNumber) {}

  SessionTable(SessionLimits limits) {
    this(limits, new Counters(0, 0, 0));
  }

  SessionTable(SessionLimits limits, Counters counters) {
    this.limits = limits;
    this.cache = new ResultCache(limits, counters.lastNumber());
    this.lastSlot = counters.lastSlot();
    this.openedInSlot = counters.openedInSlot();
  }

  /** Removes the sessions that have expired, the earliest deadline first, and returns them. */
  List<SessionId> expire(long nowMillis) {
    if (nextExpiryMillis > nowMillis) {
      return List.of();
    }
    List<SessionId> expired = new ArrayList<>();
    while (!deadlines.isEmpty() && deadlines.first().millis() <= nowMillis) {
      SessionState due = sessions.get(deadlines.first().session());
      if (due == null) {
        throw new IllegalStateException("no session for the deadline " + deadlines.first());
      }
      close(due);
      expired.add(due.id());
    }
    return expired;
  }

  long nextExpiryMillis() {
    return nextExpiryMillis;
  }

  private void onDeadlinesChanged() {
    nextExpiryMillis = deadlines.isEmpty() ? Long.MAX_VALUE : deadlines.first().millis();
  }

  /** Opens a session, or returns null if the session limit has been reached. */
  @Nullable SessionState open(long slot, long nowMillis, long ttlMillis) {
    if (sessions.size() >= limits.maxSessions()) {
      return null;
    }
    openedInSlot = slot == lastSlot ? openedInSlot + 1 : 1;
    lastSlot = slot;
    long granted = Math.min(ttlMillis, limits.maxTtlMillis());
    SessionId id = new SessionId(slot, openedInSlot - 1);
    SessionState opened =
        new SessionState(id, granted, SessionState.deadline(nowMillis, granted), 0);
    add(opened);
    return opened;
  }

  /** Restores a session from a snapshot, without its results. */
  void add(SessionState session) {
    sessions.put(session.id(), session);
    deadlines.add(deadline(session));
    onDeadlinesChanged();
  }

  /** Restores a cached result from a snapshot. */
  void add(SessionState session, long sequence, long number, byte @Nullable [] result) {
    cache.restore(session, sequence, number, result);
  }

  void close(SessionState session) {
    sessions.remove(session.id());
    deadlines.remove(deadline(session));
    onDeadlinesChanged();
    cache.remove(session);
  }

  /** Returns a session, or null if it does not exist. */
  @Nullable SessionState find(SessionId id) {
    return sessions.get(id);
  }

  void renew(SessionState session, long nowMillis) {
    if (session.deadlineMillis() != SessionState.deadline(nowMillis, session.ttlMillis())) {
      deadlines.remove(deadline(session));
      session.renew(nowMillis);
      deadlines.add(deadline(session));
      onDeadlinesChanged();
    }
  }

  /** Marks the commands up to {@code throughSequence} as acknowledged and removes their results. */
  void acknowledge(SessionState session, long throughSequence) {
    if (throughSequence > session.acknowledgedThrough()) {
      session.acknowledge(throughSequence);
      cache.removeAcknowledged(session);
    }
  }

  void putResult(SessionState session, long sequence, byte @Nullable [] result) {
    cache.put(session, sequence, result);
  }

  /** Has the effect of {@link #putResult} with a result that is too large to be stored. */
  void putOversized(SessionState session, long sequence) {
    cache.putWithoutResult(session, sequence);
  }

  void evictResultsTo(long maxBytes) {
    cache.evictTo(maxBytes);
  }

  private static SessionDeadline deadline(SessionState session) {
    return new SessionDeadline(session.deadlineMillis(), session.id());
  }

  Counters counters() {
    return new Counters(lastSlot, openedInSlot, cache.lastNumber());
  }

  /** Returns independent copies of all sessions, in the order of their ids. */
  List<SessionState> copies() {
    List<SessionState> copies = new ArrayList<>(sessions.size());
    sessions.values().forEach(session -> copies.add(session.copy()));
    return copies;
  }

  int size() {
    return sessions.size();
  }

  long cachedResultBytes() {
    return cache.bytes();
  }

  /** Returns a cheap hash of the table's counters, without iterating over the sessions. */
  long countersDigest() {
    return new HashMixer()
        .add(lastSlot)
        .add(openedInSlot)
        .add(StoredResults.current().areCounted() ? cache.lastNumber() : 0)
        .add(sessions.size())
        .value();
  }

  /** Returns a hash of the whole table. */
  long digest() {
    HashMixer mix = new HashMixer().add(lastSlot).add(openedInSlot).add(cache.lastNumber());
    sessions.values().forEach(session -> mix.add(session.digest()));
    return mix.value();
  }
}
