package io.github.multipaxos.client.remote;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.FramedConnection;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.transport.netty.loop.TlsAlert;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of a connection: its calls and watches, and whether the server still shows signs
 * of a quorum. Used only by the client's event loop.
 */
final class ServerConnection extends FramedConnection<Wire.ToClient> {

  private static final Wire.ToServer PONG =
      Wire.ToServer.newBuilder().setPong(Protocol.EMPTY).build();

  /** The largest result or event, and the part of a slot before it. */
  private static final int MAX_FRAME_BYTES = Protocol.MAX_RESULT_BYTES + (64 << 10);

  private static final long LAST_CHANCE_NANOS = 10_000_000;

  /** After this long without a report, a query that may be repeated is no longer awaited. */
  private static final long REPORT_NANOS = 500_000_000;

  /** Queries leave one in so many places to commands and sessions (rule BD4). */
  private static final int KEPT_ONE_IN = 8;

  private static final int MAX_WELCOME_BYTES = 128 << 10;
  private static final String FOREIGN =
      "it does not speak the protocol of clients; give the client port, not that of the members";

  final Route route;
  final Dial dial;
  final Map<Long, Call<?>> calls = new LinkedHashMap<>();
  final Map<Long, RemoteWatch<?>> watches = new HashMap<>();
  private final DialOptions options;
  private final Listener listener;
  private final LongSupplier nanos;
  private Wire.Welcome welcome = Wire.Welcome.getDefaultInstance();
  private Wire.Cluster cluster = Wire.Cluster.getDefaultInstance();
  private boolean isWelcome;
  private @Nullable Future<?> timer;
  private @Nullable Future<?> expiry;
  private long expiryNanos;
  private long pingNanos;
  private long wideReplyNanos;
  private long lastChanceNanos;
  private long pongNanos;
  private long lastId;
  private int requests;
  private long bytes;
  private int queries;
  private long queryBytes;
  private int window;
  private int resultBytes;
  private long frames;

  /** The query that was last reported as running, and when the next report is overdue. */
  private long runningId;

  private long runningUntilNanos;

  /** Whether the connection is open only for the answer to that query. */
  private boolean isLeft;

  /** Hears what happens to connections. */
  interface Listener {
    void onWelcome(ServerConnection connection);

    void onCluster(ServerConnection connection, Wire.Cluster cluster);

    /**
     * Reports the slot of a reply or an update. Returns false, and closes the connection, if that
     * is of another cluster.
     *
     * @param floor the lowest slot that the client's own cluster can give
     */
    boolean accepts(ServerConnection connection, long floor, long slot);

    /** Reports that a ping, a reply or an update has been dealt with. */
    void onProgress(ServerConnection connection);

    /**
     * Called before the calls and watches of the connection fail. If it stays open for a running
     * query, this is called again when it has ended.
     */
    void onClosed(ServerConnection connection, Throwable why);
  }

  ServerConnection(
      Channel channel,
      Route route,
      Dial dial,
      DialOptions options,
      Listener listener,
      LongSupplier nanos) {
    super(channel, Wire.ToClient.parser());
    this.route = route;
    this.dial = dial;
    this.options = options;
    this.listener = listener;
    this.nanos = nanos;
  }

  Wire.Welcome welcome() {
    return welcome;
  }

  /** Returns what the server has last said about its cluster. */
  Wire.Cluster cluster() {
    return cluster;
  }

  /** Returns the leader that the server has last named; 0 for none. */
  int leader() {
    return cluster.getLeader();
  }

  boolean leads() {
    return leader() != 0 && leader() == welcome.getNode();
  }

  /** Returns how many frames have arrived. */
  long frames() {
    return frames;
  }

  /** Returns whether the server owes an answer, other than to a keep-alive or a close. */
  boolean isAwaited() {
    return requests > 0 || bytes > 0;
  }

  /** Estimates the bytes of the unanswered requests and of their results. */
  long bytesUnderWay() {
    return bytes + (long) calls.size() * resultBytes;
  }

  /** Returns the window that the server has last offered. */
  int window() {
    return window;
  }

