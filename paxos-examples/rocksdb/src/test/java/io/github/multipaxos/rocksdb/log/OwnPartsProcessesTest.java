package io.github.multipaxos.rocksdb.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.rocksdb.NeedsRocksDb;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the log in RocksDB and the transport on sockets together, in real processes. */
@NeedsRocksDb
@Timeout(600)
class OwnPartsProcessesTest {
  @TempDir Path directory;

  private final Map<Integer, ReplicaProcess> processes = new HashMap<>();

  @Test
  void loseNoCommandWhenMembersAreKilledAndReplaced() throws Exception {
    List<Member> all = List.copyOf(Loopback.members(4).all());
    String members = Members.of(all.subList(0, 3)).toString();
    try (Site site = Site.in(directory)) {
      start(site, members, 1, 2, 3);
      long least = 0;
      long doubtful = 0;
      for (int victim = 1; victim <= 3; victim++) { // one of them leads when it is killed
        int client = victim % 3 + 1;
        var _ = ask(client, "read");
        var _ = ask(client, "load");
        awaitAdditions(client);
        var _ = ask(victim, "snapshot");
        assertThat(linkedFiles(site.directory().resolve("member-" + victim + "/log"))).isNotEmpty();
        processes.get(victim).kill();
        awaitAdditions(client);
        start(site, members, victim);
        var _ = ask(client, "pause");
        Line tally = ask(client, "tally");
        least += tally.number("added");
        doubtful += tally.number("failed");
      }

      processes.values().forEach(ReplicaProcess::kill);
      start(site, members, 1, 2);
      String address = all.get(3).address();
      start(site, address, 4);
      var _ = ask(1, "read");
      Line replace = Line.of("replace").with("old", 3).with("new", 4).with("address", address);
      var _ = processes.get(1).call(replace, "ok");
      processes.get(2).kill();

      long count = ask(4, "read").number("count");
      assertThat(count).isBetween(least, least + doubtful);
      assertThat(ask(1, "read").number("count")).isEqualTo(count);
    }
  }

  private void start(Site site, String members, int... ids) throws Exception {
    for (int id : ids) {
      Jvm jvm =
          Jvm.with(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"))
              .add("--enable-native-access=ALL-UNNAMED")
              // A killed process leaves its copy of RocksDB's native library behind.
              .add("-Djava.io.tmpdir=" + site.directory())
              .main(OwnPartsMain.class)
              .add(site.directory(), id, members);
      processes.put(id, site.start("member-" + id, jvm));
      processes.get(id).bePatient();
    }
    for (int id : ids) {
      processes.get(id).awaitReady();
    }
  }

  private Line ask(int id, String verb) throws Exception {
    return processes.get(id).call(Line.of(verb), "ok");
  }

  private void awaitAdditions(int id) throws Exception {
    long before = ask(id, "tally").number("added");
    var _ =
        Wait.await("more additions")
            .until(() -> ask(id, "tally").number("added"), it -> it >= before + 50);
  }

  /** Returns the files of snapshots that are hard links, and so were not copied. */
  private static List<Path> linkedFiles(Path log) throws IOException {
    Path store = log.resolveSibling("store");
    try (Stream<Path> pooled = Files.list(log);
        Stream<Path> stored = Files.walk(store)) {
      List<Object> keys = stored.map(OwnPartsProcessesTest::keyOf).toList();
      return pooled
          .filter(it -> DataDirectoryFiles.isPooled(it.getFileName().toString()))
          .filter(it -> keys.contains(keyOf(it)))
          .toList();
    }
  }

  private static Object keyOf(Path file) {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    } catch (IOException _) {
      return file; // deleted meanwhile
    }
  }
}
