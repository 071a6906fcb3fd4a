package io.github.multipaxos.server;

import io.github.multipaxos.failure.UnresolvedPlaceholderException;
import io.github.multipaxos.text.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Stack;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
      "PAXOS_(SERVERS|CLIENT_(TTL|GRACE|TIMEOUT|USER|PASSWORD.*))";

  /** Start scripts have these for any port, and obeying them could move or open one. */
  private static final String OF_SCRIPTS = "PAXOS_(STATUS_)?(PORT|BIND)";

  /** What may be typed without quotes: numbers with their units, or a list of addresses. */
  private static final String SEVERAL_WORDS =
      "[^=]*=\\s*(([0-9.]++\\s*+[A-Za-z]*+\\s*+)++|(\\S+:[0-9]++[,\\s]*+)++)";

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
                    + " PAXOS_ELECTION_TIMEOUT. With --id or --fleet-self, PAXOS_TRUSTED_NETWORK is ignored, because it may be meant for a client, and the variables for ports and bind addresses are refused.")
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
      String key = keyOf(assignment);
      String ofPort = key.replaceFirst("(?i)^password", "serve.password");
      line = line.with(SET + " " + key, ofPort, assignment.split("=", 2)[1]);
    }
    line.refuse(it -> it.matches("servers|client\\..*"), "is for clients, not for a server");
    Settings all = withVariables(line, variables);
    all.refuse(
        it -> it.matches("groups\\..*|generation|lost|spread-leaders|new-in"),
        "is for a host with several groups, and this server has one; leave it out");
    environment.forEach((name, value) -> requireRead(name, value, all));
    all.warnOfNearMisses(LOG::warn); // before the defaults, which would count as given
    return all.or(defaults);
  }

  /** Other programs take such a variable. To obey it now could move a server's data. */
  private void requireRead(String name, String value, Settings all) {
    if (name.startsWith("PAXOS_") || !name.matches("(?i)paxos[._-].+")) {
      return;
    }
    String capitals = variable(name.substring("paxos_".length()));
    Settings given;
    try {
      given = none.with(Map.of(capitals, value), "paxos");
    } catch (IllegalArgumentException e) {
      LOG.warn("the variable {} is ignored: {}", name, e.getMessage());
      return;
    }
    if (!capitals.matches(OF_CLIENTS + "|" + OF_SCRIPTS)
        && !given.givenKeys().stream().allMatch(all::has)) {
      throw new IllegalArgumentException(
          "a server does not read the variable %s; call it %s, or unset it"
              .formatted(name, capitals));
    }
  }

  /** Refuses during the parsing, because picocli would quote a password that is left over. */
  private boolean checkAssignment(
      Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
    int firstWord = words.isEmpty() ? 0 : words.peek().length();
    Flag.joinWords(words, command, option, info);
    String text = words.isEmpty() ? "" : words.peek().strip();
    boolean isJoined = !words.isEmpty() && words.peek().length() > firstWord;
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
    } else if (isJoined && (Settings.isText(key) || !text.matches(SEVERAL_WORDS))) {
      refusal =
          "%s %s is followed by a word that is no flag; put a value with spaces in quotes"
              .formatted(SET, key);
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

  private static boolean hasId(Settings line) {
    return line.has("id") || line.has("fleet.self");
  }

  /** Returns whether a variable is rather one of the script that has written the command line. */
  private boolean isPassedOver(String name, String value) {
    if (name.equals("PAXOS_TRUSTED_NETWORK")) {
      // What a shell has set for the command must not open the ports of a server.
      LOG.info("{} is left to the command paxos, because the command line has the id", name);
      return true;
    }
    if (name.matches("PAXOS_.*(PAS+W|SECRET).*|PAXOS_TLS_.*(CERT|KEY).*")) {
      return false; // to lose one of these would open a port
    }
    Settings given;
    try {
      given = none.with(Map.of(name, value), "paxos");
    } catch (UnresolvedPlaceholderException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      LOG.warn("a variable is ignored: {}", e.getMessage());
      return true;
    }
    given.refuse(
        key -> name.matches(OF_SCRIPTS),
        "may be meant for a script, because the command line has the id; give it as a flag, or unset it");
    return false;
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
    variables.keySet().removeIf(name -> !name.startsWith("PAXOS_") || name.matches(OF_CLIENTS));
    if (hasId(line)) {
      variables.entrySet().removeIf(it -> isPassedOver(it.getKey(), it.getValue()));
    }
    // The command reads these two as well, so they apply only where they protect something.
    String ofPage = takePassword(variable("status.password"), variables);
    String ofStore = takePassword(variable("tls.key-store-password"), variables);
    settings = settings.or(none.with(variables, "paxos"));
    if (ofPage != null && (settings.has("status.listen") || settings.has("status-port"))) {
      settings = settings.or(none.with(Map.of(variable("status.password"), ofPage), "paxos"));
    }
    if (ofStore != null && !ofStore.isEmpty() && settings.has("tls")) {
      settings =
          settings.or(none.with(Map.of(variable("tls.key-store-password"), ofStore), "paxos"));
    }
    if (!likePassword.isEmpty()
        && settings.givenKeys().stream().noneMatch(it -> it.matches("(serve\\.)?password.*"))) {
      throw new IllegalArgumentException(
          "clients would need no password, because this server reads %s_PASSWORD, not %s; rename that variable, or unset it"
              .formatted(prefix, String.join(" or ", likePassword)));
    }
    return settings;
  }

  /** Removes the variable of a password, which comes before the variable of its file. */
  private static @Nullable String takePassword(String name, Map<String, String> variables) {
    String password = variables.remove(name);
    if (password != null && !password.isEmpty() && variables.remove(name + "_FILE") != null) {
      LOG.warn("{}_FILE is ignored, because {} gives the password", name, name);
    }
    return password;
  }
}
