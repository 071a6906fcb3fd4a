package io.github.multipaxos.system.reference;

import io.github.multipaxos.system.compatibility.Commands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the page of the {@code paxos} command from the help of each subcommand. */
class CommandReferenceTest {

  private static final int WIDTH = 100;

  /**
   * Options that many subcommands share, and that the page has only once.
   *
   * @param mixin the name of the field that brings them into a subcommand
   * @param example a subcommand that has them
   */
  private record Shared(String mixin, String example, String title, String anchor) {}

  private static final List<Shared> SHARED =
      List.of(
          new Shared("node", "status", "Connecting to a node", "connecting-to-a-node"),
          new Shared(
              "servers",
              "locks",
              "Connecting to the lock service",
              "connecting-to-the-lock-service"));

  private final Page page =
      new Page("command.md", "The `paxos` command", "the help texts of the subcommands");

  @Test
  void thePageIsCurrent() throws IOException {
    CommandLine paxos = Commands.paxos().setUsageHelpWidth(WIDTH);
    page.add(
        """
        `paxos` is the operator's tool. [Installing](../use/installing.md#the-paxos-command) shows where to get it. This
        page has what `--help` prints for each subcommand.
        """);
    addText(paxos.getUsageMessage(Help.Ansi.OFF));

    for (Shared shared : SHARED) {
      CommandSpec example = paxos.getSubcommands().get(shared.example()).getCommandSpec();
      page.add("## " + shared.title());
      addText(helpOf(example).optionListExcludingGroups(optionsOf(shared, example)));
    }
    addSubcommands(paxos);

    page.check();
  }

  private void addSubcommands(CommandLine parent) {
    for (CommandLine command : parent.getSubcommands().values()) {
      add(command.getCommandSpec());
      addSubcommands(command);
    }
  }

  private void add(CommandSpec command) {
    List<OptionSpec> own = new ArrayList<>(command.options());
    own.removeIf(it -> it.hidden() || it.usageHelp() || it.versionHelp());
    List<Shared> shared =
        SHARED.stream().filter(it -> command.mixins().containsKey(it.mixin())).toList();
    shared.forEach(it -> own.removeAll(optionsOf(it, command)));
    command.usageMessage().abbreviateSynopsis(true);
    Help help = helpOf(command);

    page.add(
        (command.parent().parent() == null ? "## " : "### ") + Page.code(command.qualifiedName()));
    addText(
        String.join(
            "\n",
            help.synopsis(0),
            help.description(),
            help.parameterList() + help.optionListExcludingGroups(own),
            help.exitCodeListHeading() + help.exitCodeList(),
            help.footerHeading() + help.footer()));
    shared.forEach(
        it -> page.add("It also takes the [options for connecting](#" + it.anchor() + ")."));
  }

  private static List<OptionSpec> optionsOf(Shared shared, CommandSpec command) {
    return command.mixins().get(shared.mixin()).options();
  }

  private static Help helpOf(CommandSpec command) {
    return new Help(command, Help.defaultColorScheme(Help.Ansi.OFF));
  }

  private void addText(String help) {
    String text = help.replaceAll(" *\\R", "\n").replaceAll("\n{3,}", "\n\n").stripTrailing();
    page.add("```text\n" + text + "\n```");
  }
}
