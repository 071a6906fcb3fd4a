package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.InDoubt;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.text.InDoubtTable;
import io.github.multipaxos.operations.text.TerminalText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The subcommand that lists unfinished transactions. */
@Command(
    name = "in-doubt",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Lists the transactions of paxos-commit that have been unfinished for two seconds, or need an"
          + " operator, oldest first. It asks coordination servers, and changes nothing.",
      ""
    },
    footer = {
      "",
      "The transaction - stands for whatever is prepared in a database that no resolver scans.",
      "docs/use/commit.md says what to do about each note.",
      "",
      "Examples:",
      "  paxos in-doubt --servers host-a:7101",
      "  paxos in-doubt --json"
    })
final class InDoubtCommand extends ServiceCommand {

  @Option(names = "--json", description = "Print the answer as JSON.")
  private boolean isJson;

  @Override
  int run(Coordination cluster, Termination termination) throws Failure {
    List<InDoubt> all = servers.await(AtomicCommit.inDoubt(cluster), termination);
    if (isJson) {
      print(Json.of(Map.of("transactions", all.stream().map(InDoubtCommand::json).toList())));
    } else if (all.isEmpty()) {
      say("no transaction is in doubt");
    } else {
      List<String> heading =
          InDoubtTable.COLUMNS.stream().map(it -> it.toUpperCase(Locale.ROOT)).toList();
      out().print(TerminalText.table(heading, InDoubtTable.rows(all)));
    }
    requirePrinted();
    return 0;
  }

  private static Map<String, Object> json(InDoubt transaction) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("id", transaction.id());
    json.put("decision", InDoubtTable.decision(transaction));
    json.put("resources", transaction.resources());
    json.put("since", transaction.since().toString());
    json.put("needsOperator", transaction.needsOperator());
    json.put("note", transaction.note());
    return json;
  }
}
