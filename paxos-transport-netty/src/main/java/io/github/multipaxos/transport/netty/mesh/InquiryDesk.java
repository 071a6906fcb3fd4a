package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.credentials.CertificateNames;
import io.github.multipaxos.transport.netty.mesh.Inquiry.Verdict;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Answers the inquiries of other hosts. Until a caller is authenticated, its socket counts among
 * those of the {@link Reception}, and may send one small frame.
 *
 * <p>The loop of the listening socket calls all methods but {@link #answerWith}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write ends in channelInactive
final class InquiryDesk {

  static final int MAX_PER_HOST = 16;
  static final int MAX_OPEN = 128;

  /** For the questions and answers of all authenticated callers together. */
  static final int MAX_BYTES = 8 * SharedPort.MAX_INQUIRY_BYTES;

  private final HostPort port;
  private final Set<Answering> admitted = new HashSet<>();
  private volatile @Nullable BiFunction<Integer, byte[], CompletableFuture<byte[]>> answerer;

  InquiryDesk(HostPort port) {
    this.port = port;
  }

  void answerWith(BiFunction<Integer, byte[], CompletableFuture<byte[]>> function) {
    answerer = function;
  }

  /** Answers the preface of an inquiry, and takes over its socket. */
  void accept(Channel socket, Preface call) {
    var function = answerer;
    TlsSockets tls = port.tls();
    Preface reply =
        Preface.inquiry(function == null ? Preface.UNKNOWN_GROUP : Preface.ACCEPTED, tls != null);
    // The write completes at once, because the buffer of a new socket is empty.
    socket.writeAndFlush(Unpooled.wrappedBuffer(reply.toArray()));
    if (function == null || !call.group().equals(reply.group())) {
      socket.close();
      return;
    }
    if (tls != null) {
      socket.pipeline().addLast(tls.accepted(socket));
    }
    new Answering(socket, function).begin();
  }

  private boolean hasRoomFor(int bytes) {
    return admitted.stream().mapToLong(it -> it.bytes).sum() + bytes <= MAX_BYTES;
  }

  private final class Answering extends InquiryEnd {
    private final Channel channel;
    private final BiFunction<Integer, byte[], CompletableFuture<byte[]>> function;
    private int from; // 0 until the caller is admitted
    private int bytes;
    private boolean isAsked;
    private boolean isOver;

    Answering(Channel channel, BiFunction<Integer, byte[], CompletableFuture<byte[]>> function) {
      super(InquiryDesk.this.port);
      this.channel = channel;
      this.function = function;
    }

    void begin() {
      channel.pipeline().addLast(this);
      Future<?> deadline = port.listeningLoop().schedule(timeoutMillis(), this::timeOut);
      channel
          .closeFuture()
          .addListener(
              closed -> {
                deadline.cancel(false);
                admitted.remove(this);
              });
    }

    private void timeOut() {
      String detail = "no handshake within " + timeoutMillis() + " ms";
      broken(
          new CloseReason(
              from == 0 ? CloseReason.Kind.HANDSHAKE_TIMEOUT : CloseReason.Kind.LOST, detail));
    }

    @Override
    void received(Channel socket, byte[] body) throws MalformedFrameException {
      if (from == 0) {
        judge(Inquiry.read(body));
      } else if (isAsked || body.length != bytes) {
        throw new MalformedFrameException("a question that it has not announced");
      } else {
        isAsked = true;
        reader.limit(0);
        function
            .apply(from, body)
            .whenComplete((answer, failure) -> port.listeningLoop().execute(() -> send(answer)));
      }
    }

    private void judge(Inquiry inquiry) {
      HostNames names = port.names();
      Member self = names.self();
      X509Certificate certificate = certificateOn(channel);
      if (!inquiry.cluster().equals(port.cluster())) {
        refuse(
            inquiry,
            Verdict.OTHER_CLUSTER,
            "it is for the cluster '%s', and this is '%s'; check the addresses of the caller"
                .formatted(inquiry.cluster(), port.cluster()));
      } else if (certificate != null && !belongsTo(certificate, NodeId.of(inquiry.from()))) {
        refuse(
            inquiry,
            Verdict.WRONG_CERTIFICATE,
            ("its certificate has expired or does not belong to that host, it names %s; give it"
                    + " one with the URI paxos://%s/%s, or add the host to the members")
                .formatted(CertificateNames.describe(certificate), port.cluster(), inquiry.from()));
      } else if (!inquiry.to().id().equals(self.id())) {
        refuse(
            inquiry,
            Verdict.OTHER_HOST,
            "it is for host %s, and this is host %s; check the addresses of the caller"
                .formatted(inquiry.to().id(), self.id()));
      } else if ((inquiry.isFleet() || names.isFleet()) && !names.isOwn(inquiry.to())) {
        // Member lists may spell an address differently, or name a proxy. A template may not.
        refuse(
            inquiry,
            Verdict.OTHER_ADDRESS,
            ("it is for %s, and this host is %s; unless the caller belongs to another cluster, give"
                    + " both the same fleet.address")
                .formatted(inquiry.to().address(), self.address()));
      } else if (admitted.size() >= MAX_OPEN
          || admitted.stream().filter(it -> it.from == inquiry.from()).count() >= MAX_PER_HOST
          || !hasRoomFor(inquiry.questionBytes())) {
        refuse(inquiry, Verdict.BUSY, "too many are open; check the load of this host");
      } else if (channel.isOpen()) {
        from = inquiry.from();
        bytes = inquiry.questionBytes();
        admitted.add(this);
        port.reception().identified(channel);
        reader.limit(bytes);
        channel.writeAndFlush(Inquiry.frame(Verdict.PROCEED.toArray()));
      }
    }

    /** A host that has been added may be known to the groups only, not yet to the settings. */
    private boolean belongsTo(X509Certificate certificate, NodeId host) {
      HostNames names = port.names();
      return !isExpired(certificate)
          && (names.isNamedBy(certificate, host, Optional.empty())
              || port.recordedNamesOf(host.value()).stream()
                  .anyMatch(name -> names.isNamedBy(certificate, host, Optional.of(name))));
    }

    private void refuse(Inquiry inquiry, Verdict verdict, String reason) {
      port.log()
          .warn(
              "inquiry " + verdict,
              "refuses an inquiry host=%s remote=%s reason=\"%s\""
                  .formatted(inquiry.from(), channel.remoteAddress(), reason));
      finish(verdict.toArray());
    }

    private void send(byte @Nullable [] answer) {
      if (isOver) {
        return;
      }
      if (answer != null && answer.length > SharedPort.MAX_INQUIRY_BYTES) {
        unexpected(new IllegalStateException("an answer of " + answer.length + " bytes"));
      } else if (answer != null && hasRoomFor(answer.length - bytes)) {
        bytes = answer.length;
        finish(answer);
      } else {
        abort(channel);
      }
    }

    private void finish(byte[] last) {
      isOver = true;
      channel.writeAndFlush(Inquiry.frame(last)).addListener(written -> abort(channel));
    }

    @Override
    boolean isOver() {
      return isOver;
    }

    @Override
    void broken(CloseReason reason) {
      CloseReason.Kind kind = reason.kind();
      if (!isOver && kind != CloseReason.Kind.LOST && kind != CloseReason.Kind.FAILED) {
        port.reception().report(channel, kind, reason.detail());
      }
      isOver = true;
      abort(channel);
    }
  }
}
