package io.github.multipaxos.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The subcommand that lists what a service can be asked. */
@Command(
    name = "requests",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the commands and queries of a service, each with an example.",
      "",
      CallPaths.NEEDS + " 'paxos call' sends one.",
      ""
    })
final class RequestsCommand implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  private CommandSpec spec;

  @Mixin private final CallPaths member = new CallPaths();

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    member.list().lines().forEach(out::println);
    out.flush();
    return 0;
  }
}
