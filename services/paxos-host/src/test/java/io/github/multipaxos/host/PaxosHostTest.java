package io.github.multipaxos.host;

import static io.github.multipaxos.host.TestHosts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PaxosHostTest {

  @TempDir private Path root;

  @Test
  void servesItsOtherGroupsWhileSomeThrowHangAndFlood() throws IOException {
    try (TestHosts hosts =
        new TestHosts(root, 3)
            .found("main calm throws hangs hangs-2 hangs-3 floods", "max-pending-operations=64")) {
      assertThatThrownBy(() -> hosts.plus(1, "throws", Total.THROW)).isNotNull();
      List<CompletableFuture<Long>> flood = new ArrayList<>();
      for (String group : List.of("hangs", "hangs-2", "hangs-3", "floods")) {
        flood.add(hosts.node(1, group).propose(Total.HANG));
      }
      for (int i = 0; i < 1000; i++) {
        flood.add(hosts.node(1, "floods").propose(1L));
      }

      for (int id = 1; id <= 3; id++) {
        assertThat(hosts.plus(id, "calm", 1)).isEqualTo(id);
        assertThat(hosts.plus(id, "main", 1)).isEqualTo(id);
      }

      assertThat(flood).anyMatch(CompletableFuture::isCompletedExceptionally);
      assertThat(hosts.host(1).isRunning()).isTrue();
      await().until(() -> hosts.node(1, "throws").details().failure().isPresent());
      assertThatIllegalStateException().isThrownBy(() -> hosts.add(1, "throws"));
      hosts.release.complete(null);
      assertThat(hosts.plus(2, "hangs", 1)).isEqualTo(1);
      hosts.host(1).whenReady().join();
      assertThatThrownBy(hosts.host(1).changeMembers(to -> to.priority(1, 1))::join)
          .hasMessageContaining("[throws]: it has stopped");
    }
  }

  @Tag("full")
  @Test
  void takesOverALoneClusterHostByHostAndLetsItGoBackAndForward() throws IOException {
    try (TestHosts hosts = new TestHosts(root, 2)) {
      try (PaxosNode<Long, Long> two = lone(hosts, 2)) {
        try (PaxosNode<Long, Long> one = lone(hosts, 1)) {
          one.propose(1L).join();
        }
        hosts.start(1, "new main", "existing=true");
        assertThat(two.propose(1L).join()).isEqualTo(2);
      }
      hosts.start(2, "main new", "existing=true");
      assertThat(hosts.plus(2, "new", 5)).isEqualTo(5);

      hosts.stop(1);
      try (PaxosNode<Long, Long> one = lone(hosts, 1)) {
        assertThat(one.propose(1L).join()).isEqualTo(3);
      }
      hosts.start(1, "main new", "existing=true");

      assertThat(hosts.plus(1, "main", 1)).isEqualTo(4);
      assertThat(hosts.plus(1, "new", 1)).isEqualTo(6);
    }
  }

  private static PaxosNode<Long, Long> lone(TestHosts hosts, int id) throws IOException {
    Settings settings = hosts.loneSettings(id);
    return PaxosNode.builder(new Total(hosts.release), Codec.longs())
        .settings(settings)
        .log(FileLog.from(settings))
        .transport(NettyTransport.create(NettyOptions.defaults().with(settings)))
        .start();
  }

  @Test
  void refusesNamesThatCannotBeDirectoriesOrAreTaken() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1)) {
      PaxosHost host = hosts.start(1, "Orders " + "x".repeat(59));

      for (String name :
          new String[] {
            null,
            "",
            ".",
            "..",
            "a/b",
            "a\\b",
            "a b",
            "a.",
            "-a",
            "ü",
            "NUL",
            "com1.x",
            "Main",
            "x".repeat(60)
          }) {
        assertThatIllegalArgumentException()
            .as(name)
            .isThrownBy(() -> host.group(name))
            .withMessageContaining("name");
      }
      assertThatIllegalStateException()
          .isThrownBy(() -> hosts.add(1, "Orders"))
          .withMessageContaining("already");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> hosts.add(1, "orders"))
          .withMessageContaining("letter case");
      hosts.start(1, "");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> hosts.add(1, "orders"))
          .withMessageContaining("letter case");
    }
  }

  @Test
  void refusesAGroupBeyondTheLimit() {
    Replicas replicas = new Replicas();
    IntStream.range(0, PaxosHost.MAX_GROUPS).forEach(it -> replicas.reserve("g" + it));

    assertThatIllegalStateException()
        .isThrownBy(() -> replicas.requireFree("more"))
        .withMessageContaining("at most 1024 groups");
    replicas.remove("g0");
    replicas.reserve("more");
  }

  @Test
  void reportsTheSettingsOfAGroupThatIsNeverStarted() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1)) {
      PaxosHost host =
          hosts.start(1, "My_Orders", "groups.my-orders.tick=20ms", "groups.ordres.tick=20ms");

      assertThat(host.warnings()).singleElement().asString().contains("[groups.ordres.tick]");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> hosts.start(1, "", "groups.a.tick=soon"))
          .withMessageContaining("groups.a.tick");
    }
  }

  @Test
  void endsTheWaitOfTheApplicationWhenItsMainGroupFails() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 1).found("main a")) {
      assertThatThrownBy(() -> hosts.plus(1, "main", Total.THROW)).isNotNull();

      assertThat(hosts.host(1).awaitStop()).get().asString().contains("'main' has stopped");
      assertThatThrownBy(hosts.host(1).whenReady()::join)
          .hasCauseInstanceOf(RejectedException.class);
      assertThat(hosts.plus(1, "a", 1)).isEqualTo(1);
    }
  }

  @Test
  void closesFromACallbackAndRefusesLaterGroups() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 1).found("a")) {
      PaxosHost host = hosts.host(1);
      CompletableFuture<Void> closing = hosts.node(1, "a").propose(Total.HANG).thenRun(host::close);

      hosts.release.complete(null);

      closing.join();
      assertThat(host.awaitStop()).isEmpty();
      assertThatIllegalStateException()
          .isThrownBy(() -> hosts.add(1, "b"))
          .withMessageContaining("has stopped");
      hosts.start(1, "a"); // the port and the directory are free
    }
  }
}
