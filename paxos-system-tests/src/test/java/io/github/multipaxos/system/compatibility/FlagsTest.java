package io.github.multipaxos.system.compatibility;

import io.github.multipaxos.examples.kv.KvServer;
import io.github.multipaxos.operations.command.PaxosCommand;
import io.github.multipaxos.server.coordination.CoordinationServer;
import io.github.multipaxos.testkit.check.cli.LinearizabilityCommand;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Guards the subcommands, flags and arguments that the parsers of the commands accept. */
class FlagsTest {

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:(\\w+)");

  private final List<String> lines = new ArrayList<>();

  @Test
  void remain() throws Exception {
    Method checker = LinearizabilityCommand.class.getDeclaredMethod("commandLine", Duration.class);
    checker.setAccessible(true);

    add("paxos", Commands.of(PaxosCommand.class));
    add("kv-server", Commands.of(KvServer.class));
    add("coordination-server", Commands.of(CoordinationServer.class));
    add("linearizability", (CommandLine) checker.invoke(null, Duration.ofSeconds(1)));

    RecordedLines.check("flags.txt", lines);
  }

  private void add(String name, CommandLine command) {
    lines.add(name);
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String alias : option.names()) {
        lines.add(name + " " + alias + (option.arity().min() > 0 ? " VALUE" : ""));
      }
      command.setInterpolateVariables(false); // leaves the names of variables in the default
      Matcher variable = VARIABLE.matcher(String.valueOf(option.defaultValue()));
      command.setInterpolateVariables(true);
      while (variable.find()) {
        lines.add(name + " " + option.longestName() + " defaults to $" + variable.group(1));
      }
    }
    for (PositionalParamSpec argument : command.getCommandSpec().positionalParameters()) {
      lines.add(name + " takes " + argument.arity() + " arguments at " + argument.index().min());
    }
    command.getSubcommands().forEach((word, subcommand) -> add(name + " " + word, subcommand));
  }
}
