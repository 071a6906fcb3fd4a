package io.github.multipaxos.cli;

import io.github.multipaxos.operations.OperationsServer;
import java.net.http.HttpResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The subcommand that shows how a node is, and why. */
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    description = {
      "Shows whether a node is ready, why not, and what to do.",
      "",
      "Also shows the members as this node sees them, how far each is behind, the migrations, and recent events."
          + " It lists the types of requests that have taken the most time, and the slowest. A query runs on only one member, so ask each."
          + " A host also has a line for each group."
          + " The exit code is 0 if the node is ready, and 1 if it is not.",
      ""
    })
final class StatusCommand implements Callable<Integer> {

  private static final int NOT_READY = 1;

  @Spec private CommandSpec spec;
  @Mixin private Endpoint node;
  @Mixin private final GroupOption group = new GroupOption();

  @Override
  public Integer call() throws Exception {
    HttpResponse<String> status =
        node.get(group.prefix(node) + (node.isJson() ? "/status" : "/status.txt"));
    spec.commandLine().getOut().println(status.body().strip());
    boolean isReady =
        status
            .headers()
            .firstValue(OperationsServer.READY_HEADER)
            .filter("true"::equals)
            .isPresent();
    return isReady ? 0 : NOT_READY;
  }
}
