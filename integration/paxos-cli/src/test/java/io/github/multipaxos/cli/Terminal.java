package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.operations.OperationsServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** Runs the command {@code paxos}, and keeps what it prints. */
final class Terminal {

  private volatile StringWriter out = new StringWriter();
  private volatile StringWriter err = new StringWriter();

  /** Runs the command against a node and returns its exit code. */
  int ask(OperationsServer node, Object... words) {
    List<Object> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--endpoint", "127.0.0.1:" + node.page().getPort()));
    return run(all.toArray());
  }

  /** Runs the command and returns its exit code. */
  int run(Object... words) {
    out = new StringWriter();
    err = new StringWriter();
    String[] arguments = List.of(words).stream().map(Object::toString).toArray(String[]::new);
    return FileCommands.execute(
        PaxosCommand.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true)),
        PaxosCommand.quoteUsersWords(arguments));
  }

  String out() {
    return out.toString();
  }

  /** Returns the errors and the progress so far. Called by any thread. */
  String err() {
    return err.toString();
  }
}
