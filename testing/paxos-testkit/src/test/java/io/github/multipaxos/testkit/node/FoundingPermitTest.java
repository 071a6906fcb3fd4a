package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.proxy.Decorator;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule N16: a cluster is founded only by a file that an operator has created. */
class FoundingPermitTest {

  @TempDir private Path root;
  private DrivenCluster<Long, Long> cluster;
  private List<Integer> ids;
  private Consumer<PaxosNode.Builder<Long, Long>> options = it -> {};

  private static final class Total implements StateMachine<Long, Long> {
    private long total;

    @Override
    public Long apply(Long amount, Moment at) {
      total += amount;
      return total;
    }

    @Override
    public Snapshot snapshot() {
      long captured = total;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }
  }

  /** A log in memory that names a real file. */
  static final class LogWithFile extends Decorator<DurableLog> {
    private final Path file;

    LogWithFile(DurableLog log, Path file) {
      super(log);
      this.file = file;
    }

    public Optional<Path> foundingFile() {
      return Optional.of(file);
    }
  }

  private Path file(int id) {
    return root.resolve("new-cluster-" + id);
  }

  private void prepare(int size) {
    cluster = new DrivenCluster<>(size, id -> PaxosNode.builder(new Total(), Codec.longs()));
    ids = IntStream.rangeClosed(1, size).boxed().toList();
  }

  private void start(int id) {
    cluster.kill(id);
    DurableLog log = cluster.driver().newLog(id, cluster.disk(id));
    cluster.start(id, options.andThen(it -> it.log(new LogWithFile(log, file(id)).proxy())));
  }

  private NodeHealth health(int id) {
    return cluster.node(id).details().health();
  }

  private long add(int id, long amount) {
    cluster.node(id).whenReady().join();
    return cluster.node(id).propose(amount).join();
  }

  private void found(int size) throws IOException {
    prepare(size);
    Files.createFile(file(1));
    ids.forEach(this::start);
    add(1, 100);
  }

  private MemoryDisk mount(int id, MemoryDisk disk) {
    cluster.kill(id);
    return cluster.swapDisk(id, disk);
  }

