package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.transport.netty.credentials.CertificateNames;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One {@link Inquiry} of this host. It logs no failure of the peer: the caller repeats it every
 * second, and shows the reason.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write ends in channelInactive
final class Asking extends InquiryEnd {

  /** What is awaited. It gives the reason, because the texts of sockets vary for one cause. */
  private enum Stage {
    ADDRESS("its name is unknown"),
    SOCKET("it is not reachable"),
    PREFACE("it ends the call like a node without groups, or like a proxy of a host that is down"),
    VERDICT("it ends the handshake, and may refuse the certificate of this host; see its log"),
    ANSWER("it takes the question, but gives no answer; see its log");

    private final String failure;

    Stage(String failure) {
      this.failure = failure;
    }
  }

  private final Member host;
  private final CompletableFuture<byte[]> answer;
  private final EventLoops loops;
  private final ByteBuf unread = Unpooled.buffer(0); // on the heap: needs no release
  private byte[] question;
  private Stage stage = Stage.ADDRESS;
  private boolean isIntroduced;
  private @Nullable Channel channel;
  private @Nullable Future<?> deadline;

  Asking(HostPort port, Member host, byte[] question, CompletableFuture<byte[]> answer) {
    super(port);
    this.host = host;
    this.question = question;
    this.answer = answer;
    this.loops = port.listeningLoop();
  }

  void begin() {
    if (isOver()) {
      return;
    }
    deadline = loops.schedule(timeoutMillis(), this::timeOut);
    port.resolver()
        .resolve(host.host())
        .whenComplete((addresses, failure) -> loops.execute(() -> resolved(addresses)));
  }

  private void timeOut() {
    boolean isMute = stage == Stage.PREFACE || stage == Stage.VERDICT;
    giveUp(isMute ? "it accepts the connection, but does not answer in time" : stage.failure);
  }

  private void resolved(InetAddress @Nullable [] addresses) {
    if (addresses == null) {
      giveUp(stage.failure);
      return;
    }
    stage = Stage.SOCKET;
    List<InetAddress> left = new ArrayList<>(List.of(addresses));
    Collections.shuffle(left); // or a silent one could use up the time of every inquiry
    connect(left);
  }

  private void connect(List<InetAddress> left) {
    if (left.isEmpty() || isOver()) {
      giveUp(stage.failure);
      return;
    }
    int millis = (int) port.options().connectTimeout().toMillis();
    ChannelFuture socket =
        new Bootstrap()
            .group(loops.loop())
            .channel(loops.client())
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
            .option(ChannelOption.TCP_NODELAY, true)
            .handler(Connections.pipeline(pipeline -> channel = pipeline.channel()))
            .connect(left.remove(0), host.port());
    socket.addListener(
        done -> {
          if (done.isSuccess()) {
            port.closeAtTheEnd(socket.channel());
            stage = Stage.PREFACE;
            socket.channel().pipeline().addLast(this);
            socket.channel().writeAndFlush(Unpooled.wrappedBuffer(preface().toArray()));
          } else { // Netty reports on a thread of its own that it cannot create a socket
            loops.execute(() -> connect(left));
          }
        });
  }

  private Preface preface() {
    return Preface.inquiry(Preface.INQUIRY, port.tls() != null);
  }

  @Override
  void read(Channel socket, ByteBuf bytes) throws MalformedFrameException {
    if (stage != Stage.PREFACE) {
      super.read(socket, bytes);
    } else if (isOver() || !Preface.mayBegin(unread.writeBytes(bytes))) {
      giveUp(stage.failure);
    } else {
      Preface reply = Preface.read(unread);
      if (reply != null) {
        replied(socket, reply);
      }
    }
  }

  private void replied(Channel socket, Preface reply) throws MalformedFrameException {
    TlsSockets tls = port.tls();
    if (reply.kind() == Preface.UNKNOWN_GROUP) {
      giveUp("it is starting");
    } else if (reply.equals(Preface.inquiry(Preface.ACCEPTED, tls == null))) {
      giveUp("only one of the two hosts uses TLS; start all with TLS, or none");
    } else if (!reply.equals(Preface.inquiry(Preface.ACCEPTED, tls != null))
        || unread.isReadable()) {
      throw new MalformedFrameException("an answer that does not fit the call");
    } else if (tls == null) {
      stage = Stage.VERDICT;
      introduce(socket);
    } else {
      stage = Stage.VERDICT;
      socket.pipeline().addFirst(tls.dialled(socket));
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent completed && completed.isSuccess()) {
      try {
        introduce(context.channel());
      } catch (RuntimeException e) { // from the application's rule for names
        unexpected(e);
      }
    } else {
      super.userEventTriggered(context, event);
    }
  }

  private void introduce(Channel socket) {
    HostNames names = port.names();
    X509Certificate certificate = certificateOn(socket);
    if (certificate != null && isExpired(certificate)) {
      giveUp("its certificate has expired; replace it, or check the clocks");
    } else if (certificate != null
        && !names.isNamedBy(certificate, host.id(), Optional.of(host.host()))) {
      giveUp(
          "its certificate does not belong to host %s of cluster '%s', it names %s"
              .formatted(host.id(), port.cluster(), CertificateNames.describe(certificate)));
    } else {
      int self = names.self().id().value();
      Inquiry inquiry = new Inquiry(port.cluster(), self, host, names.isFleet(), question.length);
      isIntroduced = true;
      socket.writeAndFlush(Inquiry.frame(inquiry.toArray()));
    }
  }

  @Override
  void received(Channel socket, byte[] body) throws MalformedFrameException {
    if (!isIntroduced) { // nothing counts before the certificate has been checked
      throw new MalformedFrameException("a frame before the end of the handshake");
    }
    if (stage == Stage.ANSWER) {
      answer.complete(body);
      end();
      return;
    }
    Inquiry.Verdict verdict = Inquiry.Verdict.read(body);
    if (verdict == Inquiry.Verdict.PROCEED) {
      stage = Stage.ANSWER;
      reader.limit(SharedPort.MAX_INQUIRY_BYTES);
      socket.writeAndFlush(Inquiry.frame(question));
    } else {
      giveUp(verdict.reason());
    }
  }

  @Override
  boolean isOver() {
    return answer.isDone();
  }

  @Override
  void broken(CloseReason reason) {
    giveUp(
        switch (reason.kind()) {
          case MALFORMED -> "it sends something else than an answer; check the address";
          // The rest of the text quotes the JDK.
          case REFUSED -> reason.detail().replaceFirst("(?s) \\(.*", "");
          case FAILED -> reason.detail();
          default -> stage.failure;
        });
  }

  private void giveUp(String reason) {
    if (!isOver()) {
      answer.completeExceptionally(new IOException(reason));
    }
    end();
  }

  private void end() {
    question = new byte[0]; // a lookup that hangs keeps this object
    if (deadline != null) {
      deadline.cancel(false);
    }
    if (channel != null) {
      abort(channel);
    }
  }
}
