package io.github.multipaxos.text;

import io.github.multipaxos.text.parse.Values;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The keys of all modules. They are listed in one place so that a misspelt key is refused at once,
 * whichever modules an application uses.
 */
final class SettingKeys {

  static final List<String> ALL =
      List.of(
          """
          id cluster members join join-as existing bootstrap development skip-commands fail-calls
          fleet.address fleet.self fleet.size fleet.size-file
          generation lost spread-leaders new-in

          tick heartbeat election-timeout retransmit operation-timeout close-timeout window-slots
          window-bytes batch-bytes max-command-bytes max-pending-operations max-pending-bytes
          inbox-bytes apply-queue-bytes apply-apart snapshot-bytes transfer-bytes-per-second
          lease-duration clock-drift upgrade-delay suspect-silence erase-after
          tables.stack tables.max-bytes tables.store tables.memory query-threads
          slow-request-threshold

          data segment-bytes block-bytes durability unwritten-bytes

          max-frame-bytes outbound-bytes connect-timeout handshake-timeout min-reconnect
          max-reconnect keep-alive silence-timeout spin listen trusted-network
          tls.cert-file tls.key-file tls.ca-cert-file tls.reload
          tls.key-store tls.key-store-password tls.key-store-password-file

          status.listen status.password status.password-file status.changes status.tls
          status.read-password status.read-password-file
          status.rows

          serve.listen serve.http.listen serve.addresses
          serve.password serve.password-file serve.certificates
          serve.trusted-network serve.tls.cert-file serve.tls.key-file serve.tls.ca-cert-file
          serve.tls.key-store serve.tls.key-store-password serve.tls.key-store-password-file
          serve.max-connections serve.max-request-bytes serve.max-requests-per-second
          serve.max-requests-in-flight serve.max-requests-in-flight-per-connection
          serve.max-bytes-in-flight serve.max-bytes-in-flight-per-connection
          serve.max-watches serve.max-watches-per-connection
          serve.handshake-timeout serve.idle-timeout

          servers client.ttl client.grace client.timeout client.user client.password
          client.password-file client.group client.repeat-queries password password-file
          """
              .split("\\s+"));

  /** Begins the keys of one group of a host: {@code groups.NAME.KEY}. */
  static final String GROUPS = "groups.";

  private static final Pattern OF_GROUP = Pattern.compile("(?i)groups?[-._\\[]+([a-z0-9].*)");

  /** The key of one element of a list: the list, and an index or an id. */
  private static final Pattern ELEMENT =
      Pattern.compile(
          "(?i)(members|servers|skip[-._]?commands|fail[-._]?calls|serve[._]addresses)[._\\[]+([0-9]+)[\\]_]?");

  /** A member that replayed its log with other limits would end other sessions, and their locks. */
  private static final Pattern SESSION_LIMIT =
      Pattern.compile("sessions?max.*|max(ttl(millis)?|(result)?bytes|inflightcommands|sessions)");

  private static final Pattern ADDRESS = Pattern.compile("(status|serve)(port|bind|host)");

  private static final Pattern CALLS = Pattern.compile("(status|serve)?(calls|http)(listen|port)?");

  /** A host reads dozens of keys for each of its groups. */
  private static final Map<String, String> BY_LETTERS = byLetters(ALL);

  private final List<String> keys;
  private final Map<String, String> ofProgramByLetters;

  SettingKeys(List<String> ofProgram) {
    this.keys = Stream.concat(ALL.stream(), ofProgram.stream()).toList();
    this.ofProgramByLetters = byLetters(ofProgram);
  }

  private static Map<String, String> byLetters(List<String> keys) {
    Pattern optional = Pattern.compile("^serve\\.(?=max|idle)");
    Map<String, String> found = new HashMap<>();
    for (String key : keys) {
      found.putIfAbsent(Values.letters(key), key);
      found.putIfAbsent(Values.letters(optional.matcher(key).replaceFirst("")), key);
    }
    return found;
  }

  boolean contains(String key) {
    return keys.contains(key) || key.startsWith(GROUPS);
  }

  /** Returns whether the groups of a host may differ in a setting. */
  private static boolean isOfGroup(String key) {
    return (ALL.indexOf(key) >= ALL.indexOf("generation")
            && ALL.indexOf(key) <= ALL.indexOf("outbound-bytes"))
        || key.matches("cluster|members|join|existing|skip-commands|fail-calls");
  }

  /** Returns what the keys of a group begin with. A variable cannot tell the separators apart. */
  static String prefixOf(String group) {
    return GROUPS + plain(group) + ".";
  }

  private static String plain(String group) {
    return group.toLowerCase(Locale.ROOT).replace('.', '-').replace('_', '-');
  }

  /** Spring leaves out separators, but where they are given, they keep 1-11 apart from 11-1. */
  static boolean mayName(String spelt, String group) {
    return Values.letters(spelt).equals(Values.letters(group))
        && (!plain(spelt).contains("-")
            || plain(spelt).equals(plain(group.replaceAll("[-_]", "")))
            || List.of(spelt.split("\\D+", -1)).equals(List.of(group.split("\\D+", -1))));
  }

