package io.github.multipaxos.cli;

import io.github.multipaxos.client.ClientOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of a subcommand that holds a lock while it runs a command of the user. */
final class HolderOptions {

  @Option(
      names = "--ttl",
      defaultValue = "10s",
      paramLabel = "TIME",
      converter = ServiceCommand.Time.class,
      description =
          "For how long the lock stays taken if this process dies: 1s to 1h. The command is ended"
              + " if the servers do not answer for two thirds of that, less half a second. Default:"
              + " ${DEFAULT-VALUE}.")
  private Duration ttl = Duration.ZERO;

  @Option(
      names = "--lock-delay",
      defaultValue = "0s",
      paramLabel = "TIME",
      converter = ServiceCommand.Time.class,
      description =
          "For how much longer it stays closed then: at most 1h. Half of that is added to the 200ms"
              + " between SIGTERM and SIGKILL. Default: ${DEFAULT-VALUE}.")
  private Duration lockDelay = Duration.ZERO;

  ClientOptions session(ClientOptions options) {
    if (ttl.toMillis() < 1000 || ttl.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("--ttl must be 1s to 1h, was " + ttl.toMillis() + "ms");
    }
    return options.withTtl(ttl);
  }

  Duration lockDelay() {
    return lockDelay;
  }

  Job job(String name, List<String> words, ServiceCommand parent, Termination termination) {
    Map<String, String> variables = new HashMap<>(parent.servers.variables());
    variables.put("PAXOS_LOCK_NAME", name);
    return new Job(words, variables, lockDelay, termination, parent.err());
  }
}
