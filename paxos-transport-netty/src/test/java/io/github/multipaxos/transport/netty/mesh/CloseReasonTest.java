package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class CloseReasonTest {

  @Test
  void knowsAResetOfTheJdkByItsText() {
    assertThat(CloseReason.isReset(new SocketException("Connection reset"))).isTrue();
    assertThat(CloseReason.isReset(new SocketException("Network is unreachable"))).isFalse();
  }

  @Test
  void knowsAResetOfEpollByItsNumber() {
    assumeTrue(Epoll.isAvailable());

    assertThat(CloseReason.isReset(failure("any words", Errors.ERRNO_ECONNRESET_NEGATIVE)))
        .isTrue();
    assertThat(CloseReason.isReset(failure("Connection reset", Errors.ERRNO_EPIPE_NEGATIVE)))
        .isFalse();
  }

  private static Throwable failure(String method, int errno) {
    return Errors.newIOException(method, errno);
  }
}
