package io.github.multipaxos.client.remote;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a better member while the present one serves. A client never moves on suspicion: it
 * connects to a rival beside its member, and moves if that wins a {@link Race}. The favourite is
 * the leader if the client is busy with requests that need it, and else the member in use. A silent
 * leader cannot take part in a race, and loses when the rival names its successor.
 *
 * <p>Quiet clients do not race, and so stay spread over the members: a failed leader sends only its
 * share of them dialling. Used only by the client's event loop.
 */
final class Scout {

  static final long TICK_NANOS = 100_000_000;

  private static final long SECOND = 1_000_000_000;
  private static final long FIRST_WAIT_NANOS = 2 * SECOND;
  private static final long MAX_WAIT_NANOS = 30 * SECOND;

  /** With two delays more, this is a silence. It ends before the members can have elected. */
  private static final long SILENCE_NANOS = 150_000_000;

  private final Routes routes;
  private final Guide guide;
  private final LongSupplier nanos;
  private final Random random;
  private final Busyness withLeader;
  private final Busyness withAnyMember;
  private final Queue<Route> search = new ArrayDeque<>(1);
  private @Nullable ServerConnection present;
  private @Nullable Race race;
  private boolean isTicking;
  private boolean hasNewRequest;

  /** The time of the last tick, which spares each request a look at the clock. */
  private long tickNanos;

  private long searchNanos;

  /** The time between searches. It is short after the delay has risen, and then doubles. */
  private long waitNanos = MAX_WAIT_NANOS;

  private long nextDialNanos;
  private long nextSuspicionNanos;
  private long heardNanos;
  private long heardFrames;

  /** A recent request of the kind that the client is busy with. */
  private @Nullable Call<?> sample;

  /** One request at a time is timed. */
  private @Nullable Call<?> timed;

  /** The time of the quickest answer in the last second that had one. A pause does not raise it. */
  private long delayNanos;

  private long leastNanos = Long.MAX_VALUE;
  private long secondNanos;

  /** The least lasting delay since the last search. One that is clearly more causes the next. */
  private long acceptedNanos;

  /** Does what the scout decides. */
  interface Guide {
    /** Calls {@link #tick} after {@link #TICK_NANOS}. */
    void tickLater();

    /** Connects, and calls {@link #onRival} or {@link #onDialFailed} later. */
    void dial(Route route);

    /** Sends further requests to a rival, and lets the member in use answer the earlier ones. */
    void moveTo(ServerConnection rival);

    /** Leaves the member in use at once, and has its requests repeated on a rival. */
    void fleeTo(ServerConnection rival);

    long sessionsClusterId();
  }

  Scout(Routes routes, Guide guide, LongSupplier nanos, Random random) {
    this.routes = routes;
    this.guide = guide;
    this.nanos = nanos;
    this.random = random;
    long now = nanos.getAsLong();
    withLeader = new Busyness(now);
    withAnyMember = new Busyness(now);
    searchNanos = now;
    nextDialNanos = now;
    nextSuspicionNanos = now;
  }

  boolean wantsLeader() {
    return withLeader.isBusy(nanos.getAsLong());
  }

  /** Reports a connection after there was none. Its handshake gives a first idea of its delay. */
  void onConnected(ServerConnection connection, long handshakeNanos) {
    delayNanos = handshakeNanos;
    follow(connection);
  }

  void onDisconnected() {
    sample = null;
    follow(null);
  }

  private void follow(@Nullable ServerConnection connection) {
    present = connection;
    timed = null;
    leastNanos = Long.MAX_VALUE;
    heardNanos = nanos.getAsLong();
    secondNanos = heardNanos;
    nextDialNanos = heardNanos;
    search.clear();
    dropRival();
  }

  /** A leader must last before clients move to it, and they must not all come at once. */
  void onClusterChanged() {
    search.clear();
    searchNanos = nanos.getAsLong() + random.nextLong(SECOND, 3 * SECOND);
  }

  /** Reports a command or a query that is about to be sent to the member in use. */
  void onRequest(Call<?> call) {
    hasNewRequest = true;
    if (!isTicking) {
      isTicking = true;
      tickNanos = nanos.getAsLong();
      heardNanos = tickNanos;
      guide.tickLater();
    }
    if ((call.needsLeader ? withLeader : withAnyMember).count(tickNanos)) {
      searchNanos = tickNanos;
      sample = null;
    }
    boolean isForLeader = withLeader.isBusy(tickNanos);
    boolean isBusy = isForLeader || withAnyMember.isBusy(tickNanos);
    if (!isBusy || call.needsLeader == isForLeader) {
      sample = isBusy ? call : null;
      if (timed == null) {
        time(call);
      }
    }
  }

  private void time(Call<?> call) {
    timed = call;
    long sentNanos = nanos.getAsLong();
    var _ =
        call.result.whenComplete(
            (result, failure) -> {
              if (call.equals(timed)) {
                timed = null;
                if (failure == null) {
                  leastNanos = Math.min(leastNanos, nanos.getAsLong() - sentNanos);
                }
              }
            });
  }

