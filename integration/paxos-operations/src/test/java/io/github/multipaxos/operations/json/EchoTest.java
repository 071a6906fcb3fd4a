package io.github.multipaxos.operations.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.replica.http.ReplicaCalls;
import io.github.multipaxos.table.format.PlainType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A status port carries every supported type, and describes it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EchoTest {

  private EchoService service;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    service = new EchoService(data);
  }

  @AfterAll
  void stop() {
    service.close();
  }

  private static @Nullable Object at(String json, String... names) {
    Object tree = PlainJson.read(json.getBytes(UTF_8));
    for (String name : names) {
      tree = ((Map<?, ?>) Objects.requireNonNull(tree, name)).get(name);
    }
    return tree;
  }

  private static String textAt(String json, String... names) {
    return PlainJson.write(at(json, names)).replace('"', '\'');
  }

  private static List<String> namesAt(String json, String... names) {
    Map<?, ?> object = (Map<?, ?>) Objects.requireNonNull(at(json, names));
    return object.keySet().stream().map(Object::toString).toList();
  }

  /** The stored bytes tell apart what equals() cannot, such as the contents of arrays. */
  @Test
  void randomValuesComeBackUnchanged() throws Exception {
    PlainType type = StateExaminer.plainTypeOf(EveryType.class, EveryType.CURRENCY);
    Codec<EveryType> codec = CborCodec.of(EveryType.class, EveryType.CURRENCY);
    for (long seed = 0; seed < (Boolean.getBoolean("tests.full") ? 2000 : 100); seed++) {
      EveryType value = RandomValues.of(seed);
      String json = PlainJson.write(type.toPlain(value));

      String answer =
          service.call(seed % 2 == 0 ? "Echo" : "Mirror", "{\"value\":" + json + "}", 200);

      EveryType back = (EveryType) Objects.requireNonNull(type.fromPlain(at(answer)));
      assertThat(codec.encode(back)).as("seed %d: %s", seed, json).isEqualTo(codec.encode(value));
    }
  }

  @Test
  void theDocumentHasEachRequestWithItsResult() throws Exception {
    String document = service.get("/requests/openapi.json");
    String echo = textAt(document, "paths", "/requests/Echo", "post");

    assertThat(at(document, "openapi")).isEqualTo("3.1.0");
    assertThat(namesAt(document, "paths"))
        .containsExactly("/requests/Echo", "/requests/Mirror", "/requests/Ping");
    assertThat(echo)
        .contains("{'schema':{'$ref':'#/components/schemas/Echo'},'example':{'value':{")
        .contains("{'anyOf':[{'$ref':'#/components/schemas/EveryType'},{'type':'null'}]}")
        .contains("parameters/IdempotencyKey", "parameters/KeyRetention");
    assertThat(namesAt(document, "paths", "/requests/Mirror", "post")).doesNotContain("parameters");
    assertThat(textAt(document, "components", "parameters"))
        .contains("'name':'Idempotency-Key'", "'name':'Paxos-Key-Retention'");
    assertThat(Pattern.compile("\"#/(components/[^\"]+)\"").matcher(document).results())
        .isNotEmpty()
        .allSatisfy(it -> assertThat(at(document, it.group(1).split("/", -1))).isNotNull());
  }

  @Test
  void anOperationHasASummaryAndItsStatuses() throws Exception {
    String document = service.get("/requests/openapi.json");

    assertThat(at(document, "paths", "/requests/Echo", "post", "summary"))
        .isEqualTo("The command Echo");
    assertThat(namesAt(document, "paths", "/requests/Echo", "post", "responses"))
        .containsExactly("200", "422", "429", "4XX", "503", "5XX");
    assertThat(namesAt(document, "paths", "/requests/Mirror", "post", "responses"))
        .containsExactly("200", "429", "4XX", "503", "5XX");
    for (String name : List.of("Paused", "Unavailable")) {
      assertThat(namesAt(document, "components", "responses", name, "headers"))
          .containsExactly("Retry-After");
    }
  }

  @Test
  void onlyWhatNoResultContainsForbidsAdditions() throws Exception {
    String document = service.get("/requests/openapi.json");

    assertThat(namesAt(document, "components", "schemas"))
        .filteredOn(
            it ->
                textAt(document, "components", "schemas", it)
                    .contains("'additionalProperties':false"))
        .containsExactly("Echo", "Mirror");
  }

  @Test
  void theDocumentHasTheFieldsOfAProblem() throws Exception {
    String document = service.get("/requests/openapi.json");

    assertThat(namesAt(document, "components", "schemas", "Problem", "properties"))
        .containsExactlyInAnyOrderElementsOf(namesAt(service.call("Echo", "{}", 400)));
  }

  @Test
  void theClassOfTheMachineGivesTheDocumentThatAMemberServes() throws Exception {
    assertThat(OpenApi.documentOf(ReplicaCalls.of(EchoService.Machine.class), ""))
        .isEqualTo(service.get("/requests/openapi.json") + "\n");
  }

  @Test
  void theDocumentOfAGroupLeadsToThatGroup() throws Exception {
    assertThat(textAt(service.get("/groups/main/requests/openapi.json"), "servers"))
        .isEqualTo("[{'url':'/groups/main'}]");
  }
}
