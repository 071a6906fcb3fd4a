package io.github.multipaxos.client.member;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.FramedConnection;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.NodeStatus;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The server's end of a connection, from the handshake to the goodbye. Used only by its event loop.
 */
final class ClientConnection extends FramedConnection<Wire.ToServer> {

  private static final Logger LOG = AsyncLogger.of(ClientServer.class);

  /** Unknown fields would take many times their size of the heap. */
  private static final Parser<Wire.ToServer> PARSER =
      DiscardUnknownFieldsParser.wrap(Wire.ToServer.parser());

  private static final Wire.ToClient PING =
      Wire.ToClient.newBuilder().setPing(Protocol.EMPTY).build();
  private static final long QUORUM_WAIT_NANOS = 500_000_000;
  private static final int SMALL_FRAME_BYTES = 2048;

  private final Acceptor server;
  private final Acceptor.Lane lane;
  private final Output output;

  /** When the connection was accepted, and later when its last frame arrived. */
  private long sinceNanos = System.nanoTime();

  private long writableNanos = sinceNanos;
  private long expiresMillis = Long.MAX_VALUE;
  private long pingEveryNanos;
  private long pingedNanos;
  private long arrivingBytes;
  private int version;
  private boolean takesOnlyUpkeep; // until the first beat
  private @Nullable String principal;
  private @Nullable Door door; // set with the principal
  private @Nullable Served served;
  private @Nullable NodeStatus atHello; // while the client waits for a beat
  private Wire.Cluster cluster = Wire.Cluster.getDefaultInstance();

  private record Served(Requests<?, ?> requests, Watches<?> watches) {}

  ClientConnection(Channel channel, Acceptor server, Acceptor.Lane lane) {
    super(channel, PARSER);
    this.server = server;
    this.lane = lane;
    this.output = new Output(this, channel, server.load, this::dismiss);
  }

  boolean usesTls() {
    return channel.pipeline().get(SslHandler.class) != null;
  }

  long sinceNanos() {
    return sinceNanos;
  }

  @Override
  protected boolean admits(long length, boolean isWhole) {
    int limit =
        served == null
            ? Protocol.MAX_HELLO_BYTES
            : server.limits.payloadBytes() + Protocol.ENVELOPE_BYTES;
    if (length > limit) {
      dismiss(
          RefusedException.invalid(
              served == null && length >>> 24 == TlsSwitch.TLS_HANDSHAKE
                  ? "the client uses TLS, and the server does not; give both TLS, or neither"
                  : "a frame of "
                      + length
                      + " bytes exceeds the limit of "
                      + limit
                      + "; this port speaks the protocol of client.proto"));
    } else if (!isWhole && served != null && length > SMALL_FRAME_BYTES) {
      if (server.load.arrivingBytes.take(length)) {
        arrivingBytes = length;
      } else {
        dismiss(Load.overload("too many large requests arrive at once; retry after a pause"));
      }
    }
    return !isEnded();
  }

  @Override
  protected void onMalformed() {
    dismiss(
        RefusedException.invalid(
            "a frame is malformed; this port speaks the protocol of client.proto"));
  }

  @Override
  protected void onFrame(Wire.ToServer frame) {
    sinceNanos = System.nanoTime();
    if (arrivingBytes > 0) {
      server.load.arrivingBytes.give(arrivingBytes);
      arrivingBytes = 0;
    }
    Served open = served;
    if (principal == null && frame.hasHello()) {
      onHello(frame.getHello());
    } else if (open == null || frame.hasHello()) {
      dismiss(RefusedException.invalid("send one Hello, and then wait for Welcome"));
    } else {
      switch (frame.getKindCase()) {
        case REQUEST -> onRequest(frame.getRequest(), open.requests());
        case WATCH -> open.watches().open(frame.getWatch(), sinceNanos);
        case DEMAND -> open.watches().demand(frame.getDemand());
        case CANCEL -> open.watches().cancel(frame.getCancel().getId());
        case LEAVE -> open.requests().onLeave(frame.getLeave());
        case HELLO, PONG, KIND_NOT_SET -> {}
      }
    }
  }

