package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a running node, and the connection to it. */
final class Endpoint extends WebPort {

  static final int UNREACHABLE = 69;
  static final int REJECTED = 75;
  static final int UNKNOWN = 76;
  static final int NOT_ALLOWED = 77;

  static final String GROUP_NAMES = "/groups.txt";

  static final String ERASE = "/erase";
  private static final String PASSWORD = "PAXOS_STATUS_PASSWORD";

  private static final Kind STATUS =
      new Kind(
          "the status page",
          "status.listen; for kv-server --status-port",
          "PAXOS_ENDPOINT",
          PASSWORD,
          /* namesHost= */ false);

  @Option(
      names = "--endpoint",
      paramLabel = "HOST:PORT",
      defaultValue = "${env:PAXOS_ENDPOINT:-127.0.0.1:8081}",
      description =
          "The status page of the node. Default: the environment variable PAXOS_ENDPOINT, or"
              + " 127.0.0.1:8081.")
  private String address = "";

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A file whose first line is the password of the status page. Default: the environment"
              + " variable "
              + PASSWORD
              + ".")
  private @Nullable Path passwordFile;

  Endpoint() {
    super(STATUS);
  }

  @Override
  Given given() {
    return new Given(address, passwordFile);
  }

  /** Returns the response to a query. Its status is 200, 503 for a probe, or 404 for no host. */
  HttpResponse<String> get(String path) throws Failure, IOException, InterruptedException {
    HttpResponse<String> answer = getAny(path, null);
    int status = answer.statusCode();
    if (status == 404 && path.startsWith("/groups/")) {
      throw new Failure(REJECTED, TerminalText.line(answer.body().strip()));
    }
    boolean isProbe = path.endsWith("/live") || path.endsWith("/ready");
    if (status != 200
        && !(status == 503 && isProbe)
        && !(status == 202 && path.endsWith(ERASE))
        && !(status == 404 && path.equals(GROUP_NAMES))) {
      throw unreachable("something else answers there, with the HTTP status " + status);
    }
    return answer;
  }

  /**
   * Returns the response to a query for a type of content, whatever its status, if it is allowed.
   */
  HttpResponse<String> getAny(String path, @Nullable String type)
      throws Failure, IOException, InterruptedException {
    HttpResponse<String> answer = getEvenIfDenied(path, type);
    requireAllowed(answer.statusCode(), answer.body());
    if (answer.headers().allValues("Content-Type").contains("application/problem+json")) {
      throw unreachable("that is the port for calls");
    }
    return answer;
  }

  /**
   * Requests an operation from the node, and waits until it completes.
   *
   * @param waiting is called from time to time while the node works
   */
  String post(String path, List<String> words, ProgressPoll waiting)
      throws Failure, IOException, InterruptedException {
    HttpResponse<String> answer = send(path, words, BodyHandlers.ofString(), waiting);
    requireDone(answer.statusCode(), answer.body());
    return answer.body();
  }

  /** Like {@link #post}, for an operation that has the status 202 if it is done in part. */
  HttpResponse<String> postWithStatus(String path, List<String> words, ProgressPoll waiting)
      throws Failure, IOException, InterruptedException {
    HttpResponse<String> answer = send(path, words, BodyHandlers.ofString(), waiting);
    if (answer.statusCode() != 202) {
      requireDone(answer.statusCode(), answer.body());
    }
    return answer;
  }

  /** Requests data from the node. The caller closes the stream. */
  HttpResponse<InputStream> download(String path, ProgressPoll waiting)
      throws Failure, IOException, InterruptedException {
    HttpResponse<InputStream> answer = send(path, List.of(), BodyHandlers.ofInputStream(), waiting);
    if (answer.statusCode() != 200) {
      try (InputStream body = answer.body()) {
        requireDone(answer.statusCode(), new String(body.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return answer;
  }

  /** Is called while the node works. */
  interface ProgressPoll {
    void poll() throws Failure, IOException, InterruptedException;
  }

  private <T> HttpResponse<T> send(
      String path, List<String> words, BodyHandler<T> body, ProgressPoll waiting)
      throws Failure, IOException, InterruptedException {
    // A node that cannot be reached has certainly done nothing.
    get("/live");
    HttpRequest request =
        request(path)
            .header("Content-Type", "application/x-paxos")
            .POST(BodyPublishers.ofString(String.join(" ", words)))
            .build();
    return new PendingAnswer<>(
            client().sendAsync(request, body),
            "look at 'paxos status' and 'paxos members' before you retry")
        .await(waiting);
  }

  private void requireDone(int status, String text) throws Failure {
    requireAllowed(status, text);
    if (status != 200) {
      throw new Failure(
          status == 400 ? FileCommands.USAGE : status == 504 ? UNKNOWN : REJECTED, text.strip());
    }
  }
}
