package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.cli.file.FileCommands;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs {@code paxos} on the files of test hosts, whose fixtures are private to this package. */
final class Operator {

  private Operator() {}

  /** Runs a command on files. A word that begins with a slash is a path below the root. */
  static String paxos(TestHosts hosts, int exitCode, String line) {
    StringWriter output = new StringWriter();
    CommandLine command =
        FileCommands.addTo(new CommandLine(CommandSpec.create().name("paxos")), String::valueOf)
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true));
    String[] words =
        Stream.of(line.split(" ", -1))
            .map(it -> it.startsWith("/") ? hosts.root().resolve(it.substring(1)).toString() : it)
            .toArray(String[]::new);
    assertThat(FileCommands.execute(command, words)).as("%s", output).isEqualTo(exitCode);
    return output.toString();
  }
}
