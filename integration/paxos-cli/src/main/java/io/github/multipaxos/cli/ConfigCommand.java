package io.github.multipaxos.cli;

import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The subcommands that read, write and watch the configuration. */
@Command(
    name = "config",
    mixinStandardHelpOptions = true,
    description = {"Reads, writes and watches the entries of coordination servers.", ""},
    subcommands = {
      ConfigReads.Get.class,
      ConfigReads.Listing.class,
      ConfigReads.Watch.class,
      ConfigWrites.Put.class,
      ConfigWrites.Delete.class
    },
    footer = {
      "",
      "Examples:",
      "  paxos config put shop/limit 100",
      "  paxos config get shop/limit --with-version",
      "  paxos config put shop/limit 200 --if-version 1798000000000001",
      "  paxos config put shop/secret < file",
      "  paxos config put shop/done yes --ttl 1h --if-held $PAXOS_LOCK_TOKEN",
      "  paxos config watch shop/"
    },
    exitCodeListHeading = "%nExit codes, besides those of paxos:%n",
    exitCodeList = {
      "1:the key does not exist",
      "73:the entry has another version than --if-version",
      "74:no lock is held with the token of --if-held"
    })
final class ConfigCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    CommandSpec own = Objects.requireNonNull(spec);
    throw new ParameterException(
        own.commandLine(), "missing subcommand: " + String.join(", ", own.subcommands().keySet()));
  }
}
