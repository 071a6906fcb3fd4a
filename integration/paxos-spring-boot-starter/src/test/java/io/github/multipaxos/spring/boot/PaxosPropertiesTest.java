package io.github.multipaxos.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.SystemEnvironmentPropertySourceEnvironmentPostProcessor;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

class PaxosPropertiesTest {

  private static final String LIST = "paxos:\n  members:\n    - 1=a:1\n    - 2=b:1\n    - 3=c:1";

  private final List<String> warnings = new ArrayList<>();

  @Test
  void aVariableOverridesAnotherSpelling() throws IOException {
    PaxosProperties properties =
        read(
            "paxos: {electionTimeout: 2s, cluster: '${NAME}', client: {ttl: 3s}}",
            Map.of("PAXOS_ELECTION_TIMEOUT", "4s", "PAXOS_CLIENT_TTL", "5s", "NAME", "shop"));

    assertThat(properties.settings().get("election-timeout", it -> it)).contains("4s");
    assertThat(properties.settings().get("cluster", it -> it)).contains("shop");
    assertThat(properties.settings().get("client.ttl", it -> it)).contains("5s");
  }

  @ParameterizedTest
  @CsvSource({
    "order-book, PAXOS_GROUPS_ORDERBOOK_DATA, /variable",
    "order_book, PAXOS_GROUPS_ORDERBOOK_DATA, /variable",
    "orderBook, PAXOS_GROUPS_ORDER_BOOK_DATA, /variable",
    "orders-7, paxos_groups_orders7_data, /variable",
    "t1-11, PAXOS_GROUPS_T11_1_DATA, /file"
  })
  void aVariableOverridesOnlyTheGroupThatItMeans(String group, String variable, String data)
      throws IOException {
    Settings settings =
        read("paxos.groups." + group + ".data: /file", Map.of(variable, "/variable")).settings();

    assertThat(settings.group(group).path("data")).contains(Path.of(data));
  }

  @Test
  void aVariableOverridesAPlaceholderOrOneMemberOfAGroup() throws IOException {
    Settings own =
        read(
                "paxos.groups.a-b: {data: '${UNSET}', members: {1: 'a:1', 2: 'b:1'}}",
                Map.of("PAXOS_GROUPS_AB_DATA", "/x", "PAXOS_GROUPS_AB_MEMBERS_2", "x:1"))
            .settings()
            .group("a-b");

    assertThat(own.path("data")).contains(Path.of("/x"));
    assertThat(own.get("members", Members::parse)).contains(Members.parse("1=a:1,2=x:1"));
  }

  private Settings readWithPrefix(Map<String, Object> variables, Map<String, Object> file) {
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    environment.getPropertySources().addLast(new MapPropertySource("file", file));
    SpringApplication application = new SpringApplication();
    application.setEnvironmentPrefix("shop");
    new SystemEnvironmentPropertySourceEnvironmentPostProcessor()
        .postProcessEnvironment(environment, application);
    return PaxosProperties.of(environment, warnings::add).settings();
  }

  @Test
  void refusesAVariableWithThePrefixOfTheApplication() {
    for (var file : List.<Map<String, Object>>of(Map.of(), Map.of("paxos.data", "/y"))) {
      assertThatThrownBy(() -> readWithPrefix(Map.of("SHOP_PAXOS_DATA", "/x"), file))
          .hasMessageContainingAll("SHOP_PAXOS_DATA", "call it PAXOS_DATA");
    }
  }

  @Test
  void admitsAVariableWithThePrefixThatIsPassedOnOrMeansNothing() {
    Map<String, Object> data = Map.of("SHOP_PAXOS_DATA", "/x");
    Map<String, Object> links =
        Map.of("SHOP_PAXOS_SERVICE_HOST", "a", "SHOP_PAXOS_PORT", "tcp://a:1");

    assertThat(readWithPrefix(data, Map.of("paxos.data", "${SHOP_PAXOS_DATA}")).path("data"))
        .contains(Path.of("/x"));
    assertThat(readWithPrefix(data, Map.of("paxos.enabled", "false")).has("data")).isFalse();
    assertThat(readWithPrefix(links, Map.of()).givenKeys()).isEmpty();
  }

