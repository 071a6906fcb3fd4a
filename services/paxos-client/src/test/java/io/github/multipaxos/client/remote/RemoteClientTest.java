package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.Site.get;
import static io.github.multipaxos.client.remote.Site.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.proto.Wire;
import io.netty.channel.Channel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The pom runs these with the oldest Netty and the newest protobuf too. */
@Isolated // looks at all threads
class RemoteClientTest {

  private final Site site = new Site();

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void runsWithTheLibrariesThatThePomAsksFor() {
    assertThat(placeOf(Channel.class)).contains(System.getProperty("netty.expected", ""));
    assertThat(placeOf(ByteString.class)).contains(System.getProperty("protobuf.expected", ""));
  }

  private static String placeOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation().toString();
  }

  @Test
  void proposesReadsAndWatches() throws Exception {
    var member = site.single();
    ClientServer server = site.own(ClientServer.builder(member).port(0).start());
    var client = site.client(server);
    Watcher watcher = Watcher.of(client, "count", Long.MAX_VALUE);

    assertThat(server.address().getAddress().isLoopbackAddress()).isTrue();
    assertThat(get(client.exec("add"))).isEqualTo("1");
    for (Consistency level :
        List.of(
            Consistency.LINEARIZABLE,
            Consistency.LEASE,
            Consistency.LOCAL,
            Consistency.atMostStale(Duration.ofSeconds(Long.MAX_VALUE)))) {
      assertThat(get(client.query(level, "get", Site.LONG)).value()).isEqualTo("1");
    }
    assertThat(watcher.events()).containsExactly("1");
    until(() -> server.connections() == 1 && server.watches() == 1);

    watcher.subscription().cancel();
    until(() -> server.watches() == 0);
    client.close();
    until(() -> server.connections() == 0 && get(member.sessions()) == 0);
  }

  @Test
  void carriesLargeValuesOverTls(@TempDir Path directory) throws Exception {
    Authority authority = new Authority(directory, "clients");
    ClientServer server = site.own(Site.server(site.single()).tls(authority.server()).start());
    var client = site.own(Site.to(server.port()).tls(authority.client("alice")).start());
    Watcher watcher = Watcher.of(client, "bulk", Long.MAX_VALUE);

    assertThat(get(client.exec("y".repeat(1_000_000)))).isEqualTo("1000000");
    assertThat(get(client.exec("big 1048576")).length()).isEqualTo(1 << 20);
    assertThat(get(client.query("big 1048576")).value().length()).isEqualTo(1 << 20);
    get(client.exec("events 3000 1000"));
    assertThat(watcher.events().size()).isEqualTo(3000);
  }

  /** Clients in other languages have these bytes built in. */
  @Test
  void understandsFramesWithFixedBytes() throws Exception {
    ClientServer server = site.serve(site.single());
    site.raw(server).welcomed(); // the server has found its quorum
    RawClient client = site.raw(server);

    client.write(RawClient.framed(HexFormat.of().parseHex("0a090801120574616c6c79")));
    assertThat(client.next().getWelcome().getVersion()).isEqualTo(1);
    client.write(RawClient.framed(HexFormat.of().parseHex("120d080910b0ea014a051a03676574")));

    Wire.ToClient.Builder reply = client.next().toBuilder();
    reply.getReplyBuilder().setSlot(4);
    assertThat(HexFormat.of().formatHex(reply.build().toByteArray()))
        .isEqualTo("1207080910041a0130");
  }

  @Test
  void leavesNoThread() throws Exception {
    get(site.client(site.serve(site.single())).query("get"));
    assertThat(threads()).contains("paxos-client-io", "paxos-client-server");

    site.close();

    until(
        () ->
            threads().stream().noneMatch(it -> it.matches("paxos-client-(io|server|resolver).*")));
  }

  private static List<String> threads() {
    return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
  }
}
