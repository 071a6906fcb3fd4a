package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.LockInfo;
import io.github.multipaxos.coordination.LockInfo.Claimant;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.text.TerminalText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommand that lists holders and waiters. */
@Command(
    name = "locks",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Lists who holds the locks and elections of coordination servers, and who waits for them.",
      ""
    })
final class LocksCommand extends ServiceCommand {

  @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only names that begin so.")
  private String prefix = "";

  @Option(names = "--json", description = "Print the answer as JSON.")
  private boolean isJson;

  @Override
  int run(Coordination cluster, Termination termination) throws Failure {
    List<LockInfo> locks = servers.await(cluster.locks(prefix), termination);
    if (isJson) {
      print(Json.of(Map.of("locks", locks.stream().map(LocksCommand::json).toList())));
    } else if (locks.isEmpty()) {
      say(
          prefix.isEmpty()
              ? "no lock is held"
              : "no lock that begins with '" + prefix + "' is held");
    } else {
      List<List<String>> rows = new ArrayList<>();
      locks.forEach(lock -> addRows(lock, rows));
      out().print(TerminalText.table(List.of("NAME", "STATE", "OWNER", "TOKEN", "SINCE"), rows));
    }
    return 0;
  }

  private static void addRows(LockInfo lock, List<List<String>> rows) {
    for (Claimant it : lock.holders()) {
      String state =
          it.closedUntil()
              .map(end -> (it.isRevoked() ? "revoked" : "expired") + ", closed until " + time(end))
              .orElse(it.isRevoked() ? "revoked" : it.value().isPresent() ? "leads" : "holds");
      rows.add(List.of(lock.name(), state, it.owner(), "" + it.token(), time(it.since())));
    }
    for (Claimant it : lock.waiters()) {
      rows.add(List.of(lock.name(), "waits", it.owner(), "-", time(it.since())));
    }
    int more = lock.waiterCount() - lock.waiters().size();
    if (more > 0) {
      rows.add(List.of(lock.name(), "waits", more + " more", "-", "-"));
    }
  }

  static String time(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static Map<String, Object> json(LockInfo lock) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", lock.name());
    json.put("permits", lock.permits());
    json.put("holders", lock.holders().stream().map(LocksCommand::json).toList());
    json.put("waiters", lock.waiters().stream().map(LocksCommand::json).toList());
    json.put("waiting", lock.waiterCount());
    return json;
  }

  private static Map<String, Object> json(Claimant claimant) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("owner", claimant.owner());
    json.put("session", claimant.session());
    json.put("since", claimant.since().toString());
    if (claimant.token() != 0) {
      json.put("token", claimant.token());
    }
    if (claimant.isRevoked()) {
      json.put("revoked", true);
    }
    claimant.value().ifPresent(it -> json.put("value", it));
    claimant.closedUntil().ifPresent(it -> json.put("closedUntil", it.toString()));
    return json;
  }
}
