package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the README lists every option of the server with its default. */
class ConfigurationPageTest {

  private static final Path ROOT = Path.of("..");

  /** A row of a table: the settings in the first column, and their defaults in the second. */
  private static final Pattern ROW = Pattern.compile("\\| (`[^|]+`) \\| ([^|]+) \\|.*");

  /** Returns the documented default of each setting. */
  private static Map<String, String> defaults(String page) throws IOException {
    Map<String, String> defaults = new HashMap<>();
    for (String line : Files.readAllLines(ROOT.resolve(page))) {
      Matcher row = ROW.matcher(line);
      if (row.matches()) {
        String value = row.group(2).replace("`", "");
        String[] names = row.group(1).replace("`", "").split(", ");
        String[] values = value.split(", ");
        for (int i = 0; i < names.length; i++) {
          defaults.put(names[i], names.length == values.length ? values[i] : value);
        }
      }
    }
    return defaults;
  }

  @Test
  void listsEveryOptionOfTheServer() throws IOException {
    Map<String, String> documented = new HashMap<>();
    defaults("paxos-examples/README.md")
        .forEach((option, value) -> documented.put(option.split(" ")[0], value));

    for (OptionSpec option : KvServer.commandLine().getCommandSpec().options()) {
      if (!option.usageHelp()) {
        String value = option.required() ? "required" : option.defaultValue();
        assertThat(documented.get(option.longestName()))
            .as(option.longestName())
            .isNotNull()
            .startsWith(value == null ? "" : value);
      }
    }
  }
}
