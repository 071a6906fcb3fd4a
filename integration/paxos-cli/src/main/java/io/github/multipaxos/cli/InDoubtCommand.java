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
      "",
      "What to do about a note:",
      "Without a note, the coordinator is slow, or it has died and its session has not expired yet."
          + " Or no resolver is connected to the database. If the entry stays, start a process whose"
          + " AtomicCommit uses this database, or correct the address of the database.",
      "",
      "unreachable: A resolver cannot query the database, or the database has no resolver, so its"
          + " transactions may be missing from the list. Start a process whose AtomicCommit uses this"
          + " database, or read the log of the one that runs. If the database is gone for good, delete"
          + " its entry under xa/open/seen/ with 'paxos config'.",
      "",
      "failing: A resolver cannot finish the branch, and its log has the cause. If another role owns"
          + " the branch, grant that role to the resolver's user. If the MariaDB connection that began"
          + " the branch is still open, end it with KILL.",
      "",
      "heuristic: A branch may have been rolled back although the decision was to commit, or the"
          + " reverse. Repair the data, and then run 'paxos config delete xa/open/tx/ID'.",
      "",
      "failover: The new primary of the database has a prepared branch without a recorded decision."
          + " If the other databases have the changes of the transaction, commit the branch by hand."
          + " Otherwise roll it back.",
      "",
      "foreign: The branch comes from another cluster, or from before a restore or a recovery, which"
          + " may have lost its decision. If it belongs to a cluster that still runs, do nothing."
          + " Otherwise commit it by hand if any other branch of the transaction has committed, and"
          + " roll back all branches if none has.",
      "",
      "unreadable: A newer release of the library wrote the decision. Run your processes with it.",
      "",
      "Never delete a decision while a branch of its transaction is prepared, because a resolver"
          + " would then roll that branch back. docs/use/commit.md shows how to find a branch.",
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