  @Override
  protected boolean admits(long length, boolean isWhole) {
    if (length > (isWelcome ? MAX_FRAME_BYTES : MAX_WELCOME_BYTES)) {
      onMalformed();
    }
    return !isEnded();
  }

  @Override
  protected void onMalformed() {
    close(
        isWelcome
            ? new IOException("it has sent a malformed frame")
            : RefusedException.invalid(FOREIGN));
  }

  @Override
  protected void onFrame(Wire.ToClient frame) {
    frames++;
    Daemons.runWith(options.loader(), () -> dispatch(frame));
  }

  private void dispatch(Wire.ToClient frame) {
    if (frame.hasGoodbye()) {
      RuntimeException why = Messages.exception(frame.getGoodbye());
      close(isWelcome ? new IOException(why.getMessage(), why) : why);
    } else if (isWelcome == frame.hasWelcome()) {
      onMalformed();
    } else {
      switch (frame.getKindCase()) {
        case WELCOME -> onWelcome(frame.getWelcome());
        case REPLY -> onReply(frame.getReply());
        case UPDATE -> onUpdate(frame.getUpdate());
        case RUNNING -> onRunning(frame.getRunning());
        case CLUSTER -> {
          cluster = frame.getCluster();
          listener.onCluster(this, cluster);
        }
        case PING -> {
          pingNanos = nanos.getAsLong();
          route.onPing();
        }
        case GOODBYE, KIND_NOT_SET -> {}
      }
      listener.onProgress(this);
    }
  }

  private void onWelcome(Wire.Welcome received) {
    String wanted = options.hello().getHello().getGroup();
    String found = received.getGroup().isEmpty() ? Protocol.MAIN_GROUP : received.getGroup();
    if (!wanted.isEmpty() && !wanted.equalsIgnoreCase(found)) {
      close(
          RefusedException.invalid(
                  "it runs a release without groups, so it has no group '"
                      + wanted
                      + "'; upgrade it, or give the client no group")
              .withCode(ErrorCodes.NO_GROUP));
      return;
    }
    welcome = received;
    cluster = received.getCluster();
    isWelcome = true;
    pingNanos = nanos.getAsLong();
    pongNanos = pingNanos;
    wideReplyNanos = pingNanos;
    watchOver();
    listener.onWelcome(this);
  }

  private void onRunning(Wire.Running report) {
    Call<?> call = calls.get(report.getId());
    if (call != null && call.isQuery) {
      call.onRunning(report.getMillis());
      runningId = report.getId();
      runningUntilNanos =
          nanos.getAsLong() + (call.isSlow() ? options.patienceNanos() : REPORT_NANOS);
    }
  }

  /** Leaves a server that is silent, and sets the timer for the next look. */
  void watchOver() {
    long now = nanos.getAsLong();
    // A ping waits for the commands of a wide window, and leaving would lose their large results.
    long untilSilent =
        isLeft
            ? runningUntilNanos - now
            : Math.max(
                pingNanos + options.patienceNanos() - now,
                wideReplyNanos + options.patienceNanos() / 2 - now);
    long signNanos = isLeft ? runningUntilNanos : pingNanos;
    if (untilSilent <= 0 && lastChanceNanos != signNanos) {
      // If this process was held up, the ping waits in the socket.
      lastChanceNanos = signNanos;
      untilSilent = LAST_CHANCE_NANOS;
    } else if (untilSilent <= 0 && isLeft) {
      close(new IOException("it no longer reports that the query runs"));
      return;
    } else if (untilSilent <= 0) {
      leave(
          new IOException(
              "it has shown no sign of a quorum for "
                  + options.patienceNanos() / 1_000_000
                  + " ms"));
      return;
    }
    long pongEvery = TimeUnit.MILLISECONDS.toNanos(Math.max(100, welcome.getIdleMillis() / 3));
    if (now - pongNanos >= pongEvery) {
      pongNanos = now;
      send(PONG);
    }
    timer =
        channel
            .eventLoop()
            .schedule(
                this::watchOver,
                Math.min(untilSilent, pongEvery - (now - pongNanos)),
                TimeUnit.NANOSECONDS);
  }