  /**
   * Returns whether a key is for a group, and not for another with the same letters.
   *
   * @param name the whole key as the user has spelt it
   * @param spelt the name of the group in that key, as {@link #prefixOf} has it
   */
  static boolean isFor(String name, String spelt, String group, Collection<String> groups) {
    if (!mayName(spelt, group)) {
      return false;
    }
    Set<String> alike = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    alike.add(group);
    groups.stream().filter(it -> mayName(spelt, it)).forEach(alike::add);
    if (alike.size() == 1) {
      return true;
    }
    // ORDERBOOK and orderBook are also what Spring makes of order-book.
    List<String> exact =
        alike.stream()
            .filter(it -> plain(it).equals(spelt) && (spelt.contains("-") || name.contains(it)))
            .toList();
    // Groups that differ only in the kind of separator share all keys that can do no harm.
    boolean isOfOne = Values.letters(name).matches(".*(data|cluster|newin)");
    if (exact.isEmpty() || (exact.size() > 1 && isOfOne)) {
      throw new IllegalArgumentException(
          "%s may mean any of the groups %s; %s"
              .formatted(
                  Values.quoted(name),
                  alike,
                  exact.isEmpty()
                      ? "give it as a property, with the exact name of the group"
                      : "no key tells '.', '-' and '_' apart, so set it for all groups, or rename one"));
    }
    return exact.contains(group);
  }

  /** Takes the shortest name that a key follows, because names and keys have separators. */
  private Optional<String> findOfGroup(String spelt, String rest) {
    Matcher separator = Pattern.compile("[-._\\]]+").matcher(rest);
    while (separator.find()) {
      String group = rest.substring(0, separator.start());
      Optional<String> key = findPlain(rest.substring(separator.end()));
      if (key.isPresent() && group.matches("[A-Za-z0-9._-]+")) {
        if (isOfGroup(whole(key.get()))) {
          return Optional.of(prefixOf(group) + key.get());
        }
        throw new IllegalArgumentException(
            "%s is no setting: all groups of a host share '%s', so set it without a group"
                .formatted(Values.quoted(spelt), key.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the key that the name spells, or {@code key[N]} for an element of a list. A limit of
   * the client port needs no group, because messages name it without.
   */
  Optional<String> find(String name) {
    if (SESSION_LIMIT.matcher(Values.letters(name)).matches()) {
      throw new IllegalArgumentException(
          Values.quoted(name)
              + " is no setting: the limits of sessions decide what the commands in the log do, so"
              + " they belong to the state machine and never change. Leave it out; a state machine"
              + " of your own takes SessionLimits in its code. The limit of tables is tables.max-bytes");
    }
    Matcher group = OF_GROUP.matcher(name);
    return group.matches() ? findOfGroup(name, group.group(1)) : findPlain(name);
  }

  private Optional<String> findPlain(String name) {
    Matcher element = ELEMENT.matcher(name);
    if (element.matches()) {
      return find(element.group(1)).map(list -> list + "[" + element.group(2) + "]");
    }
    String letters = Values.letters(name);
    return Optional.ofNullable(BY_LETTERS.get(letters))
        .or(() -> Optional.ofNullable(ofProgramByLetters.get(letters)));
  }

  /** Returns the key of the list that has an element, or else the key itself. */
  static String whole(String key) {
    int bracket = key.indexOf('[');
    return bracket < 0 ? key : key.substring(0, bracket);
  }

  /** Returns what the keys have in common that give one setting in different ways. */
  static String family(String key) {
    return whole(key).replace("password-file", "password").replace("join-as", "members");
  }

  /** Returns the key that is most like the name. */
  String nearest(String name) {
    Matcher group = OF_GROUP.matcher(name);
    if (group.matches()) {
      String rest = Values.letters(group.group(1).replaceFirst(".*\\.|^[^-_]*[-_]", ""));
      return GROUPS
          + "NAME."
          + ALL.stream()
              .filter(SettingKeys::isOfGroup)
              .max(Comparator.comparingDouble(key -> likeness(rest, Values.letters(key))))
              .orElseThrow();
    }
    Matcher address = ADDRESS.matcher(Values.letters(name));
    if (address.matches()) {
      return address.group(1) + ".listen";
    }
    String letters = Values.letters(name);
    if (CALLS.matcher(letters).matches()) {
      return "serve.http.listen";
    }
    return keys.stream()
        .max(
            Comparator.comparing(
                    (String key) -> Values.letters(key.split("-", 2)[0]).equals(letters))
                .thenComparingDouble(key -> likeness(letters, Values.letters(key))))
        .orElseThrow();
  }

  /** Returns how much the name is like the nearest key, from 0 to 1. */
  double likeness(String name) {
    return likeness(Values.letters(name), Values.letters(nearest(name)));
  }

  /** Returns the share of the letters that both have in the same order. */
  private static double likeness(String one, String other) {
    int[] common = new int[other.length() + 1];
    for (int i = 0; i < one.length(); i++) {
      int diagonal = 0;
      for (int j = 1; j <= other.length(); j++) {
        int above = common[j];
        common[j] =
            one.charAt(i) == other.charAt(j - 1) ? diagonal + 1 : Math.max(above, common[j - 1]);
        diagonal = above;
      }
    }
    return 2.0 * common[other.length()] / (one.length() + other.length());
  }
}
