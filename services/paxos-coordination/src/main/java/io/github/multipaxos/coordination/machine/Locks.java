package io.github.multipaxos.coordination.machine;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Granted;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.coordination.proto.Totals;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Feed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The permits of all names, and who waits for them. A name that nobody holds takes no memory. */
final class Locks {

  /** About what a claim takes of the heap besides its encoding. */
  private static final int CLAIM_BYTES = 512;

  private final Tokens tokens;
  private final Feed<Event> feed;
  private final TreeMap<String, LockQueue> queues = new TreeMap<>();
  private final TreeMap<Long, Claim> byToken = new TreeMap<>();

  /** The claims of each session that lives, by their acquisitions. */
  private final Map<String, SortedMap<Long, Claim>> bySession = new TreeMap<>();

  /** The revoked claims of each session that lives, by their tokens. */
  private final Map<String, SortedMap<Long, Claim>> revoked = new TreeMap<>();

  private final Timers<Long> delays = new Timers<>();
  private long waiting;
  private long bytes;

  Locks(Tokens tokens, Feed<Event> feed) {
    this.tokens = tokens;
    this.feed = feed;
  }

  Reply acquire(String name, Request.Acquire request, String session, Moment at) {
    LockQueue queue = queues.get(name);
    SortedMap<Long, Claim> own = claimsOf(session);
    if (own.containsKey(request.getAcquisition())) {
      return Replies.of(Reply.Status.INVALID, "the session uses this acquisition already");
    } else if (queue != null && queue.permits() != request.getPermits()) {
      return Replies.of(
          Reply.Status.MISMATCH,
          "'"
              + name
              + "' is in use with "
              + queue.permits()
              + " permits, not "
              + request.getPermits()
              + "; ask for the same number everywhere, or use another name");
    }
    boolean isFree = queue == null || queue.hasFreePermit();
    if (!isFree && !request.getWaits()) {
      return Replies.BUSY;
    }
    Claim claim =
        Claim.newBuilder()
            .setName(name)
            .setSession(session)
            .setRequest(request)
            .setSinceMillis(at.timeMillis())
            .build();
    if (queue != null && queue.waiters().size() >= Limits.WAITERS_PER_NAME) {
      return full(Limits.WAITERS_PER_NAME + " wait for '" + name + "' already");
    } else if (own.size() >= Limits.CLAIMS_PER_SESSION) {
      return full("the session holds or awaits " + Limits.CLAIMS_PER_SESSION + " permits already");
    } else if (bytes + bytesOf(claim) > Limits.LOCK_BYTES) {
      return full("holders and waiters take " + (Limits.LOCK_BYTES >> 20) + " MiB already");
    } else if (!isFree) {
      add(claim);
      return Replies.QUEUED;
    }
    return Replies.token(grant(claim, at).getToken());
  }

  private static Reply full(String limit) {
    return Replies.of(Reply.Status.FULL, limit + "; release permits, then retry");
  }

  private Claim grant(Claim claim, Moment at) {
    Claim held =
        claim.toBuilder().setToken(tokens.next(at)).setSinceMillis(at.timeMillis()).build();
    add(held);
    publishLeader(held, held);
    return held;
  }

  private void publishLeader(Claim changed, Claim leader) {
    if (changed.getRequest().hasValue()) {
      feed.publish(
          CoordinationService.leaderEvents(changed.getName()),
          Event.newBuilder().setLeader(leader).build());
    }
  }

  Reply release(String name, long acquisition, String session, Moment at) {
    Claim claim = claimsOf(session).get(acquisition);
    if (claim == null || !claim.getName().equals(name)) {
      return Replies.NOT_HELD;
    }
    withdraw(claim, false, at);
    handOver(name, at);
    return claim.getReleaseByMillis() == 0 ? Replies.OK : Replies.NOT_HELD;
  }

  /** Removes a claim. A permit that its holder did not choose to give up begins its lock delay. */
  private void withdraw(Claim claim, boolean hasExpired, Moment at) {
    remove(claim);
    if (LockQueue.isValid(claim)) {
      publishLeader(claim, Claim.getDefaultInstance());
    }
    long delay = claim.getRequest().getLockDelayMillis();
    if ((hasExpired || claim.getReleaseByMillis() != 0) && claim.getToken() != 0 && delay > 0) {
      add(claim.toBuilder().setClosedUntilMillis(at.timeMillis() + delay).build());
    }
  }

  /** The permit stays taken, since its holder takes it for valid until it hears otherwise. */
  Reply revoke(String name, long token, Moment at) {
    Claim claim = byToken.get(token);
    if (claim == null || !(name.isEmpty() || name.equals(claim.getName()))) {
      return Replies.NOT_HELD;
    } else if (claim.getClosedUntilMillis() != 0) {
      delays.cancel(token);
      remove(claim);
      handOver(claim.getName(), at);
    } else if (claim.getReleaseByMillis() == 0) {
      remove(claim);
      add(claim.toBuilder().setReleaseByMillis(at.timeMillis() + Limits.RELEASE_MILLIS).build());
      publishLeader(claim, Claim.getDefaultInstance());
      feed.publish(
          CoordinationService.sessionEvents(claim.getSession()),
          Event.newBuilder().setRevoked(granted(claim)).build());
    }
    return Replies.OK;
  }

