package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.operations.text.MembershipWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Gives each {@code paxos} command that a message, an alert or a help text quotes to the real
 * parser, so that no advice names a subcommand or an option that does not exist. Nothing is run.
 */
class QuotedCommandsTest {

  private static final Path ROOT = Path.of("../..");

  /** Stands for a value that is known only at run time. It is a valid number, name and path. */
  private static final String VALUE = "1";

  /** A comment, a character, a text block (group 1) or a string (group 2) of a Java source. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)//[^\\n]*|/\\*.*?\\*/|'(?:\\\\.|[^'\\\\])++'"
              + "|\"\"\"(.*?)\"\"\"|\"((?:\\\\.|[^\"\\\\]++)*+)\"");

  /** Group 1 is the indentation of an example, and group 2 has the arguments. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?m)(?:^( {2,})|(?<![\\w./-]))paxos(?:\\.jar)? ((?:--?)?[a-z].*?)"
              + "(?=['`)]|[.,;](?:\\s|$)| {2}| [|<>] | shows |$)");

  /** The sentences in which the word is the name of the command or of a benchmarked system. */
  private static final Pattern PROSE =
      Pattern.compile("(expects|change|may|or|starting|systems)\\b.*");

  @Test
  void everyQuotedCommandIsOneThatTheParserAccepts() throws IOException {
    List<String> quoted = new ArrayList<>();
    List<String> faults = new ArrayList<>();
    for (Path file : files()) {
      String content = Files.readString(file, ISO_8859_1);
      if (content.contains("paxos")) {
        String text = file.toString().endsWith(".java") ? stringsOf(content) : content;
        COMMAND.matcher(text).results().forEach(it -> quoted.add(it.group(2)));
        faultsIn(text).forEach(it -> faults.add(file + ": " + it));
      }
    }

    assertThat(faults).isEmpty();
    assertThat(quoted).contains("members upgrade", "recover --all", "generate-completion");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"damaged; see 'paxos log check'\"",
        "\"run 'paxos\"\n + \" snapshots' there\"",
        "\"run 'paxos log dump \" + name(directory) + \" --from %d'\"",
        "\"run 'paxos members promote 4'\"",
        "\"run 'paxos members --everywhere add'\"",
        "\"Run: java -jar paxos.jar log check \" + directory;",
        "\"check that paxos state shows 3 voters\"",
        "{\"  paxos recover /data \\\\\", \"      --keep-unproven\"}",
        "{\"Examples:\", \"  paxos export     an example lacks no argument\"}",
        "\"\"\"\n  First run 'paxos back-up'.\n  \"\"\""
      })
  void findsWrongAdvice(String source) {
    assertThat(faultsIn(stringsOf(source))).hasSize(1);
  }

  @Test
  void acceptsACommandThatIsOnlyNamedAndIgnoresComments() {
    assertThat(faultsIn(stringsOf("\"see 'paxos recover'\" // not \"paxos check\""))).isEmpty();
  }

  /** Returns the sources and resources of all modules, the alerts and the chart. */
  private static List<Path> files() throws IOException {
    List<Path> folders = new ArrayList<>(List.of(ROOT.resolve("deploy")));
    for (String parent : List.of("", "services", "integration", "testing", "paxos-examples")) {
      try (Stream<Path> modules = Files.list(ROOT.resolve(parent))) {
        modules.map(it -> it.resolve("src/main")).filter(Files::isDirectory).forEach(folders::add);
      }
    }
    List<Path> files = new ArrayList<>();
    for (Path folder : folders) {
      try (Stream<Path> all = Files.walk(folder)) {
        all.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    return files;
  }

  /** Returns the strings of a source as a user sees them: each concatenation is one line. */
  private static String stringsOf(String source) {
    StringBuilder text = new StringBuilder();
    StringBuilder code = new StringBuilder(); // since the previous string
    int end = 0;
    for (Matcher token = TOKEN.matcher(source); token.find(); end = token.end()) {
      code.append(source, end, token.start());
      String string = token.group(1) == null ? token.group(2) : token.group(1);
      if (string != null) {
        text.append(jointOf(code.toString().strip())).append(string);
        code.setLength(0);
      }
    }
    return text.toString()
        .replaceAll("%n|\\\\n", "\n")
        .replaceAll("%(\\d\\$)?[sd]", VALUE)
        .replaceAll("\\\\(.)", "$1")
        .replaceAll(" *\\\\\n *", " ");
  }

  /** Returns what the code between two strings puts between their texts. */
  private static String jointOf(String code) {
    if (code.equals("+")) {
      return "";
    } else if (code.matches("\\+[^;]*\\+")) {
      return VALUE;
    }
    return code.startsWith("+") ? VALUE + "\n" : "\n";
  }

  private static List<String> faultsIn(String text) {
    List<String> faults = new ArrayList<>();
    for (Matcher command = COMMAND.matcher(text); command.find(); ) {
      String arguments = command.group(2);
      if (!PROSE.matcher(arguments).matches()) {
        errorsOf(arguments, command.group(1) != null).stream()
            .limit(1)
            .forEach(it -> faults.add("paxos " + arguments + ": " + it.getMessage()));
      }
    }
    return faults;
  }

  /** An example must be complete. A message may leave out what its reader has to fill in. */
  private static List<Exception> errorsOf(String arguments, boolean isExample) {
    String[] words =
        arguments
            .replaceAll("\\[OPTIONS]|[\\[\\]]|\\.\\.\\.", "")
            .replaceAll("\\$\\w+", VALUE)
            .strip()
            .split(" +", -1);
    CommandLine paxos = PaxosCommand.commandLine();
    collectErrors(paxos);
    List<Exception> errors = new ArrayList<>();
    for (ParseResult it = paxos.parseArgs(words); it != null; it = it.subcommand()) {
      errors.addAll(it.errors());
      if (it.commandSpec().name().equals("members")) {
        errors.addAll(unknownEdits(it.matchedPositionalValue(0, List.of()), isExample));
      }
    }
    errors.removeIf(it -> !isExample && it instanceof MissingParameterException);
    return errors;
  }

  private static void collectErrors(CommandLine command) {
    command.getCommandSpec().parser().collectErrors(true);
    command.getSubcommands().values().forEach(QuotedCommandsTest::collectErrors);
  }

  /** The edits of {@code paxos members} are parsed by the node that receives them. */
  private static List<Exception> unknownEdits(List<String> edits, boolean isExample) {
    try {
      if (!edits.isEmpty()) {
        MembershipWords.parse(edits);
      }
      return List.of();
    } catch (IllegalArgumentException e) {
      return isExample || String.valueOf(e.getMessage()).contains("is no edit")
          ? List.of(e)
          : List.of();
    }
  }
}
