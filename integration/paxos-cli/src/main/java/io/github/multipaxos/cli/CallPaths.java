package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.json.PlainJson;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options and the requests that the subcommands {@code requests} and {@code call} share. */
final class CallPaths extends WebPort {
  static final String NEEDS =
      "It asks a member that has the setting serve.http.listen, and needs no class of the application.";

  private static final String JSON = "application/json";

  private static final String ADDRESS = "PAXOS_CALLS_ENDPOINT";
  private static final String PASSWORD = "PAXOS_PASSWORD";

  @Option(
      names = "--endpoint",
      paramLabel = "HOST:PORT",
      defaultValue = "${env:" + ADDRESS + ":-127.0.0.1:7201}",
      description =
          "The port for calls of any member. Default: the environment variable "
              + ADDRESS
              + ", or 127.0.0.1:7201.")
  private String address = "";

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A file whose first line is the password for clients. Default: the environment variable "
              + PASSWORD
              + ".")
  private @Nullable Path passwordFile;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description = "If the port serves several groups, the group. Default: the first one.")
  private @Nullable String group;

  CallPaths() {
    super(
        new Kind(
            "the port for calls", "serve.http.listen", ADDRESS, PASSWORD, /* namesHost= */ true));
  }

  @Override
  Given given() {
    return new Given(address, passwordFile);
  }

  private String path() {
    return (group == null ? "" : "/groups/" + percentEncoded(group.strip())) + "/requests";
  }

  /** Returns the list of requests, as a table or with {@code --json} as JSON. */
  String list() throws Failure, IOException, InterruptedException {
    return list(isJson() ? JSON : "text/plain");
  }

  private String list(String type) throws Failure, IOException, InterruptedException {
    HttpResponse<String> answer = getEvenIfDenied(path(), type);
    if (answer.statusCode() == 200) {
      return answer.body();
    }
    Map<?, ?> problem = problemOf(answer);
    if (problem.isEmpty()) {
      requireAllowed(answer.statusCode(), TerminalText.line(answer.body().strip()));
      String text =
          answer.statusCode() >= 502 && answer.statusCode() <= 504
              ? "a balancer there reaches no member (HTTP status %s), so nothing was sent; retry"
              : "what answers there takes no calls (HTTP status %s); give --endpoint the address of"
                  + " serve.http.listen";
      throw new Failure(Endpoint.UNREACHABLE, text.formatted(answer.statusCode()));
    }
    throw failure(answer, problem);
  }

  /** Sends a request, and returns its result. */
  String call(String name, byte[] json, Map<String, String> headers)
      throws Failure, IOException, InterruptedException {
    var _ = list(JSON); // A member that fails here has certainly done nothing.
    HttpRequest.Builder request =
        request(path() + "/" + percentEncoded(name))
            .header("Content-Type", JSON)
            .POST(BodyPublishers.ofByteArray(json));
    headers.forEach(request::header);
    HttpResponse<String> answer =
        new PendingAnswer<>(
                client().sendAsync(request.build(), BodyHandlers.ofString()),
                "repeat a command only with the same --key")
            .await(() -> getEvenIfDenied(path(), JSON));
    if (answer.statusCode() == 200) {
      return answer.body();
    }
    Map<?, ?> problem = problemOf(answer);
    if (problem.isEmpty()) {
      throw new Failure(
          Endpoint.UNKNOWN,
          "something else than the member has answered, with the HTTP status "
              + answer.statusCode()
              + ", so the command may have been applied; repeat it only with the same --key");
    }
    throw failure(answer, problem);
  }

  static String percentEncoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns no fields if the answer is not a problem that a member has written. */
  private static Map<?, ?> problemOf(HttpResponse<String> answer) {
    try {
      return PlainJson.read(answer.body().getBytes(StandardCharsets.UTF_8))
                  instanceof Map<?, ?> fields
              && fields.get("mayBeApplied") instanceof Boolean
          ? fields
          : Map.of();
    } catch (IllegalArgumentException e) {
      return Map.of();
    }
  }

  private Failure failure(HttpResponse<String> answer, Map<?, ?> problem) throws Failure {
    String pause =
        answer.headers().firstValue("Retry-After").map(" (retry after %s s)"::formatted).orElse("");
    String text =
        isJson()
            ? answer.body().strip()
            : TerminalText.line(problem.get("code") + ": " + problem.get("detail") + pause);
    requireAllowed(answer.statusCode(), text);
    if (Boolean.TRUE.equals(problem.get("mayBeApplied"))) {
      return new Failure(Endpoint.UNKNOWN, text);
    }
    boolean isMalformed = "INVALID".equals(problem.get("code")) || answer.statusCode() == 404;
    return new Failure(isMalformed ? FileCommands.USAGE : Endpoint.REJECTED, text);
  }
}