  /** Returns whether a session keeps a revoked permit for longer than it may. */
  boolean isOverdue(SessionId session, Moment at) {
    SortedMap<Long, Claim> own = revoked.isEmpty() ? null : revoked.get(session.toString());
    return own != null
        && own.values().stream().anyMatch(it -> it.getReleaseByMillis() <= at.timeMillis());
  }

  /** Gives the free permits of a name to its first waiters. */
  private void handOver(String name, Moment at) {
    LockQueue queue = Objects.requireNonNull(queues.get(name));
    while (queue.hasFreePermit() && !queue.waiters().isEmpty()) {
      Claim next = queue.waiters().values().iterator().next();
      remove(next);
      feed.publish(
          CoordinationService.sessionEvents(next.getSession()),
          Event.newBuilder().setGranted(granted(grant(next, at))).build());
    }
    if (queue.holders().isEmpty()) {
      queues.remove(name);
    }
  }

  private static Granted granted(Claim held) {
    return Granted.newBuilder()
        .setAcquisition(held.getRequest().getAcquisition())
        .setToken(held.getToken())
        .build();
  }

  /** Withdraws all claims of the session before any permit moves on, so that none goes to it. */
  void onSessionEnd(String session, boolean hasExpired, Moment at) {
    TreeSet<String> names = new TreeSet<>();
    for (Claim claim : List.copyOf(claimsOf(session).values())) {
      withdraw(claim, hasExpired, at);
      names.add(claim.getName());
    }
    names.forEach(name -> handOver(name, at));
  }

  void onTime(Moment at) {
    for (var due = delays.pollDue(at); due.isPresent(); due = delays.pollDue(at)) {
      Claim closed = Objects.requireNonNull(byToken.get(due.get()));
      remove(closed);
      handOver(closed.getName(), at);
    }
  }

  long nextDeadlineMillis() {
    return delays.nextDeadlineMillis();
  }

  /** Adds a claim to every index; also one from a snapshot. */
  void add(Claim claim) {
    LockQueue queue =
        queues.computeIfAbsent(
            claim.getName(), name -> LockQueue.empty(claim.getRequest().getPermits()));
    bytes += bytesOf(claim);
    if (claim.getToken() == 0) {
      queue.waiters().put(LockQueue.Id.of(claim), claim);
      waiting++;
    } else {
      queue.holders().put(LockQueue.Id.of(claim), claim);
      byToken.put(claim.getToken(), claim);
    }
    if (claim.getClosedUntilMillis() != 0) {
      delays.schedule(claim.getToken(), claim.getClosedUntilMillis());
    } else {
      bySession
          .computeIfAbsent(claim.getSession(), session -> new TreeMap<>())
          .put(claim.getRequest().getAcquisition(), claim);
      if (claim.getReleaseByMillis() != 0) {
        revoked
            .computeIfAbsent(claim.getSession(), session -> new TreeMap<>())
            .put(claim.getToken(), claim);
      }
    }
  }

  /** Removes a claim from every index, but leaves its queue for {@link #handOver}. */
  private void remove(Claim claim) {
    LockQueue queue = Objects.requireNonNull(queues.get(claim.getName()));
    bytes -= bytesOf(claim);
    if (claim.getToken() == 0) {
      queue.waiters().remove(LockQueue.Id.of(claim));
      waiting--;
    } else {
      queue.holders().remove(LockQueue.Id.of(claim));
      byToken.remove(claim.getToken());
    }
    if (claim.getClosedUntilMillis() == 0) {
      remove(bySession, claim.getSession(), claim.getRequest().getAcquisition());
      remove(revoked, claim.getSession(), claim.getToken());
    }
  }

  private static void remove(Map<String, SortedMap<Long, Claim>> index, String session, long key) {
    index.computeIfPresent(
        session,
        (any, own) -> {
          own.remove(key);
          return own.isEmpty() ? null : own;
        });
  }

  private static long bytesOf(Claim claim) {
    return (long) CLAIM_BYTES + claim.getSerializedSize();
  }

  private SortedMap<Long, Claim> claimsOf(String session) {
    return bySession.getOrDefault(session, Collections.emptySortedMap());
  }

  boolean isHeld(long token) {
    Claim claim = byToken.get(token);
    return claim != null && LockQueue.isValid(claim);
  }

  Reply grantsOf(String session) {
    Reply.Builder reply = Reply.newBuilder();
    for (Claim claim : claimsOf(session).values()) {
      if (LockQueue.isValid(claim)) {
        reply.addGrants(granted(claim));
      } else if (claim.getToken() != 0) {
        reply.addRevoked(granted(claim));
      }
    }
    return reply.build();
  }

  Reply leaderOf(String name) {
    LockQueue queue = queues.get(name);
    return queue == null ? Replies.OK : Reply.newBuilder().setLeader(queue.leader()).build();
  }

  Reply list(String prefix, String after) {
    Reply.Builder reply = Reply.newBuilder();
    return reply
        .setHasMore(
            Page.fill(queues, prefix, after, (name, it) -> it.describe(name), reply::addLocks))
        .build();
  }

  void addTo(Totals.Builder totals) {
    totals.setHolders(byToken.size()).setWaiters(waiting).setLockBytes(bytes);
  }

  /** Returns all claims, in an order in which {@link #add} rebuilds this state. */
  List<Claim> claims() {
    List<Claim> all = new ArrayList<>();
    for (LockQueue queue : queues.values()) {
      all.addAll(queue.holders().values());
      all.addAll(queue.waiters().values());
    }
    return all;
  }
}
