package io.github.multipaxos.system.loaders;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.failure.TimerPolls;
import io.github.multipaxos.node.state.hash.ResultHash;
import io.github.multipaxos.replica.FurtherGroup;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.loop.LoopGroup;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that brings the library in its own class loader leaves nothing behind. */
class RedeploymentIT {

  @TempDir private Path directory;

  @Test
  void collectsTheLoaderInSpiteOfCachesAndThreadLocals() throws Exception {
    deploy(Caches.class);
  }

  @Test
  @Tag("full")
  void collectsTheLoaderOfAMemberAndItsClients() throws Exception {
    deploy(Member.class);
  }

  private void deploy(Class<?> application) throws Exception {
    Jvm jvm = Jvm.small(256).add("-XX:SoftRefLRUPolicyMSPerMB=0").main(Container.class);
    try (Site site = Site.in(directory)) {
      site.launch("container", jvm.add(application.getName(), directory)).awaitSuccess();
    }
  }

  /** Uses what stores values in threads or classes of the JDK, and starts no thread. */
  public static final class Caches {
    record Guests(List<String> names) {}

    private Caches() {}

    public static void run(Path unused) {
      LoopGroup.socket();
      ByteBufAllocator.DEFAULT.isDirectBufferPooled();
      FastThreadLocal.destroy();
      ResultHash.of(true, true).hash(Optional.of(List.of(true)));
      var unusedView = CborState.of(Guests.class).view(new Guests(List.of("ann")), 10);
      TimerPolls.onPoll(true);
      StoredResults.current().setRepeated(true);
    }
  }

  /** Starts a member with all its ports twice, so that it also replays its log. */
  public static final class Member {
    private static final Duration LONG = Duration.ofMinutes(1);

    private Member() {}

    public static void run(Path data) throws Exception {
      for (int start = 0; start < 2; start++) {
        serve(data);
      }
      CompletableFuture<Boolean> retried = new CompletableFuture<>();
      RetryTimer.SYSTEM.after(1, () -> retried.complete(true));
      retried.get();
    }

    private static void serve(Path data) throws Exception {
      int status = Loopback.freePort();
      String clients = "127.0.0.1:" + Loopback.freePort();
      Settings settings =
          Settings.of(
              Map.of(
                  "id",
                  1,
                  "members",
                  Loopback.members(1),
                  "data",
                  data.resolve("member"),
                  "operation-timeout",
                  "1m",
                  "serve.listen",
                  clients,
                  "status.listen",
                  "127.0.0.1:" + status,
                  "status.rows",
                  true));
      var patient = ClientOptions.defaults().withTimeout(LONG).withTtl(LONG);
      var group = FurtherGroup.of("coordination", (name, own) -> Coordination.start(own));
      try (var member = Replica.builder(new Names()).settings(settings).group(group).start();
          var locks = group.get();
          var remote =
              RemoteClient.builder(new Names().service()).seeds(clients).options(patient).start()) {
        member.whenReady().get();
        member
            .client()
            .call(new Names.Add("ann"), CallOptions.defaults().withKey("key", LONG))
            .get();
        remote.call(new Names.Add("bob")).get();
        assertThat(remote.call(new Names.All()).get()).containsExactly("ann", "bob");
        locks.lock("billing").acquire(LONG).get().orElseThrow().close();
        locks.config(Codec.strings()).put("rate", "5").get();
        member.node().snapshot().get();
        member.propose(new Names.Add("ann")).get();
        for (String path : List.of("/metrics", "/tables/names/rows")) {
          assertThat(get(status, path)).contains(" 200 ");
        }
      }
    }
  }

  /** The JDK's HTTP clients would keep the loader themselves. */
  static String get(int port, String path) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request = "GET " + path + " HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  static final class Names extends TableMachine<Names.State, Names.Request, Object> {
    record State(Table<String, Boolean> names) {}

    sealed interface Request {}

    record Add(String name) implements Request, Command<Names, Optional<Boolean>> {
      @Override
      public Optional<Boolean> applyTo(Names machine, Moment at) {
        return Optional.ofNullable(machine.state().names().put(name, true));
      }
    }

    record All() implements Request, Query<State, List<String>> {
      @Override
      public List<String> readFrom(State state, Moment at) {
        return List.copyOf(state.names().keySet());
      }
    }
  }
}