  @Test
  void aListIsReplacedAsAWholeAndAMapByEntry() throws IOException {
    assertThat(members(LIST, Map.of())).containsExactly("a:1", "b:1", "c:1");
    assertThat(members(LIST, Map.of("PAXOS_MEMBERS", "1=x:1"))).containsExactly("x:1");
    assertThat(members(LIST, Map.of("PAXOS_MEMBERS_0", "1=x:1"))).containsExactly("x:1");
    assertThat(members("paxos.members: {1: 'a:1', 2: 'b:1'}", Map.of("PAXOS_MEMBERS_2", "x:1")))
        .containsExactly("a:1", "x:1");
    assertThat(read("paxos.servers: ['a:1', 'b:1']", Map.of()).settings().get("servers", it -> it))
        .contains("a:1\nb:1");
  }

  @Test
  void theCallsToFailComeFromOneSource() throws IOException {
    String name = "12-0000000000000010-1";

    assertThat(
            read("paxos.fail-calls: [1" + name + "]", Map.of("PAXOS_FAIL_CALLS", name))
                .settings()
                .get("fail-calls", it -> it))
        .contains(name);
  }

  @Test
  void theCommandsToSkipAreTextAlsoWithOnlyDigitsOrAsAList() throws IOException {
    String name = "12-0000000000000010";

    assertThat(
            read("paxos.skip-commands: " + name, Map.of())
                .settings()
                .get("skip-commands", it -> it))
        .contains(name);
    assertThat(
            read("paxos.skipCommands: [" + name + ", 1" + name + "]", Map.of())
                .settings()
                .get("skip-commands", it -> it))
        .contains(name + "\n1" + name);
    assertThat(
            read("paxos.skip-commands: [1" + name + "]", Map.of("PAXOS_SKIP_COMMANDS", name))
                .settings()
                .get("skip-commands", it -> it))
        .contains(name);
  }

