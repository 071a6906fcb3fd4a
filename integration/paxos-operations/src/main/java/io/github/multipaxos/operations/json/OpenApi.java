package io.github.multipaxos.operations.json;

import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.client.port.CallSource.RequestType;
import io.github.multipaxos.client.port.CallSource.Schemas;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Describes the calls of a service in OpenAPI 3.1. The document depends on neither the member nor
 * its settings, so a client that was generated in development also fits production.
 */
public final class OpenApi {

  private static final String PROBLEM = "Problem";
  private static final String JSON = "application/json";

  private OpenApi() {}

  /**
   * Returns the document as one line.
   *
   * @param prefix the path before {@code /requests}, which is empty or names a group
   */
  @SuppressWarnings("exports") // The only other module that calls it reads paxos-client itself.
  public static String documentOf(CallSource source, String prefix) {
    Schemas schemas = source.schemas(List.of(PROBLEM));
    Map<String, Object> paths = new LinkedHashMap<>();
    for (RequestType type : source.requests().values()) {
      String name = URLEncoder.encode(type.name(), StandardCharsets.UTF_8).replace("+", "%20");
      paths.put("/requests/" + name, Map.of("post", operation(type, schemas)));
    }
    Map<String, Object> named = new TreeMap<>(schemas.named());
    named.put(PROBLEM, problem());
    Fields document =
        new Fields()
            .with("openapi", "3.1.0")
            .with("info", info(source.group(), List.of(paths, named)))
            .with("servers", List.of(Map.of("url", prefix.isEmpty() ? "/" : prefix)))
            .with("security", security())
            .with("paths", paths)
            .with(
                "components",
                new Fields()
                    .with("schemas", named)
                    .with("parameters", headers())
                    .with("responses", failures())
                    .with("securitySchemes", securitySchemes()));
    return PlainJson.write(document) + "\n";
  }

  private static Fields info(String group, Object content) {
    return new Fields()
        .with("title", group)
        .with("version", HexFormat.of().toHexDigits(PlainJson.write(content).hashCode()))
        .with(
            "description",
            "The commands and queries of this service. Any member takes them. The version is a hash"
                + " of their types. A request must have no unknown field, and a result may get"
                + " further ones. A call needs the password of the clients, or a client certificate."
                + " Only a problem detail whose mayBeApplied is false proves that an attempt has"
                + " changed nothing. After anything else, repeat a command only with its"
                + " Idempotency-Key.");
  }

  private static Fields operation(RequestType type, Schemas schemas) {
    Fields operation =
        new Fields()
            .with("operationId", type.name())
            .with("tags", List.of("requests"))
            .with("summary", (type.isCommand() ? "The command " : "The query ") + type.name());
    Fields result =
        described("The result.").with("content", Map.of(JSON, schemaIn(schemas.results(), type)));
    Fields responses = new Fields().with("200", result);
    if (type.isCommand()) {
      responses.with("422", reference("responses/KeyUsed"));
      operation.with(
          "parameters",
          List.of(reference("parameters/IdempotencyKey"), reference("parameters/KeyRetention")));
    }
    Fields request = schemaIn(schemas.requests(), type).with("example", type.example());
    return operation
        .with(
            "requestBody",
            new Fields().with("required", true).with("content", Map.of(JSON, request)))
        .with(
            "responses",
            responses
                .with("429", reference("responses/Paused"))
                .with("4XX", reference("responses/Refused"))
                .with("503", reference("responses/Unavailable"))
                .with("5XX", reference("responses/Failed")));
  }

  private static Fields schemaIn(Map<String, Object> schemas, RequestType type) {
    return new Fields().with("schema", Objects.requireNonNull(schemas.get(type.name())));
  }

  private static Fields headers() {
    return new Fields()
        .with(
            "IdempotencyKey",
            header(
                "Idempotency-Key",
                "Gives the command one outcome, however often and to whichever member it is sent."
                    + " It has 1 to 255 characters, and all callers of the service share the keys."))
        .with(
            "KeyRetention",
            header(
                "Paxos-Key-Retention",
                "For how long the key is kept, as a duration such as 30m, 7d or PT12H. The default"
                    + " is one day. Send it only with a key."));
  }

  private static Fields header(String name, String description) {
    return described(description)
        .with("name", name)
        .with("in", "header")
        .with("schema", Map.of("type", "string"));
  }

  private static Fields failures() {
    Fields retry =
        described("The seconds after which the call may succeed.")
            .with("schema", Map.of("type", "integer"));
    return new Fields()
        .with(
            "Refused",
            failure(
                "The request or its credentials are wrong, or the service has refused it. Do not"
                    + " repeat it unchanged."))
        .with(
            "KeyUsed",
            failure(
                "Another command has run with this key, or an operator has had this one skipped. Do"
                    + " not repeat it."))
        .with(
            "Paused",
            failure("The service has refused the request for now. Repeat it after the pause.")
                .with("headers", Map.of("Retry-After", retry)))
        .with(
            "Unavailable",
            failure(
                    "The member cannot take the call now. Repeat it after the pause, or on another member.")
                .with("headers", Map.of("Retry-After", retry)))
        .with("Failed", failure("The call has failed, or its outcome is unknown."));
  }

  private static Fields failure(String description) {
    return described(description)
        .with(
            "content",
            Map.of("application/problem+json", Map.of("schema", reference("schemas/" + PROBLEM))));
  }

  private static Fields problem() {
    Fields properties =
        new Fields()
            .with("type", described("Always about:blank.").with("type", "string"))
            .with("title", described("The name of the status.").with("type", "string"))
            .with("status", described("The status of the answer.").with("type", "integer"))
            .with("detail", described("What happened, for people.").with("type", "string"))
            .with("code", described("What happened, for programs.").with("type", "string"))
            .with(
                "mayBeApplied",
                described("False only if this call has certainly changed nothing.")
                    .with("type", "boolean"));
    return described("Problem details (RFC 9457).")
        .with("type", "object")
        .with("properties", properties)
        .with("required", List.copyOf(properties.keySet()));
  }

  /**
   * The last choice stands for a port without a password, and for a client certificate. OpenAPI
   * Generator reports an error for the scheme {@code mutualTLS}, so the description names that.
   */
  private static List<Object> security() {
    return List.of(Map.of("bearer", List.of()), Map.of("basic", List.of()), Map.of());
  }

  private static Fields securitySchemes() {
    return new Fields()
        .with(
            "bearer",
            described("The password of the clients, which is the setting serve.password.")
                .with("type", "http")
                .with("scheme", "bearer"))
        .with(
            "basic",
            described("A user with its password. An unknown user needs that of the clients.")
                .with("type", "http")
                .with("scheme", "basic"));
  }

  private static Fields described(String description) {
    return new Fields().with("description", description);
  }

  private static Map<String, String> reference(String component) {
    return Map.of("$ref", "#/components/" + component);
  }

  /** An object whose fields keep their order, so that every member writes the same text. */
  private static final class Fields extends LinkedHashMap<String, @Nullable Object> {
    private static final long serialVersionUID = 1;

    Fields with(String name, @Nullable Object value) {
      put(name, value);
      return this;
    }
  }
}
