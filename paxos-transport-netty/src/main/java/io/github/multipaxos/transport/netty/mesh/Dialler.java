package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.ConnectionProblem.Kind;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.concurrent.Future;
import java.net.ConnectException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Keeps a connection to one peer open, and sends the messages of the peer's {@link SendQueue} on
 * it. While there is no connection, it retries with exponential backoff. To renew a TLS connection
 * before its certificates expire, it opens a second connection. It switches to the second
 * connection as soon as the peer has read everything that was sent on the first. The switch
 * therefore does not lose or reorder messages.
 *
 * <p>The first attempt after a connected peer was lost is the <em>redial</em>. It tells whether the
 * peer's process has ended, so it starts at once, and goes to the IP address of the lost
 * connection: a lookup may be slow or fail, and another address may never have worked.
 *
 * <p>All methods are called by the event loop.
 */
final class Dialler implements ConnectionEvents {

  private static final Logger LOG = AsyncLogger.of(Dialler.class);
  private static final int NAMED_GROUPS = 8; // in one log line

  private final SendQueue queue;
  private final PeerLink link;
  private final Connections connections;
  private final Backoff backoff;
  private final RenewalTimer renewal = new RenewalTimer(new SplittableRandom());
  private final RateLimitedLog log;
  private final String unreachable; // rate-limiting key for "cannot reach" log lines
  private final Turns.@Nullable Caller turn; // only in a group other than main
  private final @Nullable HostLinks hosts;
  private final @Nullable HostNames names;

  private Member member;
  private @Nullable String declinedKind; // of the latest log line about a declined call
  private @Nullable Member advertised; // the peer's advertised address, if not the configured one
  private @Nullable Connection connection;
  private @Nullable Connection successor; // replaces the current connection once that has closed
  private @Nullable Connection opening; // the latest attempt, until its handshake succeeds
  private boolean renewing;
  private @Nullable Future<?> retry;
  private @Nullable Future<?> backoffReset;
  private int attempts;
  private int choice; // the index of the dialled address
  private boolean isChoiceSpent; // it has failed for this group, which tries the next one
  private long attemptNanos; // when the latest one began
  private Member dialled;
  private @Nullable InetAddress reached; // by the latest connection, while its member is valid
  private boolean wasConnected;
  private boolean isRedialDue;
  private boolean isRedial; // the latest attempt, until it ends
  private long nextRedialNanos = System.nanoTime();
  private boolean closed;

  Dialler(
      Member member,
      SendQueue queue,
      PeerLink link,
      Connections connections,
      Backoff backoff,
      RateLimitedLog log,
      @Nullable Seat seat) {
    this.member = member;
    this.dialled = member;
    this.queue = queue;
    this.link = link;
    this.connections = connections;
    this.backoff = backoff;
    this.log = log;
    this.unreachable =
        unreachableKind(seat == null ? member.id().value() : Seat.hostOf(member.id()));
    this.hosts = seat == null ? null : seat.port().links();
    this.names = seat == null ? null : seat.port().names();
    String group = seat == null ? null : seat.group();
    this.turn =
        seat == null || group == null
            ? null
            : seat.port().turns().caller(group, () -> connections.execute(this::attempt));
  }

  /** Returns the kind of the log lines about a peer that cannot be reached. */
  static String unreachableKind(int peer) {
    return "unreachable " + peer;
  }

  @Override
  public void errorThrown(Throwable error) {
    link.failed(error);
  }

  // ---- connecting

  /** Returns the peer's id and address. */
  Member member() {
    return member;
  }

  /** Sets the address for future connections. An open connection stays open. */
  void setMember(Member moved) {
    if (!moved.equals(member)) {
      member = moved;
      reached = null;
      retryNow();
    }
  }

  /**
   * Sets the address that the peer advertised in its handshake. The address in the member list may
   * be outdated, so connection attempts alternate between the two addresses. The handshake verifies
   * the identity of the node that answers.
   */
  void setAdvertisedAddress(Member address) {
    advertised = address.equals(member) ? null : address;
  }

  /** Starts a connection attempt, unless there is a connection. */
  void dial() {
    retry = null;
    if (!closed && connection == null) {
      connect();
    }
  }

