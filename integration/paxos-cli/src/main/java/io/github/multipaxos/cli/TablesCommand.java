package io.github.multipaxos.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The subcommand that lists the components of the state. */
@Command(
    name = "tables",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the tables, indexes and timers, with their types, rows and bytes.",
      "",
      RowPaths.NEEDS + " 'paxos get' and 'paxos scan' show the rows.",
      ""
    })
final class TablesCommand implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  private CommandSpec spec;

  @Mixin private final RowPaths member = new RowPaths();

  @Override
  public Integer call() throws Exception {
    boolean isText = !member.isJson();
    RowPaths.print(spec.commandLine().getOut(), member.get("/tables", isText));
    return 0;
  }
}
