package io.github.multipaxos.host;

import static io.github.multipaxos.host.TestHosts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Levels;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The features of a lone node, in groups that run on the shared threads. */
@Tag("full")
class FeaturesTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private Path root;

  @Test
  void sessionsTimersAndWatchesWorkBesideAnotherStateMachine() throws IOException {
    try (TestHosts hosts = new TestHosts(root, 2).found("main");
        Coordination one = Coordination.start(hosts.host(1).group("locks"));
        Coordination two = Coordination.start(hosts.host(2).group("locks"))) {
      hosts.host(2).whenReady().join();
      List<Boolean> seen = new CopyOnWriteArrayList<>();
      Config<String> config = one.config(Codec.strings());
      config.put("rate", "5").join();
      two.config(Codec.strings()).watch("rate", (key, value) -> seen.add(value.isPresent()));
      await().until(() -> seen.contains(true));

      config.expiringAfter(Duration.ofMillis(50)).put("rate", "6").join();
      Permit held = one.lock("job").acquire(LONG).join().orElseThrow();
      CompletableFuture<Optional<Permit>> next = two.lock("job").acquire(LONG);
      held.close();

      assertThat(next.join().orElseThrow().token()).isGreaterThan(held.token());
      await().until(() -> seen.contains(false));
      assertThat(hosts.plus(2, "main", 1)).isEqualTo(1);
    }
  }

  @Test
  void stateOnDiskReachesANewHostAndABackup() throws IOException {
    try (TestHosts hosts = new TestHosts(root, 1)) {
      PaxosNode<String, String> first = start(hosts.start(1, ""), new Words(root.resolve("one")));
      for (String word : List.of("a", "b", "c")) {
        first.propose(word).join();
        first.snapshot().join();
      }
      long slot = first.backup(root.resolve("words.backup")).join();
      Words words = new Words(root.resolve("two"));
      PaxosNode<String, String> second = start(hosts.start(2, ""), words);

      hosts.change(1, to -> to.add(2, hosts.address(2)));

      second.whenReady().join();
      assertThat(second.read(Consistency.LINEARIZABLE, words::all).join())
          .containsExactly("a", "b", "c");
      assertThat(second.details().snapshotSlot()).isPositive();
      assertThat(slot).isGreaterThanOrEqualTo(3);
    }
  }

  @Test
  void oneChangeUpgradesAllGroups() throws IOException {
    int next = Versions.NEWEST_LEVEL + 1;
    try (VirtualHosts hosts = new VirtualHosts(root, 2)) {
      hosts.driver.serveAt(Levels.upTo(next));
      hosts.found("main a", "upgrade-delay=0");
      assertThat(hosts.node(1, "a").details().members().versions().level()).isLessThan(next);
      for (String group : List.of("main", "a")) {
        hosts.until(
            () ->
                List.of(1, 2).stream()
                    .map(it -> hosts.node(it, group).details().supported().values())
                    .anyMatch(
                        all -> all.size() == 2 && all.stream().allMatch(it -> it.level() == next)));
      }

      hosts.change(1, to -> to.upgrade());

      assertThat(hosts.host(1).groups().values())
          .extracting(it -> it.details().members().versions().level())
          .containsExactly(next, next);
    }
  }

  private static PaxosNode<String, String> start(PaxosHost host, Words words) throws IOException {
    PaxosNode.Builder<String, String> node =
        PaxosNode.builder(words, Codec.strings()).diskState(words);
    host.group("words").accept(node);
    return node.start();
  }

  /** A set of words, each of which is a file. */
  private record Words(Path home) implements StateMachine<String, String>, DiskState {

    List<String> all() {
      try {
        return HostDirectory.namesIn(home).stream().sorted().toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String apply(String word, Moment at) {
      try {
        Files.writeString(Files.createDirectories(home).resolve(word), word);
        return word;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Snapshot snapshot() {
      return Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public void linkInto(Path directory) throws IOException {
      link(home, directory);
    }

    @Override
    public void restoreFrom(Path directory) throws IOException {
      for (String word : all()) {
        Files.delete(home.resolve(word));
      }
      link(directory, Files.createDirectories(home));
    }

    private static void link(Path from, Path to) throws IOException {
      for (String word : HostDirectory.namesIn(from)) {
        DiskState.linkOrCopy(from.resolve(word), to.resolve(word));
      }
    }
  }
}