  private void connect() {
    if (turn == null) {
      attempt();
    } else {
      turn.request(addresses().stream().map(Dialler::addressOf).toList());
    }
  }

  /**
   * Returns the addresses that attempts use in turn. Any of them may be outdated: the settings know
   * where a host has moved, and the log knows where a new member was added.
   */
  private List<Member> addresses() {
    Member located = names == null ? null : names.locate(member.id()).orElse(null);
    return Stream.of(located, advertised, member).filter(Objects::nonNull).distinct().toList();
  }

  private void attempt() {
    if (closed) {
      return;
    }
    isRedial = isRedialDue;
    isRedialDue = false;
    if (turn != null && failLikeAnotherGroup(turn)) {
      return;
    }
    attemptNanos = System.nanoTime();
    InetAddress known = isRedial ? reached : null;
    List<Member> addresses = addresses();
    if (known == null) {
      attempts++;
      int next = isChoiceSpent ? choice + 1 : turn == null ? choice : turn.promising();
      choice = next % addresses.size();
      isChoiceSpent = true;
      dialled = addresses.get(choice);
    }
    int attempt = attempts / addresses.size();
    opening = connections.connect(dialled, attempt, known, this, this::attemptFailed);
  }

  /** Ends the attempt without a call, if another group has just found the host gone. */
  private boolean failLikeAnotherGroup(Turns.Caller caller) {
    Throwable shared = caller.sharedFailure();
    if (shared instanceof GroupCall.Declined) { // whose text names the other group
      failed(GroupCall.noAnswer(caller.group(), Seat.hostOf(member.id())));
    } else if (shared != null) {
      failed(shared);
    }
    return shared != null;
  }

  private void attemptFailed(Throwable cause) {
    boolean isHostAlive = cause instanceof GroupCall.Declined declined && declined.isAnswered();
    if (turn != null && isRedial && isAbsence(cause) && !isHostAlive) {
      turn.share(cause);
    }
    failed(cause);
  }

  /** Returns whether an attempt has reached the peer's machine, and has not found the peer. */
  private static boolean isAbsence(Throwable cause) {
    if (cause instanceof GroupCall.Declined declined) {
      return declined.isAbsent();
    }
    return cause instanceof ConnectException
        ? !(cause instanceof ConnectTimeoutException)
        : CloseReason.isReset(cause);
  }

  private void endRedial(boolean isAbsent) {
    if (isRedial) {
      isRedial = false;
      link.redialFailed(isAbsent);
    }
  }

  private void failed(Throwable cause) {
    if (closed) {
      return;
    }
    if (cause instanceof Error) {
      errorThrown(cause);
    }
    if (turn != null && cause instanceof GroupCall.Declined declined) {
      endTurn(declined.obstacle(), false);
      declined(declined, turn.parkedGroups());
    } else {
      if (turn != null && !isRedial) {
        turn.recommend(choice + 1); // this failure is the host's, so all groups move on
        isChoiceSpent = false;
      }
      endTurn(Turns.NO_ANSWER, false);
      unreachable(CloseReason.textOf(cause));
    }
    endRedial(isAbsence(cause));
    scheduleRetry();
  }

  private void endTurn(@Nullable String obstacle, boolean isRefused) {
    if (turn != null) {
      // A renewal is repeated too rarely for other groups to wait for it.
      turn.ended(connection == null ? obstacle : null, isRefused);
    }
  }

  /** Logs for the parked groups too, which make no attempts. */
  private void declined(GroupCall.Declined declined, List<String> parked) {
    link.setProblem(declined.problem());
    if (isRedial) {
      return; // the host may be closing its groups one by one
    }
    String others = String.join(",", parked.subList(0, Math.min(parked.size(), NAMED_GROUPS)));
    declinedKind = declined.topic() + " " + unreachable;
    // A host opens its port before it starts its groups, so only a lasting lack needs advice.
    boolean mayBeStarting =
        declined.isAbsent() && declined.isAnswered() && !log.isRepeated(declinedKind);
    log.infoThenWarn(
        declinedKind,
        (mayBeStarting
                ? "waits for peer=" + member.id() + " to start the group"
                : "cannot call a group " + detailsOf(declined.getMessage()))
            + (parked.isEmpty() ? "" : " also_waiting=" + others)
            + (parked.size() > NAMED_GROUPS ? ",+" + (parked.size() - NAMED_GROUPS) : ""));
  }

