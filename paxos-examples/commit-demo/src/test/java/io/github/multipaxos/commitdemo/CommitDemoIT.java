package io.github.multipaxos.commitdemo;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full") // only -Pfull tests this module
class CommitDemoIT {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String words) {
    List<String> args = new ArrayList<>(List.of(words.split(" ")));
    args.add("--directory=" + directory);
    return CommitDemo.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args.toArray(String[]::new));
  }

  @Test
  void showsEveryStepOnH2AndLeavesNothing() {
    List<ProcessHandle> before = ProcessHandle.current().children().toList();

    assertThat(run("--restart-after=1 --ttl=3")).as(err.toString()).isZero();

    assertThat(out.toString())
        .containsPattern("the first prepare( +[0-9.]+ s, rolled back){2}")
        .containsPattern("both prepares( +[0-9.]+ s, rolled back){2}")
        .containsPattern("the decision( +[0-9.]+ s, committed){2}")
        .containsPattern("the first commit( +[0-9.]+ s, committed){2}")
        .contains("The sum of all accounts is still 1,000,000,000");
    assertThat(out.toString().lines()).filteredOn(it -> it.contains("still locked")).hasSize(4);
    assertThat(directory).isEmptyDirectory();
    assertThat(ProcessHandle.current().children()).isSubsetOf(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--ttl=0 | --ttl must be 1 to 60 seconds",
        "--database=jdbc:postgresql:a?password=secret | give --database twice",
        "--postgres --database=jdbc:postgresql:a | either --postgres or --database",
        "--database=jdbc:postgresql:a --database=postgres://u:secret@h/b | the second --database is not",
        "--database=jdbc:postgresql://u:secret@h/a --database=b | the first --database is not",
        "--database=jdbc:postgresql://h:x/a?password=secret --database=b | the first --database is not",
        "jdbc:postgresql://h/a?password=secret | Unmatched argument",
        "--url=postgres://u:secret@h/a | Unknown option"
      })
  void refusesBadOptionsWithoutPrintingAPassword(String words, String message) {
    assertThat(run(words)).isEqualTo(2);
    assertThat(err.toString()).contains(message).doesNotContain("secret");
  }

  @Test
  void namesADatabaseThatDoesNotAnswer() {
    String address = "jdbc:postgresql://127.0.0.1:" + Loopback.freePort() + "/a";
    String option = "--database=" + address + "?user=u&password=secret";

    assertThat(run(option + " " + option)).isEqualTo(1);

    assertThat(err.toString()).contains("cannot connect to the first database (" + address + ")");
    assertThat(out.toString() + err).doesNotContain("secret");
    assertThat(directory).isEmptyDirectory();
  }
}
