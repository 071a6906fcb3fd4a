package io.github.multipaxos.transport.netty.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer that has begun a handshake, while the threads for expensive steps are busy. */
class BoundedSslHandlerTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();

  @TempDir private Path directory;
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Queue<Runnable> steps = new ArrayDeque<>();
  private BoundedSslHandler handler;

  @BeforeEach
  void beginHandshake() throws Exception {
    Credentials credentials =
        RotatingCredentials.read(AUTHORITY.write(directory, AUTHORITY.issue("orders", 1)))
            .current();
    handler = new BoundedSslHandler(credentials.server().build(), channel, steps::add);
    channel.pipeline().addLast(handler);
    EmbeddedChannel client =
        new EmbeddedChannel(credentials.client().build().newHandler(channel.alloc()));
    channel.writeInbound(client.<ByteBuf>readOutbound());
    client.close();
    assertThat(steps).hasSize(1);
  }

  @AfterEach
  void close() {
    channel.close();
  }

  @Test
  void closesAConnectionOnWhichTooMuchArrives() {
    int chunk = 1 << 14;
    for (int sent = 2 * chunk; sent <= BoundedSslHandler.MAX_HANDSHAKE_BYTES; sent += chunk) {
      channel.writeInbound(Unpooled.wrappedBuffer(new byte[chunk]));
    }
    assertThat(channel.isOpen()).isTrue();

    ByteBuf last = Unpooled.wrappedBuffer(new byte[chunk]);
    assertThatThrownBy(() -> channel.writeInbound(last)).isInstanceOf(SSLException.class);
    assertThat(channel.isOpen()).isFalse();
    assertThat(last.refCnt()).isZero();
  }

  @Test
  void closesAtOnceAndSkipsTheStepsThatAreLeft() {
    channel.close();

    assertThat(channel.isOpen()).isFalse();
    steps.remove().run();
    assertThat(handler.engine().getDelegatedTask()).isNotNull(); // no thread has taken it
  }
}
