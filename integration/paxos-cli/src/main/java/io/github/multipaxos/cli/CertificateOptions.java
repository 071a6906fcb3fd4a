package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.credentials.ClientContexts;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which the command connects to a server that uses TLS. */
final class CertificateOptions {

  private static final String STORE_PASSWORD = "PAXOS_TLS_KEY_STORE_PASSWORD";

  @Option(
      names = "--tls-cert-file",
      order = 2,
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_CERT_FILE}",
      description =
          "A certificate that the server accepts, in PEM format: the server uses TLS."
              + " Requires --tls-key-file and --tls-ca-cert-file. Default: the environment variable"
              + " PAXOS_TLS_CERT_FILE, and for the other two PAXOS_TLS_KEY_FILE and"
              + " PAXOS_TLS_CA_CERT_FILE.")
  private @Nullable String certificate;

  @Option(
      names = "--tls-key-file",
      order = 2,
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_KEY_FILE}",
      description = "The private key of the certificate.")
  private @Nullable String key;

  @Option(
      names = "--tls-ca-cert-file",
      order = 2,
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_CA_CERT_FILE}",
      description =
          "The certificates of the authorities of this port. With a password, no other --tls-..."
              + " option is needed.")
  private @Nullable String authorities;

  @Option(
      names = "--tls-key-store",
      order = 2,
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_KEY_STORE}",
      description =
          "A PKCS #12 key store, in place of --tls-cert-file and --tls-key-file. Default: the"
              + " environment variable PAXOS_TLS_KEY_STORE.")
  private @Nullable String store;

  @Option(
      names = "--tls-key-store-password-file",
      order = 2,
      paramLabel = "FILE",
      description =
          "A file whose first line is the password of the key store. Default: the environment"
              + " variable "
              + STORE_PASSWORD
              + ".")
  private @Nullable String storePasswordFile;

  boolean isEncrypted() {
    return certificate != null || key != null || authorities != null || store != null;
  }

  /** A key store comes first, because the environment may name the files of a node. */
  SSLContext context(boolean checksHost) throws Failure, IOException {
    Map<String, @Nullable String> flags = new HashMap<>();
    flags.put("--tls-cert-file", store == null ? certificate : null);
    flags.put("--tls-key-file", store == null ? key : null);
    flags.put("--tls-ca-cert-file", authorities);
    flags.put("--tls-key-store", store);
    flags.put("--tls-key-store-password-file", storePasswordFile);
    flags.values().removeIf(Objects::isNull);
    String password = System.getenv().getOrDefault(STORE_PASSWORD, "");
    Settings none = Settings.forProgram(List.of(), it -> "--" + it.replace('.', '-'));
    try {
      Settings settings = none.with(flags, "");
      if (!password.isEmpty() && storePasswordFile == null) {
        settings = settings.with(Map.of(STORE_PASSWORD, password), "paxos");
      }
      return ClientContexts.from(settings, checksHost).orElseThrow();
    } catch (IllegalArgumentException e) {
      throw new Failure(FileCommands.USAGE, String.valueOf(e.getMessage()));
    }
  }
}
