package io.github.multipaxos.operations.command;

import io.github.multipaxos.log.tool.FileCommands;
import io.github.multipaxos.log.tool.FileCommands.Failure;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.tls.ClientContexts;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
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
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key-file",
      order = 2,
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_KEY_FILE}",
      description = "The private key of the certificate.")
  private @Nullable Path key;

  @Option(
      names = "--tls-ca-cert-file",
      order = 2,
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_CA_CERT_FILE}",
      description =
          "The certificates of the authorities of the cluster. With a password, no other --tls-..."
              + " option is needed.")
  private @Nullable Path authorities;

  @Option(
      names = "--tls-key-store",
      order = 2,
      paramLabel = "FILE",
      defaultValue = "${env:PAXOS_TLS_KEY_STORE}",
      description =
          "A PKCS #12 key store, in place of --tls-cert-file and --tls-key-file. Default: the"
              + " environment variable PAXOS_TLS_KEY_STORE.")
  private @Nullable Path store;

  @Option(
      names = "--tls-key-store-password-file",
      order = 2,
      paramLabel = "FILE",
      description =
          "A file whose first line is the password of the key store. Default: the environment"
              + " variable "
              + STORE_PASSWORD
              + ".")
  private @Nullable Path storePasswordFile;

  boolean isEncrypted() {
    return certificate != null || key != null || authorities != null || store != null;
  }

  /** A key store comes first, because the environment may name the files of a node. */
  SSLContext context() throws Failure, IOException {
    Path chainFile = store == null ? certificate : store;
    Path keyFile = store == null ? key : store;
    if (authorities == null || (chainFile == null) != (keyFile == null)) {
      throw new Failure(
          FileCommands.USAGE,
          "TLS requires all of --tls-cert-file, --tls-key-file and --tls-ca-cert-file; the first two"
              + " may be replaced by --tls-key-store, or by a password");
    }
    Secret opens =
        Secret.from(storePasswordFile, STORE_PASSWORD, System.getenv()).orElse(Secret.EMPTY);
    return chainFile == null || keyFile == null
        ? ClientContexts.trusting(authorities, opens)
        : ClientContexts.presenting(KeyFiles.of(chainFile, keyFile, authorities, opens));
  }
}
