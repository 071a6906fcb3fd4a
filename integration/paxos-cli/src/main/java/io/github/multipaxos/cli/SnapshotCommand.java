package io.github.multipaxos.cli;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The subcommand that has a node take a snapshot. */
@Command(
    name = "snapshot",
    mixinStandardHelpOptions = true,
    description = {
      "Has a node take a snapshot now, and then shorten its log.",
      "",
      "Nodes do so by themselves when the log has grown. Use this before a planned restart, which is"
          + " then faster. To save the state elsewhere, use 'paxos backup'.",
      ""
    })
final class SnapshotCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private Endpoint node;
  @Mixin private final GroupOption group = new GroupOption();

  @Override
  public Integer call() throws Exception {
    spec.commandLine()
        .getOut()
        .println(
            node.post(group.prefix(node) + "/snapshot", List.of(), () -> node.get("/live"))
                .strip());
    return 0;
  }
}
