package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenAddressTest {

  private static final NettyOptions TRUSTED = NettyOptions.defaults().onTrustedNetwork();

  private static Member member(String host) {
    return new Member(NodeId.of(1), host, 7001);
  }

  private static InetAddress[] parse(String addresses) throws UnknownHostException {
    if (addresses.isEmpty()) {
      throw new UnknownHostException();
    }
    String[] each = addresses.split(" ", -1);
    InetAddress[] parsed = new InetAddress[each.length];
    for (int i = 0; i < each.length; i++) {
      parsed[i] = InetAddress.getByName(each[i]);
    }
    return parsed;
  }

  private static List<InetSocketAddress> ofName(String host, String addresses) throws IOException {
    return ListenAddress.of(
        member(host), List.of(), TRUSTED, name -> parse(addresses), Duration.ZERO);
  }

  @ParameterizedTest
  @ValueSource(strings = {"host-a", "unknown.invalid", "10.0.0.1", "fd00::1"})
  void isOnAllInterfacesWithTls(String host) throws IOException {
    Path file = Path.of("unread");
    NettyOptions options = NettyOptions.defaults().withTls(Tls.fromPem(file, file, file));

    assertThat(ListenAddress.of(member(host), List.of(), options))
        .containsExactly(new InetSocketAddress(7001));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.1.1", "::1", "localhost"})
  void isOnTheLoopbackInterfaceIfPeersAreToldToConnectThere(String host) throws IOException {
    assertThat(ListenAddress.of(member(host), List.of(), NettyOptions.defaults()))
        .containsExactly(new InetSocketAddress(host, 7001));
  }

  @Test
  void isEachAddressOfTheMembersNameInPlainText() throws IOException {
    assertThat(ofName("host-a", "127.0.0.2 127.0.0.3 127.0.0.2"))
        .containsExactly(
            new InetSocketAddress("127.0.0.2", 7001), new InetSocketAddress("127.0.0.3", 7001));
  }

  @ParameterizedTest
  @CsvSource({
    "203.0.113.7, 203.0.113.7, 203.0.113.7 is not an address of this machine",
    "host-a, 203.0.113.7, 203.0.113.7 is not an address of this machine",
    "host-a, '', unknown host",
    "host-a, 127.0.1.1, that name means 127.0.1.1",
    "host-a, 203.0.113.7 127.0.0.1, that name means 127.0.0.1"
  })
  void refusesAnAddressAtWhichNoPeerWouldReachThisMachine(
      String host, String addresses, String reason) {
    assertThatIOException()
        .isThrownBy(() -> ofName(host, addresses))
        .withMessageContainingAll(host + ":7001", reason, "set listen");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void takesANameOfLoopbackOnlyIfNoMemberIsOnAnotherMachine(boolean isListenSet)
      throws IOException {
    Member self = member("db-1");
    List<Member> members = List.of(self, new Member(NodeId.of(2), "db-2", 7001));
    var own =
        new InetSocketAddress(InetAddress.getByAddress("db-1", new byte[] {127, 0, 0, 1}), 7001);
    NettyOptions options = isListenSet ? NettyOptions.builder().listen(own).build() : TRUSTED;
    Function<String, Resolver.Lookup> peerAt =
        peer -> name -> parse(name.equals("db-1") ? "127.0.0.1" : peer);

    for (String peer : List.of("127.0.0.2", "")) {
      assertThat(ListenAddress.of(self, members, options, peerAt.apply(peer), Duration.ZERO))
          .containsExactly(own);
    }
    assertThatIOException()
        .isThrownBy(
            () ->
                ListenAddress.of(
                    self, members, options, peerAt.apply("203.0.113.7"), Duration.ZERO))
        .withMessageContainingAll("db-1:7001", "that name means 127.0.0.1", "set listen");
  }

  @Test
  void isOnLoopbackBehindAProxyOnTheSameMachine() throws IOException {
    var local = new InetSocketAddress("127.0.0.1", 9001);
    List<Member> members = List.of(new Member(NodeId.of(2), "203.0.113.7", 7001));

    assertThat(
            ListenAddress.of(member("db-1"), members, NettyOptions.builder().listen(local).build()))
        .containsExactly(local);
  }

  @Test
  void waitsForTheNameOfANewPod() throws IOException {
    Queue<String> answers = new ArrayDeque<>(List.of("", "203.0.113.7", "127.0.0.2"));

    assertThat(
            ListenAddress.of(
                member("pod"),
                List.of(),
                TRUSTED,
                name -> parse(answers.remove()),
                Duration.ofDays(1)))
        .containsExactly(new InetSocketAddress("127.0.0.2", 7001));
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.1, 0, 7001", "10.0.0.1, 9001, 9001", "0.0.0.0, 0, 7001"})
  void isWhatTheOptionsSay(String host, int given, int port) throws IOException {
    NettyOptions options =
        NettyOptions.builder().listen(new InetSocketAddress(host, given)).build();

    assertThat(ListenAddress.of(member("host-a"), List.of(), options.onTrustedNetwork()))
        .containsExactly(new InetSocketAddress(host, port));
  }

  @Test
  void opensAlsoTheAddressThatItsNameGetsLater() throws Exception {
    int port = Loopback.freePort();
    var old = List.of(new InetSocketAddress("127.0.0.1", port));
    var next = new InetSocketAddress("127.0.0.2", port);
    var lookups = new AtomicInteger();
    AddressWatch.Source name =
        () -> {
          if (lookups.incrementAndGet() == 1) {
            throw new IOException("unknown host");
          }
          return List.of(next);
        };
    EventLoops loops = EventLoops.open("listening", Duration.ZERO, error -> {});
    try {
      Channel first =
          ServerSockets.bind(
              loops,
              old,
              Optional.of(name),
              Duration.ofMillis(1),
              1,
              NodeId.of(1),
              Network.newLog(),
              it -> {});

      await().until(() -> lookups.get() > 2);

      new Socket(next.getAddress(), port).close();
      first.close().sync();
    } finally {
      loops.close();
    }
  }

  @Test
  void opensAndClosesAllItsAddresses() throws Exception {
    int port = Loopback.freePort();
    var second = new InetSocketAddress("127.0.0.2", port);
    var both = List.of(new InetSocketAddress("127.0.0.1", port), second);
    EventLoops loops = EventLoops.open("listening", Duration.ZERO, error -> {});
    try {
      Channel first =
          ServerSockets.bind(
              loops,
              both,
              Optional.empty(),
              Duration.ZERO,
              1,
              NodeId.of(1),
              Network.newLog(),
              it -> {});
      new Socket(second.getAddress(), port).close();

      first.close().sync();
      first.eventLoop().schedule(() -> {}, 1, TimeUnit.MILLISECONDS).sync();

      assertThatIOException().isThrownBy(() -> new Socket(second.getAddress(), port).close());
    } finally {
      loops.close();
    }
  }
}
