package io.github.multipaxos.cli;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.text.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name coordination servers, and what their failures mean to the command. */
final class Servers {

  private static final String VARIABLE = "PAXOS_SERVERS";
  private static final String GROUP = "PAXOS_CLIENT_GROUP";
  static final Duration FOREVER = Duration.ofDays(36_500);
  private static final String PASSWORD = "PAXOS_PASSWORD";
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

  @Option(
      names = "--servers",
      order = 1,
      paramLabel = "HOST:PORT,...",
      defaultValue = "${env:" + VARIABLE + ":-127.0.0.1:7101}",
      description =
          "Some of the servers, with their ports for clients. Default: the environment variable "
              + VARIABLE
              + ", or 127.0.0.1:7101.")
  private String addresses = "";

  @Option(
      names = "--group",
      order = 1,
      paramLabel = "NAME",
      defaultValue = "${env:" + GROUP + ":-}",
      description =
          "On hosts, the group with the lock service. Default: the environment variable "
              + GROUP
              + ", or the main or only one that has it.")
  private String group = "";

  @Option(
      names = "--timeout",
      order = 1,
      defaultValue = "10s",
      paramLabel = "TIME",
      converter = ServiceCommand.Time.class,
      description = "How long to wait for an answer of the servers. Default: ${DEFAULT-VALUE}.")
  private Duration timeout = Duration.ZERO;

  @Option(
      names = "--user",
      order = 1,
      paramLabel = "NAME",
      defaultValue = "${env:PAXOS_CLIENT_USER:-}",
      description =
          "Whose password it is, if the servers have several users. Default: the environment"
              + " variable PAXOS_CLIENT_USER, or the user 'default'.")
  private String user = "";

  @Option(
      names = "--password-file",
      order = 1,
      paramLabel = "FILE",
      description =
          "A file whose first line is the password for clients. Default: the environment variable "
              + PASSWORD
              + ".")
  private @Nullable Path passwordFile;

  @Option(
      names = "--trusted-network",
      order = 1,
      defaultValue = "${env:PAXOS_TRUSTED_NETWORK:-false}",
      description =
          "Connect to other machines without TLS. Default: the environment variable"
              + " PAXOS_TRUSTED_NETWORK.")
  private boolean isTrustedNetwork;

  @Mixin private final CertificateOptions tls = new CertificateOptions();

  /** Returns the variables with which another command reaches the same lock service. */
  Map<String, String> variables() {
    return group.isBlank()
        ? Map.of(VARIABLE, addresses)
        : Map.of(VARIABLE, addresses, GROUP, group);
  }

  ClientOptions options() {
    return ClientOptions.defaults().withTimeout(timeout);
  }

  Coordination connect(ClientOptions options) throws Failure, IOException {
    var client =
        RemoteClient.builder(CoordinationService.SERVICE).seeds(addresses).options(options);
    if (addresses.matches("[,\\s]*")) {
      throw new IllegalArgumentException("--servers or " + VARIABLE + " names no server");
    }
    if (!group.isBlank()) {
      client.group(group.strip());
    }
    if (tls.isEncrypted()) {
      client.tls(tls.context(/* checksHost= */ false)); // The client compares the names itself.
    }
    if (isTrustedNetwork) {
      client.onTrustedNetwork();
    }
    Optional<Secret> password = Secret.from(passwordFile, PASSWORD, System.getenv());
    if (password.filter(Secret::isEmpty).isPresent()) {
      throw new IllegalArgumentException(
          (passwordFile == null ? PASSWORD : "the first line of " + passwordFile)
              + " is empty; write the password there");
    }
    if (user.isEmpty()) {
      password.ifPresent(client::password);
    } else {
      password.ifPresent(it -> client.password(user, it));
    }
    return Coordination.over(client.start());
  }

  /** Fails unless a server with a quorum answers. After that failure nothing has been changed. */
  void reach(Coordination cluster, Termination termination) throws Failure {
    await(cluster.isHeld(0), termination);
  }

