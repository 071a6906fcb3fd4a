package io.github.multipaxos.server;

import io.github.multipaxos.text.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Turns the command line and the environment of a server into {@link Settings}. */
final class ServerInput {

  private static final String SET = "--set";

  /** The variables of clients, which are often started from the same shell. */
  private static final String OF_CLIENTS =
      "PAXOS_(SERVERS|CLIENT_(TTL|GRACE|TIMEOUT|USER|PASSWORD.*))";

  /** With these, the command {@code paxos} gets its credentials, or leave to use plain text. */
  private static final String OF_COMMAND =
      "PAXOS_(TLS_(CERT_FILE|KEY_FILE|CA_CERT_FILE|KEY_STORE)|TRUSTED_NETWORK|PASSWORD)";

  private final List<Flag> flags;
  private final String prefix;
  private final Settings none;

  /**
   * Adds the flags to a command.
   *
   * @param prefix begins the server's variables {@code _BOOTSTRAP} and {@code _PASSWORD}
   */
  ServerInput(CommandSpec command, List<Flag> own, String prefix) {
    this.flags = Stream.concat(Flag.COMMON.stream(), own.stream()).toList();
    this.prefix = prefix;
    List<String> keys =
        flags.stream().map(Flag::key).filter(it -> !Settings.keys().contains(it)).toList();
    this.none = Settings.forProgram(keys, this::nameOf);
    flags.forEach(flag -> command.addOption(flag.option()));
    command.addOption(
        OptionSpec.builder(SET)
            .type(List.class)
            .auxiliaryTypes(String.class)
            .paramLabel("KEY=VALUE")
            .preprocessor(Flag::joinWords)
            .description(
                "Any setting of docs/use/configuration.md, such as election-timeout=2s or"
                    + " serve.max-connections=500. Default: its environment variable, such as"
                    + " PAXOS_ELECTION_TIMEOUT.")
            .build());
  }

  private String nameOf(String key) {
    String flagKey = key.equals("status.listen") ? "status-port" : key;
    return flags.stream()
        .filter(flag -> flag.key().equals(flagKey))
        .map(Flag::name)
        .findFirst()
        .orElse(key.endsWith("password") ? variable(key) : key);
  }

  private static String variable(String key) {
    return "PAXOS_" + key.replaceFirst("^--", "").replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
  }

  /** Returns the settings of the command line, and for the rest those of the variables. */
  Settings read(ParseResult parsed, Map<String, String> environment) {
    Settings line = none;
    Settings defaults = none;
    Map<String, String> variables = new TreeMap<>(environment);
    for (Flag flag : flags) {
      OptionSpec option = parsed.matchedOption(flag.name());
      if (option != null) {
        line = line.with(flag.name(), flag.key(), String.valueOf(option.<Object>getValue()));
        variables.remove(variable(flag.name())); // a script may have passed it on
      } else if (flag.key().equals("cluster")) {
        defaults = none.with(flag.name(), "cluster", String.valueOf(flag.shownDefault()));
      }
    }
    for (String assignment : parsed.matchedOptionValue(SET, List.<String>of())) {
      line = with(line, assignment);
    }
    line.refuse(it -> it.matches("servers|client\\..*"), "is for clients, not for a server");
    return withVariables(line, variables).or(defaults);
  }

  private static Settings with(Settings line, String assignment) {
    String[] parts = assignment.split("=", 2);
    if (parts.length < 2) {
      throw new IllegalArgumentException(SET + " takes KEY=VALUE, such as election-timeout=2s");
    }
    String key = parts[0].strip().replaceFirst("(?i)^paxos[._]", "");
    if (key.matches("(?i).*password")) {
      throw new IllegalArgumentException(
          "a command line shows a password to every user of the machine; set %s-file, or the variable %s"
              .formatted(key, variable(key)));
    }
    return line.with(SET + " " + key, key, parts[1]);
  }

  private Settings withVariables(Settings line, Map<String, String> variables) {
    Settings settings = line;
    for (String key : List.of("bootstrap", "password")) {
      String name = prefix + "_" + key.toUpperCase(Locale.ROOT);
      String value = variables.remove(name);
      settings = value == null ? settings : settings.or(none.with(name, key, value));
    }
    variables.keySet().removeIf(name -> !name.startsWith("PAXOS_") || name.matches(OF_CLIENTS));
    if (line.has("id")) {
      // What a shell has set for the command must not open the ports of a server.
      for (String name : List.copyOf(variables.keySet())) {
        if (name.matches(OF_COMMAND)) {
          variables.remove(name);
          LoggerFactory.getLogger(ServerInput.class)
              .info("{} is left to the command paxos, because the command line has the id", name);
        }
      }
    }
    // The command reads these two as well, so they apply only where they protect something.
    String ofPage = variables.remove(variable("status.password"));
    String ofStore = variables.remove(variable("tls.key-store-password"));
    settings = settings.or(none.with(variables, "paxos"));
    if (ofPage != null && (settings.has("status.listen") || settings.has("status-port"))) {
      settings = settings.or(none.with(Map.of(variable("status.password"), ofPage), "paxos"));
    }
    if (ofStore != null && !ofStore.isEmpty() && settings.has("tls")) {
      settings =
          settings.or(none.with(Map.of(variable("tls.key-store-password"), ofStore), "paxos"));
    }
    return settings;
  }
}
