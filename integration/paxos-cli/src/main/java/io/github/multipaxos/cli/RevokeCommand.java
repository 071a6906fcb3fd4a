package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.json.Json;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommand that takes a lock away from its holder. */
@Command(
    name = "revoke",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Takes a lock, a permit or the lead of an election away from a holder that is stuck.",
      "",
      "The token is invalid at once. The next waiter gets the lock when the holder has been told or"
          + " its session has expired, and the lock delay is over. Revoking again during that delay"
          + " ends it. A frozen holder is stopped only by resources that check the token.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos locks billing     shows the token",
      "  paxos revoke 4711       exit code 1 if nobody holds it"
    })
final class RevokeCommand extends ServiceCommand {

  @Parameters(paramLabel = "TOKEN", description = "The holder's token, as 'paxos locks' shows it.")
  private String tokenText = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Only if the token is of this lock. Servers that authorize by name need it.")
  private String name = "";

  @Option(names = "--json", description = "Print the answer as JSON.")
  private boolean isJson;

  @Override
  int run(Coordination cluster, Termination termination) throws Failure {
    long token = token();
    servers.reach(cluster, termination);
    boolean isRevoked = servers.result(cluster.revoke(name, token));
    if (isJson) {
      print(Json.of(new TreeMap<>(Map.of("token", token, "revoked", isRevoked))));
    } else if (isRevoked) {
      print("revoked token " + token);
    } else {
      say(
          "nobody holds "
              + (name.isEmpty() ? "a lock" : "the lock '" + name + "'")
              + " with token "
              + token
              + "; 'paxos locks' shows the tokens");
    }
    return isRevoked ? 0 : ABSENT;
  }

  private long token() {
    try {
      long token = Long.parseLong(tokenText);
      if (token > 0) {
        return token;
      }
    } catch (NumberFormatException e) {
      // most likely the name of the lock, which gets the same advice
    }
    throw new IllegalArgumentException(
        "TOKEN must be a positive number, not '" + tokenText + "'; 'paxos locks' shows the tokens");
  }
}