  /** What the socket does not take waits outside it, where keep-alives can pass. */
  boolean hasRoomFor(Call<?> call) {
    return (requests == 0 && bytes == 0)
        || ((call.isWide || requests < welcome.getMaxRequests())
            && bytes + call.size <= welcome.getMaxBytes()
            && !(call.isQuery && exceedsShareOfQueries(call))
            && isWritable());
  }

  /** Returns whether a query would take the room that is kept for commands and sessions. */
  boolean exceedsShareOfQueries(Call<?> query) {
    int places = welcome.getMaxRequests();
    long keptBytes = Math.min(welcome.getMaxPayloadBytes(), welcome.getMaxBytes() / 2);
    return queries > 0
        && (queries >= places - Math.max(1, places / KEPT_ONE_IN)
            || queryBytes + query.size > welcome.getMaxBytes() - keptBytes);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      // Later, because a flush in the midst of sending may have caused this call.
      Loops.execute(channel.eventLoop(), () -> listener.onProgress(this));
    }
  }

  void start(Call<?> call, long clusterId, long seenSlot) {
    call.floor = call.isLinearizable ? seenSlot : 0;
    if (call.size > welcome.getMaxPayloadBytes()) {
      call.fail(
          new RejectedException(
              ErrorCodes.TOO_LARGE,
              "the request has "
                  + call.size
                  + " bytes; send at most "
                  + welcome.getMaxPayloadBytes()
                  + ", or raise maxRequestBytes of the servers"));
      return;
    }
    calls.put(++lastId, call);
    count(call, 1);
    send(call.sentTo(route.address, lastId, clusterId));
  }

  /** Has the calls without a timer looked at by this time. Nearly all are answered long before. */
  void watchDeadline(long deadlineNanos) {
    if (expiry == null || deadlineNanos - expiryNanos < 0) {
      stopExpiry();
      expiryNanos = deadlineNanos;
      expiry =
          channel
              .eventLoop()
              .schedule(this::expire, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }

  private void expire() {
    expiry = null;
    long now = System.nanoTime();
    for (Call<?> call : List.copyOf(calls.values())) {
      if (call.timer == null && !call.result.isDone()) {
        if (call.deadlineNanos - now <= 0) {
          call.onOverdue();
        } else {
          watchDeadline(call.deadlineNanos);
        }
      }
    }
  }

  private void stopExpiry() {
    if (expiry != null) {
      expiry.cancel(false);
    }
  }

  private void count(Call<?> call, int sign) {
    if (!call.isUrgent) {
      requests += call.isWide ? 0 : sign;
      bytes += (long) sign * call.size;
    }
    if (call.isQuery) {
      queries += sign;
      queryBytes += (long) sign * call.size;
    }
  }

  /** A call that has timed out keeps its room until here, as it does on the server. */
  private void onReply(Wire.Reply reply) {
    Call<?> call = calls.get(reply.getId());
    if (call == null || !listener.accepts(this, call.floor, reply.getSlot())) {
      return;
    }
    calls.remove(reply.getId());
    count(call, -1);
    if (reply.hasFailure()) {
      RuntimeException failure = Messages.exception(reply.getFailure());
      leaveIfGone(failure);
      if (endsAttempts(call, failure)) {
        call.giveUp(failure.getMessage(), Messages.meansClosing(failure));
      } else {
        call.fail(failure);
      }
    } else {
      if (reply.hasResult()) {
        resultBytes = reply.getResult().size();
      }
      if (call.isExec) {
        window = reply.getWindow();
      }
      if (call.isWide) {
        wideReplyNanos = nanos.getAsLong();
      }
      call.complete(reply);
    }
  }

  /** Returns whether a query must not be repeated, although this failure would have it repeated. */
  private boolean endsAttempts(Call<?> call, RuntimeException failure) {
    if (failure instanceof OutcomeUnknownException || Messages.meansGone(failure)) {
      return !mayRepeatLost(call, failure);
    }
    return call.isSlow()
        && failure instanceof RejectedException it
        && !Failures.groupOf(it).equals(ErrorCodes.TOO_LARGE);
  }

  /** A slow query may be what has stopped its member, unless that says otherwise. */
  private boolean mayRepeatLost(Call<?> call, @Nullable Throwable ofServer) {
    return !call.isQuery
        || (options.repeatsQueries() && (!call.isSlow() || Messages.meansClosing(ofServer)));
  }

  /** A member with a full disk may go on pinging, although it takes no keep-alive. */
  private void leaveIfGone(RuntimeException failure) {
    if (Messages.meansGone(failure) || Failures.isRejected(failure, ErrorCodes.STORAGE)) {
      leave(new IOException(failure.getMessage(), failure));
    }
  }

  long add(RemoteWatch<?> watch) {
    watches.put(++lastId, watch);
    return lastId;
  }

  private void onUpdate(Wire.Update update) {
    RemoteWatch<?> watch = watches.get(update.getId());
    if (watch != null && update.hasFailure()) {
      RuntimeException failure = Messages.exception(update.getFailure());
      watch.fail(failure);
      leaveIfGone(failure);
    } else if (watch != null && listener.accepts(this, 0, update.getSlot())) {
      watch.onUpdate(update);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    onFailure(thrown);
  }

  void onFailure(Throwable thrown) {
    Throwable cause =
        thrown instanceof DecoderException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    String message =
        Messages.harmless(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    if (isWelcome) {
      close(new IOException("the connection failed: " + message));
    } else if (cause instanceof NotSslRecordException) {
      close(
          RefusedException.denied(
              "the client uses TLS, and the server does not; give both TLS, or neither"));
    } else if (TlsAlert.receivedIn(cause).isPresent()) {
      close(
          RefusedException.denied(
              "the server ends the TLS handshake; check that the clients' authority has"
                  + " issued the certificate of the client, and that it is valid: "
                  + message));
    } else if (cause instanceof SSLException && cause.getCause() instanceof CertificateException) {
      close(
          RefusedException.denied(
              "the client does not trust the certificate of the server; check its dates, and"
                  + " the authorities of the client: "
                  + message));
    } else {
      close(new IOException("the handshake failed: " + message));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    close(
        new IOException(
            isWelcome
                ? "it has closed the connection"
                : "it closed the connection without an answer; check that this is a client port"));
  }

  /** Like {@link #close}, but goes on awaiting a query that the server is running (rule BD4). */
  void leave(Throwable why) {
    Call<?> running = calls.get(runningId);
    if (running == null || running.result.isDone() || runningUntilNanos - nanos.getAsLong() <= 0) {
      close(why);
    } else if (!isLeft) {
      isLeft = true;
      send(
          Wire.ToServer.newBuilder()
              .setLeave(Wire.Leave.newBuilder().setAwaitedId(runningId))
              .build());
      stopTimers();
      watchOver();
      failAllBut(running, why);
      var _ = running.result.whenComplete((answer, failure) -> close(why));
    }
  }

  /** Closes the connection, and fails its calls and watches, which are repeated if they may be. */
  void close(Throwable why) {
    if (!isEnded()) {
      end();
      stopTimers();
      failAllBut(null, why);
    }
  }

  private void stopTimers() {
    if (timer != null) {
      timer.cancel(false);
    }
    stopExpiry();
  }

  private void failAllBut(@Nullable Call<?> kept, Throwable why) {
    listener.onClosed(this, why);
    String message = "the client has left " + route.address + ": " + why.getMessage();
    List<Call<?>> lost = calls.values().stream().filter(it -> !it.equals(kept)).toList();
    calls.values().removeIf(it -> !it.equals(kept));
    for (Call<?> call : lost) {
      // A query that waits behind the running one has not begun.
      if ((kept != null && !call.hasRun()) || mayRepeatLost(call, why.getCause())) {
        call.abandon(message);
      } else {
        call.giveUp(message, Messages.meansClosing(why.getCause()));
      }
    }
    List.copyOf(watches.values())
        .forEach(watch -> watch.fail(new RejectedException(ErrorCodes.DEADLINE, message)));
  }
}
