package io.github.multipaxos.system.reference;

import io.github.multipaxos.system.compatibility.Commands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the page of the {@code paxos} command from the help of each subcommand. */
class CommandReferenceTest {

  private static final int WIDTH = 100;

  /** Options that many subcommands share, and that the page has only once. */
  private record Shared(String title, CommandSpec example, List<OptionSpec> options) {

    boolean has(OptionSpec option) {
      return options.stream().anyMatch(it -> isSame(it, option));
    }

    boolean isPartOf(List<OptionSpec> all) {
      return options.stream().allMatch(it -> all.stream().anyMatch(other -> isSame(it, other)));
    }

    private static boolean isSame(OptionSpec one, OptionSpec other) {
      return one.longestName().equals(other.longestName())
          && List.of(one.description()).equals(List.of(other.description()));
    }

    String link() {
      String text = Character.toLowerCase(title.charAt(0)) + title.substring(1);
      return "[%s](#%s)".formatted(text, title.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }
  }

  private final Page page =
      new Page("command.md", "The `paxos` command", "the help texts of the subcommands");
  private final CommandLine paxos = Commands.paxos().setUsageHelpWidth(WIDTH);
  private final Shared tls = shared("Using TLS", "status", it -> it.startsWith("--tls-"));
  private final List<Shared> ports =
      List.of(
          port("Connecting to a node", "status"),
          port("Connecting to the port for calls", "requests"),
          port("Connecting to the lock service", "locks"));

  private Shared port(String title, String example) {
    return shared(title, example, it -> !it.startsWith("--tls-"));
  }

  private Shared shared(String title, String example, Predicate<String> name) {
    CommandSpec command = paxos.getSubcommands().get(example).getCommandSpec();
    return new Shared(
        title,
        command,
        optionsOf(command).stream().filter(it -> name.test(it.longestName())).toList());
  }

  @Test
  void thePageIsCurrent() throws IOException {
    page.add(
        """
        `paxos` is the operator's tool. [Installing](../use/installing.md#the-paxos-command) shows where to get it. This
        page has the options of each subcommand, except `--json`. Its `--help` adds the details, examples, its own exit codes,
        and the steps for rare cases.
        """);
    Help help = helpOf(paxos.getCommandSpec());
    addText((help.exitCodeListHeading() + help.exitCodeList() + help.footer()).stripLeading());

    ports.forEach(this::add);
    add(tls);
    page.add("These options apply to each of the three connections.");
    addSubcommands(paxos);

    page.check();
  }

  private void add(Shared shared) {
    page.add("## " + shared.title());
    addText(helpOf(shared.example()).optionListExcludingGroups(shared.options()));
  }

  private void addSubcommands(CommandLine parent) {
    for (CommandLine command : parent.getSubcommands().values()) {
      add(command.getCommandSpec());
      addSubcommands(command);
    }
  }

  private void add(CommandSpec command) {
    List<OptionSpec> own = optionsOf(command);
    List<Shared> port = ports.stream().filter(it -> it.isPartOf(own)).toList();
    port.forEach(it -> own.removeIf(option -> it.has(option) || tls.has(option)));
    command.usageMessage().abbreviateSynopsis(true);
    Help help = helpOf(command);

    page.add(
        (command.parent().parent() == null ? "## " : "### ") + Page.code(command.qualifiedName()));
    addText(
        String.join(
            "\n",
            help.synopsis(0),
            firstParagraph(help.description()),
            help.parameterList() + help.optionListExcludingGroups(own)));
    port.forEach(it -> page.add("See also " + it.link() + "."));
  }

  private static String firstParagraph(String text) {
    return text.split("\\R *\\R", 2)[0] + "\n";
  }

  private static List<OptionSpec> optionsOf(CommandSpec command) {
    List<OptionSpec> options = new ArrayList<>(command.options());
    options.removeIf(
        it ->
            it.hidden() || it.usageHelp() || it.versionHelp() || it.longestName().equals("--json"));
    return options;
  }

  private static Help helpOf(CommandSpec command) {
    return new Help(command, Help.defaultColorScheme(Help.Ansi.OFF));
  }

  private void addText(String help) {
    String text = help.replaceAll(" *\\R", "\n").replaceAll("\n{3,}", "\n\n").stripTrailing();
    page.add("```text\n" + text + "\n```");
  }
}
