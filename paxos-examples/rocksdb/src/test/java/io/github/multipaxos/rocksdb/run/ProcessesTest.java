package io.github.multipaxos.rocksdb.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.rocksdb.NeedsRocksDb;
import io.github.multipaxos.rocksdb.RocksStore;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@NeedsRocksDb
@Timeout(600)
class ProcessesTest {
  @TempDir Path directory;

  private final StringWriter output = new StringWriter();

  private int run(String... arguments) {
    PrintWriter out = new PrintWriter(output);
    return Main.commandLine().setOut(out).setErr(out).execute(arguments);
  }

  @Test
  void membersThatAreKilledUnderLoadCountEachIncrementOnce() throws Exception {
    try (Site site = Site.in(directory)) {
      String addresses = Loopback.members(3).toString();
      var setup = new MemberProcess.Setup(1 << 30, false);
      List<MemberProcess> members =
          Stream.of(1, 2, 3).map(id -> new MemberProcess(site, id, addresses, setup)).toList();
      MemberProcess.launchAll(members);
      MemberProcess client = members.get(0);
      client.read();
      client.ask(Request.START_LOAD, 1000);
      for (int round = 0; round < 3; round++) {
        MemberProcess victim = members.get(1 + round % 2);
        client.awaitIncrements(100);
        if (round == 1) {
          victim.snapshot();
        } else if (round == 2) {
          victim.stop(); // leaves a store that is ahead of the newest snapshot
          victim.launch();
        }
        client.awaitIncrements(100);
        victim.kill();
        victim.launch();
      }
      MemberProcess.Tally tally = client.stopLoad();

      MemberProcess.State state = client.read();
      assertThat(state.count())
          .isBetween(tally.increments(), tally.increments() + tally.failures());
      for (MemberProcess member : members) {
        assertThat(member.read()).isEqualTo(state);
      }
      try (RocksStore intruder = new RocksStore(client.store())) {
        assertThatIOException().isThrownBy(intruder::open).withMessageContaining("is in use");
      }
    }
  }

  @Test
  void theDemoEndsWithTheRightCount() {
    int exitCode = run("demo", "--size=4m", "--directory=" + directory);

    assertThat(exitCode).as("%s", output).isZero();
    assertThat(output.toString()).contains("every increment has counted once");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theBenchmarkPrintsItsTable() {
    int exitCode =
        run(
            "benchmark",
            "--sizes=4m",
            "--sessions",
            "--repeats=1",
            "--increments=50",
            "--directory=" + directory);

    assertThat(exitCode).as("%s", output).isZero();
    assertThat(output.toString())
        .contains(
            "| state, MiB | 4.",
            "| start after kill -9, ms |",
            "| a member is replaced, s |",
            "| its database is adopted, s |");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void badArgumentsAreExplained() {
    assertThat(run("benchmark", "--sizes=1000t", "--directory=" + directory)).isOne();
    assertThat(run("benchmark", "--directory=" + directory.resolve("missing"))).isOne();
    assertThat(run("benchmark", "--sizes=10")).isEqualTo(2);
    assertThat(run("benchmark", "--repeats=0")).isEqualTo(2);
    assertThat(run()).isEqualTo(2);
    assertThat(run("demo", "--help")).isZero();

    assertThat(output.toString())
        .contains("MiB free", "not a directory", "add a unit", "at least 1", "missing subcommand");
    assertThat(directory).isEmptyDirectory();
  }
}
