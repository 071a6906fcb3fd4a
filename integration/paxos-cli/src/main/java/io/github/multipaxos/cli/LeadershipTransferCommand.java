package io.github.multipaxos.cli;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that transfers the leadership. */
@Command(
    name = "transfer",
    mixinStandardHelpOptions = true,
    description = {
      "Transfers the leadership to another member.",
      "",
      "Ask the node that leads, which 'paxos status' names. No operation fails.",
      ""
    })
final class LeadershipTransferCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private Endpoint node;
  @Mixin private final GroupOption group = new GroupOption();

  @Parameters(paramLabel = "NODE", description = "The id of the node that is to lead.")
  private String target = "";

  @Override
  public Integer call() throws Exception {
    String answer = node.post(group.prefix(node) + "/transfer", List.of(target), () -> {});
    spec.commandLine().getOut().println(answer.strip());
    return 0;
  }
}
