package io.github.multipaxos.cli;

import io.github.multipaxos.Grant;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.jvm.Signals;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Runs a command as {@code paxos lock} does, with a grant that needs no servers. */
final class Holder implements Grant {

  public static void main(String[] words) throws Failure {
    Signals.take(Termination::onSignal);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int code;
    try (Termination termination = new Termination()) {
      Job job =
          new Job(List.of(words), Map.of(), Duration.ZERO, termination, err)
              .afterStart(Signals::discardThreadDumps);
      code = termination.exit(job.run(new Holder(), new CompletableFuture<>()).orElseThrow());
    }
    err.println("released");
    System.exit(code);
  }

  @Override
  public long token() {
    return 1;
  }

  @Override
  public boolean isValid() {
    return true;
  }

  @Override
  public CompletableFuture<Void> lost() {
    return new CompletableFuture<>();
  }

  @Override
  public void close() {}
}
