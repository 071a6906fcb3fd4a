package io.github.multipaxos.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.text.parse.Values;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {

  @TempDir private Path scratch;

  private Settings read(String text, String prefix) throws IOException {
    return Settings.read(Files.writeString(scratch.resolve("node.properties"), text), prefix);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "paxos.groups.user-sessions.max-pending-bytes",
        "paxos.groups[user.sessions].maxPendingBytes",
        "paxos.groups.userSessions.max-pending-bytes",
        "PAXOS_GROUPS_USERSESSIONS_MAXPENDINGBYTES",
        "PAXOS_GROUP_USER_SESSIONS_MAX_PENDING_BYTES",
        "PAXOS_GROUPS_USER_SESSIONS_MAX_PENDING_BYTES"
      })
  void keepsTheSettingsOfAGroupApart(String key) {
    Settings settings = Settings.of(Map.of(key, "2m"), "paxos");

    assertThat(settings.group("User_Sessions").get("max-pending-bytes", Values::size))
        .contains(2L << 20);
    assertThat(settings.group("User_Sessions").nameOf("max-pending-bytes")).isEqualTo(key);
    assertThat(settings.group("user").givenKeys()).isEmpty();
    assertThat(settings.has("max-pending-bytes")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "PAXOS_GROUPS_ORDER_BOOK_TICK, orderBook, , yes",
    "PAXOS_GROUPS_T111_TICK, t1-11, , yes",
    "PAXOS_GROUPS_EU_11_TICK, eu.1-1, , yes",
    "paxos.groups.t1-11.tick, t11-1, , no",
    "paxos.groups.orderbook.tick, orderbook, order-book, yes",
    "paxos.groups.orderbook.tick, order-book, orderbook, no",
    "PAXOS_GROUPS_ORDER_BOOK_TICK, order-book, orderbook, yes",
    "PAXOS_GROUPS_ORDER_BOOK_TICK, orderbook, order-book, no",
    "PAXOS_GROUPS_ORDERBOOK_TICK, orderbook, order-book, with the exact name",
    "paxos.groups.orderBook.tick, order-book, orderbook, with the exact name",
    "PAXOS_GROUPS_T111_TICK, t1-11, t11-1, with the exact name",
    "paxos.groups.a-b.tick, a_b, a-b, yes",
    "paxos.groups.a-b.new-in, a-b, a_b, set it for all groups",
    "paxos.groups.a-b.data, a-b, a_b, set it for all groups"
  })
  void givesAKeyToTheOneGroupThatItCanMean(String key, String group, String other, String outcome) {
    Settings settings = Settings.of(Map.of(key, "1s"), "paxos");
    List<String> groups = other == null ? List.of(group) : List.of(group, other);

    if (outcome.matches("yes|no")) {
      assertThat(settings.group(group, groups).has("tick")).isEqualTo(outcome.equals("yes"));
    } else {
      assertThatThrownBy(() -> settings.group(group, groups))
          .hasMessageContainingAll(key, group, other, outcome);
    }
  }

  @Test
  void twoSpellingsOfAGroupOverrideOnlyAcrossSources() {
    Settings joined = Settings.of(Map.of("groups.ab.data", "x"));
    Settings apart = Settings.of(Map.of("groups.a-b.data", "y"));

    assertThat(joined.or(apart).group("a-b").path("data")).contains(Path.of("x"));
    assertThat(apart.or(joined).group("a-b").path("data")).contains(Path.of("y"));
    assertThatThrownBy(() -> joined.with(Map.of("groups.a-b.data", "y"), "").group("a-b"))
        .hasMessageContaining("two values");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PAXOS_GROUP", "PAXOS_GROUP_ID", "PAXOS_GROUP_NAME"})
  void ignoresTheVariablesOfAUnixGroup(String name) {
    assertThat(Settings.of(Map.of(name, "1000"), "paxos").givenKeys()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "paxos.groups.orders.hartbeat, 'groups.NAME.heartbeat'",
    "PAXOS_GROUPS_ORDERS_HARTBEAT, 'groups.NAME.heartbeat'",
    "paxos.groups.tick, unknown setting",
    "paxos.groups.orders.tls.key-file, all groups of a host share"
  })
  void refusesWhatIsNoSettingOfAGroup(String key, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Settings.of(Map.of(key, "1"), "paxos"))
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "my-app.election-timeout",
        "myApp.electionTimeout",
        "myAppElectionTimeout",
        "MY_APP_ELECTION_TIMEOUT",
        "MYAPP_ELECTIONTIMEOUT",
        "my.app.election.timeout"
      })
  void readsEverySpellingOfAKey(String key) {
    Settings settings = Settings.of(Map.of(key, " \"2 s\" ", "my-apple.x", "1"), "my-app.");

    assertThat(settings.get("election-timeout", Values::duration)).contains(Duration.ofSeconds(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\"", "'"})
  void aMarkLineEndsAndQuotesChangeNoValue(String quote) throws IOException {
    String text =
        "\uFEFFpaxos.existing=|true|\r\npaxos.data=|/var/lib/bank|\r\npaxos.password=|a'b|\r\n";

    Settings settings = read(text.replace("|", quote), "paxos");

    assertThat(settings.isOn("existing")).isTrue();
    assertThat(settings.path("data")).contains(Path.of("/var/lib/bank"));
    assertThat(settings.secret("password").map(Secret::reveal)).contains("a'b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\uFEFF", "\uFFFD\uFFFD\uFFFD"})
  void aMarkHidesNoVariableInAnyLocale(String mark) {
    assertThat(Settings.of(Map.of(mark + "PAXOS_EXISTING", "true\r"), "paxos").isOn("existing"))
        .isTrue();
  }

  @Test
  void takesTheQuotesOfAWordProcessorForQuotes() throws IOException {
    assertThat(read("paxos.data=“/bank”", "paxos").path("data")).contains(Path.of("/bank"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export PAXOS_PASSWORD=secret",
        "\uFEFF  export\tPAXOS_EXISTING=\"secret\"\r",
        "SET PAXOS_PASSWORD=secret",
        "declare -x PAXOS_PASSWORD=secret",
        "ENV PAXOS_PASSWORD secret",
        "Environment=\"PAXOS_PASSWORD=secret\"",
        "$env:PAXOS_PASSWORD = 'secret'",
        "- PAXOS_PASSWORD=secret",
        "-DPAXOS_PASSWORD=secret",
        "--PAXOS_PASSWORD=secret",
        "\"PAXOS_PASSWORD\": \"secret\"",
        "\u00A0paxos.existing=secret",
        "\u200Bpaxos.existing=secret",
        "paxso.existing=secret"
      })
  void refusesASettingThatThePrefixWouldHide(String line) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(line + "\nPAXOS_ID=1", "paxos"))
        .withMessageContainingAll("node.properties: the line with", "the prefix 'paxos'")
        .withMessageNotContaining("secret");
  }

  @Test
  void ignoresTheLinesOfOthers() throws IOException {
    String lines =
        "export PAXOS_HOME=/opt\nname=paxos.id\nenv=paxos-cluster\n# export PAXOS_ID=1\nexport\n"
            + "shop.id=1\npaxos2.id=2";

    assertThat(read(lines, "paxos").givenKeys()).isEmpty();
  }

  @Test
  void readsTheObjectsOfYaml() {
    Map<String, Object> node = Map.of("members", List.of("1=a:1", "2=b:1"), "id", 2);
    Settings settings = Settings.of(Map.of("paxos", node), "paxos");

    assertThat(settings.get("members", Members::parse)).contains(Members.parse("1=a:1,2=b:1"));
    assertThat(settings.get("id", Values::integer)).contains(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "p.members[0]=1=a:1;p.members[1]=2=b:1",
        "p.members.0=1=a:1;p.members.1=2=b:1",
        "p.members.1=a:1 # the first;p.members.2='b:1'",
        "p.members[1]=a:1;p.members[2]=b:1",
        "P_MEMBERS_0_=1=a:1;P_MEMBERS_1=2=b:1"
      })
  void readsMembersThatHaveAKeyEach(String lines) throws IOException {
    assertThat(read(lines.replace(';', '\n'), "p").get("members", Members::parse))
        .contains(Members.parse("1=a:1,2=b:1"));
  }

  @Test
  void readsMembersFromANestedMap() {
    Settings settings = Settings.of(Map.of("members", Map.of(1, "a:1", "2", "[::1]:1")));

    assertThat(settings.get("members", Members::parse)).contains(Members.parse("1=a:1,2=[::1]:1"));
  }

  @ParameterizedTest
  @CsvSource({
    "PORT, tcp://10.0.0.1:7001",
    "SERVICE_HOST, fd00::1",
    "SERVICE_PORT, 7001",
    "SERVICE_PORT_STATUS_PAGE, 8081",
    "PORT_7001_TCP, tcp://10.0.0.1:7001",
    "PORT_7001_TCP_ADDR, 10.0.0.1",
    "PORT_7001_TCP_PORT, 7001",
    "PORT_53_UDP_PROTO, udp",
    "HEADLESS_SERVICE_HOST, 10.0.0.1",
    "MEMBERS_1_PORT, tcp://[fd00::1]:7001",
    "ENDPOINT, 127.0.0.1:8081"
  })
  void ignoresTheVariablesOfKubernetesAndOfTheCommand(String name, String value) {
    String bound = name.toLowerCase(Locale.ROOT).replace('_', '.');

    assertThat(Settings.of(Map.of("PAXOS_" + name, value, "PAXOS_ID", "1"), "paxos"))
        .hasToString("Settings[id]");
    assertThat(Settings.of(Map.of(bound, value, "id", "1"))).hasToString("Settings[id]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\uFEFFid=1", "\uFEFF# a comment\r\nid=1", "\uFEFF\r\nid=1"})
  void readsPropertiesWithDefaultsAndAByteOrderMark(String text) throws IOException {
    Properties defaults = new Properties();
    defaults.putAll(Map.of("ID", "7", "window-slots", "8"));
    Properties properties = new Properties(defaults);
    properties.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));

    assertThat(Settings.of(properties).get("id", Values::integer)).contains(1);
    assertThat(Settings.of(properties).get("window-slots", Values::integer)).contains(8);
    assertThat(read(text, "").get("id", Values::integer)).contains(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          p.electon-timeout=1s         | 'p.electon-timeout'; the nearest known key is 'election-timeout'
          P_LOG_SEGMENT_BYTES=1m       | the nearest known key is 'segment-bytes'
          p.lease=1s                   | the nearest known key is 'lease-duration'
          p.status.port=8081           | the nearest known key is 'status.listen'
          p.id=                        | p.id has no value
          p.id=1;P_ID=2                | p.id and P_ID give one setting two values
          p.id=1;p.id=2                | p.id is given twice
          p.members=1=a:7001,;2=b:7001 | member 2 is on a line of its own
          p.members.1=a:1;p.members.1=b:1 | two values
          p.members[0]=1=a:1;p.members=2=b:1 | p.members and p.members[0] give one setting two values
          p.members[0]=                | p.members[0] has no value
          P_PORT=7001                  | unknown setting 'P_PORT'
          P_SERVICE_HOSTS=10.0.0.1     | unknown setting
          P_HEADLESS_TICK=1s           | unknown setting
          p.service.host=10.0.0.1      | unknown setting
          p.endpoint=a:1               | unknown setting
          p.data=C:\\data              | p.data: the path has lost a backslash
          p.data=file:/volume          | not a URL
          p.data=$HOME/data            | write the path in full
          p.data=~/data                | write the path in full
          p.data=/data # the volume    | write the path in full
          """)
  void namesTheCauseOfARefusal(String lines, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(lines.replace(';', '\n'), "p").path("data"))
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status.password=hunter2",
        "status.pasword=hunter2",
        "status.password=hunter2\nSTATUS_PASSWORD=hunter22",
        "status.password=correct\nhunter2",
        "tls.key-file=-----BEGIN PRIVATE KEY-----hunter2"
      })
  void neverShowsASecret(String text) {
    Throwable refusal =
        catchThrowable(
            () -> {
              Settings settings = read(text, "");
              assertThat(settings.toString()).doesNotContain("hunter2");
              settings.path("tls.key-file");
              settings.get("status.password", Values::duration);
            });

    assertThat(refusal).isInstanceOf(IllegalArgumentException.class);
    for (Throwable cause = refusal; cause != null; cause = cause.getCause()) {
      assertThat(cause).hasMessageNotContaining("hunter2");
    }
  }

  @Test
  void readsAPasswordOrItsFile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("password"), "\uFEFFhunter2 \r\nmore");
    String key = "status.password";

    for (Map<String, ?> values :
        List.of(Map.of(key, "\uFEFFhunter2\n"), Map.of("STATUS_PASSWORD_FILE", file))) {
      assertThat(Settings.of(values).secret(key).map(Secret::reveal)).contains("hunter2");
    }
    assertThat(Settings.of(Map.of()).secret(key)).isEmpty();
    assertThatThrownBy(() -> Settings.of(Map.of(key, "a", key + "-file", file)).secret(key))
        .hasMessageContaining("both given");
    assertThatThrownBy(() -> Settings.of(Map.of(key + "-file", "hunter2")).secret(key))
        .hasMessage(
            "status.password-file: the password file does not exist or cannot be reached; check its path");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"${UNSET}", "hunter2${UNSET}x", "hunter2$(UNSET)", "$UN_SET", "${A:hunter2"})
  void refusesAPlaceholderInEverySetting(String text) {
    for (String key : Settings.keys()) {
      for (Object value : List.of(text, List.of(text))) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> Settings.of(Map.of(key, value)).secret("password"))
            .withMessageContainingAll(key, "unresolved placeholder")
            .withMessageNotContaining("hunter2");
      }
    }
  }

  @Test
  void takesAPasswordFileAsItIsUnlessItIsEmpty() throws IOException {
    Path file = Files.writeString(scratch.resolve("password"), "a${b}$(c)\n");
    Map<String, Path> values = Map.of("serve.password-file", file);

    assertThat(Settings.of(values).secret("serve.password").map(Secret::reveal))
        .contains("a${b}$(c)");
    assertThat(Settings.of(Map.of("password", "$a$1(b)")).secret("password")).isPresent();
    Files.writeString(file, " \nsecond line");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Settings.of(values).secret("serve.password"))
        .withMessageContaining("the password is empty");
  }

  @Test
  void ignoresAnUnrelatedVariableButNoMisspeltOne() {
    for (String name : List.of("HOME", "VERSION", "OPTS", "JAVA_OPTS", "DATA_DIR", "LOG_LEVEL")) {
      assertThat(Settings.of(Map.of("PAXOS_" + name, "${X}"), "paxos").givenKeys()).isEmpty();
    }
    for (String name : List.of("ELECTON_TIMEOUT", "BOOSTRAP", "SERVE_SECRET", "WITNESS")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Settings.of(Map.of("PAXOS_" + name, "1"), "paxos"))
          .withMessageContaining("unknown setting");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"d ", "d\r", "d\u00A0e", "d #1"})
  void aPathNamesTheDirectoryThatHasItsVeryName(String name) throws IOException {
    Path directory = Files.createDirectory(scratch.resolve(name));
    Settings flag = Settings.of(Map.of()).with("--data", "data", directory.toString());

    assertThat(Settings.of(Map.of("data", directory)).path("data")).contains(directory);
    Path clean = Files.createDirectory(scratch.resolve("d"));
    assertThat(flag.path("data")).contains(directory);
    assertThat(Settings.of(Map.of("data", clean + " ")).path("data")).contains(clean);
  }

  @Test
  void takesAPasswordThatOnlyResemblesAPlaceholder() {
    for (String text : List.of("x$(ab)9", "a8${kq0z")) {
      assertThat(Settings.of(Map.of("password", text)).secret("password").map(Secret::reveal))
          .contains(text);
    }
  }

  @Test
  void hidesAValueThatHasSlippedIntoItsKey() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Settings.of(Map.of("status.password:hunter2", "=")))
        .withMessageContaining("status.password")
        .withMessageNotContaining("hunter2");
  }

  @Test
  void passesOverWhatIsHarmless() {
    Map<String, ?> values =
        Map.of("PAXOS_BOOTSTRAP", "", "PAXOS_SERVERS", "", "paxos.cluster", 1.5);

    assertThat(Settings.of(values, "paxos").givenKeys()).containsExactly("cluster");
  }

  @Test
  void inventsNoIdForAListOfAddresses() {
    assertThat(Settings.of(Map.of("members[0]", "a:1")).get("members", it -> it)).contains("a:1");
  }

  @Test
  void aFallbackGivesOnlyWhatIsLeftOutInEveryForm() {
    Settings first = Settings.of(Map.of("members.1", "a:1", "password-file", "f"));
    Settings second = Settings.of(Map.of("members", "2=b:1", "password", "p", "maxWatches", "9"));

    assertThat(first.or(second))
        .hasToString("Settings[members[1], password-file, serve.max-watches]");
  }

  @Test
  void callsAMissingKeyByItsVariableIfTheOthersAreVariables() {
    Settings variables = Settings.of(Map.of("MY_APP_ID", "1"), "my-app");

    assertThat(variables.nameOf("serve.password-file")).isEqualTo("MY_APP_SERVE_PASSWORD_FILE");
    assertThat(variables.group("orders").nameOf("data")).isEqualTo("MY_APP_GROUPS_ORDERS_DATA");
    assertThat(Settings.of(Map.of(), "PAXOS_").nameOf("id")).isEqualTo("PAXOS_ID");
    assertThat(Settings.of(System.getenv(), "no-such-app").nameOf("id"))
        .isEqualTo("NO_SUCH_APP_ID");
    assertThat(Settings.of(Map.of("paxos.id", "1"), "paxos").nameOf("data")).isEqualTo("data");
  }
}
