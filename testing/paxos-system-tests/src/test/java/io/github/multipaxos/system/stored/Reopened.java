package io.github.multipaxos.system.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.system.formats.Sample;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** An unpacked sample, and the members that run on it. */
final class Reopened implements AutoCloseable {

  static final Duration LONG = Duration.ofMinutes(1);

  static final Settings SETTINGS =
      Settings.of(
          Map.of(
              "operation-timeout", "1m",
              "max-reconnect", "50ms",
              "segment-bytes", "256KiB"));

  /** The clock of the writers began two hours earlier. Their keys last 30 days. */
  private static final Instant OPENED = Instant.parse("2027-01-01T02:00:00Z");

  private final InstantSource clock =
      InstantSource.offset(InstantSource.system(), Duration.between(Instant.now(), OPENED));
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private final Path directory;

  Reopened(String sample, Path directory) throws IOException {
    this.directory = directory;
    Sample.at(sample).unpackInto(directory);
  }

  /** Returns the path of a sample whose name ends with its last level, such as {@code hosts-14}. */
  static String sampleOf(String name) {
    return (name.endsWith("-15") ? "level-15" : "6a99f207") + "/directories/" + name + ".zip";
  }

  Path path(String name) {
    return directory.resolve(name);
  }

  List<String> lines(String name) throws IOException {
    return Files.readAllLines(path(name));
  }

  InstantSource clock() {
    return clock;
  }

  /** Configures the plain node whose directory is {@code CLUSTER-ID}. */
  <C, R> PaxosNode.Builder<C, R> place(
      PaxosNode.Builder<C, R> node, String cluster, int id, Members members) {
    Settings settings = Settings.of(Map.of("data", path(cluster + "-" + id))).or(SETTINGS);
    return node.settings(settings)
        .cluster(cluster)
        .self(id)
        .members(members)
        .existing()
        .wallClock(clock)
        .log(FileLog.from(settings))
        .transport(NettyTransport.create(NettyOptions.defaults().with(settings)));
  }

  /** Restores a backup as the cluster {@code restored}, into the directory {@code to}. */
  void restore(String backup, String to, String... options) {
    var words =
        Stream.of("restore", path(backup).toString(), "--cluster=restored", "--to=" + path(to));
    assertThat(
            Commands.paxos()
                .execute(Stream.concat(words, Stream.of(options)).toArray(String[]::new)))
        .isZero();
  }

  void closeLater(Runnable closer) {
    closers.push(closer);
  }

  @Override
  public void close() {
    while (!closers.isEmpty()) {
      closers.pop().run();
    }
  }

  static ConditionFactory patiently() {
    return await().atMost(LONG).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
  }

  /** Brings the cluster to the newest level and to this command version, unless it has them. */
  static void upgrade(PaxosNode<?, ?> node, int commandVersion) {
    Versions newest = new Versions(Versions.NEWEST_LEVEL, commandVersion);
    patiently()
        .untilAsserted(
            () -> {
              if (!node.details().members().versions().equals(newest)) {
                assertThat(node.changeMembers(MembershipEdit::upgrade)).succeedsWithin(LONG);
              }
              assertThat(node.details().members().versions()).isEqualTo(newest);
            });
  }
}