  private void unreachable(String reason) {
    link.setProblem(new ConnectionProblem(Kind.UNREACHABLE, reason));
    if (hosts != null
        && hosts.isConnected(Seat.hostOf(member.id()))
        && !log.isRepeated(unreachable)) {
      log.postpone(unreachable); // the other groups may be about to lose the host too
      return;
    }
    String line = "cannot reach " + detailsOf(reason) + "; retries";
    if (log.isRepeated(unreachable)) {
      line += ", check that the node is running and that its address is correct";
    } else if (!wasConnected) {
      line = "waits for " + detailsOf(reason);
    }
    log.infoThenWarn(unreachable, line);
  }

  private String detailsOf(@Nullable String reason) {
    return "peer=" + member.id() + " address=" + address() + " reason=\"" + reason + "\"";
  }

  private String address() {
    return addressOf(dialled);
  }

  private static String addressOf(Member peer) {
    return peer.host() + ":" + peer.port();
  }

  private void scheduleRetry() {
    if (connection != null) {
      failRenewal();
    } else if (!closed && retry == null) {
      renewing = false;
      long extra = turn == null ? 0 : turn.extraMillis();
      retry = connections.schedule(pauseMillis() + extra, this::dial);
    }
  }

  /** A redial does not wait, unless connections close again and again. */
  private long pauseMillis() {
    long now = System.nanoTime();
    if (!isRedialDue || now - nextRedialNanos < 0) {
      return backoff.nextMillis();
    }
    nextRedialNanos = now + TimeUnit.MILLISECONDS.toNanos(backoff.maxMillis());
    return 0;
  }

  /**
   * Runs the scheduled connection attempt, if any, without waiting for the backoff delay. Called
   * when the peer connects to this node or its address changes.
   */
  void retryNow() {
    boolean wasParked = turn != null && turn.unpark();
    if (wasParked || (retry != null && retry.cancel(false))) {
      dial();
    }
  }

  // ---- renewing

  /** Returns whether the connection is due for renewal. */
  boolean isRenewalDue(Instant now) {
    return connection != null && renewal.isDue(now);
  }

  /**
   * Returns whether a renewal is in progress: the replacement connection is being opened, or is
   * waiting for the old one to close.
   */
  boolean isRenewing() {
    return renewing;
  }

  /** Starts a TLS renewal: opens a new connection that will replace the current one. */
  void renew() {
    renewing = true;
    connect();
  }

  private void failRenewal() {
    if (renewing && successor == null) {
      renewing = false;
      renewal.failed(connections.now());
    }
  }

  // ---- connected

  @Override
  public void established(Connection established, Peer peer) {
    if (closed) {
      established.close(CloseReason.Kind.CLOSED, "this node closes");
      return;
    }
    opening = null;
    wasConnected = true;
    isRedial = false;
    isRedialDue = false;
    isChoiceSpent = false;
    reached = addresses().contains(dialled) ? established.remoteAddress() : null;
    if (turn != null) {
      turn.recommend(choice);
    }
    if (turn != null && connections.isQuick(System.nanoTime() - attemptNanos)) {
      turn.speedUp();
    }
    endTurn(null, false);
    Connection first = connection;
    renewal.opened(established.tls(), first != null, connections.now());
    if (first != null && first.tls() != null) {
      successor = established;
      first.finish();
    } else {
      connection = established;
      renewing = false;
    }
    log.reset(unreachable);
    if (declinedKind != null) {
      log.reset(declinedKind);
      declinedKind = null;
    }
    cancel(backoffReset);
    backoffReset = connections.schedule(backoff.maxMillis(), backoff::reset);
    link.dialled(established, peer);
  }

  @Override
  public void received(Connection connection, Frame frame) throws MalformedFrameException {
    if (!(frame instanceof Frame.Alive)) {
      throw new MalformedFrameException(
          "a message on a connection on which only this node sends messages");
    }
  }

  @Override
  public void writable(Connection connection) {
    if (connection == this.connection) {
      drain();
    }
  }

