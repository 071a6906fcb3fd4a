package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.json.PlainJson;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** The options and the requests that the subcommands {@code requests} and {@code call} share. */
final class CallPaths {
  static final String NEEDS =
      "The member answers, so this needs no class of the application. It needs the setting"
          + " status.calls=true.";

  private static final String JSON = "application/json";

  @Mixin private final Endpoint node = new Endpoint();
  @Mixin private final GroupOption group = new GroupOption();

  /** Returns the list of requests, as a table or with {@code --json} as JSON. */
  String list() throws Failure, IOException, InterruptedException {
    return list(group.prefix(node), node.isJson() ? JSON : "text/plain");
  }

  private String list(String prefix, String type)
      throws Failure, IOException, InterruptedException {
    HttpResponse<String> answer = node.getEvenIfDenied(prefix + "/requests", type);
    if (answer.statusCode() == 200) {
      return answer.body();
    }
    Map<?, ?> problem = problemOf(answer);
    if (problem.isEmpty()) {
      Endpoint.requireAllowed(answer.statusCode(), TerminalText.line(answer.body().strip()));
      throw new Failure(
          Endpoint.UNREACHABLE,
          "what answers there takes no calls (HTTP status "
              + answer.statusCode()
              + "); check --endpoint, and that the member runs a release with the setting status.calls");
    }
    throw failure(answer, problem);
  }

  /** Sends a request, and returns its result. */
  String call(String name, byte[] json, Map<String, String> headers)
      throws Failure, IOException, InterruptedException {
    String prefix = group.prefix(node);
    var _ = list(prefix, JSON); // A member that fails here has certainly done nothing.
    Map<String, String> all = new HashMap<>(headers);
    all.put("Content-Type", JSON);
    String path = prefix + "/requests/" + percentEncoded(name);
    HttpResponse<String> answer = node.call(path, all, json);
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
    String text =
        node.isJson()
            ? answer.body().strip()
            : TerminalText.line(problem.get("code") + ": " + problem.get("detail"));
    Endpoint.requireAllowed(answer.statusCode(), text);
    if (Boolean.TRUE.equals(problem.get("mayBeApplied"))) {
      return new Failure(Endpoint.UNKNOWN, text);
    }
    boolean isMalformed = "INVALID".equals(problem.get("code"));
    return new Failure(isMalformed ? FileCommands.USAGE : Endpoint.REJECTED, text);
  }
}