  /** Ticks go on only while there is something to do, so an idle client has none. */
  void tick() {
    tickNanos = nanos.getAsLong();
    ServerConnection member = present;
    if (member != null) {
      measure(member);
      if (race == null && search.isEmpty()) {
        beginSearch(member);
      }
      step();
    }
    isTicking =
        present != null && (hasNewRequest || present.isAwaited() || race != null || isSearching());
    hasNewRequest = false;
    if (isTicking) {
      guide.tickLater();
    } else {
      sample = null; // it holds a payload and a result
    }
  }

  private boolean isSearching() {
    return !search.isEmpty() || nextDialNanos - tickNanos > 0;
  }

  private void measure(ServerConnection member) {
    if (member.frames() != heardFrames || !member.isAwaited()) {
      heardFrames = member.frames();
      heardNanos = tickNanos;
    }
    if (tickNanos - secondNanos >= SECOND && leastNanos != Long.MAX_VALUE) {
      acceptedNanos = Math.min(acceptedNanos, Math.max(delayNanos, leastNanos));
      delayNanos = leastNanos;
      leastNanos = Long.MAX_VALUE;
      secondNanos = tickNanos;
    }
  }

  private boolean isSilentLeader(ServerConnection member) {
    return member.leads()
        && member.frames() == heardFrames
        && tickNanos - heardNanos >= SILENCE_NANOS + 2 * delayNanos;
  }

  private void beginSearch(ServerConnection member) {
    boolean hasRisen = Race.isClearlySlower(delayNanos, acceptedNanos);
    if (isSilentLeader(member)) {
      if (tickNanos - nextSuspicionNanos >= 0) {
        nextSuspicionNanos = tickNanos + SECOND;
        search.addAll(routes.awayFrom(member.welcome().getNode(), random));
      }
    } else if (sample != null && (hasRisen || tickNanos - searchNanos >= 0)) {
      waitNanos = hasRisen ? FIRST_WAIT_NANOS : Math.min(2 * waitNanos, MAX_WAIT_NANOS);
      searchNanos = tickNanos + waitNanos;
      acceptedNanos = delayNanos;
      if (wantsLeader() && member.leader() != 0 && !member.leads()) {
        search.addAll(routes.toward(member.leader()));
      }
      if (delayNanos > Race.MARGIN_NANOS) { // or no member can be clearly quicker
        routes.awayFrom(member.welcome().getNode(), random).stream()
            .filter(it -> !search.contains(it))
            .forEach(search::add);
      }
    }
  }

  /** Takes over a connection that has been welcomed beside the one in use. */
  void onRival(ServerConnection rival) {
    nextDialNanos = nanos.getAsLong();
    if (present == null
        || race != null
        || rival.welcome().getNode() == present.welcome().getNode()) {
      rival.close(new IOException("the client uses another member"));
    } else {
      race = new Race(present, rival, guide.sessionsClusterId(), delayNanos, nanos);
    }
    step();
  }

  void onDialFailed() {
    nextDialNanos = nanos.getAsLong();
    step();
  }

  boolean isRival(ServerConnection connection) {
    return race != null && race.rival.equals(connection);
  }

  /** Acts on what is known now. Called at each tick, and after each frame of the rival. */
  void step() {
    ServerConnection member = present;
    if (member != null && race != null) {
      decide(member, race);
    }
    while (present != null && race == null && nanos.getAsLong() - nextDialNanos >= 0) {
      Route next = search.poll();
      if (next == null) {
        return;
      } else if (next.dials.isEmpty() && !next.equals(present.route)) {
        nextDialNanos = nanos.getAsLong() + SECOND; // a dial that hangs holds up no other for long
        guide.dial(next);
      }
    }
  }

  private void decide(ServerConnection member, Race running) {
    ServerConnection rival = running.rival;
    if (rival.isEnded()) {
      race = null;
    } else if (isSilentLeader(member)) {
      search.clear();
      if (rival.leader() != 0 && rival.leader() != member.leader()) {
        race = null;
        follow(rival);
        onClusterChanged();
        guide.fleeTo(rival);
      }
    } else if (sample == null) {
      search.clear();
      dropRival();
    } else {
      ServerConnection winner = running.step(sample, wantsLeader() && rival.leads());
      if (rival.equals(winner)) {
        race = null;
        follow(rival);
        // If the client has brought its delay along, it must not keep moving.
        waitNanos = MAX_WAIT_NANOS;
        searchNanos = tickNanos + waitNanos;
        guide.moveTo(rival);
      } else if (winner != null) {
        dropRival();
      }
    }
  }

  void dropRival() {
    Race ended = race;
    race = null;
    if (ended != null) {
      ended.rival.close(new IOException("the client uses another member"));
    }
  }
}
