package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.text.Secret;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The connection to a port of a member that speaks HTTP, and the options that all such share. */
abstract class WebPort {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * What the messages say about a kind of port.
   *
   * @param setting what opens it on the member
   * @param namesHost whether its certificate must name the host, and not only the node
   */
  record Kind(
      String name,
      String setting,
      String addressVariable,
      String passwordVariable,
      boolean namesHost) {}

  /** The values of {@code --endpoint} and {@code --password-file}, whose defaults differ. */
  record Given(String address, @Nullable Path passwordFile) {}

  @Mixin private final CertificateOptions tls = new CertificateOptions();

  @Option(names = "--json", description = "Print the answer as JSON.")
  private boolean isJson;

  private final Kind kind;
  private @Nullable HttpClient client;
  private @Nullable Secret password;

  WebPort(Kind kind) {
    this.kind = kind;
  }

  abstract Given given();

  HttpClient client() throws Failure, IOException {
    HttpClient present = client;
    if (present != null) {
      return present;
    }
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
    if (tls.isEncrypted()) {
      builder.sslContext(tls.context(kind.namesHost()));
    }
    HttpClient created = builder.build();
    client = created;
    return created;
  }

  boolean isJson() {
    return isJson;
  }

  private EndpointAddress place() throws Failure {
    return EndpointAddress.parse(given().address(), tls.isEncrypted());
  }

  HttpRequest.Builder request(String path) throws Failure, IOException {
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
      password =
          Secret.from(given().passwordFile(), kind.passwordVariable(), System.getenv())
              .orElse(Secret.EMPTY);
    }
    return password;
  }

  /** Returns the response to a query for a type of content, whatever its status. */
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
    return answer;
  }

  private Failure unreachable(Throwable failure) throws Failure {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
        return new Failure(
            Endpoint.UNREACHABLE,
            cannotReach()
                + ": unknown host. Check the name in --endpoint or "
                + kind.addressVariable());
      } else if (cause instanceof CertificateException) {
        return new Failure(
            Endpoint.UNREACHABLE,
            ("%s: its certificate is not trusted (%s). Check that it"
                    + (kind.namesHost() ? " names that host, that it" : "")
                    + " has not expired, and that its authority is in the file of --tls-ca-cert-file"
                    + " or PAXOS_TLS_CA_CERT_FILE")
                .formatted(cannotReach(), cause.getMessage()));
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

  private String cannotReach() throws Failure {
    return "cannot reach " + kind.name() + " at " + place();
  }

  Failure unreachable(String reason) throws Failure {
    return new Failure(
        Endpoint.UNREACHABLE,
        cannotReach()
            + ": "
            + reason
            + ". Check that the process of this node runs and listens there (the setting "
            + kind.setting()
            + "), or name another node with --endpoint"
            + (tls.isEncrypted()
                ? ""
                : ". If the port uses TLS, set PAXOS_TLS_CERT_FILE, PAXOS_TLS_KEY_FILE and"
                    + " PAXOS_TLS_CA_CERT_FILE, or add the --tls-... options"));
  }

  void requireAllowed(int status, String text) throws Failure {
    if (status == 401 || status == 403) {
      throw new Failure(
          Endpoint.NOT_ALLOWED,
          text.strip()
              + (status == 401 && text.contains("password")
                  ? "; set " + kind.passwordVariable() + " or --password-file"
                  : ""));
    }
  }
}
