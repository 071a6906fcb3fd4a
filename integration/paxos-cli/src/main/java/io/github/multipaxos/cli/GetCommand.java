package io.github.multipaxos.cli;

import io.github.multipaxos.operations.text.TerminalText;
import java.net.http.HttpResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that shows one row. */
@Command(
    name = "get",
    mixinStandardHelpOptions = true,
    description = {
      "Shows the row of a table that has a key.",
      "",
      RowPaths.NEEDS
          + " The read sees every command that was acknowledged before it. A terminal gets a table,"
          + " and a pipe one line of JSON. The exit code is 1 if there is no such row.",
      "",
      RowPaths.KEYS,
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos get jobs 17",
      "  paxos get byTenant '{\"tenant\":\"acme\",\"id\":17}' --format plain"
    })
final class GetCommand implements Callable<Integer> {
  private static final int NO_ROW = 1;

  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "TABLE", description = "A name that 'paxos tables' lists.")
  private String table = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "KEY",
      description = "The key of the row. A cell and tokens have none.")
  private @Nullable String key;

  @Mixin private final FormatOption format = new FormatOption();
  @Mixin private final RowPaths member = new RowPaths();

  @Override
  public Integer call() throws Exception {
    boolean isText = format.wantsTable(member);
    Map<String, @Nullable String> parameters = new LinkedHashMap<>();
    parameters.put("key", key);
    parameters.put("format", format.name());
    HttpResponse<String> answer = member.get(RowPaths.path(table, "row", parameters), isText);
    if (answer.statusCode() != 200) {
      spec.commandLine().getErr().println(TerminalText.line(answer.body().strip()));
      return NO_ROW;
    }
    format.print(spec.commandLine().getOut(), answer);
    return 0;
  }
}
