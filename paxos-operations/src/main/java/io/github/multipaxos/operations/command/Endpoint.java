package io.github.multipaxos.operations.command;

import io.github.multipaxos.log.tool.FileCommands;
import io.github.multipaxos.log.tool.FileCommands.Failure;
import io.github.multipaxos.transport.netty.tls.PemFiles;
import io.github.multipaxos.transport.netty.tls.RotatingContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a running node, and the connection to it. */
final class Endpoint {

  static final int UNREACHABLE = 69;
  static final int REJECTED = 75;
  static final int UNKNOWN = 76;
  static final int NOT_ALLOWED = 77;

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

  @Option(
      names = "--tls-cert-file",
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_CERT_FILE}",
      description =
          "A certificate of an authority of the cluster, in PEM format: the status page uses TLS."
              + " Requires --tls-key-file and --tls-ca-cert-file. Default: the environment variable"
              + " PAXOS_TLS_CERT_FILE, and for the other two PAXOS_TLS_KEY_FILE and"
              + " PAXOS_TLS_CA_CERT_FILE.")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key-file",
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_KEY_FILE}",
      description = "The private key of the certificate.")
  private @Nullable Path key;

  @Option(
      names = "--tls-ca-cert-file",
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_CA_CERT_FILE}",
      description = "The certificates of the authorities of the cluster.")
  private @Nullable Path authorities;

  @Option(names = "--json", description = "Print the answer as JSON.")
  private boolean isJson;

  private @Nullable HttpClient client;

  private boolean isEncrypted() {
    return certificate != null || key != null || authorities != null;
  }

  private HttpClient client() throws Failure, IOException {
    HttpClient present = client;
    if (present != null) {
      return present;
    }
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
    if (isEncrypted()) {
      if (certificate == null || key == null || authorities == null) {
        throw new Failure(
            FileCommands.USAGE,
            "TLS requires all of --tls-cert-file, --tls-key-file and --tls-ca-cert-file");
      }
      PemFiles files = new PemFiles(certificate, key, authorities);
      builder.sslContext(new RotatingContext(files).get());
    }
    HttpClient created = builder.build();
    client = created;
    return created;
  }

  boolean isJson() {
    return isJson;
  }

  private URI uri(String path) throws Failure {
    String base =
        address.contains("://") ? address : (isEncrypted() ? "https://" : "http://") + address;
    try {
      return URI.create(base).resolve(path);
    } catch (IllegalArgumentException e) {
      throw new Failure(
          FileCommands.USAGE, "--endpoint must look like 10.0.0.4:8081, was '" + address + "'");
    }
  }

  private HttpRequest.Builder request(String path) throws Failure, IOException {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri(path));
    if (isJson) {
      request.header("Accept", "application/json");
    }
    String password = password();
    return password == null ? request : request.header("Authorization", "Bearer " + password);
  }

  private @Nullable String password() throws IOException {
    if (passwordFile == null) {
      return System.getenv(PASSWORD);
    }
    List<String> lines = Files.readAllLines(passwordFile);
    return lines.isEmpty() ? "" : lines.get(0);
  }

  /** Returns the response to a query, regardless of its HTTP status. */
  HttpResponse<String> get(String path) throws Failure, IOException, InterruptedException {
    HttpRequest request = request(path).timeout(TIMEOUT).build();
    HttpClient connection = client();
    try {
      HttpResponse<String> answer = connection.send(request, BodyHandlers.ofString());
      requireAllowed(answer.statusCode(), answer.body());
      return answer;
    } catch (IOException e) {
      throw unreachable(e);
    }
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
    get("/live"); // a node that cannot be reached has certainly done nothing
    HttpRequest request =
        request(path)
            .header("Content-Type", "application/x-paxos")
            .POST(BodyPublishers.ofString(String.join(" ", words)))
            .build();
    return new PendingAnswer<>(client().sendAsync(request, body)).await(waiting);
  }

  private Failure unreachable(IOException cause) throws Failure {
    String reason =
        cause instanceof ConnectException
            ? "the connection was refused"
            : cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    return new Failure(
        UNREACHABLE,
        "cannot reach the status page at "
            + uri("/")
            + ": "
            + reason
            + ". Check that the process of this node runs and serves the page there (kv-server:"
            + " --status-port), or name another node with --endpoint"
            + (isEncrypted() ? "" : ". If the page uses TLS, add the --tls-... options"));
  }

  private static void requireAllowed(int status, String text) throws Failure {
    if (status == 401 || status == 403) {
      throw new Failure(
          NOT_ALLOWED,
          text.strip() + (status == 401 ? "; set " + PASSWORD + " or --password-file" : ""));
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
