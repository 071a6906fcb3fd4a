package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member does not listen on a name that means loopback if its peer is on another machine. */
class UnreachableNameTest {

  private static final String MEMBERS = "1=203.0.113.7:7001,2=db-2:7001";

  @TempDir private Path data;

  private static NettyOptions onLoopback() throws IOException {
    InetAddress own = InetAddress.getByAddress("db-2", new byte[] {127, 0, 0, 1});
    return NettyOptions.builder().listen(new InetSocketAddress(own, 7001)).build();
  }

  @Test
  void refusesToStartANode() throws IOException {
    var node =
        PaxosNode.builder(new Total(new CompletableFuture<>()), Codec.longs())
            .self(2)
            .members(MEMBERS)
            .log(FileLog.in(data))
            .transport(NettyTransport.create(onLoopback()));

    assertThatIOException()
        .isThrownBy(() -> node.start().close())
        .withMessageContaining("that name means 127.0.0.1");
  }

  @Test
  void refusesToStartAHost() throws IOException {
    var host = PaxosHost.builder().self(2).members(MEMBERS).data(data).transport(onLoopback());

    assertThatIOException()
        .isThrownBy(() -> host.start().close())
        .withMessageContaining("that name means 127.0.0.1");
  }
}
