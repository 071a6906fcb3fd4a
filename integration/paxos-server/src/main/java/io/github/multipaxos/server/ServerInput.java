package io.github.multipaxos.server;

import io.github.multipaxos.text.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Stack;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Turns the command line and the environment of a server into {@link Settings}. */
final class ServerInput {

  private static final String SET = "--set";

  /** The variables of clients, which are often started from the same shell. */
  private static final String OF_CLIENTS =
      "(?i)PAXOS_(SERVERS|CLIENT_(TTL|GRACE|TIMEOUT|USER|PASSWORD.*))";

  private static final Logger LOG = LoggerFactory.getLogger(ServerInput.class);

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
            .preprocessor(this::checkAssignment)
            .description(
                "A setting of docs/reference/settings.md, such as election-timeout=2s or"
                    + " serve.max-connections=500. Default: its environment variable, such as"
                    + " PAXOS_ELECTION_TIMEOUT. With --id or --fleet-self, PAXOS_TRUSTED_NETWORK is ignored, because it may be meant for a client.")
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
    Map<String, String> variables = new TreeMap<>();
    // The first name of an environment file may have a byte order mark, which ASCII cannot decode.
    environment.forEach((name, it) -> variables.put(name.replaceFirst("^[\uFEFF\uFFFD]+", ""), it));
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
      String key = keyOf(assignment);
      String ofPort = key.replaceFirst("(?i)^password", "serve.password");
      line = line.with(SET + " " + key, ofPort, assignment.split("=", 2)[1]);
    }
    line.refuse(it -> it.matches("servers|client\\..*"), "is for clients, not for a server");
    Settings all = withVariables(line, variables);
    all.refuse(
        it -> it.matches("groups\\..*|generation|lost|spread-leaders|new-in"),
        "is for a host with several groups, and this server has one; leave it out");
    return all.or(defaults);
  }

  /** Refuses during the parsing, because picocli would quote a password that is left over. */
  private boolean checkAssignment(
      Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
    String text = words.isEmpty() ? "" : words.peek().strip();
    String key = keyOf(text);
    String refusal;
    if (key.matches("(?i).*password")) {
      boolean isOfClients = !key.matches("(?i)status.*|.*store.*");
      refusal =
          "a command line shows a password to every user of the machine; set %s-file, or the variable %s"
              .formatted(
                  isOfClients ? "password" : key,
                  isOfClients ? prefix + "_PASSWORD" : variable(key));
    } else if (!text.matches("(?s)[\\w.\\[\\]-]+\\s*=.*")) {
      refusal = SET + " takes KEY=VALUE, such as election-timeout=2s";
    } else if (text.matches("(?s).*[,\\s][A-Za-z][\\w.-]*=.*")) {
      refusal = "give each setting its own " + SET;
    } else {
      return false;
    }
    throw new ParameterException(command.commandLine(), refusal);
  }

  private static String keyOf(String assignment) {
    return assignment.strip().replaceAll("(?is)^paxos[._]|[^\\w.\\[\\]-].*", "");
  }

  /** Takes the password of clients from the first of its sources. */
  private Settings withPassword(Settings line, Map<String, String> variables) {
    if (line.has("serve.password-file")) {
      variables
          .keySet()
          .removeIf(it -> it.matches("(PAXOS(_SERVE)?|" + prefix + ")_PASSWORD(_FILE)?"));
    }
    Settings settings = line;
    String first = null;
    for (String start : List.of(prefix, "PAXOS_SERVE", "PAXOS")) {
      for (String key : List.of("password", "password-file")) {
        String name = variable(key).replace("PAXOS", start);
        String value = variables.remove(name);
        if (value != null && first == null) {
          first = name;
          settings = line.with(name, "serve." + key, value);
        } else if (value != null) {
          LOG.warn("{} is ignored, because {} gives the password", name, first);
        }
      }
    }
    return settings;
  }

  private Settings withVariables(Settings line, Map<String, String> variables) {
    List<String> likePassword =
        variables.keySet().stream()
            .filter(it -> it.matches("(PAXOS|" + prefix + ")_(?!STATUS_|.*STORE_).*PAS+[WO].*"))
            .filter(it -> !it.matches(OF_CLIENTS + "|.*_(SERVICE|PORT)(_.*)?")) // or of Kubernetes
            .toList();
    Settings settings = withPassword(line, variables);
    String bootstrap = variables.remove(prefix + "_BOOTSTRAP");
    if (bootstrap != null) {
      settings = settings.or(none.with(prefix + "_BOOTSTRAP", "bootstrap", bootstrap));
    }
    variables.keySet().removeIf(name -> name.matches(OF_CLIENTS));
    // What a shell has set for the command must not open the ports of a server.
    if ((line.has("id") || line.has("fleet.self"))
        && variables.remove("PAXOS_TRUSTED_NETWORK") != null) {
      LOG.info(
          "PAXOS_TRUSTED_NETWORK is left to the command paxos, because the command line has the id");
    }
    settings = settings.or(none.with(variables, "paxos"));
    if (!likePassword.isEmpty()
        && settings.givenKeys().stream().noneMatch(it -> it.matches("(serve\\.)?password.*"))) {
      throw new IllegalArgumentException(
          "clients would need no password, because this server reads %s_PASSWORD, not %s; rename that variable, or unset it"
              .formatted(prefix, String.join(" or ", likePassword)));
    }
    return settings;
  }
}