  /** Writes queued messages while the channel is writable, and then flushes once. */
  void drain() {
    Connection open = connection;
    if (open == null) {
      return;
    }
    boolean wrote = false;
    while (open.isWritable()) {
      SharedFrame next = queue.poll();
      if (next == null) {
        break;
      }
      wrote |= write(open, next);
    }
    if (wrote) {
      open.flush();
    }
  }

  private boolean write(Connection open, SharedFrame next) {
    Peer peer = open.peer();
    int maxBytes = peer == null ? 0 : peer.maxFrameBytes();
    ByteBuf frame = next.take(open.allocator(), maxBytes);
    if (frame == null) {
      log.warn(
          "too large " + member.id(),
          "drops a message that is larger than a frame peer="
              + member.id()
              + " address="
              + address()
              + " kind="
              + next.kind()
              + " bytes="
              + next.bytes()
              + " max_frame_bytes="
              + maxBytes
              + "; raise maxFrameBytes on every node, or propose smaller commands");
      return false;
    }
    open.write(frame);
    return true;
  }

  @Override
  public void closed(Connection ended, CloseReason reason) {
    if (ended == opening) {
      // Whichever side times out first closes the socket. A later stall is one group's disk.
      boolean isSlow = !connections.isQuick(System.nanoTime() - attemptNanos);
      if (turn != null && isSlow && connections.isEncrypted() && ended.tls() == null) {
        turn.slowDown();
      }
      endTurn(null, !isSlow);
      endRedial(reason.kind() == CloseReason.Kind.LOST && !ended.isAnswered());
    }
    link.closed(ended, reason);
    if (ended == connection) {
      connection = successor;
      successor = null;
      if (connection != null) {
        LOG.atLevel(turn == null ? Level.INFO : Level.DEBUG)
            .log("renewed the connection to peer={} address={}", member.id(), address());
        renewing = false;
        drain();
        return;
      }
      cancel(backoffReset);
      isRedialDue = link.mayBeGone();
    } else if (ended == successor) {
      successor = null;
    }
    report(ended, reason);
    scheduleRetry();
  }

  private void report(Connection ended, CloseReason reason) {
    switch (reason.kind()) {
      case REFUSED, REFUSED_BY_PEER -> refused(reason);
      case STRANGER -> {
        link.setProblem(new ConnectionProblem(Kind.REFUSED_BY_PEER, reason.detail()));
        log.error(
            "stranger " + member.id(),
            "the data directory of a peer is not the one that this node knows peer="
                + member.id()
                + " address="
                + address()
                + " reason=\""
                + reason.detail()
                + "\"");
      }
      case MALFORMED -> unreachable(reason.detail());
      case LOST, HANDSHAKE_TIMEOUT, TIMED_OUT, FAILED -> {
        if (ended.peer() == null) {
          unreachable(reason.detail());
        }
      }
      case REPLACED, EVICTED, CLOSED -> {}
    }
  }

  /** Logs a refused handshake. The reason tells the operator what to check. */
  private void refused(CloseReason reason) {
    boolean isOwn = reason.kind() == CloseReason.Kind.REFUSED;
    link.setProblem(
        new ConnectionProblem(isOwn ? Kind.REFUSED : Kind.REFUSED_BY_PEER, reason.detail()));
    log.closed(
        reason,
        reason.kind() + " " + member.id(),
        (isOwn ? "refuses" : "is refused by")
            + " peer="
            + member.id()
            + " address="
            + address()
            + " reason=\""
            + reason.detail()
            + "\"");
  }

  /**
   * Stops reconnecting, writes the queued messages that fit into the channel's write buffer, and
   * drops the rest. The {@link PeerLink} closes the connection.
   *
   * <p>Also aborts an attempt in progress. Otherwise the peer would admit this node as a guest and
   * connect back, and two nodes that are guests of each other would repeat that forever.
   */
  void close() {
    closed = true;
    if (turn != null) {
      turn.leave();
    }
    if (opening != null) {
      opening.close(CloseReason.Kind.CLOSED, "this node closes");
    }
    drain();
    cancel(retry);
    cancel(backoffReset);
    queue.close();
  }

  private static void cancel(@Nullable Future<?> task) {
    if (task != null) {
      task.cancel(false);
    }
  }
}
