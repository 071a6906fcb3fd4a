package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the tables of the documentation list every setting with its default. */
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

  private static Record settings(String type) {
    return switch (type) {
      case "node" -> PaxosConfig.defaults();
      case "log" -> FileLogOptions.DEFAULT;
      default -> NettyOptions.defaults();
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "log", "transport"})
  void listsTheDefaultOfEverySetting(String type) throws Exception {
    Map<String, String> documented = defaults("docs/use/configuration.md");
    Record settings = settings(type);

    for (RecordComponent setting : settings.getClass().getRecordComponents()) {
      String value = text(setting.getName(), setting.getAccessor().invoke(settings));
      String key = setting.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
      if (!key.equals("tls")) { // it has several keys, which EverySettingTest looks for
        assertThat(documented.get(key)).as(key).isEqualTo(value);
      }
    }
  }

  private static String text(String name, Object value) {
    if (name.equals("leaseDuration")) {
      return "0, no leases";
    } else if (value.equals(Optional.empty())) {
      return "all interfaces";
    } else if (value instanceof Duration time) {
      long millis = time.toMillis();
      return millis == 0 ? "0" : millis < 1000 ? millis + " ms" : millis / 1000 + " s";
    } else if (value instanceof Number number && name.contains("Bytes")) {
      long kibibytes = number.longValue() >> 10;
      return kibibytes < 1024 ? kibibytes + " KiB" : (kibibytes >> 10) + " MiB";
    }
    return value instanceof Integer count
        ? String.format(Locale.ROOT, "%,d", count)
        : value.toString();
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