  /**
   * Asks until a server with a quorum answers. Fails when the patience is used up, but gives the
   * first attempt its whole timeout.
   *
   * @param onOutage is told why the first attempt failed
   */
  <T> T insist(
      Supplier<CompletableFuture<T>> query,
      Duration patience,
      Termination termination,
      Consumer<String> onOutage)
      throws Failure {
    CompletableFuture<Boolean> isLate = after(patience);
    try {
      CompletableFuture<T> answer = query.get();
      for (boolean isFirst = true; ; isFirst = false) {
        try {
          return await(answer, termination);
        } catch (Failure e) {
          if (!isOutage(e) || isLate.isDone()) {
            throw e;
          } else if (isFirst) {
            onOutage.accept(e.getMessage() + "; waiting");
          }
          pause(termination);
          answer = query.get();
          if (termination.await(CompletableFuture.anyOf(answer, isLate)) && !answer.isDone()) {
            throw e;
          }
        }
      }
    } finally {
      isLate.cancel(false);
    }
  }

  /** Returns whether waiting may help. */
  static boolean isOutage(Failure failure) {
    return failure.exitCode() == Endpoint.UNREACHABLE;
  }

  /** Keeps attempts that fail at once from spinning. */
  void pause(Termination termination) throws Failure {
    await(after(BETWEEN_ATTEMPTS), termination);
  }

  private static CompletableFuture<Boolean> after(Duration time) {
    return new CompletableFuture<Boolean>()
        .completeOnTimeout(true, TimeUnit.MILLISECONDS.convert(time), TimeUnit.MILLISECONDS);
  }

  /** Waits for an answer, or for a signal. */
  <T> T await(CompletableFuture<T> answer, Termination termination) throws Failure {
    if (!termination.await(answer)) {
      throw new Failure(Termination.SIGNALLED, "terminated");
    }
    return result(answer);
  }

  /** Waits for an answer even after a signal, so that the exit code tells what has happened. */
  <T> T result(CompletableFuture<T> answer) throws Failure {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw explain(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** Returns the failure of the command, whose cause has the code. */
  private Failure explain(Throwable cause) {
    if (cause instanceof Failure failure) {
      return failure;
    }
    Failure failure = failureOf(cause);
    failure.initCause(cause);
    return failure;
  }

  private Failure failureOf(Throwable cause) {
    String message =
        String.valueOf(cause.getMessage())
            .replace(
                "set tls.ca-cert-file, or trusted-network",
                "add --tls-ca-cert-file, or --trusted-network")
            .replace(". In code, call tls(…), or onTrustedNetwork()", "")
            .replace(
                "upgrade all members first",
                "upgrade all members, then run 'paxos members upgrade'")
            .replace("give the client TLS", "add --tls-ca-cert-file");
    if (Failures.codeOf(cause).equals(ErrorCodes.NOT_HELD)) {
      return new Failure(ServiceCommand.LOST, message);
    } else if (Failures.codeOf(cause).equals(ErrorCodes.TOO_MANY_WATCHES)) {
      return new Failure(Endpoint.REJECTED, message);
    } else if (Failures.codeOf(cause).equals(ErrorCodes.NO_GROUP)) {
      return new Failure(FileCommands.USAGE, message + "; check --group or " + GROUP);
    } else if (cause instanceof RefusedException refused) {
      return refused.isDenied()
          ? new Failure(
              Endpoint.NOT_ALLOWED,
              message
                  + "; check "
                  + PASSWORD
                  + " or --password-file, --user, and the --tls-... options")
          : new Failure(FileCommands.USAGE, message);
    } else if (cause instanceof OutcomeUnknownException) {
      return new Failure(
          Endpoint.UNKNOWN, "the outcome is unknown, so look before you retry: " + message);
    } else if (Failures.codeOf(cause).equals(ErrorCodes.OTHER_CLUSTER)) {
      return new Failure(Endpoint.REJECTED, message);
    } else if (cause instanceof RejectedException rejected) {
      return switch (Failures.groupOf(rejected)) {
        case ErrorCodes.OVERLOADED,
            ErrorCodes.TOO_LARGE,
            ErrorCodes.STORAGE,
            ErrorCodes.MEMBERS_UNCHANGED ->
            new Failure(Endpoint.REJECTED, message);
        default ->
            new Failure(
                Endpoint.UNREACHABLE,
                "cannot reach a server with a quorum at "
                    + addresses
                    + ": "
                    + message
                    + ". Check --servers or "
                    + VARIABLE
                    + " (the ports for clients), and 'paxos status' of each server");
      };
    }
    throw cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
  }
}
