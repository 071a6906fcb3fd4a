package io.github.multipaxos.operations.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.table.format.PlainType;
import io.github.multipaxos.testkit.process.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An independent validator and a public generator accept the document of every type. */
@Tag("full")
class OpenApiToolsTest {

  private static final String PYTHON = System.getenv().getOrDefault("OPENAPI_PYTHON", "");
  private static final String GENERATOR = System.getenv().getOrDefault("OPENAPI_GENERATOR", "");
  private static final String SCRIPTS = "src/test/resources/openapi/";

  @TempDir Path scratch;

  @BeforeEach
  void needsTheTools() {
    assumeTrue(
        !PYTHON.isEmpty() && !GENERATOR.isEmpty(),
        "the document is not checked: OPENAPI_PYTHON or OPENAPI_GENERATOR is not set");
  }

  @Test
  void aValidatorAcceptsTheDocumentAndWhatThePortExchanges() throws Exception {
    try (EchoService service = new EchoService(scratch.resolve("data"))) {
      String calls = Files.write(scratch.resolve("calls.jsonl"), callsOf(service)).toString();

      assertThat(
              run(new ProcessBuilder(PYTHON, SCRIPTS + "validate.py", documentOf(service), calls)))
          .contains("the document and 105 calls are valid");
    }
  }

  @Test
  void aGeneratedClientGetsTheExampleBack() throws Exception {
    try (EchoService service = new EchoService(scratch.resolve("data"))) {
      String document = documentOf(service);
      String client = scratch.resolve("client").toString();

      run(
          Jvm.small(512)
              .jar(Path.of(GENERATOR))
              .add("generate", "-g", "python", "-i", document, "-o", client)
              .builder());

      assertThat(
              run(new ProcessBuilder(PYTHON, SCRIPTS + "echo.py", client, document, service.url())))
          .contains("the example has come back");
    }
  }

  private String documentOf(EchoService service) throws Exception {
    return Files.writeString(scratch.resolve("openapi.json"), service.get("/requests/openapi.json"))
        .toString();
  }

  private String run(ProcessBuilder command) throws Exception {
    Path output = scratch.resolve("output");
    Process process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(4, TimeUnit.MINUTES)).as("%s", command.command()).isTrue();
      assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }

  private static List<String> callsOf(EchoService service) throws Exception {
    PlainType type = StateExaminer.plainTypeOf(EveryType.class, EveryType.CURRENCY);
    List<String> calls = new ArrayList<>();
    for (long seed = 0; seed < 100; seed++) {
      String value = PlainJson.write(type.toPlain(RandomValues.of(seed)));
      calls.add(call(service, "Echo", "{\"value\":" + value + "}", 200));
    }
    calls.add(call(service, "Mirror", "{}", 200));
    calls.add(call(service, "Ping", "\"PING\"", 200));
    calls.add(call(service, "Ping", "\"PONG\"", 400));
    calls.add(call(service, "Echo", "{}", 400));
    calls.add(call(service, "Mirror", "{\"other\":1}", 400));
    return calls;
  }

  private static String call(EchoService service, String name, String json, int status)
      throws Exception {
    return "[\""
        + name
        + "\","
        + json
        + ","
        + status
        + ","
        + service.call(name, json, status)
        + "]";
  }
}