  @Test
  void theVariablesOfOthersEnableNothing() throws IOException {
    Map<String, Object> variables =
        Map.of(
            "PAXOS_SERVICE_HOST",
            "10.0.0.1",
            "PAXOS_ENDPOINT",
            "a:1",
            "PAXOS_LOCK_TOKEN",
            "7",
            "PAXOS_HOME",
            "/opt",
            "PAXOS_BOOTSTRAP",
            "false",
            "PAXOS_PASSWORD",
            "");

    assertThat(read("paxos-like: 1", variables).isEnabled()).isFalse();
    assertThat(read("paxos: {enabled: false, id: 1}", Map.of()).isEnabled()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          paxos.membres: x              | the nearest known key is 'members'
          paxos.server: x               | the nearest known key is 'servers'
          paxos.serve.password: ${A}    | paxos.serve.password has an unresolved placeholder
          paxos.members: ["1=${A}:1"]   | paxos.members[0] has the unresolved placeholder '${A}'
          paxos.cluster: ${paxos.cluster} | paxos.cluster has the unresolved placeholder
          paxos.serve.password: ${A:}   | paxos.serve.password has no value
          paxos.password: secret        | paxos.password protects nothing
          paxos.data: ~                 | paxos.data has no value
          paxos.serve.password: 0123    | put it in quotes
          {a: 1.10, paxos.serve.password: "${a}"} | a is text
          {a: no, paxos.cluster: "${a}"} | a is text, but was read as a number or a switch
          paxos.enabled: perhaps        | paxos.enabled: expected true or false
          paxos: {servers: x, id: 1}    | paxos.id is for a member
          paxos.client.password: secret | paxos.client.password needs paxos.servers
          """)
  void refuses(String yaml, String message) {
    assertThatThrownBy(() -> read(yaml, Map.of())).hasMessageContaining(message);
  }

  @Test
  void takesWhatYamlLeavesAsItIsMeant() throws IOException {
    Settings settings =
        read("paxos: {cluster: 'a${paxos.id}', join: yes, id: 1_000}", Map.of()).settings();

    assertThat(
            Stream.of("cluster", "join", "id")
                .map(key -> settings.get(key, it -> it).orElseThrow()))
        .containsExactly("a1000", "true", "1000");
  }

  @ParameterizedTest
  @CsvSource({"cluster,2024.10,2024.1", "cluster,no,false", "data,010,8"})
  void refusesATextThatYamlMayHaveChanged(String key, String written, String value) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("paxos." + key + ": " + written, Map.of()))
        .withMessageContainingAll("paxos." + key, "in quotes", "\"" + value + "\"");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMarkLineEndsAndQuotesChangeNoValue(boolean isYaml) throws IOException {
    String text =
        "\uFEFFpaxos.serve.password: 'word'\r\npaxos.data: \"/var/lib/bank\"\r\npaxos.existing: true\r\n";

    Settings settings =
        isYaml ? read(text, Map.of()).settings() : readProperties(text, StandardCharsets.UTF_8);

    assertThat(settings.secret("serve.password").orElseThrow().reveal()).isEqualTo("word");
    assertThat(settings.path("data")).contains(Path.of("/var/lib/bank"));
    assertThat(settings.isOn("existing")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "x-UTF-16LE-BOM", "UTF-32"})
  void refusesPropertiesInUtf16(Charset charset) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> readProperties("paxos.existing=true\r\n", charset))
        .withMessageStartingWith("application.properties is not text in UTF-8");
  }

  @Test
  void refusesAValueThatSpringHasGarbled() throws IOException {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> readProperties("paxos.data=/bänk", StandardCharsets.UTF_8))
        .withMessageStartingWith("paxos.data has characters outside ASCII");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> readProperties("dir=/bänk\npaxos.data=${dir}/p", StandardCharsets.UTF_8))
        .withMessageStartingWith("dir has characters outside ASCII");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> readProperties("paxos.data=/€", Charset.forName("windows-1252")))
        .withMessageStartingWith("paxos.data has characters outside ASCII");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> readProperties("\uFEFF paxos.existing=true", StandardCharsets.UTF_8))
        .withMessageContaining("a space after its byte order mark");
    assertThat(
            readProperties("paxos.data=/b\\u00e4nk", StandardCharsets.UTF_8).get("data", it -> it))
        .contains("/bänk");
  }

  private Settings readProperties(String text, Charset charset) throws IOException {
    MockEnvironment environment = new MockEnvironment();
    new PropertiesPropertySourceLoader()
        .load("application.properties", new ByteArrayResource(text.getBytes(charset)))
        .forEach(environment.getPropertySources()::addLast);
    return PaxosProperties.of(environment, warnings::add).settings();
  }

  @Test
  void passesOverThePasswordOfTheCommandAndAnEmptyBootstrap() throws IOException {
    Settings settings =
        read(
                "paxos: {serve.listen: 'a:1', serve.password: own, bootstrap: false}",
                Map.of("PAXOS_PASSWORD", "other", "PAXOS_BOOTSTRAP", ""))
            .settings();

    assertThat(settings.givenKeys()).containsExactly("bootstrap", "serve.listen", "serve.password");
    assertThat(warnings).hasSize(2);
  }

  @Test
  void refusesThePasswordOfTheCommandBesideAClientPortWithoutOne() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("paxos.serve.listen: 'a:1'", Map.of("PAXOS_PASSWORD", "other")))
        .withMessageContainingAll("PAXOS_PASSWORD", "PAXOS_SERVE_PASSWORD")
        .withMessageNotContaining("other");
  }

  @Test
  void takesAnEscapedPlaceholderInAPassword() throws IOException {
    Settings settings = read("paxos.serve.password: 'a\\${b}c'", Map.of()).settings();

    assertThat(settings.secret("serve.password").orElseThrow().reveal()).isEqualTo("a${b}c");
  }

  @Test
  void theMetadataForIdesHasEveryKey() throws IOException {
    Path file = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");

    assertThat(new ObjectMapper().readTree(file.toFile()).findValuesAsText("name"))
        .filteredOn(name -> name.startsWith("paxos."))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(Settings.keys().stream(), PaxosProperties.OWN_KEYS.stream())
                .map(key -> "paxos." + key)
                .toList());
  }

  private List<String> members(String yaml, Map<String, Object> variables) throws IOException {
    Members members = read(yaml, variables).settings().get("members", Members::parse).orElseThrow();
    return members.all().stream().map(Member::address).toList();
  }

  private PaxosProperties read(String yaml, Map<String, Object> variables) throws IOException {
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    new YamlPropertySourceLoader()
        .load("yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
        .forEach(environment.getPropertySources()::addLast);
    return PaxosProperties.of(environment, warnings::add);
  }

  @Test
  void warnsOnceOfASettingWithoutEffect() throws IOException {
    read("paxos: {data: '${PAXOS_DATA_DIR}', client.group: a}", Map.of("PAXOS_DATA_DIR", "/data"));

    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("paxos.client.group has no effect without paxos.servers");
  }
}