  private void assertAllWait() {
    cluster.advance(ofSeconds(15));
    for (int id : ids) {
      assertThat(cluster.node(id).details().chosenSlot()).isZero();
      assertThat(health(id).isLive()).isTrue();
      assertThat(health(id).isReady()).isFalse();
      assertThat(health(id).reasons())
          .singleElement()
          .asString()
          .contains("volume is mounted", "create the empty file " + file(id));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 1", "3, 3", "5, 2"})
  void waitsUntilOneMemberHasTheFileAndDeletesIt(int size, int founder) throws IOException {
    prepare(size);
    ids.forEach(this::start);
    assertAllWait();
    assertThatThrownBy(() -> cluster.node(1).propose(1L).join())
        .hasMessageContaining("waits for an operator");

    Files.createFile(file(founder));

    ids.forEach(id -> assertThat(add(id, 1)).isEqualTo((long) id));
    ids.forEach(id -> assertThat(health(id).reasons()).isEmpty());
    assertThat(root).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void foundsNothingWithoutItsVolumesAndReturnsWithThem(int size) throws IOException {
    found(size);

    List<MemoryDisk> volumes = ids.stream().map(id -> mount(id, new MemoryDisk())).toList();
    ids.forEach(this::start);
    assertAllWait();
    ids.forEach(this::start);
    assertAllWait();

    for (int id : ids) {
      mount(id, volumes.get(id - 1));
      start(id);
      cluster.advance(ofSeconds(20));
    }
    ids.forEach(id -> assertThat(add(id, 0)).isEqualTo(100));
  }

  @Test
  void keepsTheFileAcrossRestartsUntilAllMembersHaveMet() throws IOException {
    prepare(3);
    Files.createFile(file(1));
    start(1);
    start(2);
    cluster.advance(ofSeconds(15));
    assertThat(health(1).reasons()).noneMatch(it -> it.contains("create the empty file"));

    ids.forEach(this::start);

    assertThat(add(3, 5)).isEqualTo(5);
  }

  @Test
  void deletesEveryFileThatItHasNotNeeded() throws IOException {
    prepare(3);
    for (int id : ids) {
      Files.createFile(file(id));
      start(id);
    }
    ids.forEach(id -> add(id, 1));
    assertThat(root).isEmptyDirectory();

    Files.createFile(file(2));
    start(2);

    assertThat(root).isEmptyDirectory();
  }

  @Test
  void leavesNoFileForALaterStartOnceAPeerHasRejectedItsDirectory() throws IOException {
    found(3);
    mount(1, new MemoryDisk());
    mount(2, new MemoryDisk());
    Files.createFile(file(1));
    start(1);
    cluster.advance(ofSeconds(15));

    mount(3, new MemoryDisk());
    ids.forEach(this::start);

    assertAllWait();
  }

  @Test
  void needsNoFileOnAMemberThatHasMissedTheFirstElection() throws IOException {
    prepare(3);
    ids.forEach(this::start);
    assertAllWait();
    Files.createFile(file(1));
    cluster.driver().await(() -> !Files.exists(file(1)));
    cluster.kill(3);
    add(1, 100);
    cluster.kill(1);

    start(3);

    assertThat(add(3, 0)).isEqualTo(100);
  }

  @Test
  void foundsNothingBesideAMemberThatHasItsVolumeAgain() throws IOException {
    found(3);
    List<MemoryDisk> volumes = ids.stream().map(id -> mount(id, new MemoryDisk())).toList();
    ids.forEach(this::start);
    assertAllWait();
    mount(1, volumes.get(0));
    start(1);
    cluster.advance(ofSeconds(20));

    Files.createFile(file(2));
    cluster.advance(ofSeconds(15));

    assertThat(cluster.node(2).details().chosenSlot()).isZero();
    assertThat(health(2).reasons())
        .anyMatch(it -> it.contains("all its members must be connected"));
  }

  @Test
  void takesNoFileThatIsOlderThanAnHour() throws IOException {
    prepare(3);
    Instant earlier = Instant.now().minus(ofMinutes(61));
    Files.setLastModifiedTime(Files.createFile(file(1)), FileTime.from(earlier));

    ids.forEach(this::start);

    assertAllWait();
    Files.writeString(file(1), "");
    assertThat(add(1, 5)).isEqualTo(5);
  }

  @Test
  void takesNoFileThatItCannotDelete() throws IOException {
    prepare(1);
    Files.createDirectories(file(1).resolve("content"));

    start(1);
    cluster.advance(ofSeconds(15));

    assertThat(cluster.node(1).details().chosenSlot()).isZero();
    assertThat(health(1).reasons()).anyMatch(it -> it.contains("cannot delete it"));
  }

  @Test
  void refusesAnEmptyLogInSpiteOfTheFileIfToldToUseAnExistingOne() throws IOException {
    prepare(1);
    Files.createFile(file(1));
    options = PaxosNode.Builder::existing;

    assertThatThrownBy(() -> start(1)).hasMessageContaining("existing data directory");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, true",
    "LocalHost, true",
    "127.0.0.1, true",
    "127.8.9.10, true",
    "[::1], true",
    "[0:0:0:0:0:0:0:1], true",
    "127.example.com, false",
    "localhost.example.com, false",
    "10.0.0.1, false",
    "0.0.0.0, false",
    "[fd00::1], false"
  })
  void needsNoFileOnlyIfAllMembersAreOnLoopback(String host, boolean isLoopback) {
    prepare(2);
    options = it -> it.members("1=127.0.0.1:1,2=" + host + ":2");

    ids.forEach(this::start);
    cluster.advance(ofSeconds(30));

    ids.forEach(id -> assertThat(health(id).isReady()).isEqualTo(isLoopback));
  }
}
