package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.text.TerminalText;
import io.github.multipaxos.text.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name a running node, and the connection to it. */
final class Endpoint {

  static final int UNREACHABLE = 69;
  static final int REJECTED = 75;
  static final int UNKNOWN = 76;
  static final int NOT_ALLOWED = 77;

  static final String GROUP_NAMES = "/groups.txt";

  static final String ERASE = "/erase";
  private static final String PASSWORD = "PAXOS_STATUS_PASSWORD";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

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

  @Mixin private final CertificateOptions tls = new CertificateOptions();

  @Option(names = "--json", description = "Print the answer as JSON.")
  private boolean isJson;

  private @Nullable HttpClient client;
  private @Nullable Secret password;

  private HttpClient client() throws Failure, IOException {
    HttpClient present = client;
    if (present != null) {
      return present;
    }
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
    if (tls.isEncrypted()) {
      builder.sslContext(tls.context());
    }
    HttpClient created = builder.build();
    client = created;
    return created;
  }

  boolean isJson() {
    return isJson;
  }

  private EndpointAddress place() throws Failure {
    return EndpointAddress.parse(address, tls.isEncrypted());
  }

  private HttpRequest.Builder request(String path) throws Failure, IOException {
    Secret secret = password();
    HttpRequest.Builder request;
    try {
      request = HttpRequest.newBuilder(place().resolve(path, !secret.isEmpty()));
    } catch (UnknownHostException e) {
      throw unreachable(e);
    }
    if (isJson) {
      request.header("Accept", "application/json");
    }
    return secret.isEmpty() ? request : request.header("Authorization", authorization(secret));
  }

  /** The HTTP client prints a header that it refuses, so all but plain ASCII is encoded. */
  private static String authorization(Secret secret) {
    String text = secret.reveal();
    byte[] basic = ("paxos:" + text).getBytes(StandardCharsets.UTF_8);
    return text.matches("[!-~]+")
        ? "Bearer " + text
        : "Basic " + Base64.getEncoder().encodeToString(basic);
  }

  /** Reads the password only once, because its file may be a pipe. */
  private Secret password() throws IOException {
    if (password == null) {
      password = Secret.from(passwordFile, PASSWORD, System.getenv()).orElse(Secret.EMPTY);
    }
    return password;
  }

  /** Editors hide spaces at the end, so a password that is refused is tried without them. */
  private boolean endsInSpace() throws IOException {
    String text = password().reveal();
    return !text.equals(text.stripTrailing());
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
    return answer;
  }

  /** Like {@link #getAny}, but also returns a response that denies the access. */
  HttpResponse<String> getEvenIfDenied(String path, @Nullable String type)
      throws Failure, IOException, InterruptedException {
    HttpRequest request =
        (type == null ? request(path) : request(path).setHeader("Accept", type)).build();
    Future<HttpResponse<String>> pending = client().sendAsync(request, BodyHandlers.ofString());
    HttpResponse<String> answer;
    try {
      answer = pending.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw unreachable(e.getCause() == null ? e : e.getCause());
    } catch (TimeoutException e) {
      pending.cancel(true);
      throw unreachable("no answer within " + TIMEOUT.toSeconds() + " s");
    }
    if (answer.statusCode() == 401 && endsInSpace()) {
      password = Secret.of(password().reveal().stripTrailing());
      return getEvenIfDenied(path, type);
    }
    return answer;
  }

  /** Sends a request of the application, and returns the response, whatever its status. */
  HttpResponse<String> call(String path, Map<String, String> headers, byte[] content)
      throws Failure, IOException, InterruptedException {
    HttpRequest.Builder request = request(path).POST(BodyPublishers.ofByteArray(content));
    headers.forEach(request::header);
    return new PendingAnswer<>(
            client().sendAsync(request.build(), BodyHandlers.ofString()),
            "repeat a command only with the same --key")
        .await(() -> get("/live"));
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
    // A node that cannot be reached has certainly done nothing. Only /status tries the password.
    get(endsInSpace() ? "/status" : "/live");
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

  private Failure unreachable(Throwable failure) throws Failure {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
        return new Failure(
            UNREACHABLE,
            "cannot reach the status page at "
                + place()
                + ": unknown host. Check the name in --endpoint or PAXOS_ENDPOINT");
      } else if (cause instanceof CertificateException) {
        return new Failure(
            UNREACHABLE,
            ("cannot reach the status page at %s: its certificate is not trusted (%s). Check that it"
                    + " has not expired, and that its authority is in the file of --tls-ca-cert-file"
                    + " or PAXOS_TLS_CA_CERT_FILE")
                .formatted(place(), cause.getMessage()));
      }
    }
    if (failure instanceof ConnectException) {
      return unreachable("the connection was refused");
    }
    String text =
        failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    // These quote the answer, in which another kind of server may repeat the password.
    boolean isForeign = failure instanceof ProtocolException || !(failure instanceof IOException);
    return unreachable(isForeign ? "the answer is not HTTP" : text);
  }

  private Failure unreachable(String reason) throws Failure {
    return new Failure(
        UNREACHABLE,
        "cannot reach the status page at "
            + place()
            + ": "
            + reason
            + ". Check that the process of this node runs and serves the page there (the setting"
            + " status.listen; for kv-server --status-port), or name another node with --endpoint"
            + (tls.isEncrypted()
                ? ""
                : ". If the page uses TLS, set PAXOS_TLS_CERT_FILE, PAXOS_TLS_KEY_FILE and"
                    + " PAXOS_TLS_CA_CERT_FILE, or add the --tls-... options"));
  }

  static void requireAllowed(int status, String text) throws Failure {
    if (status == 401 || status == 403) {
      throw new Failure(
          NOT_ALLOWED,
          text.strip()
              + (status == 401 && text.contains("password")
                  ? "; set " + PASSWORD + " or --password-file"
                  : ""));
    }
  }

  private static void requireDone(int status, String text) throws Failure {
    requireAllowed(status, text);
    if (status != 200) {
      throw new Failure(
          status == 400 ? FileCommands.USAGE : status == 504 ? UNKNOWN : REJECTED, text.strip());
    }
  }
}
