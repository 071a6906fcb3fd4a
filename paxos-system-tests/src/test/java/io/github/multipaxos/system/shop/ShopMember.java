package io.github.multipaxos.system.shop;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** A process of the shop. Its arguments: release, id, members, directory and client port. */
public final class ShopMember {

  static final String READY = "the member is ready";

  private ShopMember() {}

  public static void main(String[] args) throws Exception {
    PaxosConfig config =
        PaxosConfig.builder().upgradeDelay(Duration.ofMillis(500)).snapshotBytes(64 << 10).build();
    Consumer<PaxosNode.Builder<?, ?>> options =
        node ->
            node.self(Integer.parseInt(args[1]))
                .members(args[2])
                .config(config)
                .log(FileLog.in(Path.of(args[3])))
                .transport(
                    NettyTransport.create(
                        NettyOptions.builder().maxReconnect(Duration.ofMillis(100)).build()));
    Endpoint<?, ?, ?> endpoint =
        args[0].equals("old")
            ? Endpoint.start(OldShop.SERVICE, new OldShop(), options)
            : Endpoint.start(NewShop.SERVICE, new NewShop(), options);
    ClientServer.builder(endpoint).bind("127.0.0.1").port(Integer.parseInt(args[4])).start();
    endpoint.node().whenReady().get();
    System.out.println(READY);
    endpoint.node().awaitStop();
    System.exit(1);
  }
}