  private void onRequest(Wire.Request request, Requests<?, ?> requests) {
    if (takesOnlyUpkeep && !request.hasKeepAlive() && !request.hasClose()) {
      requests.reject(
          request,
          Load.overload("the member is behind with applying commands; retry after a pause"));
    } else {
      requests.accept(ServedSpan.withBoundedHeaders(request), cluster, sinceNanos);
    }
  }

  private void onHello(Wire.Hello hello) {
    Door chosen;
    try {
      X509Certificate certificate = certificate();
      InetAddress from = ((InetSocketAddress) channel.remoteAddress()).getAddress();
      String known = server.logins.principal(hello, certificate, from, sinceNanos);
      if (hello.getVersion() == 0) {
        throw RefusedException.invalid("Hello has no version; set it to " + Protocol.VERSION);
      }
      chosen = server.doors.select(hello);
      if (!server.load.connections.take(1)) {
        throw Load.overload(
            "the server has its limit of "
                + server.limits.connections()
                + " connections; use one client in each process, or raise maxConnections");
      }
      principal = known;
      door = chosen;
      version = (int) Math.min(Integer.toUnsignedLong(hello.getVersion()), Protocol.VERSION);
      // Half a period less, because beats do not come on the dot.
      long beats = Integer.toUnsignedLong(hello.getPingMillis()) / Pulse.PERIOD_MILLIS;
      pingEveryNanos = beats < 2 ? 0 : (2 * beats - 1) * Pulse.PERIOD_MILLIS / 2 * 1_000_000;
      expiresMillis =
          certificate == null
              ? Long.MAX_VALUE
              : certificate.getNotAfter().toInstant().toEpochMilli();
    } catch (RefusedException | RejectedException e) {
      dismiss(e);
      return;
    }
    lane.onKnown(this, chosen);
    Pulse.Beat beat = chosen.pulse.fresh();
    if (beat != null) {
      onBeat(beat);
    } else {
      atHello = chosen.pulse.status();
    }
  }

  /** Checks the dates again, because a resumed TLS session does not. */
  private @Nullable X509Certificate certificate() {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    try {
      if (tls != null
          && tls.engine().getSession().getPeerCertificates()[0] instanceof X509Certificate own) {
        own.checkValidity();
        return own;
      }
      return null;
    } catch (SSLPeerUnverifiedException e) {
      return null;
    } catch (CertificateException e) {
      throw RefusedException.denied(
          "the certificate of the client is not valid now; replace it (" + e.getMessage() + ")");
    }
  }

  void onBeat(Pulse.Beat beat) {
    String known = principal;
    if (known == null || isEnded()) {
      return;
    }
    takesOnlyUpkeep = false;
    if (served == null) {
      welcome(known, beat, Objects.requireNonNull(door).pulse.status().appliedSlot());
    } else {
      if (!beat.cluster().equals(cluster)) {
        output.send(Wire.ToClient.newBuilder().setCluster(beat.cluster()).build());
      }
      if (beat.nanos() - pingedNanos >= pingEveryNanos) {
        pingedNanos = beat.nanos();
        output.send(PING);
      }
      cluster = beat.cluster();
    }
  }

  private void onNoBeat(String known, Pulse pulse) {
    NodeStatus now = pulse.status();
    Pulse.Beat beat = atHello == null ? null : pulse.ofBusyLeader(atHello, now, server.port);
    if (beat == null) {
      dismiss(pulse.whyNot());
    } else { // no ping follows, so the client renews its session and soon looks on
      takesOnlyUpkeep = true;
      welcome(known, beat, now.knownSlot());
    }
  }

  private void welcome(String known, Pulse.Beat beat, long slot) {
    atHello = null;
    cluster = beat.cluster();
    pingedNanos = beat.nanos();
    Door own = Objects.requireNonNull(door);
    Limits limits = server.limits;
    Rate rate = new Rate(limits.perSecond(), System.nanoTime());
    served =
        new Served(
            new Requests<>(output, channel.eventLoop(), own.gate, limits, own.load, known, rate),
            new Watches<>(output, channel.eventLoop(), own.gate, limits, own.load, known, rate));
    send(
        Wire.ToClient.newBuilder()
            .setWelcome(
                Wire.Welcome.newBuilder()
                    .setVersion(version)
                    .setNode(beat.node())
                    .setCluster(beat.cluster())
                    .setSlot(slot)
                    .setGroup(own.group.equals(Protocol.MAIN_GROUP) ? "" : own.group)
                    .setMaxPayloadBytes(limits.payloadBytes())
                    .setMaxRequests(limits.requestsEach())
                    .setMaxBytes(limits.bytesEach())
                    .setIdleMillis(limits.idle().toMillis()))
            .build());
  }

  void onGone(Wire.Cluster latest, Throwable why) {
    if (served != null && latest.getMembersCount() > 0) {
      send(Wire.ToClient.newBuilder().setCluster(latest).build());
    }
    if (principal != null) {
      dismiss(why);
    }
  }

  void onTick(long nowNanos) {
    if (isEnded()) {
      return;
    }
    long quietNanos = nowNanos - sinceNanos;
    if (channel.isWritable()) {
      writableNanos = nowNanos;
    }
    if (principal == null) {
      if (quietNanos > server.limits.handshake().toNanos()) {
        dismiss(late("the client did not authenticate within ", server.limits.handshake()));
      }
    } else if (served == null) {
      if (quietNanos > QUORUM_WAIT_NANOS) {
        onNoBeat(principal, Objects.requireNonNull(door).pulse);
      }
    } else if (Math.max(quietNanos, nowNanos - writableNanos) > server.limits.idle().toNanos()) {
      dismiss(late("the client has sent or read nothing for ", server.limits.idle()));
    } else if (System.currentTimeMillis() > expiresMillis) {
      dismiss(
          RefusedException.denied(
              "the certificate of the client has expired; connect with a new one"));
    } else {
      served.requests().onTick();
      output.onTick(nowNanos);
      served.watches().resume();
    }
  }

  private static RejectedException late(String message, Duration limit) {
    return new RejectedException(ErrorCodes.DEADLINE, message + limit.toSeconds() + " s");
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    Served open = served;
    if (open != null && channel.isWritable()) {
      writableNanos = System.nanoTime();
      // Later, because a flush in the midst of sending may have caused this call.
      Loops.execute(
          channel.eventLoop(),
          () -> {
            output.resume();
            open.watches().resume();
          });
    }
  }

  /** Tells the client why, and closes the connection. */
  void dismiss(Throwable why) {
    if (!isEnded()) {
      if (why instanceof RefusedException) {
        warn(why);
      }
      Throwable told = served == null || door == null ? why : door.gate.markingClose(why);
      send(Wire.ToClient.newBuilder().setGoodbye(server.load.report(told)).build());
      release();
    }
  }

  private void warn(Throwable why) {
    if (server.mayWarn()) {
      LOG.warn(
          "refuses a client address={} reason=\"{}\"",
          channel.remoteAddress(),
          Messages.harmless(why.getMessage()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    Throwable cause =
        thrown instanceof DecoderException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    if (cause instanceof SSLException && !isEnded()) {
      server.load.refused.increment();
      warn(cause);
    } else if (!(cause instanceof IOException) && server.mayWarn()) {
      LOG.error("a client's connection failed; report it with the stack trace", cause);
    }
    release();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    release();
  }

  private void release() {
    if (end()) {
      lane.remove(this, door);
      server.load.arrivingBytes.give(arrivingBytes);
      output.close();
      if (principal != null) {
        server.load.connections.give(1);
      }
      if (served != null) {
        served.watches().close();
      }
    }
  }
}
